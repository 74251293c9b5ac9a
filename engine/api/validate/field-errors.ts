/**
 * Constructors for field errors (Required, Invalid, Forbidden and others), with upstream's messages.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go
 */

import { goJson, goQuote } from '../../std/go-text.ts'
import { integerText, isLargeInteger } from '../../std/int64.ts'
import type { FieldError } from '../field-error.ts'

const withDetail = (label: string, detail: string): string => (detail ? `${label}: ${detail}` : label)

const INT64_LIMIT = 2 ** 63

/** A value as an error quotes it: numbers and booleans bare, strings in Go's quotes, everything else as JSON. */
export function formatErrorValue(value: unknown): string {
  if (value === undefined || value === null) return 'null'
  if (typeof value === 'string') return isLargeInteger(value) ? integerText(value) : goQuote(value)
  if (typeof value === 'number' && value >= INT64_LIMIT) return value.toExponential()
  return typeof value === 'object' ? goJson(value) : String(value)
}

export const required = (field: string, detail = ''): FieldError => ({
  type: 'FieldValueRequired',
  field,
  message: withDetail('Required value', detail),
})

export const invalid = (field: string, value: unknown, detail: string): FieldError => ({
  type: 'FieldValueInvalid',
  field,
  message: withDetail(`Invalid value: ${formatErrorValue(value)}`, detail),
})

/** An Invalid error that omits the value. */
export const invalidWithoutValue = (field: string, detail: string): FieldError => ({
  type: 'FieldValueInvalid',
  field,
  message: `Invalid value: ${detail}`,
})

export const forbidden = (field: string, detail: string): FieldError => ({
  type: 'FieldValueForbidden',
  field,
  message: withDetail('Forbidden', detail),
})

export const notSupported = (field: string, value: unknown, supported: readonly string[]): FieldError => ({
  type: 'FieldValueNotSupported',
  field,
  message: withDetail(
    `Unsupported value: ${formatErrorValue(value)}`,
    supported.length > 0 ? `supported values: ${supported.map(goQuote).join(', ')}` : '',
  ),
})

export const duplicate = (field: string, value: unknown, detail = ''): FieldError => ({
  type: 'FieldValueDuplicate',
  field,
  message: withDetail(`Duplicate value: ${formatErrorValue(value)}`, detail),
})

export const notFound = (field: string, value: unknown, detail = ''): FieldError => ({
  type: 'FieldValueNotFound',
  field,
  message: withDetail(`Not found: ${formatErrorValue(value)}`, detail),
})

export const tooLong = (field: string, max: number): FieldError => ({
  type: 'FieldValueTooLong',
  field,
  message: `Too long: may not be more than ${max} ${max === 1 ? 'byte' : 'bytes'}`,
})

/** The TooLong error for a list. */
export const tooLongList = (field: string, max: number): FieldError => ({
  type: 'FieldValueTooLong',
  field,
  message: `Too long: must have at most ${max} items`,
})

export const tooMany = (field: string, count: number, max: number): FieldError => ({
  type: 'FieldValueTooMany',
  field,
  message: `Too many: ${count}: must have at most ${max} item${max === 1 ? '' : 's'}`,
})

export const internalFieldError = (field: string, detail: string): FieldError => ({
  type: 'InternalError',
  field,
  message: `Internal error: ${detail}`,
})
