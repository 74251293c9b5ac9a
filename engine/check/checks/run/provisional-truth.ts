/** Updates a monitor whose condition is only provisionally true, by the rules of `freshness.ts`. */

import type { ConditionValue } from '../../../conditions/evaluate.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import type { Expectation } from '../file/check-file.ts'
import type { ExpectationMonitor } from './expectations.ts'
import { type Disturbance, isRelapse, provisionalFor } from './freshness.ts'
import { isSatisfied, type StateExpectation, valuesByItem } from './satisfaction.ts'

const itemsThatMayHold = (value: ConditionValue): readonly string[] =>
  value.mayHold || value.items ? [...valuesByItem(value)].flatMap(([title, { mayHold }]) => (mayHold ? title : [])) : []

type When = Extract<Expectation, { readonly is: 'when' }>

/**
 * The items whose `then` is required now. If a disturbance triggers one while its `then` is still true from before, the trigger may be over by
 * the time that `then` becomes false. Such an item is triggered again at that moment.
 */
export function triggeredItems(
  monitor: ExpectationMonitor,
  expectation: When,
  trigger: ConditionValue,
  snapshot: Snapshot,
  disturbance: Disturbance | undefined,
): readonly string[] {
  const { condition, consequence } = expectation
  const triggered = itemsThatMayHold(trigger)
  const { provisional, provisionalItems = [] } = monitor
  const earlier =
    monitor.triggered ?? itemsThatMayHold(condition.evaluate(disturbance?.statesBefore.at(-1) ?? snapshot))
  monitor.triggered = triggered
  const watched = provisional ? provisionalItems : []
  const added = disturbance ? triggered.filter((title) => !earlier.includes(title) && !watched.includes(title)) : []
  if (watched.length + added.length === 0) return triggered
  const values = valuesByItem(consequence.evaluate(snapshot))
  monitor.provisionalItems = [...watched, ...added].filter((title) => values.get(title)?.mustHold)
  if (monitor.provisionalItems.length === 0) monitor.provisional = undefined
  else if (!provisional) {
    monitor.provisional = provisionalFor(expectation, disturbance!, snapshot)
    monitor.hasBeenFalse = false
  }
  const lost = watched.filter((title) => values.get(title)?.mustHold === false && !triggered.includes(title))
  return lost.length > 0 && isRelapse(expectation, provisional!, snapshot) ? [...triggered, ...lost] : triggered
}

/** For a monitor that is provisionally met. Returns whether it has lost its evidence, and so waits again. */
export function losesEvidence(monitor: ExpectationMonitor, expectation: StateExpectation, snapshot: Snapshot): boolean {
  const value = expectation.condition.evaluate(snapshot)
  if (value.missingMeasurement || (isSatisfied(expectation, value) && value.items?.size !== 0)) return false
  if (!isRelapse(expectation, monitor.provisional!, snapshot)) {
    monitor.provisional = undefined
    return false
  }
  monitor.isReached = false
  monitor.hasRelapsed = true
  return true
}
