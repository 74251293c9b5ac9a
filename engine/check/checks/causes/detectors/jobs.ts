/** Finds why a Job does not finish, or why nothing waits for it. */

import { controllerOf, type KubeObject } from '../../../../api/object.ts'
import { podTemplatePathOf } from '../../../../api/pod-template.ts'
import type { CronJob, Job } from '../../../../api/types.generated.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { nextTime } from '../../../../controllers/cronjob/next-time.ts'
import { isFinishedJob } from '../../../../controllers/job/job.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { instantOf, seconds } from '../../../../std/time.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf, jobField, setTo } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsHitBy } from '../words/pods.ts'
import { kindAndName, paragraph, subjectFor, timeSpan, zh } from '../words/sentences.ts'

const FURTHER_ATTEMPTS = 3
const LONGER_DEADLINE_FACTORS = [2, 10]

/** A Job has given up, and faults have ended all of its attempts. Otherwise its program fails too. */
export function exhaustedJobCause({ world, workloads, actions }: Past): RunCause | undefined {
  const owners = actions.flatMap((action) => podsHitBy(action, workloads)).map((pod) => controllerOf(pod)?.uid)
  const job = (listObjects(storeOf(world), 'jobs.batch') as readonly Job[]).find(({ metadata, spec, status }) => {
    const { backoffLimit = 0, template } = spec
    // With OnFailure, the Job gives up as soon as the restarts reach the limit.
    const attempts = template?.spec?.restartPolicy === 'OnFailure' ? Math.max(1, backoffLimit) : backoffLimit + 1
    const hasGivenUp = status?.conditions?.some(({ reason }) => reason === 'BackoffLimitExceeded')
    return hasGivenUp && owners.filter((uid) => uid === metadata.uid).length >= attempts
  })
  if (!job) return undefined
  const setting = `backoffLimit: ${job.spec.backoffLimit}`
  return causeFrom(
    'backoff-limit-too-low',
    jobField(topWorkloadOf(world, job), 'backoffLimit'),
    [
      `A Pod that a fault ends counts as a failed attempt, and with ${code(setting)}, ${kindAndName(job)} has no attempt left.`,
      'Raise `backoffLimit`, so that the Job tries again.',
      `因故障而终止的Pod也算一次失败，而${kindAndName(job)}设置了${code(setting)}，已没有重试机会。`,
      '调大`backoffLimit`，让Job可以重试。',
    ],
    (job.spec.backoffLimit ?? 0) + FURTHER_ATTEMPTS,
  )
}

const isUnfinishedJob = (object: KubeObject): boolean => object.kind === 'Job' && !(object as Job).status?.succeeded

/** A workload has started too early. Unless the condition names the Job, that is only likely to be what it should wait for. */
export function startOrderCause({ world }: Past, { objects, isAboutReadiness }: Breach): RunCause | undefined {
  const workload = objects
    .map((one) => topWorkloadOf(world, one))
    .findLast(({ kind }) => !kind.endsWith('Job') && (kind === 'Pod' || podTemplatePathOf(kind)))
  if (!workload) return undefined
  const nearby = isAboutReadiness ? listObjects(storeOf(world), 'jobs.batch', workload.metadata.namespace) : []
  const job = [...objects, ...nearby].find(isUnfinishedJob)
  if (!job) return undefined
  const cause = causeFrom(
    'job-not-awaited',
    fieldOf(workload, ...(podTemplatePathOf(workload.kind) ?? []), 'spec', 'initContainers'),
    [
      `Nothing makes ${kindAndName(workload)} wait for ${kindAndName(job)}, which has not succeeded. Kubernetes starts them side by side.`,
      'Wait for the Job with `kubectl wait --for=condition=complete` before the Pods are rolled out, or give them an init container that waits for it.',
      `${kindAndName(job)}还没有成功，但没有任何机制让${kindAndName(workload)}等待它。Kubernetes会同时启动两者。`,
      '先用`kubectl wait --for=condition=complete`等待Job完成再发布Pod，或为Pod添加等待它的Init容器。',
    ],
  )
  return { ...cause, isLikely: !objects.includes(job), subjects: [subjectFor(job)] }
}

export function replacedJobCause({ workloads, writes }: Past): RunCause | undefined {
  const cronJob = workloads.find(
    (one) => one.kind === 'CronJob' && (one as CronJob).spec.concurrencyPolicy === 'Replace',
  )
  if (
    !cronJob ||
    !writes.some(
      ({ object, detail }) => object.kind === 'Job' && detail.type === 'deleted' && (object as Job).status?.active,
    )
  )
    return undefined
  return causeFrom(
    'job-replaced',
    fieldOf(cronJob, 'spec', 'concurrencyPolicy'),
    [
      `A Job of ${kindAndName(cronJob)} is still running when the next is due, and \`concurrencyPolicy: Replace\` deletes it before it can finish.`,
      'Set `concurrencyPolicy: Forbid`, or leave more time between the Jobs.',
      `下一次调度到来时，${kindAndName(cronJob)}的Job仍在运行，而\`concurrencyPolicy: Replace\`会在它完成之前将其删除。`,
      '设置`concurrencyPolicy: Forbid`，或加大调度间隔。',
    ],
    'Forbid',
  )
}

