/**
 * The value of a number literal in a template: an int, or a float64 if it has a fraction or an exponent.
 *
 * Upstream: text/template/parse/node.go (newNumber), text/template/exec.go (idealConstant)
 */
import { unquoted } from './parser.ts'
import { int, type Value } from './values.ts'

const HEX_FLOAT = /^0x([\da-f]*)\.?([\da-f]*)p([-+]?\d+)$/i

export function numberLiteral(text: string): Value {
  if (text.startsWith("'")) return int(unquoted(text).codePointAt(0)!)
  const sign = text.startsWith('-') ? -1 : 1
  const digits = text.replace(/^[-+]|_/g, '')
  const [, whole, fraction = '', exponent] = HEX_FLOAT.exec(digits) ?? []
  if (exponent !== undefined)
    return sign * Number.parseInt(whole + fraction, 16) * 2 ** (Number(exponent) - 4 * fraction.length)
  if (/[.e]/i.test(digits) && !/^0x/i.test(digits)) return sign * Number(digits)
  const integer = digits.replace(/^0(?=\d+$)/, '0o')
  // An int is a JavaScript number here, so a larger literal keeps its digits as an int64.
  return Number(integer) > Number.MAX_SAFE_INTEGER ? BigInt(sign) * BigInt(integer) : int(sign * Number(integer))
}
