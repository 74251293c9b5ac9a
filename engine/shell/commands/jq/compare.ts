/** jq's total order of values, and containment. */
import { type Budget, enforce, spend } from '../../../std/budget.ts'
import {
  hasSurrogates,
  isList,
  isLiteral,
  isObject,
  type Json,
  type JsonObject,
  type Kind,
  kindOf,
  plain,
} from './json.ts'
import { JQ_VALUE_DEPTH, spendOnText } from './limits.ts'
import { compareLiterals } from './numbers.ts'

/** Orders strings by code point, which is the order of their UTF-8 bytes. */
function compareStrings(a: string, b: string): number {
  if (a === b) return 0
  if (!hasSurrogates(a) && !hasSurrogates(b)) return a < b ? -1 : 1
  let at = 0
  while (a.charCodeAt(at) === b.charCodeAt(at)) at++
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1)
}

export const sortedKeys = (value: JsonObject, budget: Budget): readonly string[] =>
  [...value.keys()].sort((a, b) => compare(a, b, budget))

const ORDER: Readonly<Record<Kind, number>> = { null: 0, boolean: 1, number: 3, string: 4, array: 5, object: 6 }

const rank = (value: Json): number => (value === true ? 2 : ORDER[kindOf(value)])

function compareLists(a: readonly Json[], b: readonly Json[], budget: Budget, depth: number): number {
  enforce(JQ_VALUE_DEPTH, depth)
  for (let at = 0; at < a.length && at < b.length; at++) {
    const order = compare(a[at]!, b[at]!, budget, depth + 1)
    if (order !== 0) return order
  }
  return a.length - b.length
}

function compareObjects(a: JsonObject, b: JsonObject, budget: Budget, depth: number): number {
  spend(budget, 4)
  const keys = sortedKeys(a, budget)
  const valuesOf = (object: JsonObject): readonly Json[] => keys.map((key) => object.get(key)!)
  return (
    compareLists(keys, sortedKeys(b, budget), budget, depth) || compareLists(valuesOf(a), valuesOf(b), budget, depth)
  )
}

/** NaN sorts below every number, including itself. */
const compareDoubles = (a: number, b: number): number => (a === b ? 0 : a < b || Number.isNaN(a) ? -1 : 1)

/** null, false, true, numbers, strings, arrays, objects: in that order. */
export function compare(a: Json, b: Json, budget: Budget, depth = 0): number {
  spend(budget)
  if (typeof a === 'number' && typeof b === 'number') return compareDoubles(a, b)
  if (typeof a === 'string' && typeof b === 'string') {
    spend(budget, (a.length + b.length) >> 5)
    return compareStrings(a, b)
  }
  if (rank(a) !== rank(b)) return rank(a) - rank(b)
  if (isList(a)) return compareLists(a, b as readonly Json[], budget, depth)
  if (isObject(a)) return compareObjects(a, b as JsonObject, budget, depth)
  if (!isLiteral(a) || !isLiteral(b)) return compareDoubles(Number(plain(a)), Number(plain(b)))
  spendOnText(budget, a.text.length + b.text.length)
  return compareLiterals(a, b)
}

export function contains(whole: Json, part: Json, budget: Budget, depth = 0): boolean {
  spend(budget)
  enforce(JQ_VALUE_DEPTH, depth)
  const inner = (a: Json, b: Json): boolean => contains(a, b, budget, depth + 1)
  if (isObject(whole) && isObject(part)) {
    for (const [key, value] of part) if (!whole.has(key) || !inner(whole.get(key)!, value)) return false
    return true
  }
  if (isList(whole) && isList(part)) return part.every((item) => whole.some((other) => inner(other, item)))
  if (typeof whole !== 'string' || typeof part !== 'string') return compare(whole, part, budget) === 0
  spendOnText(budget, whole.length)
  return whole.includes(part)
}
