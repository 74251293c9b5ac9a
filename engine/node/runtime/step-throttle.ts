/**
 * Bounds the real work that a container causes per second of simulated time. A program's steps take no simulated time, so a loop with a
 * short sleep would otherwise do more work than any CPU can.
 *
 * This is a leaky bucket. Each step adds to the load of a process, and sleeping drains it. Above the limit, timers fire late.
 */
import { type Limit, limitMessage } from '../../std/budget.ts'
import { type Millis, seconds } from '../../std/time.ts'

const STEP_RATE: Limit = { what: 'steps of a process or of exec probes per second, on average', max: 200_000 }

const STEP_BURST: Limit = { what: 'steps by which a process or exec probes may exceed that average', max: 10_000_000 }

/** What it costs to wake a process, whatever it then does. */
const STEPS_PER_WAKE = 400

const SLOWED_STEPS_PER_MILLISECOND = 2

const LONGEST_DELAY: Millis = seconds(60)

const loadAfter = (load: number, steps: number, idle: Millis): number => {
  const refilled = (STEP_RATE.max * idle) / 1000
  const total = Math.round(load + steps + STEPS_PER_WAKE - refilled)
  return Math.min(2 * STEP_BURST.max, Math.max(0, total))
}

export const isOverloaded = (load = 0): boolean => load > STEP_BURST.max

export const OVERLOAD_MESSAGE = limitMessage(STEP_RATE)

export interface ThrottledSleep {
  readonly load: number
  /** How long the process sleeps. */
  readonly sleep: Millis
}

/** Throttles a process that took `steps` and now sleeps. Only the requested sleep lowers its load, not the added delay. */
export function throttleSleep(before: number, steps: number, sleep: Millis): ThrottledSleep {
  const load = loadAfter(before, steps, sleep)
  if (!isOverloaded(load)) return { load, sleep }
  const delay = Math.ceil((steps + STEPS_PER_WAKE) / SLOWED_STEPS_PER_MILLISECOND)
  return { load, sleep: Math.max(sleep, Math.min(delay, LONGEST_DELAY)) }
}

/** The load of a container's exec probes, as of `at`. */
export interface ProbeLoad {
  readonly load: number
  readonly at: Millis
}

/** Undefined for work that is too small to matter. One large run is not enough to exceed the limit. */
export function probeLoadAfter(before: ProbeLoad | undefined, steps: number, now: Millis): ProbeLoad | undefined {
  if (steps < STEP_RATE.max / 10) return undefined
  const remainingLoad = before ? loadAfter(before.load, 0, now - before.at) : 0
  return { load: remainingLoad + Math.min(steps, STEP_BURST.max / 2), at: now }
}
