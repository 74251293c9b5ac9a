/** Conditional expressions on strings, numbers and files: `test`, `[ ]` and `[[ ]]`. */
import { absolutePath, type ShellFiles } from './command.ts'
import { toRegExpSource } from './commands/grep.ts'
import { type Expansion, expandPattern, expandText, substitutionsIn } from './expand.ts'
import type { Word } from './syntax.ts'

export interface TestScope {
  readonly files: ShellFiles
  readonly directory: string
}

type Binary = (left: string, right: string) => boolean

const NUMERIC: Readonly<Record<string, (left: number, right: number) => boolean>> = {
  '-eq': (left, right) => left === right,
  '-ne': (left, right) => left !== right,
  '-lt': (left, right) => left < right,
  '-le': (left, right) => left <= right,
  '-gt': (left, right) => left > right,
  '-ge': (left, right) => left >= right,
}

const TEXTUAL: Readonly<Record<string, Binary>> = {
  '=': (left, right) => left === right,
  '==': (left, right) => left === right,
  '!=': (left, right) => left !== right,
  '<': (left, right) => left < right,
  '>': (left, right) => left > right,
}

const UNARY: Readonly<Record<string, (value: string, scope: TestScope) => boolean>> = {
  '-z': (value) => value === '',
  '-n': (value) => value !== '',
  '-e': (value, scope) => statOf(value, scope) !== undefined,
  '-f': (value, scope) => statOf(value, scope)?.kind === 'file',
  '-d': (value, scope) => statOf(value, scope)?.kind === 'directory',
  '-s': (value, scope) => (statOf(value, scope)?.size ?? 0) > 0,
  '-r': (value, scope) => statOf(value, scope) !== undefined,
  '-w': (value, scope) => statOf(value, scope) !== undefined,
  '-x': (value, scope) => ((statOf(value, scope)?.mode ?? 0) & 0o111) !== 0,
  '-L': (value, scope) => statOf(value, scope)?.target !== undefined,
}

const statOf = (path: string, { files, directory }: TestScope) => files.stat(absolutePath(directory, path))

/** A cursor over the operands. Each word is expanded only when the result depends on it. */
interface Cursor {
  readonly length: number
  /** The literal text of a word. Operators are never the result of an expansion. */
  readonly written: (at: number) => string | undefined
  readonly text: (at: number) => string
  at: number
  readonly scope: TestScope
  readonly compare: (left: string, operator: string, right: number) => boolean | undefined
  /** Set while short-circuiting: operands are parsed but not evaluated. */
  isOver?: boolean
  /** The tests that were evaluated, for `set -x`. */
  readonly asked: string[]
}

/** Parses the right operand, without evaluating it if the left one decided the result. */
function shortCircuit(cursor: Cursor, isDecided: boolean, read: (cursor: Cursor) => boolean): boolean {
  const { isOver = false } = cursor
  cursor.isOver = isOver || isDecided
  const value = read(cursor)
  cursor.isOver = isOver
  return value
}

/** Throws an error message if the expression is invalid. */
function evaluateOr(cursor: Cursor): boolean {
  let value = evaluateAnd(cursor)
  while (['-o', '||'].includes(cursor.written(cursor.at) ?? '')) {
    cursor.at++
    const right = shortCircuit(cursor, value, evaluateAnd)
    value = value || right
  }
  return value
}

function evaluateAnd(cursor: Cursor): boolean {
  let value = evaluateNot(cursor)
  while (['-a', '&&'].includes(cursor.written(cursor.at) ?? '')) {
    cursor.at++
    const right = shortCircuit(cursor, !value, evaluateNot)
    value = value && right
  }
  return value
}

function evaluateNot(cursor: Cursor): boolean {
  const word = cursor.written(cursor.at)
  if (word === '!') {
    cursor.at++
    const before = cursor.asked.length
    const value = !evaluateNot(cursor)
    if (cursor.asked.length === before + 1) cursor.asked[before] = `! ${cursor.asked[before]}`
    return value
  }
  if (word === '(') {
    cursor.at++
    const value = evaluateOr(cursor)
    cursor.at++
    return value
  }
  return evaluatePrimary(cursor)
}

const isBinary = (operator: string | undefined): operator is string =>
  operator !== undefined && (operator in NUMERIC || operator in TEXTUAL || operator === '=~')

