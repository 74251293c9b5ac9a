/** Collects the names and fields of a cluster that the editor of a condition completes. It runs in a worker. */
import type { KubeObject } from '#engine/api/object.ts'
import { allServed, resourceNameOf } from '#engine/api/schema-table.ts'
import type { Service } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { kindNamed } from '#engine/conditions/functions/library.ts'
import { allWorkloads, visibleObjects } from '#engine/conditions/functions/objects.ts'
import { unique } from '#engine/std/lists.ts'
import type { ConditionNames } from './completion.ts'

const MAX_NAMES = 100
const SAMPLED_OBJECTS = 10
const MAX_FIELD_DEPTH = 6

/** Controllers set these labels, and their values change with each revision. */
const GENERATED_LABEL = /-(hash|uid|generation)=/

/** The items of a list have the path of the list. */
function fieldPaths(value: unknown, depth = 0): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldPaths(item, depth))
  if (typeof value !== 'object' || value === null || depth === MAX_FIELD_DEPTH) return []
  return Object.entries(value)
    .filter(([name]) => /^[a-z]\w*$/i.test(name) && name !== 'managedFields')
    .flatMap(([name, inner]) => [name, ...fieldPaths(inner, depth + 1).map((path) => `${name}.${path}`)])
}

/** As `answers` and `reaches` take them. */
export function destinationsOf({ metadata: { name, namespace }, spec }: Service): readonly string[] {
  const host = namespace === 'default' ? name : `${name}.${namespace}`
  return host === 'kubernetes' ? [] : (spec?.ports ?? []).map(({ port }) => `${host}:${port}`)
}

const labelsOf = ({ metadata }: KubeObject): readonly string[] =>
  Object.entries(metadata.labels ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .filter((label) => !GENERATED_LABEL.test(label))

export function conditionNamesOf(world: World): ConditionNames {
  const list = (resource: string) => visibleObjects({ world }, resource)
  const some = (names: readonly string[]) => unique(names).slice(0, MAX_NAMES)
  const workloads = allWorkloads({ world })
  const kinds = allServed().filter((kind) => kindNamed(kind.plural) === kind)
  return {
    labels: some([...list('pods'), ...workloads].flatMap(labelsOf)),
    workloads: some(workloads.map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`)),
    destinations: some(list('services').flatMap((service) => destinationsOf(service as Service))),
    subjects: some(
      list('serviceaccounts').map(({ metadata }) => `serviceaccount:${metadata.namespace}/${metadata.name}`),
    ),
    fields: Object.fromEntries(
      kinds.map((kind) => [kind.plural, unique(fieldPaths(list(resourceNameOf(kind)).slice(0, SAMPLED_OBJECTS)))]),
    ),
  }
}
