/** Performs a run that goes on after its violations, and observes the cluster and every expectation throughout. */
import { type Millis, seconds } from '../../../../std/time.ts'
import { type CheckFile, START_POINTS, trafficQueriesOf } from '../../file/check-file.ts'
import type { CheckRun, GeneratedStep, InitialState, RunListener, Violation } from '../../run/check-run.ts'
import { conclusiveViolation } from '../../run/failure.ts'
import { combineListeners } from '../../run/listeners.ts'
import { awaitEffectOfFaults, continueRun, runOnce } from '../../run/run.ts'
import { endOfBrokenRun, MAX_OUTAGE } from '../../verdicts/counterexample.ts'
import { type FrameWatch, watchFrames } from '../../verdicts/frames/frame-watch.ts'
import { type PropertyWatch, propertyStateOf, updateProperty, watchProperty } from '../properties/property-watch.ts'

/** A track that ended at the instant of the recovery would not show it. */
const AFTER_RECOVERY: Millis = seconds(10)

/** Controllers that fight each other make thousands of writes a minute, and every round looks the same. */
const MAX_WRITES_AFTER_VIOLATION = 2000

export interface WatchedViolation extends Violation {
  readonly property: PropertyWatch
  readonly observation: number
}

export interface WatchedRun {
  readonly run: CheckRun
  readonly frames: FrameWatch
  /** In the order of the Check's expectations. Their labels in the frames are their indexes. */
  readonly properties: readonly PropertyWatch[]
  /** The first of each expectation, in order. */
  readonly violations: WatchedViolation[]
}

function startWatching(run: CheckRun): WatchedRun {
  const properties = run.monitors.map((monitor) => watchProperty(monitor, run))
  const states = () => new Map(properties.map((property, index) => [String(index), propertyStateOf(property)]))
  return { run, properties, violations: [], frames: watchFrames(run.initial, states) }
}

/** The frames first close the previous instant, for which they need the previous states. */
function observeState({ run, frames, properties }: WatchedRun): void {
  frames.onState(run.world)
  for (const property of properties) updateProperty(property, run)
}

function observeViolation(watched: WatchedRun, violation: Violation): void {
  const { run, frames, properties, violations } = watched
  const { monitor, snapshot } = violation
  // The steps after a wait that has failed never run.
  if (monitor.expectation.is === 'eventually' && monitor.expectation.appliesFrom === START_POINTS.wait) {
    run.wait = undefined
    run.isStopped = true
  }
  if (!conclusiveViolation({ ...run, violation })) return
  const property = properties[run.monitors.indexOf(monitor)]!
  property.violatedIn = snapshot
  observeState(watched)
  violations.push({ ...violation, property, observation: frames.observeNow() })
}

const isLongAfter = ({ world }: CheckRun, { snapshot: { world: violating } }: Violation): boolean =>
  world.now > violating.now + MAX_OUTAGE ||
  world.server.store.revision > violating.server.store.revision + MAX_WRITES_AFTER_VIOLATION

/** A Check may last for days, and has nothing more to show long after all of its expectations have broken. */
const isSettled = ({ run, violations }: WatchedRun): boolean =>
  violations.length === run.monitors.length &&
  run.schedule.length === 0 &&
  violations.length > 0 &&
  isLongAfter(run, violations.at(-1)!)

export function performWatchedRun(
  check: CheckFile,
  initial: InitialState,
  steps: readonly GeneratedStep[],
  others: RunListener,
): WatchedRun {
  let watched!: WatchedRun
  const own: RunListener = {
    onStart(run) {
      watched = startWatching(run)
    },
    onFact: (before, after, fact) => watched.frames.onFact?.(before, after, fact),
    onStep: (step, now) => watched.frames.onStep?.(step, now),
    onRecovery: (fault, now) => watched.frames.onRecovery?.(fault, now),
  }
  const run = runOnce(check, initial, steps, {
    ...combineListeners(own, others),
    onViolationAndGoOn: (violation) => observeViolation(watched, violation),
    onObserved() {
      observeState(watched)
      watched.run.isStopped ||= isSettled(watched)
    },
  })
  // A fault that is moved to the end, or a preStop sleep, must not pass only because the run ends.
  awaitEffectOfFaults(run)
  return watched
}

/** Continues a finished run while the expectation stays violated, if it can be satisfied again. Nothing is judged meanwhile. */
export function awaitRecovery(run: CheckRun, { property, monitor: { expectation }, snapshot }: WatchedViolation): void {
  // A measurement without a window keeps every failure of the run.
  const isCumulative = trafficQueriesOf(expectation).some(({ window }) => window === undefined)
  const canRecover = 'condition' in expectation && expectation.is !== 'steady' && !isCumulative
  const end = canRecover ? endOfBrokenRun(run, snapshot.world.now) : snapshot.world.now + AFTER_RECOVERY
  const timeLeft = end - run.world.now
  const hasRecovered = (): boolean => property.type !== 'broken'
  if (hasRecovered() || timeLeft <= 0) return
  if (continueRun(run, timeLeft, hasRecovered)) continueRun(run, AFTER_RECOVERY, () => false)
}
