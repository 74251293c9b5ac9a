/**
 * Lets the programs of a Check finish their starts in different orders. If all start at once, or all take 5s, then "web is never ready
 * before api" can hold although nothing orders the two.
 *
 * Only a condition that relates the Pods of several workloads can tell one order from another, so other Checks get no further runs.
 */
import { unique } from '../../../std/lists.ts'
import type { ProgramFact } from '../../model/runs/ordinary-program.ts'
import { type CheckFile, type Expectation, trafficQueriesOf } from '../file/check-file.ts'
import type { InitialState } from '../run/check-run.ts'
import { podsInvolvedIn } from '../run/involved-pods.ts'
import { workloadOfPod } from '../run/pod-workload.ts'

/** A condition that involves more workloads than this, such as `ready`, asks the same of each, and does not compare them. */
const MAX_RELATED_WORKLOADS = 3

/** Returns the workloads whose order of starting may matter to the expectation. The list is empty if no order does. */
function workloadsRelatedBy(expectation: Expectation, initial: InitialState): readonly string[] {
  // An `eventually` asks only about the end, and traffic fails most if every program is slow.
  if (expectation.is === 'eventually' || trafficQueriesOf(expectation).length > 0) return []
  const pods = podsInvolvedIn(expectation, initial, initial.world)
  const workloads = unique(pods.map((pod) => workloadOfPod(initial.world, pod)))
  return workloads.length > 1 && workloads.length <= MAX_RELATED_WORKLOADS ? workloads : []
}

/**
 * Returns one set of facts for each workload that an expectation compares with another. In that set, only this workload
 * starts slowly.
 */
export function startOrdersOf(
  { expect, alreadyBroken = [] }: CheckFile,
  initial: InitialState,
  facts: readonly ProgramFact[],
): readonly (readonly ProgramFact[])[] {
  const starts = facts.filter(({ type }) => type === 'startup')
  const judged = expect.filter((expectation) => !alreadyBroken.includes(expectation))
  return unique(judged.flatMap((expectation) => workloadsRelatedBy(expectation, initial)))
    .map((workload) => starts.filter(({ program }) => program.workload === workload))
    .filter(({ length }) => length > 0 && length < starts.length)
}
