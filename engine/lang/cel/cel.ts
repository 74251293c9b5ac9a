/**
 * The Common Expression Language (CEL), used by CRD validation rules and admission policies. An expression is compiled
 * once and evaluated many times. It is implemented here because existing libraries do not reproduce cel-go's error
 * messages.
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
  /** The worst-case cost, given the size limits of the inputs. */
  readonly cost: (of: Place) => number
}

export interface Unreadable {
  readonly problem: string
}

/** Non-ASCII characters get full-width markers. */
const marksUnder = (letters: string, mark: string, wide: string): string =>
  [...letters].map((letter) => (letter.charCodeAt(0) > 127 ? wide : mark)).join('')

/** Formats an error with its source line and a caret. */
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
