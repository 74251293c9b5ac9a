/** A generated object, with what `where` and the API server make of it. Each is computed when it is first needed. */
import { FUNCTIONS } from '../../../../api/expressions/cel-environment.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import { newCostBudget } from '../../../../lang/cel/meter.ts'
import type { Node } from '../../../../lang/cel/parser.ts'
import { isErrorValue } from '../../../../lang/cel/values.ts'
import { spend } from '../../../../std/budget.ts'
import { lazy } from '../../../../std/cache.ts'
import { type JsonObject, jsonAtPath } from '../../../../std/json-value.ts'
import { type Answer, submit, withApiDefaults } from '../admission/submit.ts'
import { type Distance, type DistanceScope, distanceTo, NO_DISTANCE } from '../cel/distance.ts'
import { whereValueOf } from '../cel/where.ts'
import type { ObjectSpace } from './object-space.ts'
import { distanceToAdmission } from './refusals.ts'

export interface Candidate {
  readonly object: JsonObject
  /** Whether `where` is true. */
  readonly matches: boolean
  /** Why `where` could not be evaluated. */
  readonly whereError: string | undefined
  readonly answer: () => Answer
  readonly distanceTo: (condition: Node) => Distance
  readonly distanceToAdmission: () => Distance
}

/** Further than any valid object. */
const INVALID = 1_000_000

function admissionDistance(space: ObjectSpace, { outcome, status, validated }: Answer): Distance {
  if (!validated) return { amount: INVALID + (status?.details?.causes?.length ?? INVALID), obstacles: [] }
  // This also counts the work of the policies for an admitted object.
  const { amount, obstacles } = distanceToAdmission(space, validated)
  return outcome === 'admitted' ? NO_DISTANCE : { amount: amount + 1, obstacles }
}

export function candidateOf(space: ObjectSpace, object: JsonObject): Candidate {
  const defaulted = withApiDefaults(space.endpoint, object)
  const counted = <Result>(use: (scope: DistanceScope) => Result): Result => {
    const budget = newCostBudget()
    const result = use({ names: { object: whereValueOf(defaulted) }, budget })
    spend(space.work, budget.steps.spent)
    return result
  }
  const value =
    defaulted && counted(({ names, budget }) => evaluate(space.where, { names, functions: FUNCTIONS }, budget))
  const answer = lazy(() => submit(space.endpoint, object))
  return {
    object,
    matches: value === true && space.optOuts.every((name) => jsonAtPath(object, 'spec', name) === undefined),
    whereError: isErrorValue(value) ? value.errorMessage : undefined,
    answer,
    distanceTo: (condition) =>
      defaulted ? counted((scope) => distanceTo(condition, true, scope)) : { amount: INVALID, obstacles: [] },
    distanceToAdmission: lazy(() => admissionDistance(space, answer())),
  }
}

export const isValidMatch = ({ matches, answer }: Candidate): boolean => matches && answer().outcome !== 'invalid'
