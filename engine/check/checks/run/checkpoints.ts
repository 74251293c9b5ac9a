/**
 * Lets the runs of a Check share their beginning. Until its first generated fault, a run is the same as every other run
 * with faults that has the same initial state and start-up times, so it can resume from a copy of one of them.
 * `engine/check/checks/traffic/verdicts.nightly.test.ts` compares both modes.
 */
import { byTime } from '../../../search/plan.ts'
import { boundedCache } from '../../../std/cache.ts'
import type { Millis } from '../../../std/time.ts'

/** The states of runs with the same beginning. Times count from the start of the run. */
export interface Checkpoints<State> {
  /** How many generated faults belong to the beginning. The first fault is then the one after them. */
  readonly sharedFaults?: number
  /** The latest state from which a run can resume if its first fault is at this time. */
  readonly before: (firstFault: Millis) => State | undefined
  /** Keeps the state of a run just before its first fault. */
  readonly save: (firstFault: Millis, state: State) => void
}

/** These bound the memory of a long search. */
const MAX_BEGINNINGS = 16
const MAX_CHECKPOINTS = 32

/** Returns the checkpoints for a key that identifies the beginning of a run. */
export function checkpointStore<State>(): (beginning: string) => Checkpoints<State> {
  const cache = boundedCache<string, readonly { readonly at: Millis; readonly state: State }[]>(MAX_BEGINNINGS)
  return (beginning) => ({
    before: (firstFault) => cache.get(beginning)?.findLast(({ at }) => at <= firstFault)?.state,
    save: (at, state) => {
      const saved = cache.get(beginning) ?? []
      if (saved.length < MAX_CHECKPOINTS) cache.set(beginning, byTime([...saved, { at, state }]))
    },
  })
}

/** Keeps only the latest state, which is all that runs in the order of their faults' times need. */
export function latestCheckpoint<State>(sharedFaults: number): Checkpoints<State> {
  let latest: { readonly at: Millis; readonly state: State } | undefined
  return {
    sharedFaults,
    before: (firstFault) => (latest && latest.at <= firstFault ? latest.state : undefined),
    save: (at, state) => {
      latest = { at, state }
    },
  }
}
