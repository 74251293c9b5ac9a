/**
 * Reads the fields of a manifest that may not have been validated, and keeps their paths; a field of the wrong type counts as absent. A
 * Part is a value with its path. An edge is a field that names another object or selects objects by label.
 */
import type { LabelSelector } from '../../api/selector.ts'
import { isList, isMap, jsonAtPath } from '../../std/json-value.ts'
import type { FieldPath } from '../manifests/identity.ts'
import type { Part, Port, Target } from './edge.ts'

export interface Field {
  readonly value: unknown
  readonly path: FieldPath
}

export const rootOf = (object: unknown): Field => ({ value: object, path: [] })

export const fieldAt = ({ value, path }: Field, ...steps: FieldPath): Field => ({
  value: jsonAtPath(value, ...steps),
  path: [...path, ...steps],
})

export function itemsAt(field: Field, ...steps: FieldPath): readonly Field[] {
  const { value, path } = fieldAt(field, ...steps)
  return isList(value) ? value.map((item, index) => ({ value: item, path: [...path, index] })) : []
}

export function textAt({ value }: Field, ...steps: FieldPath): string | undefined {
  const text = jsonAtPath(value, ...steps)
  return typeof text === 'string' && text !== '' ? text : undefined
}

export const textsAt = (field: Field, ...steps: FieldPath): readonly string[] =>
  itemsAt(field, ...steps).flatMap((item) => textAt(item) ?? [])

export function partAt(field: Field, ...steps: FieldPath): Part | undefined {
  const value = textAt(field, ...steps)
  return value === undefined ? undefined : { value, path: [...field.path, ...steps] }
}

export function portAt(field: Field, ...steps: FieldPath): Part<Port> | undefined {
  const { value, path } = fieldAt(field, ...steps)
  return typeof value === 'number' ? { value, path } : partAt(field, ...steps)
}

/** The start of an edge whose target's name is in `field`. Empty if there is no name. */
export function naming(field: Field, target: Omit<Target, 'name'>): readonly { path: FieldPath; target: Target }[] {
  const name = textAt(field)
  return name === undefined || target.kind === '' ? [] : [{ path: field.path, target: { ...target, name } }]
}

export const isLabels = (value: unknown): value is Readonly<Record<string, string>> =>
  isMap(value) && Object.values(value).every((one) => typeof one === 'string')

const isExpression = (item: Field): boolean =>
  textAt(item, 'key') !== undefined && isList(jsonAtPath(item.value, 'values') ?? [])

export function selectorIn(field: Field): LabelSelector | undefined {
  const { value } = field
  const isValid =
    isMap(value) &&
    isLabels(value.matchLabels ?? {}) &&
    isList(value.matchExpressions ?? []) &&
    itemsAt(field, 'matchExpressions').every(isExpression)
  return isValid ? (value as LabelSelector) : undefined
}
