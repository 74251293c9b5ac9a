/**
 * Decides whether a Job has finished and why: completions, its failure or success policy, backoff limits or the active
 * deadline.
 *
 * Upstream: pkg/controller/job/{job_controller,success_policy}.go
 */
import type { Job, Pod, SuccessPolicyRule } from '../../api/types.generated.ts'
import { countCommon, countIndexes, type Indexes, readIndexes } from '../../kinds/batch/job/indexes.ts'
import { instantOf, type Millis, wrappedSeconds } from '../../std/time.ts'
import { matchPodFailurePolicy } from './failure-policy.ts'
import { type ConditionSpec, conditionIn, isFailedPod, isSuspended, isTrue } from './job.ts'
import type { JobSyncState } from './sync-state.ts'

/** FailureTarget: the Job becomes Failed once its Pods have terminated. */
const failing = (reason: string, message: string): ConditionSpec => ({ type: 'FailureTarget', reason, message })

const succeeding = (reason: string, message: string): ConditionSpec => ({ type: 'SuccessCriteriaMet', reason, message })

/** An existing interim condition is final. */
function existingCondition({ status }: Job): ConditionSpec | undefined {
  const type = ['SuccessCriteriaMet', 'FailureTarget'].find((one) => isTrue(status, one))
  if (!type) return undefined
  const { reason = '', message = '' } = conditionIn(status, type)!
  return { type, reason, message }
}

function byFailurePolicy(job: Job, pods: readonly Pod[]): ConditionSpec | undefined {
  for (const pod of pods) {
    const message = isFailedPod(job, pod) ? matchPodFailurePolicy(job, pod).failsJob : undefined
    if (message) return failing('PodFailurePolicy', message)
  }
  return undefined
}

const IN_PROGRESS = ['Running', 'Pending']

/** With `restartPolicy: OnFailure`, container restarts count toward the backoff limit. */
function pastBackoffLimitOnFailure({ spec }: Job, pods: readonly Pod[]): boolean {
  if (spec.template.spec?.restartPolicy !== 'OnFailure') return false
  const limit = spec.backoffLimit ?? 6
  const restarts = pods
    .filter(({ status }) => IN_PROGRESS.includes(status?.phase ?? ''))
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .reduce((sum, { restartCount }) => sum + restartCount, 0)
  return limit === 0 ? restarts > 0 : restarts >= limit
}

/** The time until `activeDeadlineSeconds` expires. Undefined if there is no deadline. */
export function deadlineIn({ spec, status }: Job, now: Millis): Millis | undefined {
  if (spec.activeDeadlineSeconds === undefined || !status?.startTime) return undefined
  return instantOf(status.startTime)! + wrappedSeconds(spec.activeDeadlineSeconds) - now
}

function byLimits({ job, pods, failed, view }: JobSyncState): ConditionSpec | undefined {
  if (failed > (job.spec.backoffLimit ?? 6) || pastBackoffLimitOnFailure(job, pods))
    return failing('BackoffLimitExceeded', 'Job has reached the specified backoff limit')
  const remaining = isSuspended(job) ? undefined : deadlineIn(job, view.now)
  if (remaining !== undefined && remaining <= 0)
    return failing('DeadlineExceeded', 'Job was active longer than specified deadline')
  return undefined
}

function byFailedIndexes({ job, failedIndexes, succeededIndexes }: JobSyncState): ConditionSpec | undefined {
  const failed = countIndexes(failedIndexes ?? [])
  if (failed === 0) return undefined
  if (failed > (job.spec.maxFailedIndexes ?? Number.POSITIVE_INFINITY))
    return failing('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes')
  return failed + countIndexes(succeededIndexes) >= (job.spec.completions ?? 0)
    ? failing('FailedIndexes', 'Job has failed indexes')
    : undefined
}

function isMet(
  { succeededIndexes: ruleIndexes, succeededCount }: SuccessPolicyRule,
  done: Indexes,
  all: number,
): boolean {
  const required = ruleIndexes === undefined ? undefined : readIndexes(ruleIndexes, all)
  const count = required ? countCommon(required, done) : countIndexes(done)
  return count === (required && countIndexes(required)) || (succeededCount !== undefined && count >= succeededCount)
}

function bySuccessPolicy({ job, succeededIndexes }: JobSyncState): ConditionSpec | undefined {
  const all = job.spec.completions ?? 0
  const rules = succeededIndexes.length > 0 ? (job.spec.successPolicy?.rules ?? []) : []
  const index = rules.findIndex((rule) => isMet(rule, succeededIndexes, all))
  return index < 0 ? undefined : succeeding('SuccessPolicy', `Matched rules at index ${index}`)
}

/** The condition that stops the Job early, if any. */
export const finishedConditionOf = (state: JobSyncState): ConditionSpec | undefined =>
  existingCondition(state.job) ??
  byFailurePolicy(state.job, state.pods) ??
  byLimits(state) ??
  byFailedIndexes(state) ??
  bySuccessPolicy(state)

/** A Job without `completions` is complete after its first success. */
export function completionCondition({ job, succeeded }: JobSyncState, active: number): ConditionSpec | undefined {
  const { completions } = job.spec
  const isDone = active === 0 && (completions === undefined ? succeeded > 0 : succeeded >= completions)
  return isDone ? succeeding('CompletionsReached', 'Reached expected number of succeeded pods') : undefined
}
