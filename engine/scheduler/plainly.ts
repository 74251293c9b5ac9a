/** The way in which nothing is remembered: what the quick one is compared with. */
import { clusterOf, type Way } from './attempt.ts'
import { plainTallies } from './cache/tally.ts'
import { plainJudge } from './judging.ts'
import { supposing } from './nominations.ts'

export const plainly: Way = {
  suppose: supposing(plainTallies),
  cluster: clusterOf(plainTallies),
  judge: plainJudge,
}
