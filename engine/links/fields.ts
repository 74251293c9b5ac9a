/** Reads the fields of an object that may not have been validated, and keeps their paths; a field of the wrong type counts as absent. */

import type { FieldPath } from '../api/pod-template.ts'
import type { LabelSelector } from '../api/selector.ts'
import { isList, isMap, jsonAtPath, jsonTextAt } from '../std/json-value.ts'
import type { FieldValue, Port } from './edge.ts'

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

/** The mapping that contains `field` under its key `key`, at any depth. */
export const enclosingField = (root: UntypedField, field: UntypedField, key: string): UntypedField =>
  fieldAt(root, ...field.path.slice(0, field.path.lastIndexOf(key)))

export const specFieldOf = ({ object }: { readonly object: unknown }): UntypedField =>
  fieldAt(rootFieldOf(object), 'spec')

export const namespaceIn = (root: UntypedField): string => stringAt(root, 'metadata', 'namespace') ?? 'default'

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
