/** Finds why the cluster keeps changing, and why an autoscaler chooses a number of replicas that a condition forbids. */

import { controllerOf, type KubeObject } from '../../../../api/object.ts'
import { AUTOSCALERS, findAutoscaler } from '../../../../api/scale-target.ts'
import type { Deployment, Pod } from '../../../../api/types.generated.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { topWorkloadOf, workloadReference } from '../../../../diagnosis/model/pod-owner.ts'
import type { ObjectReference } from '../../../../diagnosis/model/subject.ts'
import { ruleOfContainer } from '../../../../diagnosis/outages/containers.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf, likely, podField } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
import { kindAndName, nameList, zh } from '../words/sentences.ts'
import { knownCause } from './outages.ts'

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

function startUpLoadCause({ images }: Past, workload: Deployment): RunCause | undefined {
  const container = workload.spec.template?.spec?.containers[0]
  if (!container || container.readinessProbe || !ruleOfContainer(images, container)?.milliCpu?.startup) return undefined
  const title = kindAndName(workload)
  const port = container.ports?.[0]?.containerPort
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
}

/** @param allowed The number of replicas at which the autoscaler should have stopped, if it is known. */
export function autoscalerRangeCause(
  autoscaler: KubeObject,
  limit: 'minReplicas' | 'maxReplicas',
  allowed: unknown,
): RunCause {
  const setting = code(`${limit}: ${jsonAtPath(autoscaler, 'spec', limit)}`)
  const isMinimum = limit === 'minReplicas'
  return causeFrom(
    'autoscaler-range',
    fieldOf(autoscaler, 'spec', limit),
    [
      `${kindAndName(autoscaler)} ${isMinimum ? 'removes Pods while the load is low, down' : 'adds Pods while the load is high, up'} to ${setting}.`,
      `Set ${code(limit)} to the number of Pods that ${isMinimum ? 'must always run' : 'may run at most'}.`,
      `${kindAndName(autoscaler)}会在${isMinimum ? '负载较低时缩容' : '负载较高时扩容'}，直到${setting}。`,
      `把${code(limit)}设为${isMinimum ? '必须始终运行' : '最多允许运行'}的Pod数量。`,
    ],
    ...(allowed ? [allowed] : []),
  )
}

const scalesWorkload = ({ detail, object }: Past['writes'][number]): boolean =>
  detail.type === 'scaled' && !controllerOf(object)

const autoscalerScaling = ({ world }: Past, workload: ObjectReference): KubeObject | undefined =>
  findAutoscaler(listObjects(storeOf(world), AUTOSCALERS), workload)

/** The manifest is not to blame for the `replicas` that an autoscaler has written. */
export function autoscaledCause(past: Past, { cause }: Breach): RunCause | undefined {
  const autoscaler = cause?.object && autoscalerScaling(past, cause.object)
  const write = past.writes.findLast(scalesWorkload)
  // Without a write, it has scaled the workload before the run began.
  const isAutoscaled = write
    ? write.actor === 'horizontal-pod-autoscaler'
    : jsonAtPath(autoscaler, 'status', 'lastScaleTime')
  if (!autoscaler || !isAutoscaled || cause?.field?.at(-1) !== 'replicas') return undefined
  const hasScaledDown = write?.detail.type === 'scaled' && write.detail.to < write.detail.from
  if (cause.enoughReplicas || hasScaledDown)
    return autoscalerRangeCause(autoscaler, 'minReplicas', cause.enoughReplicas)
  const edit = cause.edits?.[0]?.[0]
  return (
    likely(startUpLoadCause(past, (write?.object ?? past.workloads[0]) as Deployment)) ??
    autoscalerRangeCause(autoscaler, 'maxReplicas', edit?.type === 'set' && edit.value)
  )
}

/** The condition is about the replicas, which a command has lowered from enough, or although an autoscaler manages them. */
export function loweredReplicasCause(past: Past, { cause }: Breach): RunCause | undefined {
  const write = past.writes.findLast(scalesWorkload)
  if (write?.detail.type !== 'scaled' || write.actor !== 'kubectl') return undefined
  const { from, to } = write.detail
  if (to > from || cause?.field?.at(-1) !== 'replicas') return undefined
  const isAutoscaled = autoscalerScaling(past, workloadReference(write.object)) !== undefined
  const hadEnough = cause.object?.name === write.object.metadata.name && from >= (cause.enoughReplicas ?? Infinity)
  if (!isAutoscaled && !hadEnough) return undefined
  return knownCause(
    past.world,
    { type: 'scaled-down', from, to, isAutoscaled },
    fieldOf(write.object, 'spec', 'replicas'),
  )
}

/** In seconds. The first is the default of Kubernetes. */
const STABILIZATION_WINDOWS = [300, 900]

function flappingCause(past: Past): RunCause | undefined {
  const scalings = past.writes.filter(scalesWorkload)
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
  const autoscaler = autoscalerScaling(past, workloadReference(workload))
  return (
    startUpLoadCause(past, workload) ??
    causeFrom(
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
  )
}

export const unrestCause = (past: Past): RunCause | undefined => flappingCause(past) ?? evictionLoopCause(past)
