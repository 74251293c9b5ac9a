/** Random candidates: a random share of the goals of the whole chart, of one of its components or of one template. */
import fc from 'fast-check'
import { draw } from '../../../std/draw.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { Candidate } from '../candidate.ts'
import type { TemplateGoal } from './goals.ts'
import { candidateOf, type Space, together } from './packing.ts'

/** A small share leaves most values at their defaults, and a large one makes distant values meet. */
const SHARES = [0.03, 0.1, 0.25, 0.5]

function someOf(goals: readonly TemplateGoal[]): fc.Arbitrary<readonly TemplateGoal[]> {
  return fc.constantFrom(...SHARES).chain((share) => {
    const maxLength = Math.min(goals.length, 2 + Math.ceil(goals.length * share))
    return fc.shuffledSubarray([...goals], { minLength: maxLength >> 1, maxLength })
  })
}

/** A candidate depends only on the seed and its index, so shards can draw theirs in any order. */
export function randomCandidates(space: Space, seed: number): (index: number) => Candidate {
  const { root, masking, branches, settings } = space
  const all = [...branches, ...settings]
  const oneOf = (keyOf: (goal: TemplateGoal) => string) =>
    fc.constantFrom(...(all.length > 0 ? groupBy(all, keyOf).values() : [all])).chain(someOf)
  const folderOf = ({ template }: TemplateGoal) => template.slice(0, template.lastIndexOf('/'))
  const arbitrary = fc.oneof(
    { weight: 5, arbitrary: someOf(all).map((goals) => together(root, goals, masking)) },
    { weight: 2, arbitrary: oneOf(folderOf).map((goals) => together(root, goals, masking)) },
    { weight: 1, arbitrary: oneOf(({ template }) => template).map((goals) => together(root, goals)) },
  )
  return (index) => {
    const options = { seed: Math.floor(draw(seed, 'values', index) * 2 ** 32), numRuns: 1, unbiased: true }
    return candidateOf(space, fc.sample(arbitrary, options)[0]!)
  }
}
