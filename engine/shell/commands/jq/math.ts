/** jq's builtins from the C math library. */
import { type Json, jqError, plain } from './json.ts'
import type { NativeFunction, NativeFunctions } from './native.ts'
import { describeValue } from './stringify.ts'

function numberOf(value: Json): number {
  const number = plain(value)
  if (typeof number !== 'number') throw jqError(`${describeValue(value)} number required`)
  return number
}

/** Halfway cases round away from zero. */
const round = (x: number): number => Math.sign(x) * Math.round(Math.abs(x))

const roundToEven = (x: number): number => (Math.abs(x % 1) === 0.5 ? 2 * round(x / 2) : round(x))

/** Two factors, because 2 ** exponent alone can overflow. */
const scale = (x: number, exponent: number): number =>
  x * 2 ** Math.trunc(exponent / 2) * 2 ** Math.trunc(exponent - Math.trunc(exponent / 2))

const isFiniteNonZero = (x: number): boolean => Number.isFinite(x) && x !== 0

function logb(x: number): number {
  const estimate = Math.floor(Math.log2(Math.abs(x)))
  return 2 ** estimate > Math.abs(x) ? estimate - 1 : estimate
}

const significand = (x: number): number => (isFiniteNonZero(x) ? scale(x, -logb(x)) : x)

function nextAfter(x: number, toward: number): number {
  if (Number.isNaN(x) || Number.isNaN(toward)) return Number.NaN
  if (x === toward) return toward
  if (x === 0) return Math.sign(toward) * Number.MIN_VALUE
  const double = Float64Array.of(x)
  new BigInt64Array(double.buffer)[0]! += x < toward === x > 0 ? 1n : -1n
  return double[0]!
}

function remainder(x: number, y: number): number {
  const rest = x % (2 * y)
  return Number.isFinite(y) ? rest - y * roundToEven(rest / y) : rest
}

const exp10 = (x: number): number => (Number.isInteger(x) && Math.abs(x) < 400 ? Number(`1e${x}`) : 10 ** x)

const SAME_IN_JAVASCRIPT = [
  'floor',
  'ceil',
  'trunc',
  'sqrt',
  'cbrt',
  'exp',
  'expm1',
  'log',
  'log2',
  'log10',
  'log1p',
  'sin',
  'cos',
  'tan',
  'asin',
  'acos',
  'atan',
  'sinh',
  'cosh',
  'tanh',
  'asinh',
  'acosh',
  'atanh',
] as const

const UNARY: Readonly<Record<string, (x: number) => Json>> = {
  ...Object.fromEntries(SAME_IN_JAVASCRIPT.map((name) => [name, Math[name]])),
  round,
  rint: roundToEven,
  nearbyint: roundToEven,
  fabs: Math.abs,
  exp2: (x) => 2 ** x,
  exp10,
  pow10: exp10,
  logb,
  significand,
  frexp: (x) => (isFiniteNonZero(x) ? [significand(x) / 2, logb(x) + 1] : [x, 0]),
  modf: (x) => [Math.abs(x) === Number.POSITIVE_INFINITY ? 0 / x : x % 1, Math.trunc(x)],
}

const BINARY: Readonly<Record<string, (x: number, y: number) => number>> = {
  pow: (x, y) => (x === 1 ? 1 : x ** y),
  atan2: Math.atan2,
  hypot: Math.hypot,
  fmod: (x, y) => x % y,
  fmin: (x, y) => (Number.isNaN(x) || y < x ? y : x),
  fmax: (x, y) => (Number.isNaN(x) || y > x ? y : x),
  fdim: (x, y) => Math.max(x - y, 0),
  copysign: (x, y) => (y < 0 || Object.is(y, -0) ? -Math.abs(x) : Math.abs(x)),
  drem: remainder,
  remainder,
  ldexp: scale,
  scalb: scale,
  scalbln: scale,
  nextafter: nextAfter,
  nexttoward: nextAfter,
}

const predicate =
  (holds: (magnitude: number) => boolean): NativeFunction =>
  (input) =>
    typeof plain(input) === 'number' && holds(Math.abs(numberOf(input)))

export const MATH_FUNCTIONS: NativeFunctions = {
  ...Object.fromEntries(
    Object.entries(UNARY).map(([name, run]): [string, NativeFunction] => [
      `${name}/0`,
      (input) => run(numberOf(input)),
    ]),
  ),
  ...Object.fromEntries(
    Object.entries(BINARY).map(([name, run]): [string, NativeFunction] => [
      `${name}/2`,
      (_input, [x, y]) => run(numberOf(x!), numberOf(y!)),
    ]),
  ),
  'infinite/0': () => Number.POSITIVE_INFINITY,
  'nan/0': () => Number.NaN,
  'isnan/0': predicate(Number.isNaN),
  'isinfinite/0': predicate((x) => x === Number.POSITIVE_INFINITY),
  'isfinite/0': predicate((x) => x !== Number.POSITIVE_INFINITY),
  'isnormal/0': predicate((x) => Number.isFinite(x) && x >= 2 ** -1022),
}
