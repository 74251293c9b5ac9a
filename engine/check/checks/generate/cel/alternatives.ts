/** Splits a CEL condition into the different ways in which it can be true, so that a search can aim at each. */
import type { Node } from '../../../../lang/cel/parser.ts'
import { interleave } from '../../../../std/lists.ts'

const MAX_ALTERNATIVES = 100

/** Splits `a + [b, c]` into `a`, `[b]` and `[c]`. */
function joinedLists(node: Node): readonly Node[] {
  if (node.kind === 'list' && node.items.length > 1 && node.optional.size === 0)
    return node.items.slice(0, MAX_ALTERNATIVES).map((item) => ({ ...node, items: [item] }))
  return node.kind === 'call' && node.name === '_+_' ? node.args.flatMap(joinedLists) : [node]
}

/** Pairs in which every item of both lists occurs. */
function covering(firsts: readonly Node[], seconds: readonly Node[]): readonly (readonly [Node, Node])[] {
  const rows = firsts.map((first, row) =>
    seconds.map((_, at) => [first, seconds[(at + row) % seconds.length]!] as const),
  )
  return interleave(rows).slice(0, MAX_ALTERNATIVES)
}

/** If one of the returned expressions has the wanted result, so has `node`. */
export function alternativesOf(node: Node, wanted = true): readonly Node[] {
  if (node.kind === 'walk' && node.name === (wanted ? 'exists' : 'all')) {
    const pairs = covering(joinedLists(node.range), alternativesOf(node.steps[0]!, wanted))
    return pairs.map(([range, step]) => ({ ...node, range, steps: [step] }))
  }
  if (node.kind !== 'call') return [node]
  if (node.name === '@in' && wanted)
    return joinedLists(node.args[1]!).map((list) => ({ ...node, args: node.args.with(1, list) }))
  if (node.name === '!_') return alternativesOf(node.args[0]!, !wanted).map((inner) => ({ ...node, args: [inner] }))
  if (node.name === '_?_:_') {
    const never: Node = { kind: 'literal', value: !wanted, at: node.at }
    return [1, 2]
      .flatMap((branch) =>
        alternativesOf(node.args[branch]!, wanted).map((one) => ({
          ...node,
          args: [node.args[0]!, never, never].with(branch, one),
        })),
      )
      .slice(0, MAX_ALTERNATIVES)
  }
  if (node.name !== '_&&_' && node.name !== '_||_') return [node]
  const [left = [], right = []] = node.args.map((operand) => alternativesOf(operand, wanted))
  const needsBoth = wanted === (node.name === '_&&_')
  return needsBoth
    ? covering(left, right).map((args) => ({ ...node, args }))
    : [...left, ...right].slice(0, MAX_ALTERNATIVES)
}
