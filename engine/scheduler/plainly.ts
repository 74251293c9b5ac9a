/** The uncached reference implementation that tests compare the fast path with. */
import { type Algorithm, clusterOf } from './attempt.ts'
import { uncachedPodCounter } from './cache/tally.ts'
import { uncachedEvaluator } from './judging.ts'
import { simulator } from './nominations.ts'

export const uncachedAlgorithm: Algorithm = {
  suppose: simulator(uncachedPodCounter),
  cluster: clusterOf(uncachedPodCounter),
  judge: uncachedEvaluator,
}
