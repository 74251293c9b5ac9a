/**
 * Splits a condition into the parts that must each have its expected value, so that a strict part cannot cover for a
 * loose one. Each part is a whole condition in its author's spelling: `pods.all(p, a && b)` has the parts
 * `pods.all(p, a)` and `pods.all(p, b)`.
 *
 * `--mutate` fails if no mutant breaks one of the parts. It splits `&&`, and `||` under `never`, and looks inside
 * `all(…)`, `forEach` and `then`.
 *
 * A condition is cut as text, so that each part keeps its spelling. The syntax tree says what to cut, and the tokens
 * say where.
 */

import { listCountedBy, listRequiredEmpty } from '../../../conditions/functions/empty-list.ts'
import { allNodes, celSource, isCallOf } from '../../../conditions/functions/syntax.ts'
import { type Token, tokenize } from '../../../lang/cel/lexer.ts'
import { type Node, parse } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import { unique } from '../../../std/lists.ts'

/** A token with the number of brackets around it. A bracket itself has the depth of what surrounds it. */
type NestedToken = Token & { readonly depth: number }

function nestedTokensOf(text: string): readonly NestedToken[] {
  let depth = 0
  const tokens = tokenize(text).tokens.filter(({ kind }) => kind !== 'end')
  return tokens.map((token) => {
    if (['(', '[', '{'].includes(token.text)) return { ...token, depth: depth++ }
    return { ...token, depth: [')', ']', '}'].includes(token.text) ? --depth : depth }
  })
}

const endOf = ({ at, text }: Token): number => at + text.length

/** Strips the comments and the brackets around an expression. */
function withoutOuterBrackets(text: string): string {
  const tokens = nestedTokensOf(text)
  const first = tokens[0]!
  const last = tokens.at(-1)!
  const isEnclosed = first.text === '(' && tokens.slice(1, -1).every(({ depth }) => depth > 0)
  return isEnclosed ? withoutOuterBrackets(text.slice(endOf(first), last.at)) : text.slice(first.at, endOf(last))
}

/**
 * If this operand of an `&&` or `||` tests whether a value is present, returns the text of that value. Such tests are `has(a.b)`,
 * `'b' in a`, `a.?b.hasValue()`, `a.size() > 0` and `a.size() == 1`.
 */
function valueGuardedBy(term: Node, expected: boolean): string | undefined {
  if (term.kind === 'has') return expected ? `${celSource(term.operand)}.${term.name}` : undefined
  if (term.kind !== 'call') return undefined
  const [left, right] = term.args
  if (term.name === '!_') return valueGuardedBy(left!, !expected)
  if (term.name === '@in') return `${celSource(right!)}[${celSource(left!)}]`
  if (term.name === 'hasValue') return celSource(term.target!)
  const isExactCount = term.name === (expected ? '_==_' : '_!=_') && right?.kind === 'literal' && right.value !== 0n
  const list = isExactCount ? listCountedBy(left) : listRequiredEmpty(term, !expected)
  return list && celSource(list)
}

/**
 * Drops the terms that only make sure that another term has something to read, such as `has(c.image)` beside a test of
 * `c.image`. Such a guard need not catch a mistake of its own.
 */
function withoutGuards(terms: readonly string[], expected: boolean): readonly string[] {
  // Gives `a.?b` and `a['b']` the same spelling as `a.b`.
  const normalized = (source: string): string => source.replaceAll('.?', '.').replace(/\['(\w+)'\]/g, '.$1')
  const nodes = terms.map((term) => parse(term) as Node)
  const reads = nodes.map((node) => {
    // To count a list needs no guard.
    const counted = allNodes(node).flatMap((one) => (isCallOf(one, 'size') ? childrenOf(one) : []))
    return new Set(
      allNodes(node).flatMap((one) =>
        counted.includes(one) && one.kind !== 'field' ? [] : normalized(celSource(one)),
      ),
    )
  })
  return terms.filter((_term, index) => {
    const guarded = valueGuardedBy(nodes[index]!, expected)
    return !guarded || !reads.some((values, other) => other !== index && values.has(normalized(guarded)))
  })
}

/** The text from `from` to `to` is a condition that must have the value `expected`. */
interface Inner {
  readonly from: number
  readonly to: number
  readonly expected: boolean
}

/** Finds the body of the last outermost macro of this name, which is its last argument. */
function bodyOfMacro(tokens: readonly NestedToken[], name: string, expected: boolean): Inner {
  const calls = tokens.filter(({ text }, index) => text === name && tokens[index + 1]?.text === '(')
  const depth = Math.min(...calls.map((call) => call.depth))
  const call = calls.findLast((one) => one.depth === depth)!
  const close = tokens.find((one) => one.at > call.at && one.depth === depth && one.text === ')')!
  const comma = tokens.findLast((one) => one.at < close.at && one.depth === depth + 1 && one.text === ',')!
  return { from: tokens[tokens.indexOf(comma) + 1]!.at, to: close.at, expected }
}

/**
 * Finds the condition inside a wrapper that is kept around each part. It is `X` in `!X`, in `pods.all(p, X)`, in
 * `pods.filter(p, X).size() == 0` and in `exempt || X`.
 */
function innerConditionOf(node: Node, tokens: readonly NestedToken[], expected: boolean): Inner | undefined {
  const to = endOf(tokens.at(-1)!)
  if (isCallOf(node, '!_')) return { from: 1, to, expected: !expected }
  if (node.kind === 'walk' && node.name === (expected ? 'all' : 'exists'))
    return bodyOfMacro(tokens, node.name, expected)
  const empty = listRequiredEmpty(node, expected)
  if (empty?.kind === 'walk' && empty.name === 'filter') return bodyOfMacro(tokens, empty.name, false)
  // In `exempt || (a && b)`, the earlier terms say when the last one applies.
  const operator = expected ? '||' : '&&'
  const last = tokens.findLastIndex(({ text, depth }) => text === operator && depth === 0)
  return isCallOf(node, `_${operator}_`) && last >= 0 ? { from: tokens[last + 1]!.at, to, expected } : undefined
}

/** Returns the parts of a valid CEL condition that must have the value `expected`, or none if it cannot be split. */
export function partsOfCondition(written: string, expected: boolean): readonly string[] {
  const text = withoutOuterBrackets(written)
  const node = parse(text) as Node
  const tokens = nestedTokensOf(text)
  const operator = expected ? '&&' : '||'
  const operators = tokens.filter((token) => token.text === operator && token.depth === 0)
  if (isCallOf(node, `_${operator}_`) && operators.length > 0) {
    const terms = [0, ...operators.map(endOf)].map((from, index) =>
      withoutOuterBrackets(text.slice(from, operators[index]?.at)),
    )
    return unique(
      withoutGuards(terms, expected).flatMap((term) => {
        const parts = partsOfCondition(term, expected)
        return parts.length > 0 ? parts : [term]
      }),
    )
  }
  // Otherwise, split the condition inside it, and put the same text around each part.
  const inner = innerConditionOf(node, tokens, expected)
  if (!inner) return []
  const isArgument = inner.to < text.length
  return partsOfCondition(text.slice(inner.from, inner.to), inner.expected).map(
    (part) => text.slice(0, inner.from) + (isArgument ? part : `(${part})`) + text.slice(inner.to),
  )
}
