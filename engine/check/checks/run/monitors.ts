/**
 * Shows the current state of a run to the monitors of its expectations, and stops the run at a violation. An expectation
 * starts to apply at its start point, such as the end of a named step.
 *
 * A step has ended once its command, wait, change of rate or fault has. In a run without faults, `lastFault` is the
 * start of the run.
 */

import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { deadlineOf } from '../../../search/monitor.ts'
import type { Millis } from '../../../std/time.ts'
import type { UnmodelledDependency } from '../../findings/checks/unmodelled.ts'
import type { Expectation } from '../file/check-file.ts'
import { guessedReplicasIn } from '../traffic/guessed-replicas.ts'
import { uncertainDenialIn } from '../traffic/uncertain-denial.ts'
import type { CheckRun } from './check-run.ts'
import { type ExpectationMonitor, observeExpectation } from './expectations.ts'
import { provisionalFor } from './freshness.ts'
import { nextMeasurementOf, withMeasuredPeriod } from './measured-period.ts'
import { observeClients } from './missing-clients.ts'
import { programGapBehind } from './program-gaps.ts'

export const snapshotOf = ({ world, initial, trafficPeriod, stepStarts }: CheckRun): Snapshot => ({
  world,
  start: initial.world,
  trafficPeriod,
  stepStarts,
  applied: initial.applied,
  added: initial.added,
  objectWithUnknownReadiness: initial.objectWithUnknownReadiness,
  assumed: initial.assumed,
})

export const monitorIn = ({ monitors }: CheckRun, expectation: Expectation): ExpectationMonitor | undefined =>
  monitors.find((monitor) => monitor.expectation === expectation)

const observedMonitors = ({ monitors, stopWhen }: CheckRun): readonly ExpectationMonitor[] =>
  stopWhen ? [] : monitors.filter(({ isAbandoned }) => !isAbandoned)

/** A guess or a gap of kubefold's that may be why the expectation is violated. */
function doubtAboutViolation(
  run: CheckRun,
  expectation: Expectation,
  snapshot: Snapshot,
): UnmodelledDependency | undefined {
  const guess = run.check.traffic && (run.guessedOverload ?? guessedReplicasIn(snapshot, expectation))
  const denial = run.initial.hasThirdPartyPolicies ? uncertainDenialIn(run.world, expectation) : undefined
  return guess ?? denial ?? programGapBehind(run, expectation, snapshot)
}

/**
 * Evaluates the expectations, and stops the run at a violation. `isSettled`: nothing more happens at this instant, so a
 * deadline that is now has been missed.
 */
export function observeAll(run: CheckRun, isSettled = false): void {
  if (run.isStopped) return
  const snapshot = snapshotOf(run)
  if (run.stopWhen) run.isStopped = run.stopWhen(snapshot)
  if (run.check.traffic) observeClients(run.check, run.monitors, run.world)
  for (const monitor of observedMonitors(run)) {
    const explanation = observeExpectation(monitor, withMeasuredPeriod(snapshot, monitor), isSettled, run.disturbance)
    if (!explanation) continue
    const doubt = doubtAboutViolation(run, monitor.expectation, snapshot)
    if (doubt) monitor.unmodelled ??= doubt
    // Such a violation proves nothing, and the other expectations need the rest of the run.
    if (monitor.unmodelled) {
      monitor.isAbandoned = true
      continue
    }
    if (run.listener.onViolationAndGoOn) {
      monitor.isAbandoned = true
      run.listener.onViolationAndGoOn({ monitor, explanation, snapshot }, run)
      continue
    }
    run.violation = { monitor, explanation, snapshot }
    run.isStopped = true
    return
  }
  run.listener.onObserved?.()
}

export function openMonitor(run: CheckRun, monitor: ExpectationMonitor): void {
  const { expectation } = monitor
  monitor.openedAt = run.world.now
  // A `when` starts to wait only once it is triggered.
  if (run.disturbance && expectation.is !== 'when')
    monitor.provisional = provisionalFor(expectation, run.disturbance, snapshotOf(run))
}

export function startExpectationsAt(run: CheckRun, startPoint: string | undefined, monitors = run.monitors): void {
  const starting = monitors.filter(
    ({ expectation, openedAt }) => expectation.appliesFrom === startPoint && openedAt === undefined,
  )
  for (const monitor of starting) openMonitor(run, monitor)
  if (starting.length > 0) observeAll(run)
}

export const nextMeasurementTime = ({ monitors, trafficPeriod }: CheckRun): Millis =>
  trafficPeriod ? nextMeasurementOf(monitors, trafficPeriod) : Number.POSITIVE_INFINITY

export function measureTraffic(run: CheckRun): void {
  if (run.trafficPeriod) run.trafficPeriod = { from: run.trafficPeriod.from, until: run.world.now }
}

export function nextDeadline(run: CheckRun): Millis {
  let earliest = Number.POSITIVE_INFINITY
  for (const monitor of observedMonitors(run)) earliest = Math.min(earliest, deadlineOf(monitor))
  return earliest
}

/** Evaluates the expectations once more, for the requests since the last update of the traffic. */
export function measureLastRequests(run: CheckRun): void {
  if (!run.trafficPeriod || run.isStopped) return
  measureTraffic(run)
  observeAll(run)
}
