/** Chooses the faults of nodes, Pods and built-in components in the random runs of `explore`. */
import fc from 'fast-check'
import { draw, pick } from '../../std/draw.ts'
import type { ClusterFault, ExploreOptions } from './types.ts'

/** Most of the work that a step causes is done within a few seconds. */
const MAX_DELAY = 3000

/** One or two faults, which depend only on the seed and the number of the run. */
export function randomClusterFaults(
  { faults, steps, seed = 1 }: ExploreOptions,
  index: number,
): readonly ClusterFault[] {
  if (!faults) return []
  const drawn = (purpose: string, ordinal = 0): number => draw(seed, 'cluster fault', purpose, index, ordinal)
  const sampling = { seed: Math.floor(drawn('seed') * 2 ** 31), numRuns: drawn('count') < 0.5 ? 1 : 2, unbiased: true }
  return fc.sample(faults, sampling).map((fault, ordinal) => ({
    step: pick(Object.keys(steps), drawn('step', ordinal)),
    after: Math.floor(drawn('delay', ordinal) ** 2 * MAX_DELAY),
    ...fault,
  }))
}
