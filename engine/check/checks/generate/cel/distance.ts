/**
 * Measures how far a CEL expression is from a wanted result, roughly as the number of its tests that would have to change. A search
 * can then meet a long conjunction one test at a time. Search-based testing calls this the branch distance.
 */
import { FUNCTIONS } from '../../../../api/expressions/cel-environment.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import { type CostBudget, isExhausted } from '../../../../lang/cel/meter.ts'
import type { Call, Comprehension, Node } from '../../../../lang/cel/parser.ts'
import { isList, isMap, type Value } from '../../../../lang/cel/values.ts'
import { sum } from '../../../../std/lists.ts'
import { variableNameOf } from './field-reads.ts'

export interface Distance {
  /** Zero if the expression has the wanted result. */
  readonly amount: number
  /** The tests that stand in the way. */
  readonly obstacles: readonly Node[]
}

export interface DistanceScope {
  readonly names: Readonly<Record<string, Value>>
  /** The definitions of a policy's variables, by `variables.NAME`. */
  readonly variables?: ReadonlyMap<string, Node> | undefined
  readonly budget: CostBudget
}

export const NO_DISTANCE: Distance = { amount: 0, obstacles: [] }

/** An empty list is further from having a certain item than a list with any item is. */
const WITHOUT_ITEMS = 100

const IMPOSSIBLE = 50

export const distanceToAll = (parts: readonly Distance[]): Distance => ({
  amount: sum(parts.map(({ amount }) => amount)),
  obstacles: parts.flatMap(({ obstacles }) => obstacles),
})

/** The harmonic mean, unlike the minimum, rewards progress in every alternative. The nearest one may be impossible. */
export function distanceToAny(parts: readonly Distance[]): Distance {
  if (parts.some(({ amount }) => amount === 0)) return NO_DISTANCE
  return { ...distanceToAll(parts), amount: parts.length / sum(parts.map(({ amount }) => 1 / amount)) }
}

const valueIn = (node: Node, { names, budget }: DistanceScope): Value =>
  evaluate(node, { names, functions: FUNCTIONS }, budget)

function quantifierDistance(node: Comprehension, wanted: boolean, scope: DistanceScope): Distance {
  const range = valueIn(node.range, scope)
  const items = isMap(range) ? [...range.keys()] : range
  if (!isList(items) || items.length === 0) return { amount: WITHOUT_ITEMS, obstacles: [node] }
  const name = node.names[0]!
  const variables = name === 'variables' ? undefined : scope.variables
  const parts = items.map((item) =>
    distanceTo(node.steps[0]!, wanted, { ...scope, variables, names: { ...scope.names, [name]: item } }),
  )
  if (wanted === (node.name === 'all')) return distanceToAll(parts)
  return parts.reduce((nearest, part) => (part.amount < nearest.amount ? part : nearest))
}

/** For `list.filter(x, test).size() == 0` and the like, returns `list.exists(x, test)`. */
function countedFilter({ args: [count] }: Call, { variables }: DistanceScope): Node | undefined {
  if (count?.kind !== 'call' || count.name !== 'size') return undefined
  let list: Node | undefined = count.target ?? count.args[0]
  while (list) {
    if (list.kind !== 'walk') list = variables?.get(variableNameOf(list) ?? '')
    else if (list.name === 'filter' || list.steps.length === 2)
      return { ...list, name: 'exists', steps: [list.steps[0]!] }
    else list = list.range
  }
  return undefined
}

export function distanceTo(node: Node, wanted: boolean, scope: DistanceScope): Distance {
  // Literals are free, so a visit costs something too.
  scope.budget.remaining--
  if (isExhausted(scope.budget)) return { amount: 1, obstacles: [node] }
  if (node.kind === 'call' && node.name === '!_') return distanceTo(node.args[0]!, !wanted, scope)
  if (node.kind === 'call' && (node.name === '_&&_' || node.name === '_||_')) {
    const needsBoth = wanted === (node.name === '_&&_')
    const first = distanceTo(node.args[0]!, wanted, scope)
    if (!needsBoth && first.amount === 0) return first
    return (needsBoth ? distanceToAll : distanceToAny)([first, distanceTo(node.args[1]!, wanted, scope)])
  }
  return valueIn(node, scope) === wanted ? NO_DISTANCE : distanceOfUnmet(node, wanted, scope)
}

function distanceOfUnmet(node: Node, wanted: boolean, scope: DistanceScope): Distance {
  const own: Distance = { amount: 1, obstacles: [node] }
  if (node.kind === 'literal') return { amount: IMPOSSIBLE, obstacles: [] }
  const definition = scope.variables?.get(variableNameOf(node) ?? '')
  if (definition) return distanceTo(definition, wanted, scope)
  if (node.kind === 'walk' && ['all', 'exists'].includes(node.name) && node.names.length === 1)
    return quantifierDistance(node, wanted, scope)
  if (node.kind !== 'call') return own
  const filter = countedFilter(node, scope)
  if (filter) return distanceToAll([own, distanceTo(filter, valueIn(filter, scope) === false, scope)])
  if (node.name !== '_?_:_') return own
  const through = (condition: boolean, branch: Node): Distance =>
    distanceToAll([distanceTo(node.args[0]!, condition, scope), distanceTo(branch, wanted, scope)])
  return distanceToAny([through(true, node.args[1]!), through(false, node.args[2]!)])
}
