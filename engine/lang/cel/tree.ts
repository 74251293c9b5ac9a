/**
 * The children of CEL syntax nodes, and the limits on the depth of a tree.
 *
 * Upstream: github.com/google/cel-go/parser/parser.go
 */
import { type Limit, limitMessage } from '../../std/budget.ts'
import type { Node } from './parser.ts'

export const RECURSION: Limit = { what: 'levels of brackets or of chained operations in a CEL expression', max: 250 }
const TREE_DEPTH: Limit = { what: 'levels in the syntax tree of a CEL expression', max: 400 }

export function childrenOf(node: Node): readonly Node[] {
  switch (node.kind) {
    case 'field':
    case 'has':
      return [node.operand]
    case 'call':
      return node.target ? [node.target, ...node.args] : node.args
    case 'walk':
      return [node.range, ...node.steps]
    case 'list':
      return node.items
    case 'map':
      return node.entries.flatMap(({ key, value }) => [key, value])
    case 'object':
      return node.fields.map(({ value }) => value)
    default:
      return []
  }
}

/** The identifiers in an expression. Field names, strings and comments are not among them. */
export const identifiersIn = (node: Node): readonly string[] =>
  node.kind === 'name' ? [node.name] : childrenOf(node).flatMap(identifiersIn)

const UNCOUNTED_OPERATORS = ['_&&_', '_||_', '!_', '-_']

/** Upstream counts selections, member calls, and operators other than the logical and unary ones. */
function isCounted(node: Node): boolean {
  if (node.kind !== 'call') return node.kind === 'field' || node.kind === 'has' || node.kind === 'walk'
  return node.target !== undefined || (/^[_@]/.test(node.name) && !UNCOUNTED_OPERATORS.includes(node.name))
}

/** The error for a tree that is too deep, if it is. */
export function depthError(node: Node, counted = 0, depth = 1): string | undefined {
  const count = counted + Number(isCounted(node))
  if (count > RECURSION.max) return 'max recursion depth exceeded'
  if (depth > TREE_DEPTH.max) return limitMessage(TREE_DEPTH)
  for (const child of childrenOf(node)) {
    const error = depthError(child, count, depth + 1)
    if (error) return error
  }
  return undefined
}
