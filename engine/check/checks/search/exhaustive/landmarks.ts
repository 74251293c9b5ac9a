/**
 * The moments inside quiet periods at which a fault meets something that comes later, although nothing happens at them.
 * The exhaustive search otherwise begins faults only at the instants of a trace (the record of a run) and just before
 * them. These further moments are called landmarks.
 */
import { BOOT_TIME } from '../../../../cluster/faults/machine-faults.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import type { Expectation } from '../../file/check-file.ts'
import { durationsOf } from './case.ts'
import { MESSAGE_TIME, type Trace } from './trace.ts'

export const stepTimesOf = ({ instants }: Trace): readonly Millis[] =>
  instants.filter(({ changes }) => changes.some(({ type }) => type === 'step')).map(({ at }) => at)

/** A moment that an expectation makes worth a run of its own. */
export interface CriticalMoment {
  readonly at: Millis
  readonly expectation: Expectation
}

/**
 * How long a fault may take to have a visible effect: from one message, for the reaction of a controller, to about a
 * minute, for a node to be marked as not ready.
 */
const TIMES_TO_SHOW: readonly Millis[] = [MESSAGE_TIME, ...[2, 4, 8, 16, 32, 64].map((time) => seconds(time))]

/**
 * Moments shortly before the end of the time `for` which a condition must stay true, so that a fault only just shows
 * within it.
 */
const beforeStablePeriodsEnd = ({ run }: Trace): readonly CriticalMoment[] =>
  run.monitors.flatMap(({ expectation, since }) => {
    if (!('for' in expectation) || expectation.for === 0 || since === undefined) return []
    const end = since + expectation.for - run.initial.world.now
    return [1, ...TIMES_TO_SHOW].map((time) => ({ at: end - time, expectation }))
  })

/** A fault that is too recent to show lets an awaited condition become true. The worst one is the latest that does show. */
const beforeConditionsAreMet = ({ instants }: Trace): readonly CriticalMoment[] =>
  instants.flatMap(({ at, changes }) =>
    changes.flatMap((change) => {
      if (change.type !== 'monitor') return []
      const { expectation, awaitedFor = 0 } = change
      return TIMES_TO_SHOW.filter((time) => time <= awaitedFor).map((time) => ({ at: at - time, expectation }))
    }),
  )

export const criticalMomentsOf = (trace: Trace): readonly CriticalMoment[] => [
  ...beforeStablePeriodsEnd(trace),
  ...beforeConditionsAreMet(trace),
]

/**
 * The API server learns of a short node crash only when the node is back. A crash at one of these times ends just after
 * a Pod's availability changes.
 */
function crashesBeforeChanges(trace: Trace): readonly Millis[] {
  const budget = trace.run.check.faults!
  if (!budget.kinds.includes('NodeCrash')) return []
  return trace.instants
    .filter(({ changes }) => changes.some((change) => change.type === 'pod' && change.changesAvailability))
    .flatMap(({ at }) => durationsOf(budget, 'NodeCrash').map((time) => at + MESSAGE_TIME - time - BOOT_TIME))
}

export const landmarksOf = (trace: Trace): readonly Millis[] => [
  ...criticalMomentsOf(trace).map(({ at }) => at),
  ...crashesBeforeChanges(trace),
]
