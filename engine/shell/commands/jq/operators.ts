/** jq's arithmetic and comparison operators. */
import { type Budget, enforce, spend, TEXT_LENGTH } from '../../../std/budget.ts'
import { compare } from './compare.ts'
import { isList, isObject, type Json, type JsonObject, jqError, plain } from './json.ts'
import { JQ_ARRAY_LENGTH, JQ_VALUE_DEPTH, spendOnArray, spendOnObject, spendOnText } from './limits.ts'
import { describeValue } from './stringify.ts'

/** Returns undefined if the operator is not defined for the operands' types. */
type Arithmetic = (left: Json, right: Json, budget: Budget) => Json | undefined

const operandError = (left: Json, right: Json, operation: string): unknown =>
  jqError(`${describeValue(left)} and ${describeValue(right)} cannot be ${operation}`)

/** `depth` is undefined for a shallow merge. */
function merge(left: JsonObject, right: JsonObject, budget: Budget, depth?: number): JsonObject {
  spendOnObject(budget, left.size + right.size)
  enforce(JQ_VALUE_DEPTH, depth ?? 0)
  const result = new Map(left)
  for (const [key, value] of right) {
    const before = left.get(key) ?? null
    const isDeep = depth !== undefined && isObject(before) && isObject(value)
    result.set(key, isDeep ? merge(before, value, budget, depth + 1) : value)
  }
  return result
}

export function concatenate(left: string, right: string, budget: Budget): string {
  enforce(TEXT_LENGTH, left.length + right.length)
  // JavaScript engines append without copying the longer operand.
  spendOnText(budget, Math.min(left.length, right.length))
  return left + right
}

const add: Arithmetic = (left, right, budget) => {
  if (typeof left === 'number' && typeof right === 'number') return left + right
  if (typeof left === 'string' && typeof right === 'string') return concatenate(left, right, budget)
  if (isObject(left) && isObject(right)) return merge(left, right, budget)
  if (!isList(left) || !isList(right)) return undefined
  spendOnArray(budget, left.length + right.length)
  return left.concat(right)
}

const subtract: Arithmetic = (left, right, budget) => {
  if (typeof left === 'number' && typeof right === 'number') return left - right
  if (!isList(left) || !isList(right)) return undefined
  spendOnArray(budget, left.length)
  return left.filter((item) => !right.some((other) => compare(item, other, budget) === 0))
}

function repeat(text: string, count: number, budget: Budget): Json {
  if (!(count >= 0)) return null
  if (text === '') return ''
  spendOnText(budget, text.length * Math.floor(count))
  return text.repeat(count)
}

const multiply: Arithmetic = (left, right, budget) => {
  if (typeof left === 'number' && typeof right === 'number') return left * right
  if (typeof left === 'string' && typeof right === 'number') return repeat(left, right, budget)
  if (typeof left === 'number' && typeof right === 'string') return repeat(right, left, budget)
  return isObject(left) && isObject(right) ? merge(left, right, budget, 0) : undefined
}

export function splitText(text: string, separator: string, budget: Budget): readonly string[] {
  spendOnText(budget, text.length)
  if (separator === '') enforce(JQ_ARRAY_LENGTH, text.length)
  const parts = separator === '' || text === '' ? [...text] : text.split(separator, JQ_ARRAY_LENGTH.max + 1)
  enforce(JQ_ARRAY_LENGTH, parts.length)
  spend(budget, parts.length)
  return parts
}

const divide: Arithmetic = (left, right, budget) => {
  if (typeof left === 'string' && typeof right === 'string') return splitText(left, right, budget)
  if (typeof left !== 'number' || typeof right !== 'number') return undefined
  if (right === 0) throw operandError(left, right, 'divided because the divisor is zero')
  return left / right
}

/** Converts to int64, saturating. */
const toInt64 = (value: number): bigint =>
  value >= 2 ** 63 ? 2n ** 63n - 1n : BigInt(Math.max(-(2 ** 63), Math.trunc(value)))

const remainder: Arithmetic = (left, right) => {
  if (typeof left !== 'number' || typeof right !== 'number') return undefined
  if (Number.isNaN(left) || Number.isNaN(right)) return Number.NaN
  if (Math.abs(right) < 1) throw operandError(left, right, 'divided (remainder) because the divisor is zero')
  if (Number.isSafeInteger(left) && Number.isSafeInteger(right)) return (left % right) + 0
  return Number(toInt64(left) % toInt64(right))
}

const ARITHMETIC: ReadonlyMap<string, readonly [Arithmetic, participle: string]> = new Map([
  ['+', [add, 'added']],
  ['-', [subtract, 'subtracted']],
  ['*', [multiply, 'multiplied']],
  ['/', [divide, 'divided']],
  ['%', [remainder, 'divided (remainder)']],
])

const COMPARISONS: Readonly<Record<string, (order: number) => boolean>> = {
  '==': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
}

export function applyOperator(operator: string, left: Json, right: Json, budget: Budget): Json {
  const arithmetic = ARITHMETIC.get(operator)
  if (!arithmetic) return COMPARISONS[operator]!(compare(left, right, budget))
  if (operator === '+' && (left === null || right === null)) return left ?? right
  const result = arithmetic[0](plain(left), plain(right), budget)
  if (result === undefined) throw operandError(left, right, arithmetic[1])
  return result
}
