/** Builders for the tests of Checks. They put objects straight into the store, so nothing is defaulted or simulated. */
import { type KubeObject, keyOf } from '../../api/object.ts'
import { allServed, resourceNameOf } from '../../api/schema-table.ts'
import type { World } from '../../cluster/world.ts'
import type { Snapshot } from '../../conditions/functions/objects.ts'
import { put } from '../../etcd/store.ts'
import { NO_NODES, startCluster } from '../deploy/apply/start.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import type { CheckFile } from './file/check-file.ts'
import { readCheckFile } from './file/read-check.ts'

const builtIn = (kind: string) => allServed().find((served) => served.kind === kind)

/** `key` is `name` or `namespace/name`. A kind that is not built in belongs to the group example.com. */
export function object(kind: string, key: string, fields: object = {}, metadata: object = {}): KubeObject {
  const { group, namespaced } = builtIn(kind) ?? { group: 'example.com', namespaced: true }
  const [name, namespace = 'default'] = key.split('/').reverse()
  return {
    apiVersion: group ? `${group}/v1` : 'v1',
    kind,
    metadata: { name, uid: name, ...(namespaced && { namespace }), ...metadata },
    ...fields,
  } as unknown as KubeObject
}

/** A Pod whose label `app` is its name. */
export const pod = (key: string, spec: object = {}, status: object = {}, metadata: object = {}): KubeObject =>
  object(
    'Pod',
    key,
    { spec: { containers: [{ name: 'main' }], ...spec }, status },
    { labels: { app: key.split('/').at(-1) }, ...metadata },
  )

export const readyStatus = (status: string): object => ({ conditions: [{ type: 'Ready', status }] })

export const ownedBy = (kind: string, name: string): object => ({ ownerReferences: [{ kind, name, uid: name }] })

function storedResourceOf({ kind }: KubeObject): string {
  const served = builtIn(kind)
  return served ? resourceNameOf(served) : `${kind.toLowerCase()}s.example.com`
}

export function withObjects(world: World, ...objects: readonly KubeObject[]): World {
  let { store } = world.server
  for (const one of objects) [store] = put(store, () => [], storedResourceOf(one), keyOf(one), one)
  return { ...world, server: { ...world.server, store } }
}

export const worldWith = (...objects: readonly KubeObject[]): World =>
  withObjects(startCluster(NO_NODES, 1).world, ...objects)

export const snapshotWith = (...objects: readonly KubeObject[]): Snapshot => ({
  world: worldWith(...objects),
  applied: objects.map((one) => ({ resource: storedResourceOf(one), key: keyOf(one) })),
  objectWithUnknownReadiness: undefined,
})

/** A Check that is quick to run. `spec` is the inside of a flow mapping. */
export const checkYaml = (spec: string, name = 'a'): string =>
  `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: ${name}}\nspec: {cluster: one-node, runs: 1, ${spec}}\n`

export const HOLDS = 'expect: [{always: "true"}]'

export function checkWith(spec: string): CheckFile {
  const { check, errors } = readCheckFile(readManifests(checkYaml(spec), 'check.yaml').manifests[0]!.object)
  if (!check) throw new Error(errors.map(({ message }) => message).join('\n'))
  return check
}

export const configMapYaml = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`

export const CHART: Readonly<Record<string, string>> = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'chart/templates/map.yaml': configMapYaml('rendered'),
}
