/**
 * The CEL parser. Its error messages, and its recovery from one extraneous token, match upstream's ANTLR parser.
 *
 * Upstream: github.com/google/cel-go/parser/{parser,macro}.go
 * Left out: syntax errors after the first one that needs more than single-token recovery.
 */
import { bytesValue, type Mistake, stringValue, type Token, wordsOf } from './tokens.ts'
import { bytesOf, uintOf, type Value } from './values.ts'

interface Placed {
  /** The source offset at which errors are reported. */
  readonly at: number
}

export interface Entry {
  readonly key: Node
  readonly value: Node
  readonly isOptional: boolean
}

export interface NamedField extends Placed {
  readonly name: string
  readonly value: Node
  readonly isOptional: boolean
}

export interface Call extends Placed {
  readonly is: 'call'
  readonly name: string
  readonly target: Node | undefined
  readonly args: readonly Node[]
}

/** A comprehension: `list.all(x, x > 1)`. */
export interface Walk extends Placed {
  readonly is: 'walk'
  readonly name: string
  readonly range: Node
  readonly names: readonly string[]
  readonly steps: readonly Node[]
}

export type Node =
  | (Placed & { readonly is: 'literal'; readonly value: Value })
  | (Placed & { readonly is: 'name'; readonly name: string })
  | (Placed & { readonly is: 'field'; readonly of: Node; readonly name: string; readonly isOptional: boolean })
  | (Placed & { readonly is: 'has'; readonly of: Node; readonly name: string })
  | (Placed & { readonly is: 'list'; readonly items: readonly Node[]; readonly optional: readonly number[] })
  | (Placed & { readonly is: 'map'; readonly entries: readonly Entry[] })
  | (Placed & { readonly is: 'object'; readonly type: string; readonly fields: readonly NamedField[] })
  | Call
  | Walk

interface Reading {
  readonly text: string
  readonly tokens: readonly Token[]
  readonly mistakes: Mistake[]
  next: number
}

/** Aborts parsing. Never escapes this file. */
const LOST = { lost: true }

const peek = ({ tokens, next }: Reading, ahead = 0): Token => tokens[Math.min(next + ahead, tokens.length - 1)]!

const isMark = (token: Token, ...marks: readonly string[]): boolean =>
  (token.is === 'mark' || token.text === 'in') && marks.includes(token.text)

function take(reading: Reading): Token {
  const token = peek(reading)
  reading.next++
  return token
}

const takeMark = (reading: Reading, ...marks: readonly string[]): Token | undefined =>
  isMark(peek(reading), ...marks) ? take(reading) : undefined

const complain = (reading: Reading, text: string, at = peek(reading).at): void =>
  void reading.mistakes.push({ at, text })

function lose(reading: Reading, text: string, at?: number): never {
  complain(reading, `Syntax error: ${text}`, at)
  throw LOST
}

const listed = (marks: readonly string[]): string => (marks.length === 1 ? marks[0]! : `{${marks.join(', ')}}`)

/** Consumes one of `marks`. Recovers by skipping one extraneous token or by inserting a missing one. */
function expectMark(reading: Reading, ...marks: readonly string[]): Token {
  const found = takeMark(reading, ...marks)
  if (found) return found
  const { text, is, at } = peek(reading)
  const wanted = listed(marks.map((mark) => `'${mark}'`))
  if (isMark(peek(reading, 1), ...marks)) {
    complain(reading, `Syntax error: extraneous input '${text}' expecting ${wanted}`)
    reading.next++
    return take(reading)
  }
  const canGoOn = marks[0] === ':' ? begins(peek(reading)) : is === 'end'
  if (marks.length > 1 || !canGoOn) lose(reading, `mismatched input '${text}' expecting ${wanted}`)
  complain(reading, `Syntax error: missing ${wanted} at '${text}'`)
  return { is: 'mark', text: marks[0]!, at }
}

const BEGINNINGS = `{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}`

const begins = (token: Token): boolean =>
  token.is === 'mark' ? ['[', '{', '(', '.', '-', '!'].includes(token.text) : token.is !== 'end' && token.text !== 'in'

function expectBeginning(reading: Reading): void {
  const token = peek(reading)
  if (begins(token)) return
  if (token.is === 'end' || !begins(peek(reading, 1)))
    lose(reading, `mismatched input '${token.text}' expecting ${BEGINNINGS}`)
  complain(reading, `Syntax error: extraneous input '${token.text}' expecting ${BEGINNINGS}`)
  reading.next++
}

const call = (name: string, at: number, args: readonly Node[], target?: Node): Call => ({
  is: 'call',
  name,
  target,
  args,
  at,
})

