/**
 * Evaluates the expectations of a Check, such as `always` or `eventually` with a CEL condition, in each state
 * (`Snapshot`) of a simulated run, and explains a violation. A `Monitor` tracks the deadlines of one expectation, from
 * the point of the run at which it starts to apply. `observe` tells a monitor whether its condition holds now, and
 * returns true if that is a violation.
 */

import type { KubeObject } from '../../../api/object.ts'
import type { ConditionValue } from '../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import type { AccessQuery } from '../../../conditions/functions/access.ts'
import { type Snapshot, shortTitle } from '../../../conditions/functions/objects.ts'
import type { MissingMeasurement } from '../../../conditions/functions/traffic.ts'
import { deadlineOf, isActive, type Monitor, newMonitor, observe, type Requirement } from '../../../search/monitor.ts'
import { formatDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import type { MisleadingReadiness } from '../../findings/checks/check-wording.ts'
import type { UnmodelledDependency } from '../../findings/checks/unmodelled.ts'
import { explainCondition } from '../explain/explain.ts'
import type { ViolationExplanation } from '../explain/explanation.ts'
import { appliesThroughout, type Expectation, START_POINTS } from '../file/check-file.ts'
import { changedObject } from './convergence.ts'
import { type Disturbance, type Provisional, wouldHaveStayedQuiet } from './freshness.ts'
import { awaitedItems, type ItemTimes, satisfiedItems } from './item-progress.ts'
import { misleadingReadinessIn, type ReadyWorkloads, readyWorkloadsOf } from './misleading-readiness.ts'
import { losesEvidence, triggeredItems } from './provisional-truth.ts'
import { isSatisfied, requiredConditionOf, type StateExpectation, valuesByItem } from './satisfaction.ts'
import { addSightings, type Sightings } from './sightings.ts'
import { needsTerminatingPods } from './terminating-pods.ts'

export interface ExpectationMonitor extends Monitor {
  readonly expectation: Expectation
  /** `converges`: the store revision that was last observed, and the object that changed last. */
  revision?: number
  lastChangedObject?: KubeObject
  /** `steady`: for each item, the first value, each value at which it changed direction, and the current value. */
  extremes?: ReadonlyMap<string, readonly number[]>
  itemTimes?: ItemTimes | undefined
  /** Set while a state that satisfies it may be left over from before a step or a fault. */
  provisional?: Provisional | undefined
  /** The condition that it waits for was false in some state that it saw. */
  hasBeenFalse?: boolean
  /** It was met, but only on a truth that was left over from before a step or a fault. */
  hasRelapsed?: true
  /** `when`: the items whose condition was true in the last state. */
  triggered?: readonly string[]
  /** `when`: the items whose `then` was only provisionally true when they were triggered. */
  provisionalItems?: readonly string[]
  /** Set only in the run whose objects the verdict counts. */
  sightings?: Sightings
  /** The value of its condition in the last state that it saw. */
  lastValue?: ConditionValue
  /** Some expectation of its Check tests connections or measures traffic. */
  readonly areRequestsTested?: boolean
  /** The first thing that a condition depended on and that is not simulated. */
  unmodelled?: UnmodelledDependency
  /** The first guess that a condition rested on. Unlike `unmodelled`, it excuses no violation. */
  unconfirmed?: UnmodelledDependency
  /** It was violated while it depended on something that is not simulated, so the run goes on without it. */
  isAbandoned?: true
  /** The shortest time that was left until a deadline. */
  leastTimeLeft?: Millis
  /** `refused`: what happened instead. The monitor opens when its step has ended. */
  missedRefusal?: ViolationExplanation
  /** `refused`: the requests that RBAC did not allow. */
  deniedAccess?: readonly AccessQuery[]
  /** `refused`: the admission policy that refused the step, if it ignores updates. */
  createOnlyPolicy?: string | undefined
  /** A `wait` with `mayFail` has reached its deadline. */
  hasTimedOut?: true
  /** The first workload that the expectation saw as ready while it could not serve. */
  misleadingReadiness?: MisleadingReadiness | undefined
  /** A source that the expectation measures, and that lost all its client Pods for some time. */
  interruptedSource?: string
  readyWorkloads?: ReadyWorkloads
}

function requirementOf(expectation: Expectation): Requirement {
  if (expectation.is === 'converges') return { ...expectation, is: 'eventually' }
  if ('within' in expectation) return expectation
  return { is: expectation.is === 'sometimes' ? 'sometimes' : 'always' }
}

export const monitorOf = (expectation: Expectation): ExpectationMonitor => ({
  ...newMonitor(requirementOf(expectation)),
  expectation,
  provisional: undefined,
  hasBeenFalse: false,
})

function evaluateMonitored(monitor: ExpectationMonitor, condition: CelCondition, snapshot: Snapshot): ConditionValue {
  const evaluation = condition.evaluate(snapshot)
  if (evaluation.unmodelled) monitor.unmodelled ??= evaluation.unmodelled
  if (evaluation.unconfirmed) monitor.unconfirmed ??= evaluation.unconfirmed
  if (monitor.sightings && monitor.sightings.lastValues.get(condition) !== evaluation)
    addSightings(monitor.sightings, condition, evaluation, snapshot)
  const { expectation, unconfirmed, lastValue, areRequestsTested = false } = monitor
  if (!unconfirmed && lastValue !== evaluation && needsTerminatingPods(expectation, snapshot, areRequestsTested))
    monitor.unconfirmed = { type: 'terminating-pods' }
  monitor.lastValue = evaluation
  return evaluation
}

function startPointText({ appliesFrom }: Expectation): string {
  if (appliesFrom === START_POINTS.end) return 'the end of the steps, faults and duration'
  if (appliesFrom === START_POINTS.installStart) return 'the start of the installation'
  if (appliesFrom === START_POINTS.wait) return 'the wait began'
  if (appliesFrom === START_POINTS.lastFault) return 'the last fault'
  return appliesFrom === START_POINTS.deployed ? 'the start' : `the step "${appliesFrom}"`
}

const withElapsedTime = (time: Millis, origin: string, explanation: ViolationExplanation): ViolationExplanation => ({
  ...explanation,
  message: `${formatDuration(time)} after ${origin}, ${explanation.message}`,
})

/**
 * Observes `converges`, which needs a period without API writes. A write ends that period, and the next one begins at
 * the same instant.
 */
function observeConvergence(monitor: ExpectationMonitor, snapshot: Snapshot): ViolationExplanation | undefined {
  const { world } = snapshot
  const { now } = world
  const changed = changedObject(snapshot, monitor.revision ?? world.server.store.revision)
  monitor.revision = world.server.store.revision
  if (changed) monitor.lastChangedObject = changed
  const isQuiet = changed === undefined
  if (!isQuiet && monitor.isReached) {
    const { undisturbed: _, ...provisional } = monitor.provisional!
    monitor.isReached = wouldHaveStayedQuiet(monitor.provisional!)
    monitor.provisional = monitor.isReached ? undefined : provisional
  }
  if (monitor.isReached) return undefined
  if (!isQuiet && observe(monitor, now, isQuiet))
    return withElapsedTime(now - monitor.openedAt!, startPointText(monitor.expectation), {
      message: `${shortTitle(changed)} is still changing`,
    })
  // The quiet period goes on, or a new one begins.
  observe(monitor, now, true)
  return undefined
}

function updateExtremes(extremes: readonly number[], value: number): readonly number[] {
  const previous = extremes.at(-2)
  const last = extremes.at(-1)
  if (value === last) return extremes
  if (previous === undefined || last === undefined) return [...extremes, value]
  const wasRising = last > previous
  const isRising = value > last
  return isRising === wasRising ? [...extremes.slice(0, -1), value] : [...extremes, value]
}

type Steady = Extract<Expectation, { readonly is: 'steady' }>

function observeSteadiness(
  monitor: ExpectationMonitor,
  { condition, maxReversals }: Steady,
  snapshot: Snapshot,
): ViolationExplanation | undefined {
  const value = evaluateMonitored(monitor, condition, snapshot)
  if (value.missingMeasurement) return undefined
  monitor.isReached = true
  const extremes = new Map(monitor.extremes)
  monitor.extremes = extremes
  const problems = [...valuesByItem(value)].flatMap(([title, { count, error }]) => {
    const ofItem = title && ` for ${title}`
    if (count === undefined) return `${condition.text} cannot be evaluated${ofItem}: ${error ?? 'it is not an integer'}`
    const values = updateExtremes(extremes.get(title) ?? [], count)
    extremes.set(title, values)
    // The first and the current value are not reversals.
    return values.length - 2 <= maxReversals ? [] : `the value oscillates${ofItem}: ${values.join(', ')}`
  })
  return problems.length > 0 ? { message: problems.join('; ') } : undefined
}

function observeReadiness(monitor: ExpectationMonitor, snapshot: Snapshot): void {
  if (monitor.misleadingReadiness) return
  monitor.readyWorkloads = readyWorkloadsOf(monitor.expectation, snapshot, monitor.readyWorkloads)
  monitor.misleadingReadiness = misleadingReadinessIn(snapshot.world, monitor.readyWorkloads)
}

/** A state without requests to measure neither satisfies nor violates an expectation, and cannot decide a deadline. */
function observeMissingMeasurement(
  monitor: ExpectationMonitor,
  { source, reason }: MissingMeasurement,
  now: Millis,
  isSettled: boolean,
): undefined {
  monitor.hasBeenFalse = true
  if (!('within' in monitor.expectation) || !observe(monitor, now, false, isSettled)) return
  monitor.isAbandoned = true
  monitor.isReached = false
  if (reason !== 'nothing-sent') monitor.unmodelled ??= { type: reason, source }
}

function observeRefusal(monitor: ExpectationMonitor): ViolationExplanation | undefined {
  monitor.isReached = true
  return monitor.missedRefusal
}

interface Progress {
  readonly holds: boolean
  /** The items of a `forEach` whose deadline comes next. */
  readonly lateItems?: readonly string[]
}

function progressOf(
  monitor: ExpectationMonitor,
  expectation: StateExpectation,
  value: ConditionValue,
  triggered: readonly string[],
  now: Millis,
): Progress {
  const { items } = value
  if (!items || appliesThroughout(expectation)) return { holds: isSatisfied(expectation, value) }
  if (expectation.is === 'when') {
    const awaited = awaitedItems(monitor.itemTimes, triggered, items, now)
    monitor.itemTimes = awaited
    monitor.since = Math.min(now, ...awaited.values())
    return {
      holds: awaited.size === 0,
      lateItems: [...awaited.keys()].filter((title) => awaited.get(title) === monitor.since),
    }
  }
  // What must stay true for some time is not satisfied by an earlier state.
  const mustLast = monitor.provisional || ('for' in expectation && expectation.for > 0)
  const earlier = mustLast ? undefined : monitor.itemTimes
  const satisfied = satisfiedItems(earlier, items, (item) => isSatisfied(expectation, item), now)
  monitor.itemTimes = satisfied
  const lateItems = [...items.keys()].filter((title) => !satisfied.has(title))
  return { holds: items.size > 0 && lateItems.length === 0, lateItems }
}

/** Returns the violation, if this state is one. `isSettled`: nothing more happens at this instant. */
export function observeExpectation(
  monitor: ExpectationMonitor,
  snapshot: Snapshot,
  isSettled: boolean,
  disturbance?: Disturbance,
): ViolationExplanation | undefined {
  const { expectation } = monitor
  if (!isActive(monitor) && !monitor.provisional) return undefined
  if (expectation.is === 'refused') return observeRefusal(monitor)
  if (isActive(monitor)) observeReadiness(monitor, snapshot)
  if (expectation.is === 'converges') return observeConvergence(monitor, snapshot)
  if (expectation.is === 'steady') return observeSteadiness(monitor, expectation, snapshot)
  if (!isActive(monitor) && !losesEvidence(monitor, expectation, snapshot)) return undefined
  return observeCondition(monitor, expectation, snapshot, isSettled, disturbance)
}

function observeCondition(
  monitor: ExpectationMonitor,
  expectation: StateExpectation,
  snapshot: Snapshot,
  isSettled: boolean,
  disturbance: Disturbance | undefined,
): ViolationExplanation | undefined {
  const { now } = snapshot.world
  const triggered =
    expectation.is === 'when'
      ? triggeredItems(
          monitor,
          expectation,
          evaluateMonitored(monitor, expectation.condition, snapshot),
          snapshot,
          disturbance,
        )
      : []
  // For `when`, `since` is the time from which `then` has been awaited. It is undefined while nothing is awaited.
  const awaitsTrigger = expectation.is === 'when' && monitor.since === undefined
  if (awaitsTrigger && triggered.length === 0) return undefined
  const goal = requiredConditionOf(expectation)
  const value = evaluateMonitored(monitor, goal, snapshot)
  if (value.missingMeasurement) return observeMissingMeasurement(monitor, value.missingMeasurement, now, isSettled)
  const timeLeft = deadlineOf(monitor) - now
  if (timeLeft < (monitor.leastTimeLeft ?? Number.POSITIVE_INFINITY)) monitor.leastTimeLeft = timeLeft
  const { holds, lateItems } = progressOf(monitor, expectation, value, triggered, now)
  if (!holds) monitor.hasBeenFalse = true
  const isViolated = observe(monitor, now, holds, isSettled)
  if (!isViolated) return undefined
  if (expectation.mayFail) {
    monitor.isReached = true
    monitor.hasTimedOut = true
    monitor.provisional = undefined
    return undefined
  }
  return explainViolation(monitor, expectation, snapshot, lateItems)
}

const RELAPSE_DETAIL =
  'The condition was true at first, but only until the cluster had reacted to the step or the fault.'

function explainViolation(
  monitor: ExpectationMonitor,
  expectation: StateExpectation,
  snapshot: Snapshot,
  lateItems: Progress['lateItems'],
): ViolationExplanation {
  const { now } = snapshot.world
  const expectedValue = expectation.is !== 'never'
  const found = explainCondition(requiredConditionOf(expectation), snapshot, expectedValue, lateItems)
  const explanation = monitor.hasRelapsed ? { ...found, details: [...(found.details ?? []), RELAPSE_DETAIL] } : found
  if (expectation.is === 'when')
    return withElapsedTime(expectation.within, 'the "when" condition became true', explanation)
  return expectation.is === 'eventually'
    ? withElapsedTime(now - monitor.openedAt!, startPointText(expectation), explanation)
    : explanation
}
