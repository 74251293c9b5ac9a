/** Tells the user of a long search for fixes the best set of remedies that it has found so far. */
import { groupBy } from '../../../std/group-by.ts'
import { shortList } from '../../report/results/phrases.ts'
import type { RemedySet } from './search-outcome.ts'

const LIST_WIDTH = 80

/** `run 2 replicas (Deployment default/web); add a preStop sleep (Deployment default/web and 2 more)` */
const setText = (set: RemedySet): string =>
  [...groupBy(set, ({ summary }) => summary)]
    .map(([summary, same]) => {
      const workloads = same.map(({ workload }) => workload)
      return `${summary} (${shortList(workloads, LIST_WIDTH)})`
    })
    .join('; ')

/** `shortfall` says how far the set is from a verified fix, and `outcome` says the same in words. */
export type OfferSet = (set: RemedySet, shortfall: number, outcome: string) => void

/** Of two sets with the same shortfall, the smaller one is better. */
export function bestSoFar(onBest: ((text: string) => void) | undefined): OfferSet {
  let best = { shortfall: Number.POSITIVE_INFINITY, size: 0 }
  return (set, shortfall, outcome) => {
    if ((shortfall - best.shortfall || set.length - best.size) >= 0) return
    best = { shortfall, size: set.length }
    onBest?.(`best so far (${outcome}): ${setText(set)}`)
  }
}
