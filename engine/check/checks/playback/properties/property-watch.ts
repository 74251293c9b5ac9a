/** Follows the state of one expectation through a run, also after its violation, when its monitor no longer looks. */
import type { ConditionValue } from '../../../../conditions/evaluate.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { isSameList } from '../../../../std/lists.ts'
import type { Millis } from '../../../../std/time.ts'
import type { PropertyState } from '../../../model/runs/recorded-run.ts'
import { conditionsOf, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import type { ExpectationMonitor } from '../../run/expectations.ts'
import { withMeasuredPeriod } from '../../run/measured-period.ts'
import { snapshotOf } from '../../run/monitors.ts'
import { requiredConditionOf, satisfiesExpectation } from '../../run/satisfaction.ts'
import { measuredValues } from './measured-values.ts'

type StateType = PropertyState['type']

export interface PropertyWatch {
  readonly monitor: ExpectationMonitor
  type: StateType
  snapshot: Snapshot
  /** The state in which the monitor reported its violation. */
  violatedIn?: Snapshot
  /** When it was first satisfied after that, as a time of the world. */
  recoveredAt?: Millis
  /** A condition returns the same result while nothing that it reads has changed. */
  measured?: { readonly results: readonly ConditionValue[]; readonly values: PropertyState['values'] }
}

/** Undefined if this state does not decide it, because it judges a step or a sequence of states, or has no requests to measure. */
function isSatisfiedIn(expectation: Expectation, snapshot: Snapshot): boolean | undefined {
  if (!('condition' in expectation) || expectation.is === 'steady') return undefined
  if (requiredConditionOf(expectation).evaluate(snapshot).missingMeasurement) return undefined
  return satisfiesExpectation(expectation, snapshot)
}

function typeAfterViolation({
  monitor: { expectation },
  snapshot,
  violatedIn,
  recoveredAt,
  type,
}: PropertyWatch): StateType {
  if (snapshot.world === violatedIn!.world) return 'broken'
  const isSatisfied = isSatisfiedIn(expectation, snapshot)
  if (isSatisfied === undefined) return type
  if (isSatisfied) return 'holds'
  // Only the first deadline that it misses is judged.
  return 'within' in expectation && recoveredAt !== undefined ? 'idle' : 'broken'
}

function typeBeforeViolation({ monitor, snapshot }: PropertyWatch, { initial }: CheckRun): StateType {
  const { expectation, openedAt, isReached, since } = monitor
  // The first frame precedes the moment at which these monitors open.
  const opensAtOnce = expectation.appliesFrom === START_POINTS.deployed && !initial.installation
  if ((openedAt === undefined && !opensAtOnce) || monitor.isAbandoned || monitor.hasTimedOut) return 'idle'
  const { is } = expectation
  if (is === 'steady' || is === 'refused') return 'holds'
  if (is === 'when') return since === undefined ? 'holds' : 'waiting'
  if (is !== 'always' && is !== 'never' && !isReached) return 'waiting'
  return is === 'converges' || isSatisfiedIn(expectation, snapshot) ? 'holds' : 'idle'
}

export function updateProperty(watch: PropertyWatch, run: CheckRun): void {
  watch.snapshot = withMeasuredPeriod(snapshotOf(run), watch.monitor)
  watch.type = watch.violatedIn ? typeAfterViolation(watch) : typeBeforeViolation(watch, run)
  if (watch.violatedIn && watch.type === 'holds') watch.recoveredAt ??= run.world.now
}

export function watchProperty(monitor: ExpectationMonitor, run: CheckRun): PropertyWatch {
  const watch: PropertyWatch = { monitor, type: 'idle', snapshot: snapshotOf(run) }
  updateProperty(watch, run)
  return watch
}

/** The state at the last update. Of a `when`, only what it requires is measured. */
export function propertyStateOf(watch: PropertyWatch): PropertyState {
  const { monitor, snapshot, type } = watch
  const conditions = conditionsOf(monitor.expectation).slice(-1)
  const results = conditions.map((condition) => condition.evaluate(snapshot))
  if (!watch.measured || !isSameList(watch.measured.results, results)) {
    const values = conditions.flatMap((condition) => measuredValues(condition, snapshot))
    watch.measured = { results, values }
  }
  return { type, values: watch.measured.values }
}
