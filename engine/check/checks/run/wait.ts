/**
 * The state of a `wait` step in one run of a Check. The step is judged as an `eventually` expectation of its own, and
 * holds back the later steps of the Check. Faults that are in effect, and steps with a fixed time, go on meanwhile.
 *
 * The time spent waiting is added to the length of the run. With `mayFail`, the later steps go on once the deadline has
 * passed.
 */

import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { byTime } from '../../../search/plan.ts'
import type { Millis } from '../../../std/time.ts'
import { hasFixedTime, type WaitStep } from '../file/check-file.ts'
import type { CheckRun, Scheduled } from './check-run.ts'
import { COMMAND_TIMEOUT } from './commands.ts'
import { recordStepStart } from './disturbances.ts'
import type { ExpectationMonitor } from './expectations.ts'
import { willRelapse } from './freshness.ts'
import { withMeasuredPeriod } from './measured-period.ts'
import { openMonitor, snapshotOf } from './monitors.ts'
import { satisfiesExpectation } from './satisfaction.ts'

export interface ActiveWait {
  readonly step: WaitStep
  /** When the step was due, as a time of the world. */
  readonly dueAt: Millis
  /** The latest time at which it starts to test its condition, and after that, its deadline. */
  readonly until: Millis
  /** The later steps, with the times that they would have if the wait took no time. */
  readonly heldBack: readonly Scheduled[]
}

const monitorOfWait = ({ monitors }: CheckRun, { step }: ActiveWait): ExpectationMonitor =>
  monitors.find(({ expectation }) => expectation === step.wait)!

const followsWait = (item: Scheduled): boolean => 'step' in item && !hasFixedTime(item.step)

export function holdBackSteps(run: CheckRun, step: WaitStep): void {
  const { now } = run.world
  run.wait = { step, dueAt: now, until: now + COMMAND_TIMEOUT, heldBack: run.schedule.filter(followsWait) }
  run.schedule = run.schedule.filter((item) => !followsWait(item))
}

/** Starts to test the condition once the commands of earlier steps have finished. Returns whether it has started now. */
export function openWait(run: CheckRun, wait: ActiveWait): boolean {
  const { now } = run.world
  const monitor = monitorOfWait(run, wait)
  const hasCommand = run.active?.step !== undefined || run.queue.some(({ step }) => step)
  if (monitor.openedAt !== undefined || (hasCommand && now < wait.until)) return false
  recordStepStart(run, wait.step)
  openMonitor(run, monitor)
  const { provisional } = monitor
  const snapshot = withMeasuredPeriod(snapshotOf(run), monitor)
  if (
    provisional &&
    satisfiesExpectation(wait.step.wait, snapshot) &&
    !willRelapse(wait.step.wait, provisional, snapshot)
  )
    monitor.provisional = undefined
  run.wait = { ...wait, until: now + wait.step.wait.within }
  run.listener.onStep?.(wait.step, now)
  return true
}

/** Its condition has been true from the start, but is about to become false. */
const awaitsRelapse = ({ isReached, provisional, hasBeenFalse }: ExpectationMonitor): boolean =>
  isReached && provisional !== undefined && !hasBeenFalse

/** When the wait may start or end even if nothing happens. */
export function nextPauseOfWait(run: CheckRun): Millis {
  if (!run.wait) return Number.POSITIVE_INFINITY
  const monitor = monitorOfWait(run, run.wait)
  if (run.stopWhen || !awaitsRelapse(monitor)) return run.wait.until
  const { until } = monitor.provisional!.reaction
  return monitor.expectation.mayFail ? Math.min(until, run.wait.until) : until
}

/** A run that is continued after its violation observes no monitors, so it tests the condition here. */
export function isWaitOver(run: CheckRun, wait: ActiveWait, snapshot: Snapshot): boolean {
  const monitor = monitorOfWait(run, wait)
  if (monitor.openedAt === undefined) return false
  if (monitor.expectation.mayFail && awaitsRelapse(monitor) && run.world.now >= wait.until) return true
  if (!run.stopWhen) return (monitor.isReached && !awaitsRelapse(monitor)) || monitor.isAbandoned === true
  return run.world.now >= wait.until || satisfiesExpectation(wait.step.wait, withMeasuredPeriod(snapshot, monitor))
}

/** Schedules the later steps from now on. */
export function endWait(run: CheckRun, wait: ActiveWait): void {
  const { now } = run.world
  const { isAbandoned, unmodelled } = monitorOfWait(run, wait)
  const waited = now - wait.dueAt
  // The later steps now run in a state that the Check did not ask for.
  if (isAbandoned && unmodelled) for (const monitor of run.monitors) monitor.unmodelled ??= unmodelled
  run.wait = undefined
  run.waitingTime += waited
  run.schedule = byTime([...wait.heldBack.map((item) => ({ ...item, at: item.at + waited })), ...run.schedule])
  run.listener.onWaitEnd?.(wait.step, now)
}
