/** Lists what a mutating admission plugin has changed in an object. */
import type { KubeObject } from '#engine/api/object.ts'
import { LIMIT_RANGER } from '#engine/kinds/core/pod/pod-state.ts'
import { isList, isMap, type JsonValue, jsonEquals } from '#engine/std/json-value.ts'

export interface Change {
  /** The last one or two names of the path, such as `requests.cpu`. */
  readonly field: string
  /** Undefined if the field was removed. An entry that was added to a list is given by its name. */
  readonly value: string | undefined
}

/** These record a change instead of making one. */
const BOOKKEEPING: readonly string[] = ['managedFields', LIMIT_RANGER]

/** These say nothing about the field below them. */
const GENERAL_FIELDS: readonly string[] = ['spec', 'metadata', 'containers', 'securityContext']

export const fieldOf = (path: readonly string[]): string =>
  path
    .filter((name, index) => index === path.length - 1 || !GENERAL_FIELDS.includes(name))
    .slice(-2)
    .join('.')

export function valueText(value: JsonValue): string {
  if (isList(value)) return value.map(valueText).join(', ')
  return isMap(value) ? valueText(value.name ?? value.key ?? '…') : String(value)
}

function changesAt(
  path: readonly string[],
  before: JsonValue | undefined,
  after: JsonValue | undefined,
): readonly Change[] {
  if (jsonEquals(before, after) || BOOKKEEPING.includes(path.at(-1) ?? '')) return []
  if (after === undefined) return [{ field: fieldOf(path), value: undefined }]
  if (isMap(after)) {
    const old = isMap(before) ? before : {}
    return Object.keys({ ...after, ...old }).flatMap((name) => changesAt([...path, name], old[name], after[name]))
  }
  if (!isList(after)) return [{ field: fieldOf(path), value: valueText(after) }]
  const old = before !== undefined && isList(before) ? before : []
  if (old.length === after.length) return after.flatMap((entry, index) => changesAt(path, old[index], entry))
  const added = after.filter((entry) => !old.some((one) => jsonEquals(one, entry)))
  return [{ field: fieldOf(path), value: valueText(added.length > 0 ? added : after) }]
}

const asJson = (object: KubeObject): JsonValue => object as unknown as JsonValue

export const changesBetween = (before: KubeObject | undefined, after: KubeObject | undefined): readonly Change[] =>
  before && after && before !== after ? changesAt([], asJson(before), asJson(after)) : []
