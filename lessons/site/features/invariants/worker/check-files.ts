/**
 * Writes the learner's invariants and objects as a Check: one that starts from the present cluster, or one that stands
 * by itself.
 *
 * "Save as a Check" writes `invariants.yaml`, with a number if that name is taken. Its new cluster has neither the
 * values of the Secrets nor the data in the volumes. To search with a condition about requests, such as `errorRate`,
 * the learner saves it and adds `traffic` to the file.
 */
import type { Node } from '#engine/api/types.generated.ts'
import { readManifests } from '#engine/check/load/files/read-manifests.ts'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { type History, sharedFrom } from '#engine/cluster/history.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { reportsReady } from '#engine/conditions/functions/objects.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { type JsonObject, jsonEquals, jsonKeysAt, withoutKey } from '#engine/std/json-value.ts'
import { formatYaml } from '#engine/std/yaml.ts'
import type { InvariantSet } from '../model.ts'
import { ownObjectsOf } from './own-objects.ts'

const CHECK_FILE = 'invariants.yaml'
const OBJECTS_FILE = 'objects.yaml'

const documents = (objects: readonly JsonObject[]): string => objects.map((object) => formatYaml(object)).join('---\n')

function checkText({ invariants, kinds, maxFaults }: InvariantSet, setting: JsonObject): string {
  const spec = {
    expect: invariants.map(({ title, text }) => ({ ...(title && { name: title }), always: text })),
    // Several faults matter most when one follows before the cluster has recovered from the other.
    ...(kinds.length > 0 && { faults: { kinds, max: maxFaults, ...(maxFaults > 1 && { minInterval: '0s' }) } }),
    ...setting,
  }
  return formatYaml(
    { apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'invariants' }, spec },
    { keepOrder: true },
  )
}

const nodesOf = (world: World): readonly Node[] => listObjects(storeOf(world), 'nodes') as readonly Node[]

/** Its files differ as soon as an invariant, a fault, an object or a usable node does. The Secrets stay in the cluster. */
export function sourceFrom(history: History, set: InvariantSet): CheckSource {
  const objects = ownObjectsOf(history.world).objects.filter(({ kind }) => kind !== 'Secret')
  const usable = nodesOf(history.world).filter((node) => reportsReady(node) && !node.spec?.taints?.length)
  const header = `# Ready nodes without taints: ${usable.map(({ metadata }) => metadata.name).join(', ')}\n`
  const files = {
    [CHECK_FILE]: header + checkText(set, objects.length > 0 ? { manifests: [OBJECTS_FILE] } : {}),
    [OBJECTS_FILE]: documents(objects),
  }
  return { path: CHECK_FILE, files, start: sharedFrom(history) }
}

/** The kubelet and the controllers set these labels and taints. */
const SET_BY_CLUSTER = /^((beta|node)\.)?kubernetes\.io\//

function nodePools(world: World): readonly JsonObject[] {
  const pools = nodesOf(world).map(({ metadata, spec, status }) => {
    const labels = Object.entries(metadata.labels ?? {}).filter(([key]) => !SET_BY_CLUSTER.test(key))
    const taints = (spec?.taints ?? []).filter(({ key }) => !SET_BY_CLUSTER.test(key))
    return {
      cpu: String(status?.capacity?.cpu ?? 0),
      memory: String(status?.capacity?.memory ?? 0),
      ...(labels.length > 0 && { labels: Object.fromEntries(labels) }),
      ...(taints.length > 0 && {
        taints: taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
      }),
    }
  })
  return [...groupBy(pools, (pool) => JSON.stringify(pool)).values()].map((alike) => ({
    count: alike.length,
    ...alike[0]!,
  }))
}

function withoutSecretValues(object: JsonObject): JsonObject {
  if (object.kind !== 'Secret') return object
  // The API server demands JSON under the keys of registry credentials.
  const entries = jsonKeysAt(object, 'data').map((key) => [key, key.startsWith('.docker') ? '{}' : 'left-out'])
  return { ...withoutKey(object, 'data'), stringData: Object.fromEntries(entries) }
}

/** One file with the Check, which installs a copy of the objects in a new cluster with such nodes. */
export function savedCheckText(world: World, set: InvariantSet): string {
  const { objects, addOns } = ownObjectsOf(world)
  const nodes = nodePools(world)
  const check = checkText(set, { ...(nodes.length > 0 && { nodes }), ...(addOns.length > 0 && { addOns }) })
  return objects.length > 0 ? `${check}---\n${documents(objects.map(withoutSecretValues))}` : check
}

const objectsIn = ({ files, path }: CheckSource): readonly JsonObject[] =>
  Object.entries(files).flatMap(([name, text]) =>
    name === path ? [] : readManifests(text, name).manifests.map(({ object }) => object),
  )

/** The objects that a fix has changed or added. */
export function fixText(before: CheckSource, fixed: CheckSource): string {
  const known = objectsIn(before)
  return documents(objectsIn(fixed).filter((object) => !known.some((other) => jsonEquals(object, other))))
}
