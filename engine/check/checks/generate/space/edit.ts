/** An edit changes one field of an object, and creates the parents that the field needs. */

import { memoize } from '../../../../std/cache.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonMapAt, withoutKey } from '../../../../std/json-value.ts'
import { getOwn } from '../../../../std/own.ts'
import { PROBES_AND_HOOKS, withDependentFields } from './dependent-fields.ts'
import { smallestValue } from './examples.ts'
import { childField, fieldText, ITEM, type SchemaField } from './field-schema.ts'

/** Gets the field's value, or its smallest one if it is absent. Undefined removes the field. */
export type Change = (current: JsonValue) => JsonValue | undefined

export interface Edit {
  readonly field: SchemaField
  readonly change: Change
  /** In a list, an edit changes the last item. The list at this position of the path first gets a further item. */
  readonly growsAt?: number
  /** It changes the first item of each list instead. */
  readonly isOfFirst?: true
}

const keyOfField = memoize<SchemaField, string>(fieldText)

export const groupedByField = <Item extends Pick<Edit, 'field'>>(
  items: readonly Item[],
): readonly (readonly Item[])[] => [...groupBy(items, ({ field }) => keyOfField(field)).values()]

/** The fields in which the items of a list must differ. */
const IDENTIFYING_FIELDS = ['name', 'mountPath', 'port', 'containerPort', 'hostPort', 'nodePort']

/** Adds a copy of the last item. */
export function withFurtherItem(items: readonly JsonValue[]): readonly JsonValue[] {
  const last = items.at(-1) ?? null
  if (!isMap(last)) return [...items, last]
  const distinct = IDENTIFYING_FIELDS.flatMap((name): [string, JsonValue][] => {
    const value = last[name]
    if (typeof value === 'string') return [[name, `${value.replace(/-\d{1,3}$/, '')}-${items.length + 1}`]]
    return typeof value === 'number' && value > 0 ? [[name, value + 1]] : []
  })
  return [...items, { ...last, ...Object.fromEntries(distinct) }]
}

const NOT_COPIED: Readonly<Record<string, readonly string[]>> = {
  initContainers: ['name', 'ports', ...PROBES_AND_HOOKS],
  ephemeralContainers: ['name', 'ports', 'resources', ...PROBES_AND_HOOKS],
}

/** A new init or ephemeral container resembles the first container, so that it meets the same policies. */
function initialValue(parent: JsonObject, name: string, field: SchemaField): JsonValue {
  const smallest = smallestValue(field)
  const notCopied = getOwn(NOT_COPIED, name)
  if (!notCopied || !isList(smallest)) return smallest
  return [{ ...jsonMapAt(smallest, 0), ...notCopied.reduce(withoutKey, jsonMapAt(parent, 'containers', 0)) }]
}

function edited(value: JsonValue, field: SchemaField, edit: Edit): JsonValue | undefined {
  const depth = field.path.length
  const step = edit.field.path[depth]
  if (step === undefined) return edit.change(value)
  const child = childField(field, step)!
  if (step === ITEM) {
    const present = isList(value) && value.length > 0 ? value : [smallestValue(child)]
    const items = edit.growsAt === depth ? withFurtherItem(present) : present
    const index = edit.isOfFirst ? 0 : -1
    const item = edited(items.at(index)!, child, edit)
    return item === undefined ? items.toSpliced(index, 1) : items.with(index, item)
  }
  const parent = isMap(value) ? value : {}
  const inner = edited(getOwn(parent, step) ?? initialValue(parent, step, child), child, edit)
  const changed = inner === undefined ? withoutKey(parent, step) : { ...parent, [step]: inner }
  return field.schema.is === 'struct' ? withDependentFields(changed, step, field.schema) : changed
}

export const applyEdits = (root: SchemaField, object: JsonObject, edits: readonly Edit[]): JsonObject =>
  edits.reduce((current, edit) => edited(current, root, edit) as JsonObject, object)