const ORDER: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['<', '<=', '>=', '>', '==', '!=', 'in'],
  ['+', '-'],
  ['*', '/', '%'],
]

const operatorName = (mark: string): string => (mark === 'in' ? '@in' : `_${mark}_`)

function operation(reading: Reading, level = 0): Node {
  const marks = ORDER[level]
  if (!marks) return unary(reading)
  let left = operation(reading, level + 1)
  for (let mark = takeMark(reading, ...marks); mark; mark = takeMark(reading, ...marks))
    left = call(operatorName(mark.text), mark.at, [left, operation(reading, level + 1)])
  return left
}

function expression(reading: Reading): Node {
  const condition = operation(reading)
  const mark = takeMark(reading, '?')
  if (!mark) return condition
  const first = operation(reading)
  expectMark(reading, ':')
  return call('_?_:_', mark.at, [condition, first, expression(reading)])
}

function unary(reading: Reading): Node {
  expectBeginning(reading)
  const mark = takeMark(reading, '!', '-')
  if (!mark) return member(reading)
  const { is } = peek(reading)
  if (mark.text === '-' && (is === 'int' || is === 'double'))
    return behind(reading, number(reading, { ...take(reading), at: mark.at }, '-'))
  let count = 1
  while (takeMark(reading, mark.text)) count++
  const operand = unary(reading)
  return count % 2 === 0 ? operand : call(`${mark.text}_`, mark.at, [operand])
}

function member(reading: Reading): Node {
  return behind(reading, primary(reading))
}

function behind(reading: Reading, begun: Node): Node {
  let node = begun
  for (let mark = takeMark(reading, '.', '['); mark; mark = takeMark(reading, '.', '['))
    node = mark.text === '.' ? fieldOrCall(reading, node, mark) : item(reading, node, mark)
  return node
}

function item(reading: Reading, of: Node, { at }: Token): Node {
  const isOptional = takeMark(reading, '?') !== undefined
  const index = expression(reading)
  expectMark(reading, ']')
  return call(isOptional ? '_[?_]' : '_[_]', at, [of, index])
}

function fieldOrCall(reading: Reading, of: Node, dot: Token): Node {
  const isOptional = takeMark(reading, '?') !== undefined
  const name = take(reading)
  if (name.is !== 'name') {
    const end = name.is === 'end' ? reading.text.length : name.at + name.text.length
    lose(reading, `no viable alternative at input '${reading.text.slice(dot.at, end)}'`, name.at)
  }
  const open = isOptional ? undefined : takeMark(reading, '(')
  if (!open) return { is: 'field', of, name: name.text, isOptional, at: dot.at }
  return expanded(reading, call(name.text, open.at, args(reading), of))
}

function args(reading: Reading): readonly Node[] {
  if (takeMark(reading, ')')) return []
  const found = [expression(reading)]
  while (takeMark(reading, ',')) found.push(expression(reading))
  expectMark(reading, ')')
  return found
}

/** The forms of each macro, as [variables, expressions]. */
const WALKS: Readonly<Record<string, readonly (readonly [number, number])[]>> = {
  all: [
    [1, 1],
    [2, 1],
  ],
  exists: [
    [1, 1],
    [2, 1],
  ],
  exists_one: [
    [1, 1],
    [2, 1],
  ],
  existsOne: [[2, 1]],
  filter: [[1, 1]],
  map: [
    [1, 1],
    [1, 2],
  ],
  transformList: [
    [2, 1],
    [2, 2],
  ],
  transformMap: [
    [2, 1],
    [2, 2],
  ],
  transformMapEntry: [
    [2, 1],
    [2, 2],
  ],
  sortBy: [[1, 1]],
  optMap: [[1, 1]],
  optFlatMap: [[1, 1]],
}

function simpleName(reading: Reading, node: Node): string {
  if (node.is === 'name') return node.name
  complain(reading, 'argument must be a simple name', node.at)
  return ''
}

/** Expands a macro call; other calls are returned unchanged. */
function expanded(reading: Reading, made: Call): Node {
  const { name, target, args: given, at } = made
  if (!target) return name === 'has' && given.length === 1 ? has(reading, given[0]!, at) : made
  const form = (Object.hasOwn(WALKS, name) ? WALKS[name]! : []).find(([names, steps]) => names + steps === given.length)
  if (!form) return made
  const names = given.slice(0, form[0]).map((node) => simpleName(reading, node))
  return { is: 'walk', name, range: target, names, steps: given.slice(form[0]), at }
}

function has(reading: Reading, node: Node, at: number): Node {
  if (node.is === 'field') return { is: 'has', of: node.of, name: node.name, at }
  complain(reading, 'invalid argument to has() macro', node.at)
  return node
}

