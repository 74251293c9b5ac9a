/**
 * Updates the monitor of an expectation whose condition is only provisionally true. That means that it may be true only
 * because the cluster has not yet reacted to a step or a fault, as when the Pods of a crashed node still count as
 * Ready. If that reaction then makes it false, that is a relapse.
 *
 * `freshness.ts` has the rules. `triggeredItems` applies them to a `when`, and `losesEvidence` to an expectation that
 * has been met already.
 *
 * An item is one object of a `forEach`, and is known by its title, such as `Pod web-1`. A condition without `forEach`
 * has a single item.
 */

import type { ConditionValue } from '../../../conditions/evaluate.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { memoize } from '../../../std/cache.ts'
import type { Expectation } from '../file/check-file.ts'
import type { ExpectationMonitor } from './expectations.ts'
import { type Disturbance, isRelapse, provisionalFor } from './freshness.ts'
import { isSatisfied, type StateExpectation, valuesByItem } from './satisfaction.ts'

/** A condition returns the same value for as long as nothing changes that it reads. */
const itemsThatMayHold = memoize((value: ConditionValue): readonly string[] =>
  [...valuesByItem(value)].flatMap(([title, { mayHold }]) => (mayHold ? title : [])),
)

type When = Extract<Expectation, { readonly is: 'when' }>

/**
 * Returns the items of a `when` whose `then` is required now. Usually, those are the items whose trigger is true.
 *
 * Suppose, though, that the trigger is "a node is cordoned", and that `then` is "two Pods are ready". At the start of a
 * drain, `then` is still true from before, and by the time that it becomes false, the trigger may be over. So an item
 * that a disturbance triggers while its `then` is true is watched. If it relapses, it is triggered again.
 */
export function triggeredItems(
  monitor: ExpectationMonitor,
  expectation: When,
  trigger: ConditionValue,
  snapshot: Snapshot,
  disturbance: Disturbance | undefined,
): readonly string[] {
  const { condition, consequence } = expectation
  const { provisional, provisionalItems = [] } = monitor
  const triggered = itemsThatMayHold(trigger)
  const triggeredBefore =
    monitor.triggered ?? itemsThatMayHold(condition.evaluate(disturbance?.statesBefore.at(-1) ?? snapshot))
  monitor.triggered = triggered

  const watched = provisional ? provisionalItems : []
  const isNew = (item: string): boolean => !triggeredBefore.includes(item) && !watched.includes(item)
  const newlyTriggered = disturbance ? triggered.filter(isNew) : []
  if (watched.length === 0 && newlyTriggered.length === 0) return triggered

  // Go on watching the items whose `then` is true.
  const thenByItem = valuesByItem(consequence.evaluate(snapshot))
  monitor.provisionalItems = [...watched, ...newlyTriggered].filter((item) => thenByItem.get(item)?.mustHold)
  if (monitor.provisionalItems.length === 0) monitor.provisional = undefined
  else if (!provisional) {
    monitor.provisional = provisionalFor(expectation, disturbance!, snapshot)
    monitor.hasBeenFalse = false
  }

  // Trigger those again whose `then` has become false after their trigger was over.
  const nowFalse = watched.filter((item) => thenByItem.get(item)?.mustHold === false && !triggered.includes(item))
  const hasRelapsed = nowFalse.length > 0 && isRelapse(expectation, provisional!, snapshot)
  return hasRelapsed ? [...triggered, ...nowFalse] : triggered
}

/**
 * Evaluates an expectation that is provisionally met. After a relapse, it resets the monitor, so that it waits again,
 * and returns true. If the condition is false for another reason, the expectation stays met for good.
 */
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
