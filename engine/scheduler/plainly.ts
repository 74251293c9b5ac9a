/** The uncached reference implementation that tests compare the fast path with. */
import { clusterOf, type Way } from './attempt.ts'
import { plainTallies } from './cache/tally.ts'
import { plainJudge } from './judging.ts'
import { supposing } from './nominations.ts'

export const plainly: Way = {
  suppose: supposing(plainTallies),
  cluster: clusterOf(plainTallies),
  judge: plainJudge,
}
