/**
 * Evaluates the expectations of an Exploration. Those about every state are evaluated after each change. The simulated clock jumps, and
 * the process does not follow it, so those with a deadline are decided when the run is quiet.
 *
 * A run is quiet when neither the controller's process nor the cluster has anything left to do. A monitor holds the state of one
 * expectation during a run.
 *
 * An expectation with a deadline is not judged while a step is still running. After the step, the run waits for up to
 * `timing.patience` of real time for its condition. One with `after: lastFault` starts to apply only after the last
 * step, even if the fault was in an earlier one.
 */

import { explainCondition } from '../../../engine/check/checks/explain/explain.ts'
import type { ViolationExplanation } from '../../../engine/check/checks/explain/explanation.ts'
import { conditionsOf, type Expectation, START_POINTS } from '../../../engine/check/checks/file/check-file.ts'
import { changedObject } from '../../../engine/check/checks/run/convergence.ts'
import {
  type ExpectationMonitor,
  monitorOf,
  observeExpectation,
} from '../../../engine/check/checks/run/expectations.ts'
import { satisfiesExpectation } from '../../../engine/check/checks/run/satisfaction.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { type Snapshot, shortTitle } from '../../../engine/conditions/functions/objects.ts'
import type { NameReference } from '../../../engine/conditions/name-reference.ts'
import { changesByListing } from '../../../engine/etcd/store.ts'
import { isActive } from '../../../engine/search/monitor.ts'
import { advanceClock } from './lifecycle.ts'
import { missesEvents } from './missed-conditions.ts'
import { awaitQuiet, type Wait } from './quiet.ts'
import { type ActiveRun, addProblem, lastFiredPoint } from './run-state.ts'
import type { Prepared } from './session.ts'

export interface Expectations {
  readonly monitors: readonly ExpectationMonitor[]
  /** The selectors and names that have matched no object. */
  readonly unmatched: Set<NameReference>
  /** The monitors whose `when` condition has held only while the process could not see it. */
  readonly unseen: Set<ExpectationMonitor>
}

/** `ready` covers the objects that were created during the run and have no owner, such as those of the steps. */
export const snapshotOf = ({ spec, world: start }: Prepared, world: World): Snapshot => ({
  world,
  applied: spec.expect.flatMap(conditionsOf).some(({ readsReady }) => readsReady)
    ? changesByListing(start.server.store, world.server.store).filter(
        ({ before, after }) => !before && !after?.metadata.ownerReferences?.length,
      )
    : [],
  start,
  objectWithUnknownReadiness: undefined,
})

const snapshotNow = (run: ActiveRun): Snapshot => ({
  ...snapshotOf(run.prepared, run.session.server.live.now()),
  stepStarts: run.stepStarts,
})

/** Keeps the state before a step, for the function `at`. */
export function recordStepStart(run: ActiveRun, name: string): void {
  run.stepStarts = new Map(run.stepStarts).set(name, snapshotNow(run))
}

