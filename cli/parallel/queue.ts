/**
 * Decides which item of a batch a thread computes next. Items are normally claimed in order. If they have groups, each thread has
 * a lane, which is its share of the groups, so that what the items of a group have in common is prepared by one thread only.
 * `queue.test.ts` compares both modes.
 */
import type { Batch } from '../../engine/check/model/executor.ts'
import { optimizationsEnabled } from '../../engine/std/cache.ts'
import { type Claims, claim, close } from './claims.ts'

/** One thread's access to the items of a batch. */
export interface Queue {
  /** An item that no thread has taken, or an index beyond the end of the batch. */
  readonly claim: () => number
  /** No item after this one is needed. The earlier ones are still handed out. */
  readonly endAfter: (index: number) => void
  /** Ends the batch as early as it can without leaving a gap. Returns an upper bound on the number of its items. */
  readonly endSoon: () => number
}

/** Shared memory for the first batch that has groups: the slots below, and then for each lane the next index to look at. */
export type Lanes = Int32Array

const BATCH = 0
const THREADS = 1
const END = 2
const FIRST_CURSOR = 3
const NO_BATCH = -1
const NO_END = 2 ** 31 - 1

/** How many of its items a thread may be ahead before it helps in the slowest lane. It bounds the work after a deadline or a failure. */
const MAX_LEAD = 16

export function newLanes(threads: number): Lanes | undefined {
  if (threads < 2 || !optimizationsEnabled()) return undefined
  const lanes = new Int32Array(new SharedArrayBuffer(4 * (FIRST_CURSOR + threads)))
  lanes[BATCH] = NO_BATCH
  lanes[END] = NO_END
  return lanes
}

function lowerEnd(lanes: Lanes, end: number): number {
  for (;;) {
    const current = Atomics.load(lanes, END)
    if (current <= end) return current
    Atomics.compareExchange(lanes, END, current, end)
  }
}

function laneQueue(lanes: Lanes, count: number, groupOf: (index: number) => number): Queue {
  const laneCount = lanes.length - FIRST_CURSOR
  const own = Atomics.add(lanes, THREADS, 1) % laneCount
  const cursors = (): number[] => Array.from({ length: laneCount }, (_, at) => Atomics.load(lanes, FIRST_CURSOR + at))
  lowerEnd(lanes, count)
  return {
    claim() {
      for (;;) {
        const next = cursors()
        const end = Atomics.load(lanes, END)
        const slowest = Math.min(...next)
        if (slowest >= end) return Number.POSITIVE_INFINITY
        // A thread that is still alone takes the items in order.
        const lead = Atomics.load(lanes, THREADS) > 1 ? MAX_LEAD * laneCount : 0
        const lane = next[own]! < Math.min(end, slowest + lead) ? own : next.indexOf(slowest)
        const index = Atomics.add(lanes, FIRST_CURSOR + lane, 1)
        if (index < end && groupOf(index) % laneCount === lane) return index
      }
    },
    endAfter: (index) => void lowerEnd(lanes, index + 1),
    endSoon: () => lowerEnd(lanes, Math.max(...cursors())),
  }
}

/** Each thread calls it once for a batch. */
export function queueOf(
  claims: Claims,
  lanes: Lanes | undefined,
  { id, count, groupOf }: Pick<Batch<unknown>, 'id' | 'count' | 'groupOf'>,
): Queue {
  if (!lanes || !groupOf || ![NO_BATCH, id].includes(Atomics.compareExchange(lanes, BATCH, NO_BATCH, id)))
    return { claim: () => claim(claims, id), endAfter: () => void close(claims, id), endSoon: () => close(claims, id) }
  const queue = laneQueue(lanes, count, groupOf)
  // The batch's counter still says how many items are taken, and whether the batch is closed.
  return { ...queue, claim: () => (claim(claims, id) < count ? queue.claim() : Number.POSITIVE_INFINITY) }
}