const RESERVED =
  /^(?:as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/

const WORDS: Readonly<Record<string, Value>> = { true: true, false: false, null: null }

const LARGEST = 2n ** 63n

function number(reading: Reading, { is, text, at }: Token, sign = ''): Node {
  if (is === 'double') return { is: 'literal', value: Number(sign + text), at }
  const amount = BigInt(text.replace(/u$/i, '')) * (sign ? -1n : 1n)
  const fits = is === 'uint' ? amount < LARGEST * 2n : amount < LARGEST && amount >= -LARGEST
  if (!fits) complain(reading, `invalid ${is} literal`, at)
  return { is: 'literal', value: is === 'uint' ? uintOf(amount) : amount, at }
}

function primary(reading: Reading): Node {
  const token = take(reading)
  const { is, text, at } = token
  if (is === 'mark') return bracketed(reading, token)
  if (is === 'name')
    return Object.hasOwn(WORDS, text) ? { is: 'literal', value: WORDS[text]!, at } : named(reading, token)
  if (is === 'string') return { is: 'literal', value: stringValue(text), at }
  if (is === 'bytes') return { is: 'literal', value: bytesOf(bytesValue(text.slice(1))), at }
  return number(reading, token)
}

function bracketed(reading: Reading, { text, at }: Token): Node {
  if (text === '[') return list(reading, at)
  if (text === '{') return map(reading, at)
  if (text === '.') return named(reading, take(reading))
  const inside = expression(reading)
  expectMark(reading, ')')
  return inside
}

/** The number of tokens in a qualified type name before a brace (`Object.spec{`); -1 if there is none. */
function typeLength(reading: Reading): number {
  let length = 0
  while (isMark(peek(reading, length), '.') && peek(reading, length + 1).is === 'name') length += 2
  return isMark(peek(reading, length), '{') ? length : -1
}

function named(reading: Reading, { text, at }: Token): Node {
  if (RESERVED.test(text)) complain(reading, `reserved identifier: ${text}`, at)
  const length = typeLength(reading)
  if (length >= 0) return object(reading, text, length)
  const open = takeMark(reading, '(')
  return open ? expanded(reading, call(text, open.at, args(reading))) : { is: 'name', name: text, at }
}

function object(reading: Reading, first: string, length: number): Node {
  const type =
    first +
    reading.tokens
      .slice(reading.next, reading.next + length)
      .map(({ text }) => text)
      .join('')
  reading.next += length
  const { at } = take(reading)
  const fields: NamedField[] = []
  while (!takeMark(reading, '}')) {
    const isOptional = takeMark(reading, '?') !== undefined
    const name = take(reading)
    if (name.is !== 'name')
      lose(reading, `mismatched input '${name.text}' expecting {'}', ',', '?', IDENTIFIER}`, name.at)
    const colon = expectMark(reading, ':')
    fields.push({ name: name.text, value: expression(reading), isOptional, at: colon.at })
    if (!isMark(peek(reading), '}')) expectMark(reading, '}', ',')
  }
  return { is: 'object', type, fields, at }
}

function list(reading: Reading, at: number): Node {
  const items: Node[] = []
  const optional: number[] = []
  while (!takeMark(reading, ']')) {
    if (takeMark(reading, '?')) optional.push(items.length)
    items.push(expression(reading))
    if (!isMark(peek(reading), ']')) expectMark(reading, ']', ',')
  }
  return { is: 'list', items, optional, at }
}

function map(reading: Reading, at: number): Node {
  const entries: Entry[] = []
  while (!takeMark(reading, '}')) {
    const isOptional = takeMark(reading, '?') !== undefined
    const key = expression(reading)
    expectMark(reading, ':')
    entries.push({ key, value: expression(reading), isOptional })
    if (!isMark(peek(reading), '}')) expectMark(reading, '}', ',')
  }
  return { is: 'map', entries, at }
}

function whole(reading: Reading): Node {
  const node = expression(reading)
  const { is, text } = peek(reading)
  const how = peek(reading, 1).is === 'end' ? 'extraneous' : 'mismatched'
  if (is !== 'end') lose(reading, `${how} input '${text}' expecting <EOF>`)
  return node
}

/** Returns the syntax tree, or the errors. */
export function parse(text: string): Node | readonly Mistake[] {
  const { tokens, mistakes } = wordsOf(text)
  const reading: Reading = { text, tokens, mistakes: [...mistakes], next: 0 }
  try {
    const node = whole(reading)
    return reading.mistakes.length > 0 ? reading.mistakes : node
  } catch (thrown) {
    if (thrown !== LOST) throw thrown
    return reading.mistakes
  }
}