export const titleOf = ({ name, text }: Expectation): string => `expectation ${name ? `"${name}"` : `\`${text}\``}`

export const referencesOf = (expectation: Expectation): readonly NameReference[] =>
  conditionsOf(expectation).flatMap(({ references }) => references)

function violate(run: ActiveRun, { expectation, unmodelled }: ExpectationMonitor, problem: ViolationExplanation): void {
  const title = titleOf(expectation)
  if (unmodelled || run.problems.some(({ symptom }) => symptom === title)) return
  const because = expectation.because ? [`Because: ${expectation.because}`] : []
  addProblem(
    run,
    [`${title} is broken: ${problem.message}`, ...(problem.details ?? []), ...because].join('\n  '),
    title,
  )
}

/**
 * Tracks whether a `when` expectation awaits its consequence. `monitor.since` is the time from which it does, or else undefined.
 * - The wait starts when the condition may hold.
 * - It ends when the consequence holds.
 * - It is cancelled if the condition came and went while a fault kept the process from seeing it. `unseen` tracks that.
 */
function trackConsequence(
  run: ActiveRun,
  monitor: ExpectationMonitor,
  unseen: Set<ExpectationMonitor>,
  snapshot: Snapshot,
): void {
  const { expectation } = monitor
  if (expectation.is !== 'when') return
  const isWaiting = (): boolean => monitor.since !== undefined
  const { mayHold } = expectation.condition.evaluate(snapshot)

  // A wait counts as unseen only if it starts while the process is cut off, and only until the process gets events again.
  const isProcessCutOff = lastFiredPoint(run) !== undefined && missesEvents(run)
  if (!isProcessCutOff) unseen.delete(monitor)
  else if (!isWaiting()) unseen.add(monitor)

  if (mayHold) monitor.since ??= snapshot.world.now
  else if (unseen.has(monitor)) monitor.since = undefined

  monitor.isReached ||= isWaiting()
  if (isWaiting() && satisfiesExpectation(expectation, snapshot)) monitor.since = undefined
}

function observe(run: ActiveRun, { monitors, unmatched, unseen }: Expectations): void {
  const snapshot = snapshotNow(run)
  for (const reference of unmatched) if (reference.matches(snapshot)) unmatched.delete(reference)
  // The process may make further changes at the same simulated instant.
  const isSettled = false
  for (const monitor of monitors.filter(isActive)) {
    trackConsequence(run, monitor, unseen, snapshot)
    // `decideDeadlines` judges the expectations that have a deadline.
    if ('within' in monitor.expectation) continue
    const problem = observeExpectation(monitor, snapshot, isSettled)
    if (problem) violate(run, monitor, problem)
  }
}

export function watchExpectations(run: ActiveRun): Expectations {
  const { expect } = run.prepared.spec
  const expectations = {
    monitors: expect.map(monitorOf),
    unmatched: new Set(expect.flatMap(referencesOf)),
    unseen: new Set<ExpectationMonitor>(),
  }
  if (expect.length > 0) run.session.server.live.listen(() => observe(run, expectations))
  return expectations
}

/** Starts the expectations that apply from one of `points`, which are names of steps or START_POINTS. */
export function startExpectations(run: ActiveRun, expectations: Expectations, points: readonly string[]): void {
  for (const monitor of expectations.monitors)
    if (points.includes(monitor.expectation.appliesFrom)) monitor.openedAt ??= snapshotNow(run).world.now
  observe(run, expectations)
}

export const AT_END: readonly string[] = [START_POINTS.end, START_POINTS.lastFault]

/** Lets `duration` pass, and returns the first problem that `check` finds on the way. */
async function during(
  run: ActiveRun,
  wait: Wait,
  duration: number,
  check: () => ViolationExplanation | undefined,
): Promise<ViolationExplanation | undefined> {
  let problem: ViolationExplanation | undefined
  const stop = run.session.server.live.listen(() => void (problem ??= check()))
  await advanceClock(run, duration)
  // There is no goal to wait for, only for the run to be quiet.
  await awaitQuiet(run, { ...wait, isDone: () => true })
  stop()
  return problem
}

/** Lets the time of one expectation pass, and returns its violation, if any. */
async function decide(
  run: ActiveRun,
  monitor: ExpectationMonitor,
  wait: Wait,
): Promise<ViolationExplanation | undefined> {
  const { expectation } = monitor
  if (expectation.is === 'converges') {
    const { revision } = snapshotNow(run).world.server.store
    return during(run, wait, expectation.for, () => {
      const changed = changedObject(snapshotNow(run), revision)
      return changed && { message: `${shortTitle(changed)} is still changing` }
    })
  }
  if (expectation.is !== 'eventually' && (expectation.is !== 'when' || monitor.since === undefined)) return undefined
  const goal = expectation.is === 'when' ? expectation.consequence : expectation.condition
  const isMet = (): boolean => satisfiesExpectation(expectation, snapshotNow(run))
  const expectedValue = true
  const check = (): ViolationExplanation | undefined =>
    isMet() ? undefined : explainCondition(goal, snapshotNow(run), expectedValue)
  if (!isMet()) {
    await advanceClock(run, expectation.within)
    await awaitQuiet(run, { ...wait, isDone: isMet })
  }
  const { unmodelled } = goal.evaluate(snapshotNow(run))
  if (unmodelled) monitor.unmodelled = unmodelled
  const length = 'for' in expectation ? expectation.for : 0
  return check() ?? (length > 0 ? during(run, wait, length, check) : undefined)
}

/** Call it when the run is quiet, and has no fault in progress. */
export async function decideDeadlines(run: ActiveRun, { monitors }: Expectations, wait: Wait): Promise<void> {
  for (const monitor of monitors) {
    if (!isActive(monitor) || !('within' in monitor.expectation) || run.problems.length > 0) continue
    const problem = await decide(run, monitor, wait)
    if (problem) violate(run, monitor, problem)
    monitor.isReached ||= monitor.expectation.is !== 'when'
  }
}
