/**
 * Sprig's numeric functions. The integer functions convert their arguments first, so `add 1.9 1` is 2.
 *
 * Upstream: github.com/Masterminds/sprig/v3/numeric.go, github.com/spf13/cast
 */

import { functions } from '../../lang/go-template/call.ts'
import { checkLength, fail } from '../../lang/go-template/fault.ts'
import { int, isInt, isWhole, printed, type Value } from '../../lang/go-template/values.ts'

/** Like cast.ToInt64: a non-numeric value is 0. */
export function wholeOf(value: Value): bigint {
  if (typeof value === 'bigint') return value
  if (isInt(value)) return BigInt(Number(value))
  if (typeof value === 'number') return Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : -(2n ** 63n)
  if (typeof value === 'boolean') return value ? 1n : 0n
  return typeof value === 'string' ? wholeIn(value) : 0n
}

/** As in Go literals, a leading zero means octal. */
function wholeIn(text: string): bigint {
  const [, sign, digits] =
    /^([-+]?)(0[xX][\da-fA-F]+|0[bB][01]+|0[oO]?[0-7]+|[1-9]\d*|0)(?:\.0*)?$/.exec(
      text.replace(/(?<=\d)_(?=\d)/g, ''),
    ) ?? []
  if (digits === undefined) return 0n
  const value = BigInt(digits.replace(/^0(?=[0-7])/, '0o'))
  return sign === '-' ? -value : value
}

export const countOf = (value: Value): number => Number(wholeOf(value))

function floatOf(value: Value): number {
  if (typeof value === 'boolean') return value ? 1 : 0
  if (typeof value === 'number' || isWhole(value)) return Number(value)
  const number = typeof value === 'string' && value.trim() === value && value !== '' ? Number(value) : 0
  return Number.isNaN(number) ? 0 : number
}

/** Removes floating-point error, because Sprig uses decimal arithmetic. */
const exact = (value: number): number => (Math.abs(value) < 1e14 ? Number(value.toPrecision(15)) : value)

const folded =
  (step: (a: number, b: number) => number) =>
  (first: Value, ...others: readonly Value[]): number =>
    others.reduce<number>((sum, other) => step(sum, floatOf(other)), floatOf(first))

/** Decimal places of a quotient. */
const PLACES = 16

const quotient = (a: number, b: number): number =>
  b === 0 ? fail('decimal division by 0') : Number((a / b).toFixed(PLACES))

const inOrder = (values: readonly Value[]): readonly bigint[] =>
  values.map(wholeOf).toSorted((a, b) => (a < b ? -1 : 1))

const largest = (...values: readonly Value[]): bigint => inOrder(values).at(-1)!
const smallest = (...values: readonly Value[]): bigint => inOrder(values)[0]!

const divided = (a: Value, b: Value, rest: boolean): bigint => {
  const by = wholeOf(b)
  if (by === 0n) return fail('runtime error: integer divide by zero')
  return rest ? wholeOf(a) % by : wholeOf(a) / by
}

function steps(from: number, to: number, by: number): readonly number[] {
  if (by === 0 || from === to || to > from !== by > 0) return []
  return Array.from({ length: checkLength(Math.ceil((to - from) / by)) }, (_item, at) => from + at * by)
}

const counted = (from: number, to: number, by: number): readonly Value[] => steps(from, to, by).map(int)

function sequence(...numbers: readonly number[]): string {
  if (numbers.length === 0 || numbers.length > 3) return ''
  const [first, second, third] = numbers as [number, number?, number?]
  const [from, to] = second === undefined ? [1, first] : [first, third ?? second]
  const towards = to < from ? -1 : 1
  const by = third === undefined ? towards : second!
  if (towards < 0 && by > 0) return ''
  return steps(from, to + towards, by).join(' ')
}

function rounded(value: Value, places: number, from = 0.5): number {
  const shifted = floatOf(value) * 10 ** places
  const part = shifted - Math.trunc(shifted)
  return (part >= from ? Math.ceil(shifted) : Math.floor(shifted)) / 10 ** places
}

export const NUMBERS = functions({
  'atoi(string) int': (text: string) => (/^[-+]?\d+$/.test(text) ? Number(text) : 0),
  'int(any) int': countOf,
  'int64(any) int64': wholeOf,
  'float64(any) float64': floatOf,
  'toDecimal(any) int64': (value: Value) => (/^[0-7]+$/.test(printed(value)) ? Number.parseInt(printed(value), 8) : 0),
  'seq(...int) string': sequence,
  'until(int) ints': (count: number) => counted(0, count, count < 0 ? -1 : 1),
  'untilStep(int, int, int) ints': counted,
  'add1(any) int64': (value: Value) => wholeOf(value) + 1n,
  'add(...any) int64': (...values: readonly Value[]) => values.map(wholeOf).reduce((a, b) => a + b, 0n),
  'sub(any, any) int64': (a: Value, b: Value) => wholeOf(a) - wholeOf(b),
  'div(any, any) int64': (a: Value, b: Value) => divided(a, b, false),
  'mod(any, any) int64': (a: Value, b: Value) => divided(a, b, true),
  'mul(any, ...any) int64': (...values: readonly Value[]) => values.map(wholeOf).reduce((a, b) => a * b),
  'add1f(any) float64': (value: Value) => exact(floatOf(value) + 1),
  'addf(...any) float64': (...values: readonly Value[]) => folded((a, b) => exact(a + b))(0, ...values),
  'subf(any, ...any) float64': folded((a, b) => exact(a - b)),
  'divf(any, ...any) float64': folded(quotient),
  'mulf(any, ...any) float64': folded((a, b) => exact(a * b)),
  'biggest(any, ...any) int64': largest,
  'max(any, ...any) int64': largest,
  'min(any, ...any) int64': smallest,
  'maxf(any, ...any) float64': (...values: readonly Value[]) => Math.max(...values.map(floatOf)),
  'minf(any, ...any) float64': (...values: readonly Value[]) => Math.min(...values.map(floatOf)),
  'ceil(any) float64': (value: Value) => Math.ceil(floatOf(value)),
  'floor(any) float64': (value: Value) => Math.floor(floatOf(value)),
  'round(any, int, ...float64) float64': rounded,
})
