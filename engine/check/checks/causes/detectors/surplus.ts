/** Finds why there are too many objects at once. */

import { controllerOf, isDeleting, type KubeObject } from '../../../../api/object.ts'
import type { CronJob, Job } from '../../../../api/types.generated.ts'
import { allPods } from '../../../../cluster/world.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { DEFAULT_SUCCESSFUL_JOBS_HISTORY_LIMIT } from '../../../../kinds/batch/cronjob/kind.ts'
import { unique } from '../../../../std/lists.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf, jobField, likely } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
import { kindAndName } from '../words/sentences.ts'

function overlappingJobsCause({ world }: Past, { objects }: Breach): RunCause | undefined {
  const cronJob = objects.map((object) => topWorkloadOf(world, object)).find(({ kind }) => kind === 'CronJob') as
    | CronJob
    | undefined
  if (cronJob?.spec.concurrencyPolicy !== 'Allow' || (cronJob.status?.active?.length ?? 0) < 2) return undefined
  return causeFrom(
    'overlapping-jobs',
    fieldOf(cronJob, 'spec', 'concurrencyPolicy'),
    [
      `A Job of ${kindAndName(cronJob)} is still running when the next is due, and \`concurrencyPolicy: Allow\` starts that one anyway.`,
      'Set `concurrencyPolicy: Forbid`, which starts no Job while the previous one runs.',
      `下一次调度到来时，${kindAndName(cronJob)}的上一个Job仍在运行，而\`concurrencyPolicy: Allow\`照样会启动新的Job。`,
      '设置`concurrencyPolicy: Forbid`，上一个Job未结束时就不会启动新的。',
    ],
    'Forbid',
  )
}

/** Such as `* 2 * * *`, which is due in each minute of that hour. */
const EVERY_MINUTE = /^\*\s/

/**
 * A count of Jobs may be about how often they run, or about how many are kept. It is taken for the latter only if the CronJob keeps more
 * than usual. No edit is tried, because removing finished Jobs would lower the count even if the schedule is wrong.
 */
function frequentScheduleCause({ world }: Past, { objects }: Breach): RunCause | undefined {
  const owners = objects.filter(({ kind }) => kind === 'Job').map((job) => topWorkloadOf(world, job))
  const cronJob = owners.find(({ kind }) => kind === 'CronJob') as CronJob | undefined
  const count = owners.filter((owner) => owner === cronJob).length
  if (!cronJob || count < 2) return undefined
  const { schedule, successfulJobsHistoryLimit = DEFAULT_SUCCESSFUL_JOBS_HISTORY_LIMIT } = cronJob.spec
  if (successfulJobsHistoryLimit > DEFAULT_SUCCESSFUL_JOBS_HISTORY_LIMIT && !EVERY_MINUTE.test(schedule))
    return undefined
  return causeFrom('frequent-schedule', fieldOf(cronJob, 'spec', 'schedule'), [
    `${kindAndName(cronJob)} has created ${count} of these Jobs, one each time that its schedule ${code(schedule)} was due.`,
    'If it should run less often, correct the `schedule`. If it should only keep fewer finished Jobs, lower `successfulJobsHistoryLimit`.',
    `其中${count}个Job由${kindAndName(cronJob)}创建，调度计划${code(schedule)}每到期一次就创建一个。`,
    '如果不应运行得这么频繁，请修正`schedule`。如果只是想少保留已完成的Job，请调小`successfulJobsHistoryLimit`。',
  ])
}

const FINISHED_JOB_TTL_SECONDS = 60

function finishedJobsCause({ world }: Past, { objects }: Breach): RunCause | undefined {
  const job = objects.find((one) => one.kind === 'Job' && (one as Job).status?.completionTime)
  if (!job) return undefined
  return causeFrom(
    'finished-jobs-kept',
    jobField(topWorkloadOf(world, job), 'ttlSecondsAfterFinished'),
    [
      'The count includes finished Jobs, which stay until a history limit or a time limit removes them.',
      'Set `ttlSecondsAfterFinished` in the Jobs, or lower `successfulJobsHistoryLimit` in their CronJob. If it should run less often, correct its `schedule`.',
      '计数包含了已完成的Job，它们会一直保留，直到因历史数量上限或存活时间而被清理。',
      '为Job设置`ttlSecondsAfterFinished`，或调小CronJob的`successfulJobsHistoryLimit`。如果不应运行得这么频繁，请修正它的`schedule`。',
    ],
    FINISHED_JOB_TTL_SECONDS,
  )
}

