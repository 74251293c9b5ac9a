/**
 * Decides whether a Job has finished and why: completions, its failure or success policy, backoff limits or the active
 * deadline.
 *
 * Upstream: pkg/controller/job/{job_controller,success_policy}.go
 */
import type { Job, Pod, SuccessPolicyRule } from '../../api/types.generated.ts'
import { countCommon, countIndexes, type Indexes, readIndexes } from '../../kinds/batch/job/indexes.ts'
import { instantOf, type Millis, seconds } from '../../std/time.ts'
import { judge } from './failure-policy.ts'
import { conditionIn, isFailedPod, isSuspended, isTrue, type Verdict } from './job.ts'
import type { Tally } from './tally.ts'

/** FailureTarget: the Job becomes Failed once its Pods have terminated. */
const failing = (reason: string, message: string): Verdict => ({ type: 'FailureTarget', reason, message })

const succeeding = (reason: string, message: string): Verdict => ({ type: 'SuccessCriteriaMet', reason, message })

/** An existing interim condition is final. */
function decided({ status }: Job): Verdict | undefined {
  const type = ['SuccessCriteriaMet', 'FailureTarget'].find((one) => isTrue(status, one))
  if (!type) return undefined
  const { reason = '', message = '' } = conditionIn(status, type)!
  return { type, reason, message }
}

function byFailurePolicy(job: Job, pods: readonly Pod[]): Verdict | undefined {
  for (const pod of pods) {
    const why = isFailedPod(job, pod) ? judge(job, pod).failsJob : undefined
    if (why) return failing('PodFailurePolicy', why)
  }
  return undefined
}

const IN_PROGRESS = ['Running', 'Pending']

/** With `restartPolicy: OnFailure`, container restarts count toward the backoff limit. */
function hasRestartedTooOften({ spec }: Job, pods: readonly Pod[]): boolean {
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
  return instantOf(status.startTime)! + seconds(spec.activeDeadlineSeconds) - now
}

function byLimits({ job, pods, failed, view }: Tally): Verdict | undefined {
  if (failed > (job.spec.backoffLimit ?? 6) || hasRestartedTooOften(job, pods))
    return failing('BackoffLimitExceeded', 'Job has reached the specified backoff limit')
  const left = isSuspended(job) ? undefined : deadlineIn(job, view.now)
  if (left !== undefined && left <= 0)
    return failing('DeadlineExceeded', 'Job was active longer than specified deadline')
  return undefined
}

function byFailedIndexes({ job, failedIndexes, succeededIndexes }: Tally): Verdict | undefined {
  const failed = countIndexes(failedIndexes ?? [])
  if (failed === 0) return undefined
  if (failed > (job.spec.maxFailedIndexes ?? Number.POSITIVE_INFINITY))
    return failing('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes')
  return failed + countIndexes(succeededIndexes) >= (job.spec.completions ?? 0)
    ? failing('FailedIndexes', 'Job has failed indexes')
    : undefined
}

function isMet({ succeededIndexes: wanted, succeededCount }: SuccessPolicyRule, done: Indexes, all: number): boolean {
  const required = wanted === undefined ? undefined : readIndexes(wanted, all)
  const count = required ? countCommon(required, done) : countIndexes(done)
  return count === (required && countIndexes(required)) || (succeededCount !== undefined && count >= succeededCount)
}

function bySuccessPolicy({ job, succeededIndexes }: Tally): Verdict | undefined {
  const all = job.spec.completions ?? 0
  const rules = succeededIndexes.length > 0 ? (job.spec.successPolicy?.rules ?? []) : []
  const index = rules.findIndex((rule) => isMet(rule, succeededIndexes, all))
  return index < 0 ? undefined : succeeding('SuccessPolicy', `Matched rules at index ${index}`)
}

/** The condition that stops the Job early, if any. */
export const verdictOn = (tally: Tally): Verdict | undefined =>
  decided(tally.job) ??
  byFailurePolicy(tally.job, tally.pods) ??
  byLimits(tally) ??
  byFailedIndexes(tally) ??
  bySuccessPolicy(tally)

/** A Job without `completions` is complete after its first success. */
export function completion({ job, succeeded }: Tally, active: number): Verdict | undefined {
  const { completions } = job.spec
  const isDone = active === 0 && (completions === undefined ? succeeded > 0 : succeeded >= completions)
  return isDone ? succeeding('CompletionsReached', 'Reached expected number of succeeded pods') : undefined
}
