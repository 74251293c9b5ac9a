/** The conversions of C's printf, for awk and seq. */
import { enforce, type Limit, TEXT_LENGTH } from '../../std/budget.ts'

const PRECISION: Limit = { what: 'digits of precision in a number format of awk or seq', max: 90 }

export interface Conversion {
  readonly flags: string
  readonly width: number
  readonly precision: number | undefined
  readonly type: string
}

export function pad({ flags, width }: Conversion, text: string): string {
  enforce(TEXT_LENGTH, width)
  return flags.includes('-') ? text.padEnd(width) : text.padStart(width)
}

/** JavaScript rounds an exact tie away from zero, and C to the even digit. `exact` has more digits than `rounded`. */
function tieToEven(rounded: string, exact: string): string {
  const [, digits, exponent = ''] = /^(.*[02468])\.?50{9}(e.*)?$/.exec(exact) ?? []
  return digits === undefined ? rounded : digits + exponent
}

/** Whether the binary fraction of a number ends early enough for it to be a tie. */
const mayTie = (value: number): boolean => Number.isInteger(value * 2 ** 30)

function fixed(value: number, digits: number): string {
  if (value >= 1e21) return BigInt(value) + (0).toFixed(digits).slice(1)
  return mayTie(value) ? tieToEven(value.toFixed(digits), value.toFixed(digits + 10)) : value.toFixed(digits)
}

function exponential(value: number, digits: number): string {
  const rounded = value.toExponential(digits)
  const text = mayTie(value) ? tieToEven(rounded, value.toExponential(digits + 10)) : rounded
  return text.replace(/e([-+])(\d)$/, 'e$10$2')
}

function general(value: number, digits: number, keepsZeros: boolean): string {
  const scientific = exponential(value, digits - 1)
  const exponent = Number(scientific.split('e')[1])
  const text = exponent < -4 || exponent >= digits ? scientific : fixed(value, Math.min(digits - 1 - exponent, 90))
  return keepsZeros || !text.includes('.') ? text : text.replace(/\.?0*(e.*)?$/, '$1')
}

function integer({ type, precision = 1, flags }: Conversion, value: number): string {
  const whole = BigInt(Math.trunc(value))
  const magnitude = whole >= 0n ? whole : 'di'.includes(type) ? -whole : BigInt.asUintN(64, whole)
  const prefix = !flags.includes('#') || whole === 0n ? '' : type === 'o' ? '0' : 'xX'.includes(type) ? '0x' : ''
  return prefix + magnitude.toString(type === 'o' ? 8 : 'xX'.includes(type) ? 16 : 10).padStart(precision, '0')
}

function digitsOf(conversion: Conversion, value: number): string {
  const { type, precision = 6, flags } = conversion
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : 'inf'
  if ('fF'.includes(type)) return fixed(Math.abs(value), precision)
  if ('eE'.includes(type)) return exponential(Math.abs(value), precision)
  return 'gG'.includes(type)
    ? general(Math.abs(value), precision || 1, flags.includes('#'))
    : integer(conversion, value)
}

/** Formats a number with one of the conversions `diouxXeEfFgG`. */
export function formatNumber(conversion: Conversion, value: number): string {
  const { type, flags, width, precision = 0 } = conversion
  enforce(PRECISION, precision)
  enforce(TEXT_LENGTH, width)
  const isNegative = 'di'.includes(type) ? value <= -1 : value < 0
  const sign = 'ouxX'.includes(type)
    ? ''
    : isNegative
      ? '-'
      : flags.includes('+')
        ? '+'
        : flags.includes(' ')
          ? ' '
          : ''
  const digits = 'XEFG'.includes(type) ? digitsOf(conversion, value).toUpperCase() : digitsOf(conversion, value)
  const hasZeros = flags.includes('0') && !flags.includes('-')
  return pad(conversion, sign + (hasZeros ? digits.padStart(width - sign.length, '0') : digits))
}
