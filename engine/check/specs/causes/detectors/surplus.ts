/** Finds why there are too many objects at once, or why the cluster keeps changing. */

import { controllerOf, isDeleting, type KubeObject } from '../../../../api/object.ts'
import type { CronJob, Deployment, Job, Pod } from '../../../../api/types.generated.ts'
import { allPods } from '../../../../cluster/world.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { unique } from '../../../../std/lists.ts'
import type { RunCause } from '../../../model/run-cause.ts'
import { causeFrom, fieldOf, jobField, likely, podField } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
import { kindAndName, nameList, zh } from '../words/sentences.ts'
import { autoscalersOf } from './safeguards.ts'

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

const FINISHED_JOB_TTL_SECONDS = 60

function finishedJobsCause({ world }: Past, { objects }: Breach): RunCause | undefined {
  const job = objects.find((one) => one.kind === 'Job' && (one as Job).status?.completionTime)
  if (!job) return undefined
  return causeFrom(
    'finished-jobs-kept',
    jobField(topWorkloadOf(world, job), 'ttlSecondsAfterFinished'),
    [
      'The count includes finished Jobs, which stay until a history limit or a time limit removes them.',
      'Set `ttlSecondsAfterFinished` in the Jobs, or lower `successfulJobsHistoryLimit` in their CronJob.',
      '计数包含了已完成的Job，它们会一直保留，直到因历史数量上限或存活时间而被清理。',
      '为Job设置`ttlSecondsAfterFinished`，或调小CronJob的`successfulJobsHistoryLimit`。',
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
  likely(repeatedCreationCause(past, breach) ?? finishedJobsCause(past, breach))

function evictionLoopCause({ writes }: Past): RunCause | undefined {
  const [earlier, last] = writes.filter(({ detail }) => detail.type === 'pod-terminated').slice(-2)
  if (last?.detail.type !== 'pod-terminated' || earlier!.actor !== last.actor) return undefined
  const workload = topWorkloadOf(last.before, last.object)
  const node = (workload as Deployment).spec.template?.spec?.nodeName
  if (node)
    return causeFrom(
      'eviction-loop',
      podField(last.before, last.object as Pod, 'nodeName'),
      [
        `${kindAndName(workload)} has ${code(`nodeName: ${node}`)}, which bypasses the scheduler, so each replacement lands on the node that evicts it.`,
        'Replace `nodeName` with a node affinity, so that the scheduler can avoid that node.',
        `${kindAndName(workload)}设置了${code(`nodeName: ${node}`)}，绕过了调度器，因此每个新Pod都会落到驱逐它的节点上。`,
        '用节点亲和性代替`nodeName`，让调度器可以避开该节点。',
      ],
      undefined,
    )
  if (last.detail.reason !== 'EvictionByEvictionAPI' || last.actor === 'kubectl') return undefined
  return causeFrom('eviction-loop', fieldOf(workload), [
    `${code(last.actor)} and the scheduler disagree about where the Pods of ${kindAndName(workload)} belong: one evicts a Pod, and the other puts its replacement back.`,
    `Change the policy of ${code(last.actor)}, so that it evicts a Pod only if the scheduler would put it elsewhere.`,
    `${code(last.actor)}与调度器对${kindAndName(workload)}的Pod该放在哪里意见不一：一个驱逐Pod，另一个又把新Pod放回原处。`,
    `修改${code(last.actor)}的策略，只在调度器会把Pod放到别处时才驱逐。`,
  ])
}

/** In seconds. The first is the default of Kubernetes. */
const STABILIZATION_WINDOWS = [300, 900]

function flappingCause(past: Past): RunCause | undefined {
  const { writes, actions } = past
  const scalings = writes.filter(({ detail, object }) => detail.type === 'scaled' && !controllerOf(object))
  const actors = unique(scalings.map(({ actor }) => actor))
  if (scalings.length < 2) return undefined
  const workload = scalings[0]!.object as Deployment
  const title = kindAndName(workload)
  if (actors.length > 1)
    return causeFrom('competing-scalers', fieldOf(workload, 'spec', 'replicas'), [
      `${nameList(actors).en} each set the \`replicas\` of ${title}, and undo one another's work.`,
      'Let only one of them set `replicas`.',
      `${zh(nameList(actors))}都在设置${title}的\`replicas\`，互相覆盖。`,
      '只让其中一方设置`replicas`。',
    ])
  if (actors[0] !== 'horizontal-pod-autoscaler') return undefined
  const [autoscaler] = autoscalersOf(past)
  const port = workload.spec.template?.spec?.containers[0]?.ports?.[0]?.containerPort
  if (actions.length === 0 && workload.spec.template?.spec?.containers.every(({ readinessProbe }) => !readinessProbe))
    return causeFrom(
      'autoscaler-counts-start-up',
      fieldOf(workload, 'spec', 'template', 'spec', 'containers', 0, 'readinessProbe'),
      [
        `${title} has no \`readinessProbe\`, so its autoscaler counts the CPU that Pods use while they start as load.`,
        'Add a `readinessProbe` that passes only after the start-up.',
        `${title}没有\`readinessProbe\`，自动扩缩器把Pod启动时消耗的CPU也算作了负载。`,
        '添加一个在启动完成后才通过的`readinessProbe`。',
      ],
      ...(port ? [{ tcpSocket: { port } }] : []),
    )
  return causeFrom(
    'autoscaler-flaps',
    autoscaler && fieldOf(autoscaler, 'spec', 'behavior', 'scaleDown', 'stabilizationWindowSeconds'),
    [
      `The autoscaler of ${title} follows each rise and fall of its metric.`,
      'Lengthen `behavior.scaleDown.stabilizationWindowSeconds`.',
      `${title}的自动扩缩器会跟随指标的每一次起落。`,
      '调大`behavior.scaleDown.stabilizationWindowSeconds`。',
    ],
    ...STABILIZATION_WINDOWS,
  )
}

export const unrestCause = (past: Past): RunCause | undefined => flappingCause(past) ?? evictionLoopCause(past)
