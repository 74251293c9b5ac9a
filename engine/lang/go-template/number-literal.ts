/**
 * The value of a number literal in a template: an int, or a float64 if it has a fraction or an exponent.
 *
 * Upstream: text/template/parse/node.go (newNumber), text/template/exec.go (idealConstant)
 */
import { fail } from './errors.ts'
import { unquoted } from './parser.ts'
import { int, type Value } from './values.ts'

const HEX_FLOAT = /^0x([\da-f]*)\.?([\da-f]*)p([-+]?\d+)$/i

/** The value of a float such as `0x1.8p3`, without a sign. Undefined for any other text. */
export function hexFloat(digits: string): number | undefined {
  const [, whole, fraction = '', exponent] = HEX_FLOAT.exec(digits) ?? []
  if (exponent === undefined) return undefined
  return Number.parseInt(whole + fraction, 16) * 2 ** (Number(exponent) - 4 * fraction.length)
}

export function numberLiteral(text: string): Value {
  if (text.startsWith("'")) return int(unquoted(text).codePointAt(0)!)
  const sign = text.startsWith('-') ? -1 : 1
  const digits = text.replace(/^[-+]|_/g, '')
  const float = hexFloat(digits)
  if (float !== undefined) return sign * float
  if (/[.e]/i.test(digits) && !/^0x/i.test(digits)) return sign * Number(digits)
  const integer = digits.replace(/^0(?=\d+$)/, '0o')
  const value = BigInt(sign) * BigInt(integer)
  return BigInt.asIntN(64, value) === value ? int(value) : fail(`${text} overflows int`)
}