export function blockedScheduleCause({ world, workloads }: Past): RunCause | undefined {
  for (const workload of workloads.filter(({ kind }) => kind === 'CronJob')) {
    const cronJob = storedObject(storeOf(world), fieldOf(workload).object) as CronJob | undefined
    const job = cronJob?.status?.active?.[0]?.name
    if (!job || cronJob.spec.concurrencyPolicy !== 'Forbid') continue
    const startedAt = instantOf(cronJob.status?.lastScheduleTime ?? '') ?? world.now
    const due = nextTime(cronJob.spec.schedule, cronJob.spec.timeZone, startedAt)
    if (due === undefined || due >= world.now) continue
    const time = timeSpan(world.now - startedAt)
    return causeFrom(
      'job-blocks-schedule',
      jobField(cronJob, 'activeDeadlineSeconds'),
      [
        `Job ${code(job)} is still running ${time.en} after it was due, and with \`concurrencyPolicy: Forbid\`, ${kindAndName(cronJob)} starts no other until it ends.`,
        'Set `activeDeadlineSeconds` in the Job template, so that a Job which hangs is stopped.',
        `Job ${code(job)}在计划时间过去${zh(time)}后仍在运行，而${kindAndName(cronJob)}设置了\`concurrencyPolicy: Forbid\`，在它结束之前不会启动新的Job。`,
        '在Job模板中设置`activeDeadlineSeconds`，让卡住的Job被终止。',
      ],
      (due - startedAt) / seconds(1),
    )
  }
  return undefined
}

/**
 * A deadline in the Pod template ends only one attempt, so the Job is still running. The run does not show whether its program hangs or
 * needs more time, so the edits try both: the same deadline for the whole Job, and a longer one for the Pod.
 */
export function withRetriesAfterDeadline({ world }: Past, cause: RunCause | undefined): RunCause | undefined {
  if (cause?.type !== 'pod-deadline-exceeded' || !cause.object || !cause.field) return cause
  const workload = storedObject(storeOf(world), cause.object)
  const job = (listObjects(storeOf(world), 'jobs.batch') as readonly Job[]).find(
    (one) => topWorkloadOf(world, one).metadata.uid === workload?.metadata.uid && !isFinishedJob(one),
  )
  if (!workload || !job || job.spec.activeDeadlineSeconds !== undefined) return cause
  const ofPod = { object: cause.object, field: cause.field }
  const ofJob = jobField(workload, 'activeDeadlineSeconds')
  const deadline = Number(jsonAtPath(workload, ...ofPod.field))
  const path = code(ofJob.field.join('.'))
  const retrying = causeFrom(cause.type, ofPod, [
    `In the Pod template, that field ends only one attempt, so ${kindAndName(job)} tries again and has not ended.`,
    `To limit the whole Job, move the deadline to ${path}. If the program needs more time, raise it instead.`,
    `该字段位于Pod模板中，只能结束一次尝试，因此${kindAndName(job)}会继续重试，至今没有结束。`,
    `要限制整个Job的时长，请把期限移到${path}。如果程序需要更多时间，请改为延长期限。`,
  ])
  const move = [setTo(ofJob, deadline), setTo(ofPod, undefined)]
  const raises = LONGER_DEADLINE_FACTORS.map((factor) => [setTo(ofPod, deadline * factor)])
  return { ...retrying, sentence: paragraph(cause.sentence, retrying.sentence), edits: [move, ...raises] }
}

/** A Job is lacking, and no CronJob that could create it has been due since the run began. */
export function undueScheduleCause({ start, world }: Past, { lackingKind }: Breach): RunCause | undefined {
  if (lackingKind !== 'Job' || listObjects(storeOf(world), 'jobs.batch').length > 0) return undefined
  const cronJobs = listObjects(storeOf(world), 'cronjobs.batch') as readonly CronJob[]
  const wasDue = ({ spec }: CronJob): boolean =>
    (nextTime(spec.schedule, spec.timeZone, start.now) ?? Number.POSITIVE_INFINITY) <= world.now
  const [cronJob] = cronJobs
  if (!cronJob || cronJobs.some(wasDue)) return undefined
  const schedule = code(cronJob.spec.schedule)
  return causeFrom('schedule-not-due', fieldOf(cronJob, 'spec', 'schedule'), [
    `${kindAndName(cronJob)} has created no Job, because its schedule ${schedule} was not due during this time.`,
    'Correct the `schedule`. If it is right, start a Job in a step, with `kubectl create job --from`.',
    `${kindAndName(cronJob)}没有创建Job，因为它的调度计划${schedule}在这段时间内没有到期。`,
    '修正`schedule`。如果它没有错，请在步骤中用`kubectl create job --from`启动一个Job。',
  ])
}
