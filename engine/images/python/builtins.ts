/** Python's conversions and string methods. Arguments that the model does not know are refused, never ignored. */
import { enforce, TEXT_LENGTH } from '../../std/budget.ts'
import { getOwn } from '../../std/own.ts'
import { toFloat } from './float.ts'
import { exactNumber, fail, formatValue, isNumeric, itemsOf, numberOf, refuse, typeName, type Value } from './values.ts'

export type KeywordArgs = Readonly<Record<string, Value>>

/** The least and the most positional arguments that the model takes, and its keywords. */
export type Signature = readonly [min: number, max: number, ...keywords: string[]]

export function requireSignature(
  name: string,
  [min, max, ...keywords]: Signature,
  args: readonly Value[],
  named: KeywordArgs,
): void {
  if (args.length < min || args.length > max) refuse(`${name}() with this number of arguments: ${args.length}`)
  const unknown = Object.keys(named).find((keyword) => !keywords.includes(keyword))
  if (unknown !== undefined) refuse(`the argument '${unknown}' of ${name}()`)
}

export const stringArgument = (name: string, value: Value): string =>
  typeof value === 'string' ? value : refuse(`a '${typeName(value)}' object as an argument of ${name}()`)

/** Underscores and the digits of other scripts may be valid in a number. */
const UNUSUAL_DIGITS = /\d_\d|(?![0-9])\p{Nd}/u

export function convertToFloat(value: Value): Value {
  if (isNumeric(value)) return toFloat(numberOf(value))
  if (typeof value !== 'string')
    return fail(`TypeError: float() argument must be a string or a real number, not '${typeName(value)}'`)
  if (/^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(value.trim())) return toFloat(exactNumber(Number(value)))
  if (UNUSUAL_DIGITS.test(value) || /^[-+]?(?:inf|infinity|nan)$/i.test(value.trim()))
    return refuse(`float(${formatValue(value, true)})`)
  return fail(`ValueError: could not convert string to float: ${formatValue(value, true)}`)
}

export function convertToInteger(value: Value): Value {
  if (isNumeric(value)) return Math.trunc(numberOf(value)) + 0
  if (typeof value !== 'string')
    return fail(
      `TypeError: int() argument must be a string, a bytes-like object or a real number, not '${typeName(value)}'`,
    )
  if (/^[-+]?\d+$/.test(value.trim())) return exactNumber(Number(value)) + 0
  if (UNUSUAL_DIGITS.test(value)) return refuse(`int(${formatValue(value, true)})`)
  return fail(`ValueError: invalid literal for int() with base 10: ${formatValue(value, true)}`)
}

export const lengthOfValue = (value: Value): number =>
  itemsOf(value)?.length ?? fail(`TypeError: object of type '${typeName(value)}' has no len()`)

function strip(text: string, [chars = null]: readonly Value[]): Value {
  if (chars === null) return text.trim()
  const stripped = new Set(stringArgument('strip', chars))
  const all = [...text]
  const isKept = (char: string): boolean => !stripped.has(char)
  return all.slice(all.findIndex(isKept), all.findLastIndex(isKept) + 1).join('')
}

function split(text: string, [separator = null]: readonly Value[]): Value {
  if (separator === null) return text.split(/\s+/).filter(Boolean)
  return separator === '' ? fail('ValueError: empty separator') : text.split(stringArgument('split', separator))
}

function join(text: string, [iterable = null]: readonly Value[]): Value {
  const items = itemsOf(iterable) ?? fail('TypeError: can only join an iterable')
  const at = items.findIndex((item) => typeof item !== 'string')
  if (at >= 0) fail(`TypeError: sequence item ${at}: expected str instance, ${typeName(items[at]!)} found`)
  enforce(TEXT_LENGTH, text.length * items.length)
  return items.join(text)
}

const STRING_METHODS: Readonly<Record<string, readonly [Signature, (text: string, args: readonly Value[]) => Value]>> =
  {
    upper: [[0, 0], (text) => text.toUpperCase()],
    lower: [[0, 0], (text) => text.toLowerCase()],
    strip: [[0, 1], strip],
    split: [[0, 1], split],
    join: [[1, 1], join],
    startswith: [[1, 1], (text, [start]) => text.startsWith(stringArgument('startswith', start!))],
    endswith: [[1, 1], (text, [last]) => text.endsWith(stringArgument('endswith', last!))],
  }

export const isStringMethod = (name: string): boolean => getOwn(STRING_METHODS, name) !== undefined

export function callStringMethod(receiver: Value, name: string, args: readonly Value[], named: KeywordArgs): Value {
  if (typeof receiver !== 'string')
    return fail(`AttributeError: '${typeName(receiver)}' object has no attribute '${name}'`)
  const [signature, method] = STRING_METHODS[name]!
  requireSignature(name, signature, args, named)
  return method(receiver, args)
}