/** Consumes and evaluates one unary, binary or string test. */
function evaluatePrimary(cursor: Cursor): boolean {
  const { length, scope, asked } = cursor
  const at = cursor.at
  const [first = '', operator] = [cursor.written(at), cursor.written(at + 1)]
  const kind = isBinary(operator) && length > at + 2 ? 'binary' : first in UNARY && length > at + 1 ? 'unary' : 'text'
  cursor.at += kind === 'binary' ? 3 : kind === 'unary' ? 2 : 1
  if (cursor.isOver) return false
  if (kind === 'binary') return evaluateBinary(cursor, at, operator!)
  const value = length > at ? cursor.text(kind === 'unary' ? at + 1 : at) : ''
  asked.push(`${kind === 'unary' ? first : '-n'} ${value}`)
  return kind === 'unary' ? UNARY[first]!(value, scope) : value !== ''
}

function evaluateBinary(cursor: Cursor, at: number, operator: string): boolean {
  const left = cursor.text(at)
  const special = cursor.compare(left, operator, at + 2)
  const right = cursor.text(at + 2)
  cursor.asked.push(`${left} ${operator} ${right}`)
  if (special !== undefined) return special
  const numeric = NUMERIC[operator]
  if (!numeric) return TEXTUAL[operator]!(left, right)
  for (const value of [left, right]) if (!/^\s*[-+]?\d+\s*$/.test(value)) throw `${value}: integer expression expected`
  return numeric(Number(left), Number(right))
}

/** Evaluates `test` and `[`. Returns the result or an error message. */
export function testArguments(words: readonly string[], scope: TestScope): boolean | string {
  if (words.length === 0) return false
  const text = (at: number): string => words[at]!
  const written = (at: number): string | undefined => words[at]
  const cursor: Cursor = { length: words.length, written, text, at: 0, scope, compare: () => undefined, asked: [] }
  try {
    const value = evaluateOr(cursor)
    return cursor.at < words.length ? `${words[cursor.at]}: binary operator expected` : value
  } catch (thrown) {
    if (typeof thrown === 'string') return thrown
    throw thrown
  }
}

/** The result of `[[ ]]`, the tests that were evaluated, and the capture groups of `=~`. */
export interface TestResult {
  readonly holds: boolean
  readonly asked: readonly string[]
  readonly groups?: readonly string[]
}

const literalText = ([part, ...more]: Word = []): string | undefined =>
  part?.is === 'text' && !part.quoted && more.length === 0 ? part.text : undefined

/**
 * Evaluates `[[ ]]`, where the right side of `==` is a glob and that of `=~` a regular expression. `onExpand` is called
 * for each expanded word.
 */
export function evaluateConditional(
  words: readonly Word[],
  expansion: Expansion,
  onExpand?: (word: Word) => void,
): TestResult {
  const texts = new Map<number, string>()
  const text = (at: number): string => {
    const cached = texts.get(at)
    if (cached !== undefined) return cached
    onExpand?.(words[at]!)
    const found = expandText(words[at]!, expansion)
    texts.set(at, found)
    return found
  }
  let groups: readonly string[] | undefined
  const compare = (left: string, operator: string, right: number) => {
    const outputs = [...expansion.outputs]
    const plain = text(right)
    if (operator === '=~') {
      const found = new RegExp(toRegExpSource(plain, true)).exec(left)
      groups = found ? found.map((group) => group ?? '') : []
      return found !== null
    }
    if (operator !== '==' && operator !== '=' && operator !== '!=') return undefined
    const matches = new RegExp(expandPattern(words[right]!, { ...expansion, outputs })).test(left)
    return operator === '!=' ? !matches : matches
  }
  const written = (at: number): string | undefined => literalText(words[at])
  const cursor: Cursor = { length: words.length, written, text, at: 0, scope: expansion, compare, asked: [] }
  try {
    return { holds: words.length > 0 && evaluateOr(cursor), asked: cursor.asked, ...(groups && { groups }) }
  } catch (thrown) {
    throw typeof thrown === 'string' ? { expansion: thrown } : thrown
  }
}

/** Thrown when a word needs a command substitution that has not run yet. */
const PENDING_SUBSTITUTION = { isUnknown: true } as const

/**
 * The words that evaluation reaches with the outputs known so far, including the first one whose substitution has not
 * run.
 */
export function wordsTested(words: readonly Word[], expansion: Expansion): readonly Word[] {
  const used: Word[] = []
  const record = (word: Word): void => {
    used.push(word)
    if (substitutionsIn([word]).length > expansion.outputs.length) throw PENDING_SUBSTITUTION
  }
  try {
    evaluateConditional(words, { ...expansion, set: () => undefined }, record)
  } catch (thrown) {
    if (thrown !== PENDING_SUBSTITUTION) throw thrown
  }
  return used
}
