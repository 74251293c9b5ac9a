/**
 * Splits a condition into the parts that must each have its expected value, so that a strict part cannot cover for a loose one. Each part
 * is a whole condition in its author's spelling: `pods.all(p, a && b)` has the parts `pods.all(p, a)` and `pods.all(p, b)`.
 *
 * `--mutate` fails if no mutant breaks one of the parts. It splits `&&`, and `||` under `never`, and looks inside
 * `all(…)`, `forEach` and `then`.
 */

import { listCountedBy, listRequiredEmpty } from '../../../conditions/functions/empty-list.ts'
import { allNodes, celSource, isCallOf } from '../../../conditions/functions/syntax.ts'
import { type Token, tokenize } from '../../../lang/cel/lexer.ts'
import { type Node, parse } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import { unique } from '../../../std/lists.ts'

/** A bracket has the depth of what surrounds it. */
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

/** Without the comments and the brackets around it. */
function bare(text: string): string {
  const tokens = nestedTokensOf(text)
  const first = tokens[0]!
  const last = tokens.at(-1)!
  const isEnclosed = first.text === '(' && tokens.slice(1, -1).every(({ depth }) => depth > 0)
  return isEnclosed ? bare(text.slice(endOf(first), last.at)) : text.slice(first.at, endOf(last))
}

/** The value whose presence a term tests, as in `has(a.b)`, `'b' in a`, `a.?b.hasValue()`, `a.size() > 0` or `a.size() == 1`. */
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

/** A guard makes sure that another term has something to read. It need not catch a mistake of its own. */
function withoutGuards(terms: readonly string[], expected: boolean): readonly string[] {
  const plain = (source: string): string => source.replaceAll('.?', '.').replace(/\['(\w+)'\]/g, '.$1')
  const nodes = terms.map((term) => parse(term) as Node)
  const reads = nodes.map((node) => {
    // To count a list needs no guard.
    const counted = allNodes(node).flatMap((one) => (isCallOf(one, 'size') ? childrenOf(one) : []))
    return new Set(
      allNodes(node).flatMap((one) => (counted.includes(one) && one.kind !== 'field' ? [] : plain(celSource(one)))),
    )
  })
  return terms.filter((_term, index) => {
    const guarded = valueGuardedBy(nodes[index]!, expected)
    return !guarded || !reads.some((values, other) => other !== index && values.has(plain(guarded)))
  })
}

/** The text from `from` to `to` is a condition that must have the value `expected`. */
interface Inner {
  readonly from: number
  readonly to: number
  readonly expected: boolean
}

/** The last argument of the last macro of this name. */
function bodyOfMacro(tokens: readonly NestedToken[], name: string, expected: boolean): Inner {
  const calls = tokens.filter(({ text }, index) => text === name && tokens[index + 1]?.text === '(')
  const depth = Math.min(...calls.map((call) => call.depth))
  const call = calls.findLast((one) => one.depth === depth)!
  const close = tokens.find((one) => one.at > call.at && one.depth === depth && one.text === ')')!
  const comma = tokens.findLast((one) => one.at < close.at && one.depth === depth + 1 && one.text === ',')!
  return { from: tokens[tokens.indexOf(comma) + 1]!.at, to: close.at, expected }
}

/** What a negation, an implication or a rule about all items requires. */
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

/** None if the condition cannot be split. It must be valid CEL. */
export function partsOfCondition(written: string, expected: boolean): readonly string[] {
  const text = bare(written)
  const node = parse(text) as Node
  const tokens = nestedTokensOf(text)
  const operator = expected ? '&&' : '||'
  const joints = tokens.filter((token) => token.text === operator && token.depth === 0)
  if (isCallOf(node, `_${operator}_`) && joints.length > 0) {
    const terms = [0, ...joints.map(endOf)].map((from, index) => bare(text.slice(from, joints[index]?.at)))
    return unique(
      withoutGuards(terms, expected).flatMap((term) => {
        const parts = partsOfCondition(term, expected)
        return parts.length > 0 ? parts : [term]
      }),
    )
  }
  const inner = innerConditionOf(node, tokens, expected)
  if (!inner) return []
  const isArgument = inner.to < text.length
  return partsOfCondition(text.slice(inner.from, inner.to), inner.expected).map(
    (part) => text.slice(0, inner.from) + (isArgument ? part : `(${part})`) + text.slice(inner.to),
  )
}
