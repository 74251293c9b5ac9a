/** Reads the fields of a manifest that may not have been validated, and keeps their paths; a field of the wrong type counts as absent. */
import type { LabelSelector } from '../../../api/selector.ts'
import { isList, isMap, jsonAtPath, jsonTextAt } from '../../../std/json-value.ts'
import type { FieldPath } from '../../model/identity.ts'
import type { FieldValue, ObjectReference, Port } from './edge.ts'

export interface UntypedField {
  readonly value: unknown
  readonly path: FieldPath
}

export const rootFieldOf = (object: unknown): UntypedField => ({ value: object, path: [] })

export const fieldAt = ({ value, path }: UntypedField, ...steps: FieldPath): UntypedField => ({
  value: jsonAtPath(value, ...steps),
  path: [...path, ...steps],
})

export function itemsAt(field: UntypedField, ...steps: FieldPath): readonly UntypedField[] {
  const { value, path } = fieldAt(field, ...steps)
  return isList(value) ? value.map((item, index) => ({ value: item, path: [...path, index] })) : []
}

export const stringAt = ({ value }: UntypedField, ...steps: FieldPath): string | undefined =>
  jsonTextAt(value, ...steps) || undefined

export const stringsAt = (field: UntypedField, ...steps: FieldPath): readonly string[] =>
  itemsAt(field, ...steps).flatMap((item) => stringAt(item) ?? [])

export function stringFieldAt(field: UntypedField, ...steps: FieldPath): FieldValue | undefined {
  const value = stringAt(field, ...steps)
  return value === undefined ? undefined : { value, path: [...field.path, ...steps] }
}

export function portAt(field: UntypedField, ...steps: FieldPath): FieldValue<Port> | undefined {
  const { value, path } = fieldAt(field, ...steps)
  return typeof value === 'number' ? { value, path } : stringFieldAt(field, ...steps)
}

/**
 * Returns the path and target of a reference to the object whose name is in `field`. The list is empty if the field
 * holds no name.
 */
export function referenceByName(
  field: UntypedField,
  target: Omit<ObjectReference, 'name'>,
): readonly { path: FieldPath; target: ObjectReference }[] {
  const name = stringAt(field)
  return name === undefined || target.kind === '' ? [] : [{ path: field.path, target: { ...target, name } }]
}

export const isLabels = (value: unknown): value is Readonly<Record<string, string>> =>
  isMap(value) && Object.values(value).every((one) => typeof one === 'string')

const isExpression = (item: UntypedField): boolean =>
  stringAt(item, 'key') !== undefined && isList(jsonAtPath(item.value, 'values') ?? [])

export function selectorIn(field: UntypedField): LabelSelector | undefined {
  const { value } = field
  const isValid =
    isMap(value) &&
    isLabels(value.matchLabels ?? {}) &&
    isList(value.matchExpressions ?? []) &&
    itemsAt(field, 'matchExpressions').every(isExpression)
  return isValid ? (value as LabelSelector) : undefined
}
