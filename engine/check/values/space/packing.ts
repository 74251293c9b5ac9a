/**
 * Combines goals into candidates for `kubefold check --search-values`. A candidate is a set of changes to the user's
 * Helm values, like a few `--set` flags. A goal is a template branch to reach or a value to try, and its guards are the
 * `if`, `with` and `range` conditions around it.
 */
import type { Candidate, Setting } from '../candidate.ts'
import {
  type Assignment,
  canEvaluateTo,
  type Goal,
  newAssignment,
  nodesAt,
  settingsOf,
  tryAddGoal,
} from './assignment.ts'
import type { Goals } from './goals.ts'
import type { ValueNode } from './tree.ts'

export interface SearchSpace extends Goals {
  readonly root: ValueNode
  /**
   * Settings that are left out of combined candidates, because they stop the chart from rendering or rename every
   * object.
   */
  readonly masking: ReadonlySet<Setting>
  /** The custom APIs that templates ask for. */
  readonly apiVersions: readonly string[]
}

/** Builds a candidate from the settings, and adds the values that they make mandatory. */
export function candidateOf(
  { root, requiredValues, apiVersions }: SearchSpace,
  settings: readonly Setting[],
): Candidate {
  const assignment = newAssignment(root)
  for (const setting of settings) assignment.pinned.set(nodesAt(root, setting.path)[0]!, setting)
  for (const goal of requiredValues)
    if (!assignment.pinned.has(goal.node!) && goal.guards.every((guard) => canEvaluateTo(assignment, guard)))
      tryAddGoal(assignment, { ...goal, guards: [] })
  return { settings: settingsOf(assignment), ...(apiVersions.length > 0 && { apiVersions }) }
}

/** The settings for as many of the goals as go together. Earlier goals win. */
export function settingsForGoals(
  root: ValueNode,
  goals: readonly Goal[],
  excluded?: ReadonlySet<Setting>,
): readonly Setting[] {
  const assignment = newAssignment(root, excluded)
  for (const goal of goals) tryAddGoal(assignment, goal)
  return settingsOf(assignment)
}

/**
 * Spreads the goals over at most `count` lists of settings, each goal into the first list with which it does not
 * conflict. A failure is minimised afterwards, so large lists do no harm. Each list then gets all of `extras` that fit.
 */
export function pack(
  { root, masking }: SearchSpace,
  goals: readonly Goal[],
  count: number,
  extras: readonly Goal[] = [],
): readonly (readonly Setting[])[] {
  const packs: Assignment[] = []
  for (const goal of goals) {
    if (packs.some((one) => tryAddGoal(one, goal)) || packs.length === count) continue
    const fresh = newAssignment(root, masking)
    if (tryAddGoal(fresh, goal)) packs.push(fresh)
  }
  for (const one of packs) for (const goal of extras) tryAddGoal(one, goal)
  return packs.map(settingsOf)
}
