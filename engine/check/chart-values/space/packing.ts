/** Packs as many goals as possible (template branches to reach and values to try) into each candidate, so that few renders cover a chart. */
import type { Candidate, ValueOverride } from '../../model/findings/values-candidate.ts'
import {
  type CoverageGoal,
  canEvaluateTo,
  newAssignment,
  nodesAt,
  overridesOf,
  tryAddGoal,
  type ValueAssignment,
} from './assignment.ts'
import type { Goals } from './goals.ts'
import type { ValueNode } from './tree.ts'

export interface CandidateSpace extends Goals {
  readonly root: ValueNode
  /**
   * Overrides that are left out of combined candidates, because they stop the chart from rendering or rename every
   * object.
   */
  readonly excludedOverrides: ReadonlySet<ValueOverride>
  /** The custom APIs that templates ask for. */
  readonly apiVersions: readonly string[]
}

/** Builds a candidate from the overrides, and adds the values that they make mandatory. */
export function completeCandidate(
  { root, requiredValueGoals, apiVersions }: CandidateSpace,
  overrides: readonly ValueOverride[],
): Candidate {
  const assignment = newAssignment(root)
  for (const override of overrides) assignment.pinned.set(nodesAt(root, override.path)[0]!, override)
  for (const goal of requiredValueGoals)
    if (!assignment.pinned.has(goal.node!) && goal.guards.every((guard) => canEvaluateTo(assignment, guard)))
      tryAddGoal(assignment, { ...goal, guards: [] })
  return { overrides: overridesOf(assignment), ...(apiVersions.length > 0 && { apiVersions }) }
}

/** The overrides for as many of the goals as go together. Earlier goals win. */
export function overridesForGoals(
  root: ValueNode,
  goals: readonly CoverageGoal[],
  excluded?: ReadonlySet<ValueOverride>,
): readonly ValueOverride[] {
  const assignment = newAssignment(root, excluded)
  for (const goal of goals) tryAddGoal(assignment, goal)
  return overridesOf(assignment)
}

/**
 * Spreads the goals over at most `count` lists of overrides, each goal into the first list with which it does not
 * conflict. A failure is minimised afterwards, so large lists do no harm. Each list then gets all of `extras` that fit.
 */
export function combineGoals(
  { root, excludedOverrides }: CandidateSpace,
  goals: readonly CoverageGoal[],
  count: number,
  extras: readonly CoverageGoal[] = [],
): readonly (readonly ValueOverride[])[] {
  const assignments: ValueAssignment[] = []
  for (const goal of goals) {
    if (assignments.some((assignment) => tryAddGoal(assignment, goal)) || assignments.length === count) continue
    const fresh = newAssignment(root, excludedOverrides)
    if (tryAddGoal(fresh, goal)) assignments.push(fresh)
  }
  for (const assignment of assignments) for (const goal of extras) tryAddGoal(assignment, goal)
  return assignments.map(overridesOf)
}
