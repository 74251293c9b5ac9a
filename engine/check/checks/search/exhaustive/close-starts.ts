/**
 * Far from every deadline, the last fault of a case begins only once a second on each target. The instants of a rollout are often
 * a few milliseconds apart.
 *
 * Unlike the reductions, this skips cases that are not equivalent, so the report counts them. It rests on this: if all
 * expectations only limit how long something takes, a start that is less than a second later changes that time by
 * little. So the first fault of a group is run, and the others only if that run comes near a deadline. Wherever a single
 * state or an unseen deadline can decide the verdict, no faults are grouped.
 *
 * A run is far from a deadline if it meets it with `NEAR_DEADLINE` to spare. Adding the expectation `always: "true"`
 * makes the search try every start.
 */

import { isCallOf } from '../../../../conditions/functions/syntax.ts'
import { type Node, parse } from '../../../../lang/cel/parser.ts'
import { totalDurationOf } from '../../../../search/faults/catalogue.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import type { Expectation } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import type { CaseFault } from './case.ts'
import { hasOnlyImmediateCommands, hasSharedModels, podsOfTrace } from './independence.ts'
import { criticalMomentsOf } from './landmarks.ts'
import { mayReadOwnState } from './programs.ts'
import type { Trace } from './trace.ts'

export interface GroupedFault extends CaseFault {
  /** Equal for the faults of one group. Undefined if the fault is always run. */
  readonly group?: number
}

const GROUP_LENGTH: Millis = seconds(1)

/** A later start may miss a probe, or cost a container another back-off. Each takes 10 s by default. */
const NEAR_DEADLINE: Millis = seconds(30)

export const cameNearDeadline = ({ monitors }: CheckRun): boolean =>
  monitors.some(({ leastTimeLeft = Number.POSITIVE_INFINITY }) => leastTimeLeft < NEAR_DEADLINE)

/** Whether `when` is the negation of `then`, so that a short state cannot start a long wait. */
const isRecovery = (when: string, then: string): boolean =>
  (when === `!${then}` || when === `!(${then})`) && isCallOf(parse(when) as Node, '!_')

/** For how long the expectation lets its condition be false. It is 0 if a single state can decide the verdict. */
function allowedTimeOf(expectation: Expectation): Millis {
  if (expectation.is === 'eventually') return expectation.for === 0 ? expectation.within : 0
  if (expectation.is !== 'when') return 0
  return isRecovery(expectation.condition.text, expectation.consequence.text) ? expectation.within : 0
}

/** A command may have a timeout of its own, and a program may do lasting harm if it is hit between two writes. */
function shortestAllowedTime(trace: Trace): Millis {
  const { check, world } = trace.run
  if (hasSharedModels(check, world) || !hasOnlyImmediateCommands(check)) return 0
  if (podsOfTrace(trace).some(({ pod }) => mayReadOwnState(pod))) return 0
  const ownFaults = check.steps.map((step) => ('fault' in step ? totalDurationOf(step) : 0))
  return Math.min(...check.expect.map(allowedTimeOf)) - Math.max(0, ...ownFaults)
}

/** A new group begins with each step, each change outside the workloads, and each moment that an expectation asks for. */
const boundariesOf = (trace: Trace): readonly Millis[] => [
  ...trace.instants.flatMap(({ at, changes }) =>
    changes.some(({ type }) => type === 'step' || type === 'cluster') ? at : [],
  ),
  ...criticalMomentsOf(trace).map(({ at }) => at),
]

/** Groups the faults that differ only in their start. They are in the order of their times. */
export function withGroups<Fault extends CaseFault>(
  trace: Trace,
  faults: readonly Fault[],
): readonly (Fault & GroupedFault)[] {
  const allowed = shortestAllowedTime(trace)
  if (allowed < NEAR_DEADLINE) return faults
  const { notice } = trace.run.check.faults!
  const boundaries = boundariesOf(trace)
  const latest = new Map<string, { readonly group: number; readonly until: Millis }>()
  return faults.map((fault, index) => {
    // A fault that is harmless at one start may keep a condition false for all its duration at the next.
    if (allowed - totalDurationOf({ ...fault, notice }) < NEAR_DEADLINE) return fault
    const key = `${fault.fault} ${fault.duration} ${fault.target}`
    if (fault.at >= (latest.get(key)?.until ?? 0)) {
      const until = Math.min(fault.at + GROUP_LENGTH, ...boundaries.filter((at) => at > fault.at))
      latest.set(key, { group: index, until })
    }
    return { ...fault, group: latest.get(key)!.group }
  })
}

/** In the order of their first faults. A fault without a group is one by itself. */
export function faultGroupsOf<Fault extends GroupedFault>(faults: readonly Fault[]): readonly (readonly Fault[])[] {
  const groups = groupBy(
    faults,
    ({ group, fault, target, duration, at }) => `${group ?? [fault, target, duration, at]}`,
  )
  return [...groups.values()]
}
