/** The syntax tree that the POSIX and Perl parsers produce, and the code that they share. */
import { limitMessage, NESTING_DEPTH } from '../../std/budget.ts'
import type { RegexProblem } from './matcher.ts'

/** `end-or-final-newline` is Perl's `$`. The word anchors use the parser's definition of a word character. */
export type Anchor =
  | 'start'
  | 'end'
  | 'end-or-final-newline'
  | 'line-start'
  | 'line-end'
  | 'boundary'
  | 'no-boundary'
  | 'word-start'
  | 'word-end'
  | 'no-word-before'
  | 'no-word-after'

export type Node =
  /** One character. `source` describes the set in RE2 syntax. */
  | { readonly kind: 'set'; readonly source: string }
  | { readonly kind: 'anchor'; readonly anchor: Anchor }
  | { readonly kind: 'sequence' | 'choice'; readonly items: readonly Node[] }
  | { readonly kind: 'group'; readonly index: number; readonly body: Node }
  | {
      readonly kind: 'repeat'
      readonly min: number
      readonly max: number
      readonly isLazy: boolean
      readonly body: Node
    }
  | { readonly kind: 'reference'; readonly index: number; readonly ignoreCase: boolean }
  | { readonly kind: 'ahead' | 'behind'; readonly isNegated: boolean; readonly body: Node }
  | { readonly kind: 'atomic'; readonly body: Node }
  /** Perl's `\K`, which moves the start of the reported match. */
  | { readonly kind: 'keep' }

export interface Parsed {
  readonly root: Node
  readonly groupNames: readonly (string | undefined)[]
  /** The word characters, as the inside of an RE2 class. */
  readonly word: string
}

export interface Cursor {
  readonly source: string
  at: number
  depth: number
  readonly groupNames: (string | undefined)[]
}

export function fail(problem: string): never {
  throw { problem } satisfies RegexProblem
}

/** Fails for a pattern that the real library accepts. */
export function failNotModelled(problem: string): never {
  throw { problem, isNotModelled: true } satisfies RegexProblem
}

export const lookingAt = ({ source, at }: Cursor, text: string): boolean => source.startsWith(text, at)

export const isAtEnd = ({ source, at }: Cursor): boolean => at >= source.length

/** Consumes `text` if it is next. */
export function accept(cursor: Cursor, text: string): boolean {
  const isNext = lookingAt(cursor, text)
  if (isNext) cursor.at += text.length
  return isNext
}

/** Consumes the match of a pattern that starts with `^`, if there is one. */
export function consume(cursor: Cursor, pattern: RegExp): RegExpExecArray | undefined {
  const found = pattern.exec(cursor.source.slice(cursor.at)) ?? undefined
  cursor.at += found?.[0].length ?? 0
  return found
}

export function nextCodePoint(cursor: Cursor): number {
  const code = cursor.source.codePointAt(cursor.at) ?? 0
  cursor.at += code > 0xffff ? 2 : 1
  return code
}

export function checkDepth(depth: number): void {
  if (depth > NESTING_DEPTH.max) failNotModelled(limitMessage(NESTING_DEPTH))
}

export function nested(cursor: Cursor, parse: () => Node): Node {
  checkDepth(++cursor.depth)
  const node = parse()
  cursor.depth--
  return node
}

export const anchor = (name: Anchor): Node => ({ kind: 'anchor', anchor: name })

export const combine = (kind: 'sequence' | 'choice', items: readonly Node[]): Node =>
  items.length === 1 ? items[0]! : { kind, items }

export const escapeCodePoint = (code: number): string => `\\x{${code.toString(16)}}`

export const setOf = (source: string, ignoreCase = false): Node => ({
  kind: 'set',
  source: ignoreCase ? `(?i:${source})` : source,
})

export const anyCharacter = (dotAll: boolean): Node => setOf(dotAll ? '(?s:.)' : '[^\\n]')

export const ASCII_WORD = '0-9A-Za-z_'
export const UNICODE_WORD = '\\pL\\pM\\p{Nd}_'

const ASCII_CLASSES = 'alnum alpha blank cntrl digit graph lower print punct space upper xdigit'.split(' ')

const UNICODE_CLASSES: ReadonlyMap<string, string> = new Map([
  ['alnum', '\\pL\\p{Nd}'],
  ['alpha', '\\pL'],
  ['graph', '!-~\\x{a1}-\\x{10ffff}'],
  ['lower', '\\p{Ll}'],
  ['print', ' -~\\x{a0}-\\x{10ffff}'],
  ['upper', '\\p{Lu}'],
])

/** The members of a class such as `[:alpha:]`, as the inside of an RE2 class. */
export const namedClass = (name: string, isUnicode: boolean): string | undefined =>
  (isUnicode ? UNICODE_CLASSES.get(name) : undefined) ?? (ASCII_CLASSES.includes(name) ? `[:${name}:]` : undefined)

/** The characters that `\a`, `\f`, `\n`, `\r`, `\t` and `\v` stand for. */
export const CONTROL_ESCAPES: ReadonlyMap<string, number> = new Map(
  Object.entries({ a: 7, f: 12, n: 10, r: 13, t: 9, v: 11 }),
)
