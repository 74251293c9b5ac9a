/** Runs an experiment once with the runner of Checks, goes on after each violation, and measures the harm that each watch has seen. */

import { lazy } from '../../../std/cache.ts'
import { type Millis, minutes } from '../../../std/time.ts'
import { type StepEffect, watchEffects } from '../../checks/advice/step-effects.ts'
import type { PrepareCheck } from '../../checks/generated-checks.ts'
import type { CheckRun, RunListener, Violation } from '../../checks/run/check-run.ts'
import { conclusiveViolation, stepError } from '../../checks/run/failure.ts'
import { combineListeners } from '../../checks/run/listeners.ts'
import { snapshotOf } from '../../checks/run/monitors.ts'
import { continueRun, runOnce } from '../../checks/run/run.ts'
import { satisfiesExpectation } from '../../checks/run/satisfaction.ts'
import { spreadOf, watchIncident } from '../../checks/verdicts/incident/spread.ts'
import { type RunWatch, watchRun } from '../../checks/verdicts/metrics/run-watch.ts'
import { trafficResultsOf } from '../../checks/verdicts/metrics/traffic-measurements.ts'
import { describeStepCause } from '../../findings/checks/step-cause.ts'
import { describeUnmodelled } from '../../findings/checks/unmodelled.ts'
import type { ApplicationModel, CheckSetup } from '../../model/risks/application-model.ts'
import type { TrafficResult } from '../../model/runs/run-metrics.ts'
import type { Experiment, Watch } from '../experiment/experiment.ts'
import { expectationOf, specOf } from './check-spec.ts'
import { monitorRun, type RunMonitor } from './monitor.ts'
import { scriptSummary } from './script-summary.ts'
import { allowancesOf, interruptionOf } from './unavoidable.ts'
import { harmSeenBy, type Measured, type Violated, type WatchedHarm } from './watched-harm.ts'

export type { WatchedHarm }

export interface Observed {
  /** For each watch. Undefined if it was not violated. */
  readonly harms: readonly (WatchedHarm | undefined)[]
  /** Why the watches without harm prove nothing. */
  readonly doubt?: string | undefined
  /** The titles of the workloads that `doubt` does not concern. */
  readonly undoubted?: readonly string[]
  /** Absent if the Check could not start. */
  readonly recorded?: {
    readonly run: CheckRun
    readonly watch: RunWatch
    readonly measured: Measured
    readonly isReady: boolean
    readonly effects: readonly StepEffect[]
    /** The requests up to the end of the Check, after which the run may have been continued. */
    readonly traffic: readonly TrafficResult[]
  }
}

/** Requests that still fail this long after the end of the Check do not recover. It exceeds the longest back-off of a container. */
const RECOVERY_LIMIT: Millis = minutes(8)

/** Collects the violations by their watch. Each of `watches` has the expectation with its index. */
function violationListener(watches: readonly Watch[], found: Map<Watch, Violated>): RunListener {
  let current: CheckRun | undefined
  return {
    onViolationAndGoOn(violation, run) {
      current = run
      if (stepError(run) || !conclusiveViolation({ ...run, violation })) return
      found.set(watches[run.monitors.indexOf(violation.monitor)]!, { violation, duration: 0, isSatisfied: false })
    },
    onFact(before, after) {
      for (const [watch, violated] of found) {
        const { expectation } = violated.violation.monitor
        if (watch.type !== 'outage' || !('condition' in expectation) || expectation.is === 'steady') continue
        if (!violated.isSatisfied) violated.duration += after.now - before.now
        violated.isSatisfied = satisfiesExpectation(expectation, snapshotOf(current!))
      }
    },
  }
}

function awaitRecovery(run: CheckRun, monitor: RunMonitor): void {
  const limit = run.world.now + RECOVERY_LIMIT
  const isFailing = (): boolean => {
    monitor.catchUp(run.world.now + 1)
    return (
      [...monitor.records.values()].some(({ spans }) => spans.some(({ until }) => until === undefined)) ||
      (trafficResultsOf(run) ?? []).some(({ failures }) => failures?.hasEnded === false)
    )
  }
  while (isFailing() && run.world.now < limit) continueRun(run, minutes(1), () => false)
}

function doubtOf({ problems: [problem], monitors }: CheckRun, { entryPoints }: ApplicationModel): string | undefined {
  if (problem) return describeStepCause(problem.cause).message
  // Such clients are gone only while their workload is down, which another watch measures.
  const ownSources = entryPoints.filter(({ isOwnClient }) => isOwnClient).map(({ source }) => source)
  const unmodelled = monitors
    .flatMap((monitor) => monitor.unmodelled ?? [])
    .find((one) => one.type !== 'lost-clients' || !ownSources.includes(one.source))
  return unmodelled && describeUnmodelled(unmodelled).message
}

/** A claim that is shared only thanks to the assumed storage concerns the workloads that mount it, and those that call them. */
function undoubtedWorkloads(
  { problems, monitors, sharedClaims }: CheckRun,
  { workloads, calls }: ApplicationModel,
): readonly string[] {
  const hasOtherDoubt =
    problems.length > 0 || monitors.some(({ unmodelled }) => unmodelled && unmodelled.type !== 'shared-claim')
  if (hasOtherDoubt || !sharedClaims) return []
  const doubted = new Set(sharedClaims.keys())
  // The loop also visits the entries that it adds.
  for (const callee of doubted) for (const { from, to } of calls) if (to === callee) doubted.add(from)
  return workloads.map(({ workload }) => workload).filter((title) => !doubted.has(title))
}

export function observeExperiment(
  prepare: PrepareCheck,
  model: ApplicationModel,
  experiment: Experiment,
  setup: CheckSetup,
): Observed {
  const { watches, interrupts, targets } = experiment
  const expected = watches.filter((one) => one.type === 'requests' || !one.aspect)
  const prepared = prepare(
    specOf(
      setup,
      experiment,
      expected.map((one) => expectationOf(one, setup)),
    ),
  )
  if ('errors' in prepared) return { harms: [], doubt: prepared.errors[0]?.message }
  const { check, initial, deployed } = prepared
  const violations = new Map<Watch, Violated>()
  const collector = violationListener(expected, violations)
  const watch = watchRun(initial, scriptSummary)
  const monitor = monitorRun(deployed)
  const incident = check.traffic && watchIncident(initial)
  const steps = watchEffects()
  const listener = combineListeners(watch, incident, monitor, collector, steps)
  const run = runOnce(check, initial, [], { ...collector, ...listener })
  const traffic = trafficResultsOf(run) ?? []
  awaitRecovery(run, monitor)
  const allowances = [
    ...monitor.faults.flatMap(allowancesOf),
    ...(interrupts ? [interruptionOf(targets, initial.world.now)] : []),
  ]
  const spreadAfter = (violation: Violation) =>
    incident ? lazy(() => spreadOf(incident, watch, { ...run, violation })) : () => undefined
  const measured = { experiment, model, setup, deployed, run, monitor, violations, allowances, spreadAfter }
  return {
    harms: watches.map((one) => harmSeenBy(one, measured)),
    doubt: doubtOf(run, model),
    undoubted: undoubtedWorkloads(run, model),
    recorded: { run, watch, measured, traffic, effects: steps.effects(), isReady: deployed.readyAfter !== undefined },
  }
}
