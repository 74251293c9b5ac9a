/**
 * Counts the runtime cost of CEL evaluation and stops it at Kubernetes' limits. Kubernetes charges little for some
 * operations that do much work, such as joining lists, and relies on the request timeout. Steps bound those here.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/apis/cel/config.go
 */
import { type Budget, enforce, type Limit, newBudget } from '../../std/budget.ts'
import { weakCache } from '../../std/cache.ts'
import { isErrorValue, isList, isMap, isTaggedValue, type Value } from './values.ts'

export const CALL_COST: Limit = { what: 'cost units of one CEL expression', max: 1_000_000 }
export const MATCH_CONDITIONS_COST: Limit = {
  what: 'cost units of the match conditions of one policy or webhook',
  max: 2_500_000,
}
const TOTAL_COST: Limit = { what: 'cost units of the CEL rules of one object or policy', max: 10_000_000 }
const STEPS: Limit = { what: 'steps of the CEL expressions of one object or policy', max: 20_000_000 }
const VALUE_DEPTH: Limit = { what: 'levels of nesting in a CEL value', max: 1_000 }

export const COST_LIMIT_EXCEEDED = 'operation cancelled: actual cost limit exceeded'
export const OUT_OF_BUDGET = 'running out of cost budget, no further validation rules will be run'

/** What several expressions share. As upstream, an expression is charged to it after it has ended. */
export interface CostBudget {
  remaining: number
  /** The nesting of the evaluation, which continues into the variables of a policy. */
  depth: number
  readonly steps: Budget
  /** The computed regular expressions whose compilation has been counted. */
  readonly patterns: Set<string>
}

export const newCostBudget = ({ max }: Limit = TOTAL_COST): CostBudget => ({
  remaining: max,
  depth: 0,
  patterns: new Set(),
  steps: newBudget(STEPS),
})

export const isExhausted = ({ remaining }: CostBudget): boolean => remaining < 0

/** Whether an evaluation was stopped at a limit of its own. */
export const isCancelled = (result: Value): boolean =>
  isErrorValue(result) && result.errorMessage.startsWith('operation cancelled')

/** The cost of one evaluation so far. */
export interface Meter {
  cost: number
  readonly steps: Budget
}

export function charge(meter: Meter, cost: number): void {
  meter.cost += cost
  enforce(CALL_COST, meter.cost)
}

interface Extent {
  readonly weight: number
  readonly depth: number
}

const SCALAR: Extent = { weight: 1, depth: 0 }
const CHARACTERS_PER_STEP = 16
const MIN_CACHED_WEIGHT = 32

const extents = weakCache<object, Extent>()

function childrenOf(value: Value): Iterable<Value> {
  if (isList(value)) return value
  if (isMap(value)) return [...value.keys(), ...value.values()]
  return isTaggedValue(value) && value.value !== undefined ? [value.value as Value] : []
}

/** `seen` makes this linear for a value that contains the same list many times. */
function extentOf(value: Value, level: number, seen: Map<object, Extent>): Extent {
  if (typeof value === 'string') return { weight: 1 + Math.floor(value.length / CHARACTERS_PER_STEP), depth: 0 }
  if (typeof value !== 'object' || value === null || isErrorValue(value)) return SCALAR
  const known = extents.get(value) ?? seen.get(value)
  enforce(VALUE_DEPTH, level + (known?.depth ?? 0))
  if (known) return known
  const extent = { weight: 1, depth: 1 }
  for (const child of childrenOf(value)) {
    const { weight, depth } = extentOf(child, level + 1, seen)
    extent.weight += weight
    extent.depth = Math.max(extent.depth, depth + 1)
  }
  if (extent.weight >= MIN_CACHED_WEIGHT) seen.set(value, extent)
  // A list of Pods is often new, while the Pods in it are not.
  if (extent.weight >= MIN_CACHED_WEIGHT && level <= 1) extents.set(value, extent)
  return extent
}

/** The steps that it takes to visit all of a value. */
export function weightOf(value: Value): number {
  if (typeof value === 'string') return 1 + Math.floor(value.length / CHARACTERS_PER_STEP)
  return typeof value === 'object' ? extentOf(value, 0, new Map()).weight : 1
}
