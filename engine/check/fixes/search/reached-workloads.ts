/**
 * Judges the workloads that a patch reaches besides the one that it was made for, as an edit of a base reaches every overlay. No trial
 * can show that a second copy of a program corrupts its data, so the catalogue must allow the change for each of them.
 */

import { type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { REMEDY_NAMES, type RemedyName } from '../../model/results/fix-result.ts'
import { declinedFor } from '../remedies/declined.ts'
import { deploymentHarmOf } from '../remedies/deployment-harm.ts'
import { budgetsOf, minReplicasOf } from '../remedies/related-objects.ts'
import { type Target, titleOfTarget } from '../remedies/remedy.ts'
import { isRecreated } from '../remedies/single-instance.ts'
import type { Subject, WorkloadSource } from './subject.ts'

export interface ReachedWorkload {
  readonly source: WorkloadSource
  readonly before: Target
  readonly after: Target
}

const budgetSpecsOf = (target: Target): JsonValue =>
  budgetsOf(target).map(({ manifest }) => manifest.object.spec ?? null)

/** What each remedy changes, for those that the catalogue withholds because they may do harm. */
const GUARDED: Readonly<Partial<Record<RemedyName, (target: Target) => JsonValue | undefined>>> = {
  replicas: minReplicasOf,
  strategy: ({ workload }) => jsonAtPath(workload.manifest.object, 'spec', 'strategy'),
  budget: budgetSpecsOf,
}

const stateOf = (target: Target): JsonValue => [
  target.workload.manifest.object,
  minReplicasOf(target),
  budgetSpecsOf(target),
]

/** The workloads that differ between two states of the files. */
export function reachedWorkloads(
  before: readonly WorkloadSource[],
  after: readonly WorkloadSource[],
): readonly ReachedWorkload[] {
  return before.flatMap((source) => {
    const patched = after.find(({ id }) => id === source.id)?.targets() ?? []
    const byTitle = new Map(patched.map((target) => [titleOfTarget(target), target]))
    return source.targets().flatMap((old) => {
      const changed = byTitle.get(titleOfTarget(old))
      return changed && !jsonEquals(stateOf(old), stateOf(changed)) ? { source, before: old, after: changed } : []
    })
  })
}

/** What a Check requires is deliberate, even for a worker or in a stage before production. Skipped remedies are in no patch. */
function judgedTarget(target: Target, fixed: Pick<Subject, 'type'>): Target {
  const { images = [] } = target.settings
  return fixed.type === 'check' ? { ...target, mustStayUp: true, settings: { images } } : target
}

/** This holds for the workload that the patch was made for too, whichever search has proposed the replica. */
export const whyNoSecondReplica = ({ before }: ReachedWorkload, fixed: Pick<Subject, 'type'>): string | undefined =>
  declinedFor(judgedTarget(before, fixed)).find(({ remedy }) => !remedy || remedy === 'replicas')?.message

/**
 * Why the catalogue would not have made this change to the workload.
 * @param intended Those that the patch was made for. A Check and an application may both define one, and no other patch would spare it.
 */
export function objectionOf(
  reached: ReachedWorkload,
  fixed: Pick<Subject, 'type'>,
  intended: readonly ReachedWorkload[] = [],
): string | undefined {
  const { source, before, after } = reached
  const isIntended = intended.some((one) => jsonEquals(stateOf(one.after), stateOf(after)))
  const changesGuarded = (remedy: RemedyName): boolean => {
    // The catalogue guards the strategy so that no second copy runs, and `Recreate` never starts one.
    if (remedy === 'strategy' && isIntended && isRecreated(after)) return false
    const aspectOf = GUARDED[remedy]
    return aspectOf !== undefined && !jsonEquals(aspectOf(before), aspectOf(after))
  }
  // A decline without a remedy is about a single instance. It forbids every change that was made for another workload.
  const declined = declinedFor(judgedTarget(before, fixed)).find(({ remedy }) =>
    remedy ? changesGuarded(remedy) : !isIntended || REMEDY_NAMES.some(changesGuarded),
  )
  const reason = (isIntended ? undefined : deploymentHarmOf(reached)) ?? declined?.message
  return reason && `the patch also changes ${source.name}, where ${reason}`
}

export const reachedTitleOf = ({ source, before }: ReachedWorkload): string =>
  `${titleOfTarget(before)} in ${source.name}`

/** Whether two copies of its program now run for the first time. */
export const getsSecondReplica = ({ before, after }: ReachedWorkload): boolean =>
  before.workload.maxReplicas === 1 && minReplicasOf(after) > 1
