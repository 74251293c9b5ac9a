/**
 * Validates minimum, maximum and multipleOf. A limit that does not fit the integer format is reported and then compared
 * as a float.
 *
 * Upstream: k8s.io/kube-openapi/pkg/validation/validate/{validator,values}.go
 */
import { goFloat, isGoInteger } from '../../std/go-value.ts'
import type { FieldError } from '../field-error.ts'
import { invalid } from '../validate/field-errors.ts'
import type { Schema } from './structural.ts'

const INTEGER_BOUNDS: Readonly<Record<string, number>> = { int32: 2 ** 31, int64: 2 ** 63 }

function isOfFormat(value: number, { type, format = '' }: Schema): boolean {
  const max = type === 'integer' ? INTEGER_BOUNDS[format] : undefined
  return max === undefined || (Number.isInteger(value) && value >= -max && value < max)
}

/** The exponent from which Go prints floats in scientific notation. */
const EXPONENT = 6

const textOf = (limit: number, value: number, schema: Schema): string =>
  isOfFormat(limit, schema) && isGoInteger(value) ? String(Math.trunc(limit)) : goFloat(limit, EXPONENT)

function checkMultipleOf(value: number, factor: number, schema: Schema, path: string): FieldError | undefined {
  const field = path.replace(/^\./, '')
  if (factor <= 0)
    return invalid(field, factor, `factor MultipleOf declared for ${path} must be positive: ${goFloat(factor)}`)
  return Number.isSafeInteger(value / factor)
    ? undefined
    : invalid(field, value, `${path} in body should be a multiple of ${textOf(factor, value, schema)}`)
}

function checkBounds(value: number, schema: Schema): string | undefined {
  const { maximum, minimum, exclusiveMaximum, exclusiveMinimum } = schema
  if (maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum))
    return `should be less than ${exclusiveMaximum ? '' : 'or equal to '}${textOf(maximum, value, schema)}`
  if (minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum))
    return `should be greater than ${exclusiveMinimum ? '' : 'or equal to '}${textOf(minimum, value, schema)}`
  return undefined
}

export function validateNumber(value: number, schema: Schema, path: string): readonly FieldError[] {
  const { multipleOf, minimum, maximum, type, format } = schema
  const checkFormat = (label: string, number: number | undefined): readonly FieldError[] =>
    number === undefined || isOfFormat(number, schema)
      ? []
      : [invalid('<nil>', '', `${label} value must be of type ${type} with format ${format} in ${path}`)]
  const multiple = multipleOf === undefined ? undefined : checkMultipleOf(value, multipleOf, schema, path)
  const bound = checkBounds(value, schema)
  return [
    ...checkFormat('Checked', value),
    ...checkFormat('MultipleOf', multipleOf),
    ...(multiple ? [multiple] : []),
    ...checkFormat('Minimum boundary', minimum),
    ...checkFormat('Maximum boundary', maximum),
    ...(bound ? [invalid(path.replace(/^\./, ''), value, `${path} in body ${bound}`)] : []),
  ]
}
