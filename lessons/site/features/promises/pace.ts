/** How the time of an attack moves. It waits wherever the learner has something to decide or to read, so the learner need not be quick. */
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { PlannedFault } from '#engine/check/model/runs/run-plan.ts'
import type { Millis } from '#engine/std/time.ts'
import type { AttackBudget } from '#exercises/promises/task.ts'
import { type Axis, axisOf, instantOf } from '#shared/player/axis.ts'
import { violationFrameOf } from '#shared/player/run.ts'
import { earliestAfter } from './budget.ts'

export interface Clock {
  readonly time: Millis
  /** Requests keep moving while it is `waiting`, but not while the learner has `paused` it. */
  readonly mode: 'playing' | 'waiting' | 'paused'
}

export interface Pace {
  readonly axis: Axis
  /** It waits at these times, and at the end of the axis. */
  readonly stops: readonly Millis[]
  /** It is slow in this period, in which a fault may start. */
  readonly slow: readonly [from: Millis, until: Millis]
}

/** It covers all frames of one millisecond. */
export const SAME_TIME: Millis = 0.4
/** After a fault or a step, the controllers get this long to react before the time waits. */
const REACTION: Millis = 1000
const KEY_STEP: Millis = 1000

export function paceOf(
  run: RecordedRun,
  faults: readonly PlannedFault[],
  budget: AttackBudget,
  before?: RecordedRun,
): Pace {
  const { period, max } = budget
  const last = faults.at(-1)
  const earliest = faults.length < max ? earliestAfter(last, budget) : Number.POSITIVE_INFINITY
  const reactions = run.markers.map(({ at }) => Math.max(earliest, at + REACTION))
  const turns = [...reactions, ...(last || before ? [] : [period])].filter((time) => time <= period)
  const violation = violationFrameOf(run)
  return {
    axis: axisOf(before ? [run, before] : [run], turns),
    stops: violation === undefined ? turns : [...turns, instantOf(run, violation)],
    slow: [earliest, period],
  }
}

/** An attack opens when the steps at time 0 have set the cluster up, so that the promise is judged and holds. */
export function openingTimeOf(run: RecordedRun, { period }: AttackBudget): Millis {
  const judged = run.properties[0]!.changes.find(({ state }) => state.type !== 'idle')
  if (judged?.state.type !== 'holds' || judged.frame === 0) return 0
  const time = run.frames.times[judged.frame]!
  const skipsStep = run.markers.some(({ at }) => at > 0 && at <= time)
  return skipsStep || time >= period ? 0 : time + SAME_TIME
}

/** One step goes to the next change, but at most a second far. */
export function timeAfterSteps({ frames: { times } }: RecordedRun, time: Millis, steps: number): Millis {
  const now = Math.floor(time)
  const far = now + steps * KEY_STEP
  if (steps === 1) return Math.min(far, times.find((one) => one > now) ?? far) + SAME_TIME
  return steps === -1 ? Math.max(far, times.findLast((one) => one < now) ?? far) + SAME_TIME : far
}

/** How far a tick goes, in percent of the axis, and at most in simulated time while it is slow. */
const STRIDE = 0.7
const SLOW_STRIDE: Millis = 150

export function tickFrom(time: Millis, { axis, stops, slow: [from, until] }: Pace): Clock {
  const stop = Math.min(axis.knots.at(-1)!, ...stops.filter((one) => one > time))
  const fast = axis.timeAt(axis.positionOf(time) + STRIDE)
  const next = time >= from && time < until ? Math.min(fast, time + SLOW_STRIDE) : fast
  return next < stop ? { time: next, mode: 'playing' } : { time: stop, mode: 'waiting' }
}
