/**
 * Resource quantities such as `100m` CPU or `64Mi` of memory, exact to 10^-9. A quantity keeps its format (decimal,
 * binary or exponent) and has one canonical string, which the API stores. Values above 2^53 lose precision only when
 * converted to a number.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/api/resource/quantity.go
 */
import { type Limit, limitMessage } from './budget.ts'
import { memoizeByString } from './cache.ts'
import { isInt64, MAX_INT64 } from './int64.ts'

export type QuantityFormat = 'DecimalSI' | 'BinarySI' | 'DecimalExponent'

/** `amount` × 10^`exponent`; a bigint only where a number would not be exact. */
export interface Quantity {
  readonly amount: number | bigint
  readonly exponent: number
  readonly format: QuantityFormat
  /** The original string, if upstream treats it as canonical. */
  readonly text?: string
}

export const FORMAT_ERROR =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
export const SUFFIX_ERROR = "unable to parse quantity's suffix"

const DECIMAL_SUFFIXES = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E']
const BINARY_SUFFIXES = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei']

/** A power of ten (decimal) or of two (binary). */
interface Suffix {
  readonly power: number
  readonly format: QuantityFormat
}

const SUFFIXES: ReadonlyMap<string, Suffix> = new Map<string, Suffix>([
  ...BINARY_SUFFIXES.map((text, i): [string, Suffix] => [text, { power: 10 * i, format: 'BinarySI' }]),
  ...DECIMAL_SUFFIXES.map((text, i): [string, Suffix] => [text, { power: 3 * i - 9, format: 'DecimalSI' }]),
])

function suffixOf(text: string): Suffix | undefined {
  const cached = SUFFIXES.get(text)
  if (cached) return cached
  return /^[eE][+-]?\d+$/.test(text) && isInt64(BigInt(text.slice(1)))
    ? { power: Number(text.slice(1)), format: 'DecimalExponent' }
    : undefined
}

/** Every group may be empty, even the number: `m` parses as zero. */
const QUANTITY_PATTERN = /^([+-]?)(\d*)(?!\d)(?:\.(\d*)(?!\d))?([eEinumkKMGTP]*[+-]?\d*)$/

/** The smallest exponent. Smaller values round up to 1n. */
const NANO = -9

const exact = (amount: bigint): number | bigint => {
  const number = Number(amount)
  return Number.isSafeInteger(number) ? number : amount
}

const roundedUp = (amount: bigint, divisor: bigint): bigint => {
  const whole = amount / divisor
  return whole * divisor === amount ? whole : amount < 0n ? whole - 1n : whole + 1n
}

interface QuantityParts {
  readonly negative: boolean
  /** Without leading zeros; `0` if none remain. */
  readonly digits: string
  readonly decimals: string
  readonly suffix: Suffix
}

/** Upstream's heuristic for strings that are printed back unchanged. */
function countsAsCanonical({ digits, decimals, suffix }: QuantityParts, exponent: number): boolean {
  const shifted = digits + decimals
  if (suffix.format === 'BinarySI') return (Number(digits.slice(-3)) & 7) !== 0
  return exponent % 3 === 0 && !shifted.endsWith('000') && shifted[0] !== '0'
}

/** The int64 fast path; undefined if there are too many digits. */
function parseInt64(parts: QuantityParts, text: string): Quantity | undefined {
  const { negative, digits, decimals, suffix } = parts
  const isBinary = suffix.format === 'BinarySI'
  const spareDigits = isBinary
    ? 14 - digits.length - Math.trunc((suffix.power * 3) / 10)
    : 18 - digits.length - decimals.length
  const exponent = (isBinary ? 0 : suffix.power) - decimals.length
  if (spareDigits < 0 || exponent < NANO || (isBinary && decimals)) return undefined
  const unsigned = BigInt(digits + decimals) << BigInt(isBinary ? suffix.power : 0)
  if (unsigned > MAX_INT64) return undefined
  const quantity = { amount: exact(negative ? -unsigned : unsigned), exponent, format: suffix.format }
  return countsAsCanonical(parts, exponent) ? { ...quantity, text } : quantity
}

/** The arbitrary-precision path. Rounds up to 10^-9 and caps binary values at the int64 maximum. */
function parseBig({ negative, digits, decimals, suffix }: QuantityParts): Quantity {
  const isBinary = suffix.format === 'BinarySI'
  let amount = BigInt(digits + decimals) << BigInt(isBinary ? suffix.power : 0)
  let exponent = (isBinary ? 0 : suffix.power) - decimals.length
  if (exponent < NANO) {
    amount = roundedUp(amount, 10n ** BigInt(NANO - exponent))
    exponent = NANO
  }
  const whole = exponent < 0 ? 10n ** BigInt(-exponent) : 1n
  const isFraction = amount > 0n && amount < whole
  if (isBinary && amount > MAX_INT64 * whole) [amount, exponent] = [MAX_INT64, 0]
  const format = isBinary && isFraction ? 'DecimalSI' : suffix.format
  return { amount: exact(negative ? -amount : amount), exponent, format }
}

const stripLeadingZeros = (digits: string): string => digits.replace(/^0+/, '') || '0'

/** Upstream has no limit, but it computes with every digit of a value such as `1e999999999`. */
const QUANTITY_DIGITS: Limit = { what: 'digits in a quantity, written or implied by its exponent', max: 2000 }

function parse(text: string): Quantity | string {
  const match = QUANTITY_PATTERN.exec(text)
  if (!match || text === '') return FORMAT_ERROR
  const [, sign, digits, decimals = '', suffixText] = match
  const suffix = suffixOf(suffixText!)
  if (!suffix) return SUFFIX_ERROR
  if (digits!.length + decimals.length + Math.abs(suffix.power) > QUANTITY_DIGITS.max)
    return limitMessage(QUANTITY_DIGITS)
  const parts = { negative: sign === '-', digits: stripLeadingZeros(digits!), decimals, suffix }
  return parseInt64(parts, text) ?? parseBig(parts)
}

