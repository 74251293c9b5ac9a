/** The uncached reference implementation that tests compare the fast path with. */

import { uncachedPodCounter } from './cache/pod-counts.ts'
import { uncachedEvaluator } from './framework.ts'
import { simulator } from './nominator.ts'
import { type Algorithm, clusterOf } from './schedule-pod.ts'

export const uncachedAlgorithm: Algorithm = {
  suppose: simulator(uncachedPodCounter),
  cluster: clusterOf(uncachedPodCounter),
  judge: uncachedEvaluator,
}
