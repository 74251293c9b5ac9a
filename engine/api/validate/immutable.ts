/**
 * Validation of immutable fields.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go (ValidateImmutableField)
 */
import { isMap } from '../../std/tree.ts'
import { equalJson } from '../equal.ts'
import type { Problem } from '../problem.ts'
import { FINE } from './check.ts'
import { asWritten } from './internal-form.ts'
import { forbidden, invalid } from './problems.ts'

/** Prints a selector in Go's field order. */
const inOrder = (value: unknown): unknown =>
  isMap(value) && ('matchLabels' in value || 'matchExpressions' in value)
    ? asWritten('meta.v1.LabelSelector', value)
    : value

export const unchanged = (field: string, value: unknown, old: unknown): readonly Problem[] =>
  equalJson(value, old) ? FINE : [invalid(field, inOrder(value), 'field is immutable')]

interface Freezable {
  readonly immutable?: boolean
}

/** ConfigMaps and Secrets that were declared immutable keep their data, and stay immutable. */
export function frozen<T extends Freezable>(object: T, old: T, ...fields: (keyof T & string)[]): readonly Problem[] {
  if (!old.immutable) return FINE
  const changed = fields.filter((field) => !equalJson(object[field], old[field]))
  const thawed = object.immutable ? [] : ['immutable']
  return [...thawed, ...changed].map((field) => forbidden(field, 'field is immutable when `immutable` is set'))
}