function rolloutOverlapCause(workload: KubeObject, pods: number): RunCause {
  const title = kindAndName(workload)
  return causeFrom(
    'rollout-overlap',
    fieldOf(workload, 'spec', 'strategy'),
    [
      `A rolling update of ${title} starts a new Pod before the old one has stopped.`,
      pods > 2
        ? 'Lower `maxSurge`, which does not count terminating Pods. If two versions must never overlap, use the strategy `Recreate`.'
        : 'Use the strategy `Recreate`, or a StatefulSet, which also waits for a Pod that was deleted.',
      `${title}的滚动更新会在旧Pod停止之前启动新Pod。`,
      pods > 2
        ? '调小`maxSurge`（它不计入正在终止的Pod）。如果两个版本绝不能同时运行，请改用`Recreate`策略。'
        : '改用`Recreate`策略，或改用StatefulSet，后者在Pod被删除时也会等它停止。',
    ],
    ...(pods > 2 ? [{ rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }] : []),
    { type: 'Recreate' },
  )
}

function overlappingPodsCause(
  { world, workloads: [workload], actions }: Past,
  { objects }: Breach,
): RunCause | undefined {
  if (!workload || objects.some(({ kind }) => kind !== 'Pod')) return undefined
  const title = kindAndName(workload)
  const stored = objects.map(({ metadata }) => allPods(world).find((pod) => pod.metadata.uid === metadata.uid))
  if (stored.includes(undefined) && actions.some(({ step }) => 'fault' in step && step.fault === 'StaleKubeletRestart'))
    return causeFrom('stale-kubelet', undefined, [
      'The restarted kubelet reads an outdated list of Pods, and starts one again that has since been deleted and replaced.',
      'No manifest prevents this. The program must hold a lock or a lease before it acts.',
      '重启后的kubelet读到了过期的Pod列表，又启动了一个早已被删除并替换的Pod。',
      '任何清单都无法避免这种情况。程序必须先持有锁或租约再工作。',
    ])
  if (stored.includes(undefined))
    return causeFrom('pod-force-deleted', fieldOf(workload), [
      `A Pod was removed from the API server while its container still ran, so ${title} started the replacement too early.`,
      'Do not delete such a Pod by force, or with a grace period of 0, unless its node is switched off.',
      `容器还在运行，Pod就从API服务器中被删除了，因此${title}过早地启动了替代的Pod。`,
      '除非节点已关机，否则不要强制删除这种Pod，也不要把宽限期设为0。',
    ])
  if (unique(objects.map((pod) => controllerOf(pod)?.uid)).length > 1 && workload.kind === 'Deployment')
    return rolloutOverlapCause(workload, objects.length)
  if (!stored.some((pod) => isDeleting(pod!))) return undefined
  const isJob = workload.kind.endsWith('Job')
  return causeFrom(
    'replaced-while-terminating',
    isJob ? jobField(workload, 'podReplacementPolicy') : fieldOf(workload, 'kind'),
    [
      `${title} replaces a Pod as soon as it is marked for deletion, although its container may still be running.`,
      isJob
        ? 'Set `podReplacementPolicy: Failed`.'
        : 'Use a StatefulSet, which waits until the old Pod is really gone.',
      `Pod一被标记为删除，${title}就会创建替代的Pod，而旧容器可能仍在运行。`,
      isJob ? '设置`podReplacementPolicy: Failed`。' : '改用StatefulSet，它会等到旧Pod真正消失。',
    ],
    ...(isJob ? ['Failed'] : []),
  )
}

/** A controller has created an object before a fault, and another one after it. */
function repeatedCreationCause({ writes, actions }: Past, { objects }: Breach): RunCause | undefined {
  const creations = writes.filter(
    ({ detail, object }) =>
      detail.type === 'created' && objects.some(({ metadata }) => metadata.uid === object.metadata.uid),
  )
  const [first, second] = creations.slice(-2)
  if (!first || first.actor !== second?.actor || first.actor === 'kubectl' || first.object.kind === 'Pod')
    return undefined
  if (!actions.some(({ step }) => 'fault' in step)) return undefined
  const { kind } = first.object
  return causeFrom('repeated-creation', undefined, [
    `After the fault, ${code(first.actor)} does not know that it has already created a ${kind}, and creates another one under a new name.`,
    `Derive the name of the ${kind} from its purpose, so that the API server refuses a second one.`,
    `故障之后，${code(first.actor)}不知道自己已经创建过${kind}，又用新名字创建了一个。`,
    `根据用途生成固定的${kind}名称，这样API服务器会拒绝重复创建。`,
  ])
}

export const surplusCause = (past: Past, breach: Breach): RunCause | undefined =>
  overlappingJobsCause(past, breach) ??
  overlappingPodsCause(past, breach) ??
  likely(repeatedCreationCause(past, breach) ?? frequentScheduleCause(past, breach) ?? finishedJobsCause(past, breach))