/** Returns the quantity or an error message. Cached, because the same few strings recur. */
export const readQuantity: (text: string) => Quantity | string = memoizeByString(parse)

export const parseQuantity = (text: string): Quantity | undefined => {
  const quantity = readQuantity(text)
  return typeof quantity === 'string' ? undefined : quantity
}

/** Parses an already validated quantity; throws if it is invalid. */
export function quantityOf(text: string): Quantity {
  const quantity = readQuantity(text)
  if (typeof quantity === 'string') throw new Error(`${text}: ${quantity}`)
  return quantity
}

export const isZeroQuantity = ({ amount }: Quantity): boolean => amount === 0 || amount === 0n

const quantity = (amount: bigint, exponent: number, format: QuantityFormat): Quantity => ({
  amount: exact(amount),
  exponent,
  format,
})

/** Scales both amounts to the smaller exponent. */
function alignExponents(a: Quantity, b: Quantity): readonly [a: bigint, b: bigint, exponent: number] {
  const exponent = Math.min(a.exponent, b.exponent)
  return [atExponent(a, exponent), atExponent(b, exponent), exponent]
}

const atExponent = ({ amount, exponent }: Quantity, finer: number): bigint =>
  BigInt(amount) * 10n ** BigInt(exponent - finer)

export function compareQuantities(a: Quantity, b: Quantity): number {
  if (a.exponent === b.exponent) return a.amount < b.amount ? -1 : a.amount > b.amount ? 1 : 0
  const [left, right] = alignExponents(a, b)
  return left < right ? -1 : left > right ? 1 : 0
}

/** The sum has the format of `a`, unless `a` is zero. */
export function addQuantities(a: Quantity, b: Quantity): Quantity {
  const [left, right, exponent] = alignExponents(a, b)
  return quantity(left + right, exponent, isZeroQuantity(a) ? b.format : a.format)
}

/** @param count A whole number. */
export const multiplyQuantity = ({ amount, exponent, format }: Quantity, count: number): Quantity =>
  quantity(BigInt(amount) * BigInt(count), exponent, format)

export function subtractQuantities(a: Quantity, b: Quantity): Quantity {
  const [left, right, exponent] = alignExponents(a, b)
  return quantity(left - right, exponent, isZeroQuantity(a) ? b.format : a.format)
}

/** The value in units of 10^`exponent`, rounded away from zero. */
function scaledBy(from: Quantity, exponent: number): bigint {
  if (from.exponent >= exponent) return atExponent(from, exponent)
  return roundedUp(BigInt(from.amount), 10n ** BigInt(exponent - from.exponent))
}

/** Keeps sums and products of converted quantities finite, because a world cannot hold Infinity. */
const LARGEST_NUMBER = 1e100

const POWERS = [1, 10, 100, 1000, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9]

function scaledNumber(from: Quantity, exponent: number): number {
  const { amount } = from
  const power = POWERS[from.exponent - exponent]
  if (typeof amount === 'number' && power !== undefined && Number.isSafeInteger(amount * power)) return amount * power
  return Math.max(-LARGEST_NUMBER, Math.min(Number(scaledBy(from, exponent)), LARGEST_NUMBER))
}

/** Upstream's `Value()`: rounds up to an integer. */
export const valueOfQuantity = (from: Quantity): number => scaledNumber(from, 0)

/** Upstream's `MilliValue()`. */
export const milliValueOfQuantity = (from: Quantity): number => scaledNumber(from, -3)

/** Rounds up to a multiple of 10^`exponent`. Returns the same reference if no rounding is needed. */
export const roundedQuantity = (from: Quantity, exponent: number): Quantity =>
  from.exponent >= exponent ? from : quantity(scaledBy(from, exponent), exponent, from.format)

/** Divides out `factor` as often as possible. */
function withoutFactors(amount: bigint, factor: bigint): readonly [rest: bigint, times: number] {
  let times = 0
  while (amount !== 0n && amount % factor === 0n) {
    amount /= factor
    times++
  }
  return [amount, times]
}

function decimalText(from: Quantity, format: QuantityFormat): string {
  let [amount, times] = withoutFactors(BigInt(from.amount), 10n)
  let exponent = from.exponent + times
  for (; exponent % 3 !== 0; exponent--) amount *= 10n
  if (format === 'DecimalExponent') return exponent === 0 ? `${amount}` : `${amount}e${exponent}`
  return `${amount}${DECIMAL_SUFFIXES[exponent / 3 + 3] ?? ''}`
}

function binaryText(whole: bigint): string {
  const [amount, times] = withoutFactors(whole, 1024n)
  return `${amount}${BINARY_SUFFIXES[times] ?? ''}`
}

/** Binary suffixes apply only to integers of at least 1024. */
function isPrintedBinary(from: Quantity, whole: bigint): boolean {
  if (from.format !== 'BinarySI' || (whole > -1024n && whole < 1024n)) return false
  return from.exponent >= 0 || whole * 10n ** BigInt(-from.exponent) === BigInt(from.amount)
}

/** The canonical string. */
export function quantityText(from: Quantity): string {
  if (from.text !== undefined) return from.text
  if (isZeroQuantity(from)) return '0'
  const whole = from.format === 'BinarySI' ? scaledBy(from, 0) : 0n
  return isPrintedBinary(from, whole)
    ? binaryText(whole)
    : decimalText(from, from.format === 'DecimalExponent' ? 'DecimalExponent' : 'DecimalSI')
}
