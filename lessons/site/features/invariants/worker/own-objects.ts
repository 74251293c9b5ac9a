/** Turns the learner's objects back into short manifests, and finds the add-ons that they run with. */
import type { KubeObject } from '#engine/api/object.ts'
import { dumpLookup, isCreatedByCluster, withoutServerFields } from '#engine/check/load/files/dumps.ts'
import { readManifests } from '#engine/check/load/files/read-manifests.ts'
import { withDefaults } from '#engine/check/mutations/weaken/defaults.ts'
import { ADD_ON_NAMES, ADD_ONS, addOnLocation, FLANNEL } from '#engine/cluster/presets/add-ons.ts'
import { LAPTOP_ADD_ONS } from '#engine/cluster/presets/laptop-add-ons.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { isBootstrapped } from '#engine/conditions/functions/objects.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { lazy, memoizeByString } from '#engine/std/cache.ts'
import {
  isList,
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonEquals,
  jsonTextAt,
  withoutJsonAtPath,
} from '#engine/std/json-value.ts'
import { sortedKeys } from '#engine/std/sorted.ts'
import { isSystemNamespace } from '../../../ui/cluster/system-namespaces.ts'

/** The kinds without a namespace that belong to an application, and not to its cluster. */
const APPLICATION_KIND =
  /^(Namespace|CustomResourceDefinition|PersistentVolume|ClusterRole(Binding)?|(Storage|Priority|Runtime|Ingress|Gateway)Class|\w+AdmissionPolicy(Binding)?)$/

const titleOf = (object: unknown): string => `${jsonTextAt(object, 'kind')}/${jsonTextAt(object, 'metadata', 'name')}`

const titlesIn = (text = ''): readonly string[] =>
  readManifests(text, 'add-on.yaml').manifests.map(({ object }) => titleOf(object))

/** Those without a name come with a preset, and a Check's cluster has its own equivalent. */
const addOnContents = lazy(() => [
  ...ADD_ON_NAMES.map((name) => ({ name, titles: titlesIn(ADD_ONS[addOnLocation(name)]) })),
  ...[FLANNEL, LAPTOP_ADD_ONS].map((text) => ({ name: undefined, titles: titlesIn(text) })),
])

function isOfApplication(object: KubeObject): boolean {
  const { namespace, name } = object.metadata
  if (isBootstrapped(object) || /^(Namespace|ServiceAccount)\/default$/.test(titleOf(object))) return false
  if (namespace !== undefined) return !isSystemNamespace(namespace)
  return APPLICATION_KIND.test(object.kind) && !isSystemNamespace(name) && !/^(system|kubeadm)[:-]/.test(name)
}

type Path = readonly (string | number)[]

/** Parents come before their fields. */
function fieldsOf(value: JsonValue | undefined, path: Path): readonly Path[] {
  if (isList(value)) return value.flatMap((item, index) => fieldsOf(item, [...path, index]))
  if (!isMap(value)) return []
  return Object.entries(value).flatMap(([name, inner]) => [[...path, name], ...fieldsOf(inner, [...path, name])])
}

/** Each field costs a decoding, so an object with more keeps its defaults. */
const MAX_TRIMMED_FIELDS = 300

/** Removes each field that the API server would fill in again, except `replicas`, which a reader looks for. */
const withoutDefaults = memoizeByString((json): JsonObject => {
  let object = JSON.parse(json) as JsonObject
  if (jsonEquals(jsonAtPath(object, 'metadata', 'annotations'), {}))
    object = withoutJsonAtPath(object, ['metadata', 'annotations']) as JsonObject
  const stored = withDefaults(object)
  const fields = fieldsOf(object.spec, ['spec'])
  for (const path of fields.length > MAX_TRIMMED_FIELDS ? [] : fields) {
    if (path.at(-1) === 'replicas' || jsonAtPath(object, ...path) === undefined) continue
    const shorter = withoutJsonAtPath(object, path) as JsonObject
    if (jsonEquals(withDefaults(shorter), stored)) object = shorter
  }
  return object
})

export function ownObjectsOf(world: World): {
  readonly objects: readonly JsonObject[]
  readonly addOns: readonly string[]
} {
  const store = storeOf(world)
  const all = sortedKeys(store.collections).flatMap((resource) => listObjects(store, resource)) as (KubeObject &
    JsonObject)[]
  const present = new Set(all.map(titleOf))
  const addOns = addOnContents().filter(
    ({ titles }) => titles.length > 0 && titles.every((title) => present.has(title)),
  )
  const ofAddOns = new Set(addOns.flatMap(({ titles }) => titles))
  const find = dumpLookup(all)
  const objects = all
    .filter(
      (object) => isOfApplication(object) && !object.metadata.deletionTimestamp && !isCreatedByCluster(object, find),
    )
    .filter((object) => !ofAddOns.has(titleOf(object)) && !ofAddOns.has(`Namespace/${object.metadata.namespace}`))
    .map((object) => withoutDefaults(JSON.stringify(withoutServerFields(object, find))))
  return { objects, addOns: addOns.flatMap(({ name }) => name ?? []) }
}
