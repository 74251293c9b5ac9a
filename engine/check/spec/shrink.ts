/** Shrinks a failing plan: fewer faults, earlier and shorter ones, and the shortest start-up times that still fail. */

import { hasDuration } from '../../search/faults/catalogue.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { MIN_DURATION, type Plan, type PlannedFault, type RangedRule } from './plans.ts'

type Fails = (plan: Plan) => boolean

const SECOND = seconds(1)

/** Bisects in whole seconds. `high` is known to fail. */
function leastFailing(low: Millis, high: Millis, fails: (time: Millis) => boolean): Millis {
  if (low >= high) return high
  if (fails(low)) return low
  let [passing, failing] = [low, high]
  for (;;) {
    const middle = Math.round((passing + failing) / 2 / SECOND) * SECOND
    if (middle <= passing || middle >= failing) return failing
    if (fails(middle)) failing = middle
    else passing = middle
  }
}

/** The next fault keeps its time. */
function withoutFault(plan: Plan, index: number, minInterval: Millis): Plan {
  const { delay, duration, fault } = plan.faults[index]!
  const gap = delay + (hasDuration(fault) ? duration : 0) + minInterval
  const faults = plan.faults.map((one, at) => (at === index + 1 ? { ...one, delay: one.delay + gap } : one))
  return { ...plan, faults: faults.toSpliced(index, 1) }
}

function shrinkFault(plan: Plan, index: number, fails: Fails): Plan {
  const fault = plan.faults[index]!
  const changed = (changes: Partial<PlannedFault>): Plan => ({
    ...plan,
    faults: plan.faults.with(index, { ...fault, ...changes }),
  })
  const earlier = [...new Set([0, fault.delay - (fault.delay % SECOND)])].filter((time) => time < fault.delay)
  const delay = earlier.find((time) => fails(changed({ delay: time }))) ?? fault.delay
  const shortest = hasDuration(fault.fault) ? MIN_DURATION : fault.duration
  const duration = leastFailing(shortest, fault.duration, (time) => fails(changed({ delay, duration: time })))
  return changed({ delay, duration })
}

function shrinkStartup(plan: Plan, { match, minStartup, startup }: RangedRule, fails: Fails): Plan {
  const changed = (time: Millis): Plan => ({ ...plan, startups: { ...plan.startups, [match]: time } })
  const current = plan.startups[match] ?? startup
  const least = leastFailing(minStartup, current, (time) => fails(changed(time)))
  const isIrrelevant = least === minStartup && current === startup
  if (!isIrrelevant) return changed(least)
  const { [match]: _removed, ...startups } = plan.startups
  return { ...plan, startups }
}

export function shrink(failing: Plan, rules: readonly RangedRule[], minInterval: Millis, fails: Fails): Plan {
  let plan = failing
  for (let index = plan.faults.length - 1; index >= 0 && plan.faults.length > 1; index--) {
    const fewer = withoutFault(plan, index, minInterval)
    if (fails(fewer)) plan = fewer
  }
  for (const index of plan.faults.keys()) plan = shrinkFault(plan, index, fails)
  return rules.reduce((smallest, rule) => shrinkStartup(smallest, rule, fails), plan)
}
