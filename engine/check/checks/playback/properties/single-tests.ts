/**
 * Splits a condition into its single tests, each with the value that it should have. For example,
 * `answers('http://web') && !reaches('app=web', 'db:5432')` has two: `answers` should be true, and `reaches` should be
 * false.
 */
import { isCallOf, operandsOf } from '../../../../conditions/functions/syntax.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import type { Call, Comprehension, Node } from '../../../../lang/cel/parser.ts'
import { isList } from '../../../../lang/cel/values.ts'
import type { ExplanationScope } from '../../explain/explain.ts'

export interface SingleTest {
  readonly node: Node
  readonly scope: ExplanationScope
  readonly wanted: boolean
  /** It comes from the body of `all` or `exists`, and `scope` binds the variable of that macro to one item. */
  readonly isOfItem?: boolean
}

export const passes = ({ node, scope, wanted }: SingleTest): boolean => evaluate(node, scope) === wanted

/** The tests that a logical operator consists of, or the chosen branch of a `? :`. Undefined for any other call. */
function operandTests(test: SingleTest, call: Call): readonly SingleTest[] | undefined {
  const { scope, wanted } = test
  const { name, args } = call
  if (name === '!_') return [{ ...test, node: args[0]!, wanted: !wanted }]
  if (name === '_?_:_') return [{ ...test, node: args[evaluate(args[0]!, scope) === true ? 1 : 2]! }]
  if (name === '_==_' && args[1]!.kind === 'literal' && typeof args[1]!.value === 'boolean')
    return [{ ...test, node: args[0]!, wanted: args[1]!.value === wanted }]
  if (!isCallOf(call, '_&&_', '_||_')) return undefined
  const operands = operandsOf(call, name).map((node) => ({ ...test, node }))
  // In `d.metadata.name != 'web' || d.spec.replicas > 1`, the replicas of other Deployments say nothing.
  const excusing = test.isOfItem && name === (wanted ? '_||_' : '_&&_') && operands.find(passes)
  return excusing ? [excusing] : operands
}

/** One test for each item of `all` or `exists`. Where one item is enough, only the first that passes is returned. */
function itemTests({ scope, wanted }: SingleTest, { name, names, range, steps }: Comprehension): readonly SingleTest[] {
  const list = evaluate(range, scope)
  const tests = (isList(list) ? list : []).map((item) => ({
    node: steps[0]!,
    scope: { ...scope, names: { ...scope.names, [names[0]!]: item } },
    wanted,
    isOfItem: true,
  }))
  const sufficient = wanted === (name === 'exists') && tests.find(passes)
  return sufficient ? [sufficient] : tests
}

/**
 * Splits a test as far as possible. A call of `all` or `exists` is kept as a test too, and the tests of its items
 * follow it.
 */
export function singleTestsOf(test: SingleTest): readonly SingleTest[] {
  const { node } = test
  if (node.kind === 'walk' && node.names.length === 1 && ['all', 'exists'].includes(node.name))
    return [test, ...itemTests(test, node).flatMap(singleTestsOf)]
  const operands = node.kind === 'call' && operandTests(test, node)
  return operands ? operands.flatMap(singleTestsOf) : [test]
}
