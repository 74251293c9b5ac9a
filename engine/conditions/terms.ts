/**
 * Splits a condition into its terms, which are the parts that the logical operators join, and says which value each should have. For
 * example, `always: "!(a > 0) && b"` wants `a > 0` to be false and `b` to be true. So does `never: a > 0 || !b`.
 */

import type { Node } from '../lang/cel/parser.ts'
import { listRequiredEmpty } from './functions/empty-list.ts'
import { isCallOf } from './functions/syntax.ts'

/** A condition or a part of one. */
export interface Term {
  readonly node: Node
  /** The value that helps the whole condition to have its own expected value. */
  readonly expected: boolean
}

const booleanLiteral = (node: Node): boolean | undefined =>
  node.kind === 'literal' && typeof node.value === 'boolean' ? node.value : undefined

/**
 * The predicate of the macro `all` or `exists`: `p.ready` in `pods.all(p, p.ready)`. The parser gives such a macro the kind `walk`, because
 * it walks through a list, and puts the arguments that follow its variable into `steps`. These two macros have only one.
 */
const predicateOf = (node: Node): Node | undefined =>
  node.kind === 'walk' && ['all', 'exists'].includes(node.name) ? node.steps[0] : undefined

/** The operands of the outermost logical operator. There are none if the term has no such operator, as in `a > 0`. */
export function subtermsOf({ node, expected }: Term): readonly Term[] {
  const predicate = predicateOf(node)
  if (predicate) return [{ node: predicate, expected }]
  if (node.kind !== 'call') return []
  // The parser names an operator by its signs, with `_` in the place of each operand.
  const { name, args } = node
  if (name === '!_') return [{ node: args[0]!, expected: !expected }]
  if (isCallOf(node, '_&&_', '_||_')) return args.map((operand) => ({ node: operand, expected }))
  if (name === '_?_:_') {
    const [test, ...branches] = args
    // Either value of the test may lead to the branch that violates the condition.
    const ofTest = [true, false].map((value) => ({ node: test!, expected: value }))
    return [...ofTest, ...branches.map((branch) => ({ node: branch, expected }))]
  }
  // `a == true` means the same as `a`, and `a == false` the same as `!a`.
  const literalAt = args.findIndex((operand) => booleanLiteral(operand) !== undefined)
  if (!isCallOf(node, '_==_', '_!=_') || literalAt < 0) return []
  const isNegation = booleanLiteral(args[literalAt]!) !== (name === '_==_')
  return [{ node: args[1 - literalAt]!, expected: isNegation ? !expected : expected }]
}

/** Whether the term has its expected value as soon as one operand has: an `||` that should be true, or an `&&` that should be false. */
export const needsOnlyOneOperand = ({ node, expected }: Term): boolean => isCallOf(node, expected ? '_||_' : '_&&_')

/** The smallest terms, which contain no further logical operator. */
export function termsOf(node: Node, expected: boolean): readonly Term[] {
  const operands = subtermsOf({ node, expected })
  if (operands.length === 0) return [{ node, expected }]
  return operands.flatMap((operand) => termsOf(operand.node, operand.expected))
}

/**
 * Like `termsOf`, but it also splits the predicate of a filter whose result must be empty. So `pods.filter(p, P).size() == 0` has the same
 * terms as `!pods.exists(p, P)`.
 */
export const termsThroughFiltersOf = (root: Node, wanted: boolean): readonly Term[] =>
  termsOf(root, wanted).flatMap((term) => {
    const empty = listRequiredEmpty(term.node, term.expected)
    const isFilter = empty?.kind === 'walk' && empty.name === 'filter'
    return isFilter ? termsThroughFiltersOf(empty.steps[0]!, false) : term
  })
