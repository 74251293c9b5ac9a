/**
 * CEL, the language in which rules and policies are written: an expression is read once, what is wrong with it is told as upstream tells it, and
 * then it is asked as often as one likes. The same values have the same answer. Libraries know the language, but not what a server says to
 * those who make mistakes in it.
 *
 * Upstream: github.com/google/cel-go/cel, common/{error,source}.go
 */
import { check, type Scope } from './check.ts'
import { type Place, worstCost } from './cost.ts'
import { functionsOf } from './functions.ts'
import { LISTS } from './lists.ts'
import { type Node, parse } from './parse.ts'
import { answer } from './run.ts'
import { STANDARD } from './standard.ts'
import { TEXTS } from './texts.ts'
import type { Mistake } from './tokens.ts'
import type { Type } from './types.ts'
import type { Value } from './values.ts'

export type { Scope } from './check.ts'
export type { Place } from './cost.ts'

export const LANGUAGE = [...STANDARD, TEXTS, LISTS]

export const NO_FUNCTIONS = functionsOf()

export interface Program {
  readonly type: Type
  readonly ask: (names: Readonly<Record<string, Value>>) => Value
  /** At worst, where what it speaks of is no longer than that. */
  readonly cost: (of: Place) => number
}

export interface Unreadable {
  readonly problem: string
}

/** Wide letters get wide marks. */
const marksUnder = (letters: string, mark: string, wide: string): string =>
  [...letters].map((letter) => (letter.charCodeAt(0) > 127 ? wide : mark)).join('')

/** Every mistake with the line in which it is, and a mark under the place. */
function shown(source: string, { at, text }: Mistake): string {
  if (source === '') return `ERROR: <input>:1:0: ${text}`
  const before = source.slice(0, at).split('\n')
  const [row, start] = [before.length, before.at(-1)!]
  const place = `${row}:${[...start].length + 1}`
  return `ERROR: <input>:${place}: ${text}\n | ${source.split('\n')[row - 1]}\n | ${marksUnder(start, '.', '．')}^`
}

const told = (source: string, mistakes: readonly Mistake[]): Unreadable => ({
  problem: [...mistakes]
    .sort((one, other) => one.at - other.at)
    .map((mistake) => shown(source, mistake))
    .join('\n'),
})

const isNode = (parsed: Node | readonly Mistake[]): parsed is Node => 'is' in parsed

export function compile(source: string, scope: Scope): Program | Unreadable {
  const node = parse(source)
  if (!isNode(node)) return told(source, node)
  const { types, mistakes } = check(node, scope)
  if (mistakes.length > 0) return told(source, mistakes)
  const { functions } = scope
  return {
    type: types.get(node)!,
    ask: (names) => answer(node, { names, functions }),
    cost: (of) => worstCost(node, { of, types, functions }),
  }
}

export const isUnreadable = (compiled: Program | Unreadable): compiled is Unreadable => 'problem' in compiled
