/**
 * Generates random candidates. Each meets a sample of the goals (template branches to reach and values to try) of the whole chart,
 * of one folder of templates or of one template.
 */
import fc from 'fast-check'
import { draw } from '../../../std/draw.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { Candidate } from '../../model/findings/values-candidate.ts'
import type { TemplateGoal } from './goals.ts'
import { type CandidateSpace, completeCandidate, overridesForGoals } from './packing.ts'

/**
 * The fractions of the goals to sample. A small one leaves most values at their defaults, and a large one combines
 * unrelated values.
 */
const SAMPLE_FRACTIONS = [0.03, 0.1, 0.25, 0.5]

function someOf(goals: readonly TemplateGoal[]): fc.Arbitrary<readonly TemplateGoal[]> {
  return fc.constantFrom(...SAMPLE_FRACTIONS).chain((share) => {
    const maxLength = Math.min(goals.length, 2 + Math.ceil(goals.length * share))
    return fc.shuffledSubarray([...goals], { minLength: maxLength >> 1, maxLength })
  })
}

/** A candidate depends only on the seed and its index, so shards can draw theirs in any order. */
export function randomCandidates(space: CandidateSpace, seed: number): (index: number) => Candidate {
  const { root, excludedOverrides, branchGoals, overrideGoals } = space
  const all = [...branchGoals, ...overrideGoals]
  const someOfOneGroup = (groupOf: (goal: TemplateGoal) => string) =>
    fc.constantFrom(...(all.length > 0 ? groupBy(all, groupOf).values() : [all])).chain(someOf)
  const folderOf = ({ template }: TemplateGoal) => template.slice(0, template.lastIndexOf('/'))
  const arbitrary = fc.oneof(
    { weight: 5, arbitrary: someOf(all).map((goals) => overridesForGoals(root, goals, excludedOverrides)) },
    {
      weight: 2,
      arbitrary: someOfOneGroup(folderOf).map((goals) => overridesForGoals(root, goals, excludedOverrides)),
    },
    // Excluded overrides, which break or rename the whole chart in large candidates, are allowed within one template.
    { weight: 1, arbitrary: someOfOneGroup(({ template }) => template).map((goals) => overridesForGoals(root, goals)) },
  )
  return (index) => {
    const options = { seed: Math.floor(draw(seed, 'values', index) * 2 ** 32), numRuns: 1, unbiased: true }
    return completeCandidate(space, fc.sample(arbitrary, options)[0]!)
  }
}
