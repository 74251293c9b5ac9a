/**
 * Splits a condition into its terms, which are the parts that the logical operators join, and says which value each should have. For
 * example, `always: "!(a > 0) && b"` wants `a > 0` to be false and `b` to be true. So does `never: a > 0 || !b`.
 */
import type { Node } from '../lang/cel/parser.ts'
import { isCallOf } from './functions/syntax.ts'

export interface Term {
  readonly node: Node
  /** The value that helps the whole condition to have its own expected value. */
  readonly expected: boolean
}

const booleanLiteral = (node: Node): boolean | undefined =>
  node.kind === 'literal' && typeof node.value === 'boolean' ? node.value : undefined

export function termsOf(node: Node, expected: boolean): readonly Term[] {
  if (node.kind === 'walk' && ['all', 'exists'].includes(node.name)) return termsOf(node.steps[0]!, expected)
  if (node.kind !== 'call') return [{ node, expected }]
  const { name, args } = node
  if (name === '!_') return termsOf(args[0]!, !expected)
  if (isCallOf(node, '_&&_', '_||_')) return args.flatMap((operand) => termsOf(operand, expected))
  if (name === '_?_:_') {
    const [test, ...branches] = args
    // Either value of the test may lead to the branch that violates the condition.
    const ofTest = [...termsOf(test!, true), ...termsOf(test!, false)]
    return [...ofTest, ...branches.flatMap((branch) => termsOf(branch, expected))]
  }
  const literalAt = args.findIndex((operand) => booleanLiteral(operand) !== undefined)
  if (!isCallOf(node, '_==_', '_!=_') || literalAt < 0) return [{ node, expected }]
  const isNegation = booleanLiteral(args[literalAt]!) !== (name === '_==_')
  return termsOf(args[1 - literalAt]!, isNegation ? !expected : expected)
}
