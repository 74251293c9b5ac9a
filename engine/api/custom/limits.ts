/**
 * Validates minimum, maximum and multipleOf. A limit that does not fit the integer format is reported and then compared
 * as a float.
 *
 * Upstream: k8s.io/kube-openapi/pkg/validation/validate/{validator,values}.go
 */
import { goFloat, isGoInteger } from '../../std/go-value.ts'
import type { Problem } from '../problem.ts'
import { invalid } from '../validate/problems.ts'
import type { Schema } from './inside.ts'

const MOST: Readonly<Record<string, number>> = { int32: 2 ** 31, int64: 2 ** 63 }

function isOfFormat(value: number, { type, format = '' }: Schema): boolean {
  const most = type === 'integer' ? MOST[format] : undefined
  return most === undefined || (Number.isInteger(value) && value >= -most && value < most)
}

/** The exponent from which Go prints floats in scientific notation. */
const EXPONENT = 6

const textOf = (limit: number, value: number, schema: Schema): string =>
  isOfFormat(limit, schema) && isGoInteger(value) ? String(Math.trunc(limit)) : goFloat(limit, EXPONENT)

function multipleProblem(value: number, factor: number, schema: Schema, place: string): Problem | undefined {
  const field = place.replace(/^\./, '')
  if (factor <= 0)
    return invalid(field, factor, `factor MultipleOf declared for ${place} must be positive: ${goFloat(factor)}`)
  return Number.isSafeInteger(value / factor)
    ? undefined
    : invalid(field, value, `${place} in body should be a multiple of ${textOf(factor, value, schema)}`)
}

function boundProblem(value: number, schema: Schema): string | undefined {
  const { maximum, minimum, exclusiveMaximum, exclusiveMinimum } = schema
  if (maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum))
    return `should be less than ${exclusiveMaximum ? '' : 'or equal to '}${textOf(maximum, value, schema)}`
  if (minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum))
    return `should be greater than ${exclusiveMinimum ? '' : 'or equal to '}${textOf(minimum, value, schema)}`
  return undefined
}

export function limitProblems(value: number, schema: Schema, place: string): readonly Problem[] {
  const { multipleOf, minimum, maximum, type, format } = schema
  const unfit = (what: string, number: number | undefined): readonly Problem[] =>
    number === undefined || isOfFormat(number, schema)
      ? []
      : [invalid('<nil>', '', `${what} value must be of type ${type} with format ${format} in ${place}`)]
  const multiple = multipleOf === undefined ? undefined : multipleProblem(value, multipleOf, schema, place)
  const bound = boundProblem(value, schema)
  return [
    ...unfit('Checked', value),
    ...unfit('MultipleOf', multipleOf),
    ...(multiple ? [multiple] : []),
    ...unfit('Minimum boundary', minimum),
    ...unfit('Maximum boundary', maximum),
    ...(bound ? [invalid(place.replace(/^\./, ''), value, `${place} in body ${bound}`)] : []),
  ]
}
