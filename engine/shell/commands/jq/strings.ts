/** jq's builtins for strings. */
import { type Budget, enforce, spend } from '../../../std/budget.ts'
import { byteLength } from '../../../std/byte-length.ts'
import { itemsOf } from './collections.ts'
import { applyFormat } from './formats.ts'
import { isList, isObject, type Json, jqError, plain } from './json.ts'
import { JQ_ARRAY_LENGTH, spendOnText } from './limits.ts'
import type { NativeFunction, NativeFunctions } from './native.ts'
import { applyOperator, splitText } from './operators.ts'
import { elementOf } from './paths.ts'
import { describeValue, textOf } from './stringify.ts'

/** A builtin whose input and argument, if it has one, must be strings. Without `problem`, other inputs pass through. */
const onStrings =
  (problem: string | undefined, run: (text: string, other: string, budget: Budget) => Json): NativeFunction =>
  (input, [other = ''], { budget }) => {
    if (typeof input !== 'string' || typeof other !== 'string') {
      if (problem === undefined) return input
      throw jqError(problem)
    }
    spendOnText(budget, input.length)
    return run(input, other, budget)
  }

const join: NativeFunction = (input, [separator], { budget }) =>
  itemsOf(input, budget).reduce<Json>((text, item, at) => {
    const piece = item === null ? '' : isList(item) || isObject(item) ? item : textOf(item, budget)
    return applyOperator('+', at === 0 ? text : applyOperator('+', text, separator!, budget), piece, budget)
  }, '')

/** In jq 1.7 these are byte offsets, although slices count code points. */
function byteOffsets(text: string, part: string, budget: Budget): Json {
  const offsets: number[] = []
  spendOnText(budget, text.length)
  for (let at = text.indexOf(part), previous = 0; at >= 0 && part !== ''; at = text.indexOf(part, at + 1)) {
    spend(budget, 1 + (part.length >> 4))
    enforce(JQ_ARRAY_LENGTH, offsets.push((offsets.at(-1) ?? 0) + byteLength(text.slice(previous, at))))
    previous = at
  }
  return offsets
}

const indices: NativeFunction = (input, [part = null], { budget }) =>
  typeof input === 'string' && typeof part === 'string'
    ? byteOffsets(input, part, budget)
    : elementOf(input, isList(input) && !isList(part) ? [part] : part, budget)

function characterOf(value: Json): string {
  const code = plain(value)
  if (typeof code !== 'number' || Number.isNaN(code))
    throw jqError(`${describeValue(value)} can't be imploded, unicode codepoint needs to be numeric`)
  const isValid = code > -1 && code < 0x110000 && (code < 0xd800 || code >= 0xe000)
  return isValid ? String.fromCodePoint(Math.trunc(code)) : '\ufffd'
}

const changeCase = (letters: RegExp, change: (text: string) => string): NativeFunction =>
  onStrings('explode input must be a string', (text, _other, budget) => {
    spend(budget, text.length >> 1)
    return text.replace(letters, change)
  })

export const STRING_FUNCTIONS: NativeFunctions = {
  'utf8bytelength/0': (input, _args, { budget }) => {
    if (typeof input !== 'string') throw jqError(`${describeValue(input)} only strings have UTF-8 byte length`)
    spendOnText(budget, input.length)
    return byteLength(input)
  },
  'split/1': onStrings('split input and separator must be strings', splitText),
  'join/1': join,
  'indices/1': indices,
  'startswith/1': onStrings('startswith() requires string inputs', (text, start) => text.startsWith(start)),
  'endswith/1': onStrings('endswith() requires string inputs', (text, end) => text.endsWith(end)),
  'ltrimstr/1': onStrings(undefined, (text, start) => (text.startsWith(start) ? text.slice(start.length) : text)),
  'rtrimstr/1': onStrings(undefined, (text, end) =>
    text.endsWith(end) ? text.slice(0, text.length - end.length) : text,
  ),
  'trim/0': onStrings('trim input must be a string', (text) => text.trim()),
  'ascii_downcase/0': changeCase(/[A-Z]+/g, (text) => text.toLowerCase()),
  'ascii_upcase/0': changeCase(/[a-z]+/g, (text) => text.toUpperCase()),
  'explode/0': onStrings('explode input must be a string', (text, _other, budget) =>
    splitText(text, '', budget).map((char) => char.codePointAt(0)!),
  ),
  'implode/0': (input, _args, { budget }) => {
    if (!isList(input)) throw jqError('implode input must be an array')
    return itemsOf(input, budget).map(characterOf).join('')
  },
  'format/1': (input, [name = null], { budget }) => {
    if (typeof name !== 'string') throw jqError(`${describeValue(name)} is not a valid format`)
    return applyFormat(name, input, budget)
  },
}
