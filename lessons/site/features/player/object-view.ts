/** The YAML of an object at one moment, compared with an earlier one. */
import type { Secrets } from '#engine/check/model/secrets.ts'
import { maskObject } from '#engine/check/report/mask/mask-object.ts'
import type { World } from '#engine/cluster/world.ts'
import type { JsonObject } from '#engine/std/json-value.ts'
import { fileDiff } from '#engine/std/unified-diff.ts'
import { formatYaml } from '#engine/std/yaml.ts'
import type { Selection } from '../../session/state.ts'
import { objectAt } from '../../ui/cluster/scene.ts'

export interface ObjectView {
  readonly state: 'absent' | 'created' | 'deleted' | 'changed' | 'same'
  /** For a deleted object, as it was before. */
  readonly yaml: string
  /** The lines of a unified diff, for a changed object. */
  readonly diff: readonly string[]
}

/** Leaves out the bookkeeping that changes with every write. */
function yamlOf(world: World, { resource, key }: Selection, secrets: Secrets): string {
  const object = objectAt(world, resource, key)
  if (!object) return ''
  const { managedFields: _managed, resourceVersion: _version, ...metadata } = object.metadata
  return formatYaml(maskObject({ ...object, metadata } as unknown as JsonObject, secrets))
}

export const diffLines = (before: string, after: string): readonly string[] =>
  fileDiff(before, after, 2)
    .split('\n')
    .filter((line) => line !== '')

/** The times of conditions would double the length of a diff. */
const withoutTimes = (yaml: string): string => yaml.replace(/^ +last(Transition|Update|Heartbeat)Time: .*\n/gm, '')

export function objectViewOf(earlier: World, world: World, selected: Selection, secrets: Secrets): ObjectView {
  const before = yamlOf(earlier, selected, secrets)
  const yaml = yamlOf(world, selected, secrets)
  if (yaml === '') return { state: before === '' ? 'absent' : 'deleted', yaml: before, diff: [] }
  if (before === '') return { state: 'created', yaml, diff: [] }
  const diff = diffLines(withoutTimes(before), withoutTimes(yaml))
  return { state: before === yaml ? 'same' : 'changed', yaml, diff: diff.length > 0 ? diff : diffLines(before, yaml) }
}
