/** Turns goals into candidates. Many goals share one candidate, because a failure is shrunk afterwards. */
import type { Candidate, Setting } from '../candidate.ts'
import { type Assignment, type Goal, mayBe, newAssignment, nodesAt, pursue, settingsOf } from './assignment.ts'
import type { Goals } from './goals.ts'
import type { ValueNode } from './tree.ts'

export interface Space extends Goals {
  readonly root: ValueNode
  /** Settings that stay out of large candidates, because they would hide the rest. */
  readonly masking: ReadonlySet<Setting>
  /** The custom APIs that templates ask for. */
  readonly apiVersions: readonly string[]
}

/** Adds the values that the settings oblige a user to give. */
export function candidateOf({ root, obligations, apiVersions }: Space, settings: readonly Setting[]): Candidate {
  const assignment = newAssignment(root)
  for (const setting of settings) assignment.fixed.set(nodesAt(root, setting.path)[0]!, setting)
  for (const goal of obligations)
    if (!assignment.fixed.has(goal.node!) && goal.guards.every((guard) => mayBe(assignment, guard)))
      pursue(assignment, { ...goal, guards: [] })
  return { settings: settingsOf(assignment), ...(apiVersions.length > 0 && { apiVersions }) }
}

/** The settings for as many of the goals as go together. Earlier goals win. */
export function together(root: ValueNode, goals: readonly Goal[], excluded?: ReadonlySet<Setting>): readonly Setting[] {
  const assignment = newAssignment(root, excluded)
  for (const goal of goals) pursue(assignment, goal)
  return settingsOf(assignment)
}

/**
 * Spreads the goals over at most `count` lists of settings, each goal into the first that has room. Then each list gets all of
 * `extras` that fit, so that they also meet the branches that only a later list reaches.
 */
export function pack(
  { root, masking }: Space,
  goals: readonly Goal[],
  count: number,
  extras: readonly Goal[] = [],
): readonly (readonly Setting[])[] {
  const packs: Assignment[] = []
  for (const goal of goals) {
    if (packs.some((one) => pursue(one, goal)) || packs.length === count) continue
    const fresh = newAssignment(root, masking)
    if (pursue(fresh, goal)) packs.push(fresh)
  }
  for (const one of packs) for (const goal of extras) pursue(one, goal)
  return packs.map(settingsOf)
}
