/**
 * Validates minimum, maximum and multipleOf. A limit that does not fit the integer format is reported and then compared
 * as a float.
 *
 * Upstream: k8s.io/kube-openapi/pkg/validation/validate/{validator,values}.go
 */
import { goFloat, isGoInteger } from '../../std/go-value.ts'
import { exactInteger, isInt64, type LargeInteger } from '../../std/int64.ts'
import type { FieldError } from '../field-error.ts'
import { invalid } from '../validate/field-errors.ts'
import type { Schema } from './structural.ts'

type JsonNumber = number | LargeInteger

function isOfFormat(value: JsonNumber, { type, format }: Schema): boolean {
  if (type !== 'integer' || (format !== 'int32' && format !== 'int64')) return true
  const integer = exactInteger(value)
  return integer !== undefined && (format === 'int64' ? isInt64(integer) : BigInt.asIntN(32, integer) === integer)
}

/** Comparing a bigint with a number is exact. */
const exact = (value: JsonNumber): number | bigint => (typeof value === 'number' ? value : BigInt(value))

function isMultiple(value: JsonNumber, factor: number): boolean {
  const [dividend, divisor] = [exactInteger(value), exactInteger(factor)]
  if (isGoInteger(value) && dividend !== undefined && divisor !== undefined) return dividend % divisor === 0n
  return Number.isSafeInteger(Number(value) / factor)
}

/** The exponent from which Go prints floats in scientific notation. */
const EXPONENT = 6

const textOf = (limit: number, value: JsonNumber, schema: Schema): string =>
  isOfFormat(limit, schema) && isGoInteger(value) && isGoInteger(Math.trunc(limit))
    ? String(BigInt(Math.trunc(limit)))
    : goFloat(limit, EXPONENT)

function checkMultipleOf(value: JsonNumber, factor: number, schema: Schema, path: string): FieldError | undefined {
  const field = path.replace(/^\./, '')
  if (factor <= 0)
    return invalid(field, factor, `factor MultipleOf declared for ${path} must be positive: ${goFloat(factor)}`)
  return isMultiple(value, factor)
    ? undefined
    : invalid(field, value, `${path} in body should be a multiple of ${textOf(factor, value, schema)}`)
}

function checkBounds(value: JsonNumber, schema: Schema): string | undefined {
  const { maximum, minimum, exclusiveMaximum, exclusiveMinimum } = schema
  if (maximum !== undefined && (exclusiveMaximum ? exact(value) >= maximum : exact(value) > maximum))
    return `should be less than ${exclusiveMaximum ? '' : 'or equal to '}${textOf(maximum, value, schema)}`
  if (minimum !== undefined && (exclusiveMinimum ? exact(value) <= minimum : exact(value) < minimum))
    return `should be greater than ${exclusiveMinimum ? '' : 'or equal to '}${textOf(minimum, value, schema)}`
  return undefined
}

export function validateNumber(value: JsonNumber, schema: Schema, path: string): readonly FieldError[] {
  const { multipleOf, minimum, maximum, type, format } = schema
  const checkFormat = (label: string, number: JsonNumber | undefined): readonly FieldError[] =>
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
