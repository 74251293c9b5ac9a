/** Finds why a workload had too few Pods, or why its requests failed, from the last thing that took one of its Pods. */

import { controllerOf, isDeleting, type KubeObject, keyOf } from '../../../../api/object.ts'
import { podTemplatePathOf } from '../../../../api/pod-template.ts'
import { AUTOSCALERS, findAutoscaler } from '../../../../api/scale-target.ts'
import type { Deployment, Pod, Toleration } from '../../../../api/types.generated.ts'
import { UNREACHABLE_TAINT } from '../../../../api/well-known-names.ts'
import { allPods, storeOf, type World } from '../../../../cluster/world.ts'
import { reportsReady, shortTitle } from '../../../../conditions/functions/objects.ts'
import { maxUnavailable } from '../../../../controllers/deployment/deployment.ts'
import { clusterNodes, eligibleNodes, zoneOf } from '../../../../diagnosis/lookup/cluster-state.ts'
import { topWorkloadOf, workloadReference } from '../../../../diagnosis/model/pod-owner.ts'
import { budgetsOf } from '../../../../diagnosis/outages/evictions.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { gracePeriodOf, preStopSleepSeconds } from '../../../../kinds/core/pod/lifecycle.ts'
import { tolerates } from '../../../../scheduler/tolerations.ts'
import type { FaultKind } from '../../../../search/faults/catalogue.ts'
import { jsonListAt } from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import { getOwn } from '../../../../std/own.ts'
import { instantOf, type Millis, seconds } from '../../../../std/time.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, containerField, fieldOf, likely, podField, setTo } from '../words/causes.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Breach, Past, PastWrite } from '../words/model.ts'
import { isOnLostNode, podsHitBy, podsOfWorkloads, servingPods } from '../words/pods.ts'
import { kindAndName, paragraph, say, settingText, timeSpan, zh } from '../words/sentences.ts'
import { hangCause } from './hangs.ts'
import { knownCause, symptomCause, unspreadCause } from './outages.ts'
import { unmatchedBudgetCause } from './safeguards.ts'
import { autoscalerRangeCause } from './unrest.ts'

type LossType =
  | 'rollout'
  | 'eviction'
  | 'preemption'
  | 'scale-down'
  | 'deletion'
  | 'node'
  | 'crash'
  | 'hang'
  | 'memory'
  | 'probe'
  | 'pressure'
  | 'taint'

interface Loss {
  readonly type: LossType
  readonly pod: Pod
  readonly before: World
  readonly container?: string
}

const FAULT_LOSSES: Readonly<Partial<Record<FaultKind, LossType>>> = {
  NodeCrash: 'node',
  NodeIsolation: 'node',
  KubeletCrash: 'node',
  InstanceDeletion: 'node',
  NetworkPartition: 'node',
  ContainerCrash: 'crash',
  ContainerHang: 'hang',
}

const TERMINATION_LOSSES: Readonly<Record<string, LossType>> = {
  Rollout: 'rollout',
  EvictionByEvictionAPI: 'eviction',
  PreemptionByScheduler: 'preemption',
  ScaleDown: 'scale-down',
  DeletionByTaintManager: 'taint',
}

function writtenLoss({ detail, object, before }: PastWrite): readonly Loss[] {
  const about = { pod: object as Pod, before }
  if (object.kind !== 'Pod' || isOnLostNode(before, about.pod)) return []
  if (detail.type === 'pod-terminated')
    return [{ ...about, type: getOwn(TERMINATION_LOSSES, detail.reason ?? '') ?? 'deletion' }]
  if (detail.type === 'pod-failed' && detail.reason === 'Evicted') return [{ ...about, type: 'pressure' }]
  if (detail.type !== 'container-stopped' || !detail.killedFor) return []
  return [{ ...about, type: detail.killedFor === 'memory' ? 'memory' : 'probe', container: detail.container }]
}

function lossesIn({ actions, writes, workloads }: Past): readonly Loss[] {
  const ofFaults = actions.flatMap((action) => {
    const type = 'fault' in action.step && FAULT_LOSSES[action.step.fault]
    return type ? podsHitBy(action, workloads).map((pod) => ({ type, pod, before: action.before })) : []
  })
  // A probe that restarts a hanging container does its job.
  const isRepair = ({ type, pod }: Loss): boolean =>
    type === 'probe' && ofFaults.some((one) => one.type === 'hang' && keyOf(one.pod) === keyOf(pod))
  const written = writes.flatMap(writtenLoss).filter((loss) => !isRepair(loss))
  return [...ofFaults, ...written].sort((one, other) => one.before.factCount - other.before.factCount)
}

interface Outage {
  readonly past: Past
  readonly workload: KubeObject
  readonly last: Loss
  /** Those since the workload last had all its Pods, including `last`. */
  readonly losses: readonly Loss[]
  readonly replicas: number
  readonly needed: number
}

function headroomCause({ workload, losses, replicas, needed, past }: Outage): RunCause | undefined {
  const title = kindAndName(workload)
  const lost = unique(losses.map(({ pod }) => pod.metadata.uid)).length
  if (!['Deployment', 'StatefulSet', 'ReplicaSet'].includes(workload.kind)) return undefined
  if (replicas === 1) return symptomCause(past, losses[0]!.before, workload, () => ({ type: 'down-with-pod' }))
  const why =
    lost > 1
      ? say(
          `${title} has ${replicas} replicas, and loses ${lost} of them before a replacement is ready.`,
          `${title}有${replicas}个副本，在替代的Pod就绪之前就失去了其中${lost}个。`,
        )
      : say(
          `${title} has ${replicas} replicas and none to spare, and a lost Pod takes time to come back.`,
          `${title}有${replicas}个副本，没有冗余，而失去的Pod需要时间才能恢复。`,
        )
  const enough = Math.max(replicas + 1, needed + lost)
  const cure =
    needed > 0
      ? say(
          `Run ${enough} replicas, spread over the nodes, so that enough are left.`,
          `运行${enough}个副本并分散到各节点，这样剩下的Pod才够用。`,
        )
      : say(
          'No setting keeps every Pod ready through a fault. Run a spare replica, and require only a minimum number of ready Pods.',
          '没有任何设置能让所有Pod在故障中都保持就绪。请多运行一个副本，并只要求最少的就绪Pod数。',
        )
  return {
    type: 'no-spare-replica',
    ...fieldOf(workload, 'spec', 'replicas'),
    sentence: paragraph(
      why,
      lost > 1 &&
        losses.some(({ type }) => type === 'rollout') &&
        say('A rollout stops one of them.', '其中一个是被滚动更新终止的。'),
    ),
    cure,
    enoughReplicas: needed > 0 ? enough : undefined,
  }
}

function nodeLossCause({ past, workload, losses, replicas }: Outage): RunCause | undefined {
  const { before, pod: first } = losses[0]!
  const nodes = unique(losses.map(({ pod }) => pod.spec.nodeName ?? ''))
  const zones = unique(
    clusterNodes(before)
      .filter(({ metadata }) => nodes.includes(metadata.name))
      .map(zoneOf),
  )
  const isZone = nodes.length > 1 && zones.length === 1 && zones[0] !== undefined
  if (nodes.length > 1 && !isZone) return undefined
  const domain = { type: isZone ? 'zone' : 'node', name: isZone ? zones[0]! : nodes[0]!, nodes } as const
  const ofAll = symptomCause(past, before, workload, () => ({ type: 'down-with-domain', domain }))
  const lost = unique(losses.map(({ pod }) => keyOf(pod))).length
  const eligible = eligibleNodes(before, { spec: { ...first.spec, nodeName: '' } })
  const domains = isZone ? unique(eligible.map(zoneOf)) : eligible
  const isEven = lost <= Math.ceil(replicas / domains.length)
  return ofAll || isEven ? ofAll : unspreadCause(before, first, { replicas, domain, sharing: lost })
}

function evictionCause({ last: { before, pod }, workload, replicas, needed, losses }: Outage): RunCause | undefined {
  if (replicas <= Math.max(1, needed) || losses.length === 1) return undefined
  const [budget] = budgetsOf(before, pod)
  if (!budget)
    return (
      unmatchedBudgetCause(before, workload) ??
      knownCause(before, { type: 'missing-budget' }, fieldOf(workload, 'spec', 'replicas'))
    )
  const limit = budget.spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable'
  const setting = settingText(before, budget, ['spec', limit])
  if (!setting || (budget.status?.desiredHealthy ?? 0) >= needed) return undefined
  return causeFrom(
    'lax-budget',
    fieldOf(budget, 'spec', limit),
    [
      `${kindAndName(budget)} has ${code(setting)}, which allows too many evictions at once.`,
      `Give the budget \`minAvailable: ${needed}\` instead.`,
      `${kindAndName(budget)}设置了${code(setting)}，允许同时驱逐的Pod太多。`,
      `把该预算改为\`minAvailable: ${needed}\`。`,
    ],
    limit === 'minAvailable' ? needed : replicas - needed,
  )
}

function rolloutCause({ past, workload, last, replicas }: Outage): RunCause | undefined {
  const ofAll = symptomCause(past, last.before, workload, () => ({ type: 'down-in-rollout' }))
  if (ofAll || workload.kind !== 'Deployment' || maxUnavailable(workload as never) === 0) return ofAll
  const cause = {
    type: 'all-may-be-unavailable',
    replicas,
    maxUnavailable: undefined,
    isExpected: false,
    keepsSome: true,
  } as const
  return knownCause(last.before, cause, fieldOf(workload, 'spec', 'strategy', 'rollingUpdate', 'maxUnavailable'))
}

function scaleDownCause({ past: { writes, world }, workload, needed }: Outage): RunCause | undefined {
  const write = writes.findLast(
    ({ object, detail }) =>
      object.metadata.uid === workload.metadata.uid && detail.type === 'scaled' && detail.to < detail.from,
  )
  if (write?.detail.type !== 'scaled') return undefined
  const autoscaler = findAutoscaler(
    listObjects(storeOf(world), AUTOSCALERS, workload.metadata.namespace),
    workloadReference(workload),
  )
  if (!autoscaler || write.actor !== 'horizontal-pod-autoscaler')
    return knownCause(
      world,
      { ...write.detail, type: 'scaled-down', isAutoscaled: autoscaler !== undefined },
      fieldOf(workload, 'spec', 'replicas'),
    )
  return autoscalerRangeCause(autoscaler, 'minReplicas', needed)
}

/** The last Pod that was lost was preempted, and its replacement is not ready. */
export function preemptionCause(past: Past): RunCause | undefined {
  const { world } = past
  const outage = lastOutage(past, 0)
  if (outage?.last.type !== 'preemption' || servingPods(world, [outage.workload]).length >= outage.replicas)
    return undefined
  const { before, pod } = outage.last
  const blamed = podField(world, pod, 'priorityClassName')
  const cause = knownCause(world, { type: 'preempted' }, blamed)
  const preemptor = allPods(before).find(
    ({ spec }) => !spec.nodeName && (spec.priority ?? 0) > (pod.spec.priority ?? 0),
  )
  const name = preemptor?.spec.priorityClassName
  // Those classes are for the components of the cluster.
  return cause && { ...cause, edits: name && !name.startsWith('system-') ? [[setTo(blamed, name)]] : [] }
}

/** Those of the Pod template. A Pod also has the ones that admission adds. */
const tolerationsIn = (workload: KubeObject): readonly Toleration[] =>
  jsonListAt(
    workload,
    ...(podTemplatePathOf(workload.kind) ?? []),
    'spec',
    'tolerations',
  ) as unknown as readonly Toleration[]

/** The tolerations of the workload with those for the taints that evicted its Pod. */
function tolerationsToStay({ workload, last: { before, pod } }: Outage): readonly unknown[] {
  const taints = clusterNodes(before).find((node) => keyOf(node) === pod.spec.nodeName)?.spec?.taints ?? []
  const added = taints
    .filter(({ effect }) => effect === 'NoExecute')
    .map(({ key, effect }) => ({ key, operator: 'Exists', effect }))
  const kept = tolerationsIn(workload).filter(({ key }) => !added.some((one) => one.key === key))
  return [...kept, ...added]
}

/** What the kind of the loss points to, beyond the number of replicas. */
function specificCause(outage: Outage): RunCause | undefined {
  const { past, workload, last, losses } = outage
  const { world } = past
  const { containers } = last.pod.spec
  const stopped = containers.find(({ name }) => name === last.container) ?? containers[0]!
  const container = last.container ?? stopped.name
  switch (last.type) {
    case 'node':
      return nodeLossCause(outage)
    case 'eviction':
      return evictionCause(outage)
    case 'scale-down':
      return scaleDownCause(outage)
    case 'taint':
      return causeFrom(
        'evicted-by-taint',
        podField(world, last.pod, 'tolerations'),
        [
          `The Pods of ${kindAndName(workload)} do not tolerate the \`NoExecute\` taint indefinitely, and that kind of eviction ignores every PodDisruptionBudget.`,
          'Add a toleration if the Pods should stay. To move them safely, use `NoSchedule`, and drain the node.',
          `${kindAndName(workload)}的Pod不能一直容忍该\`NoExecute\`污点，而这种驱逐不受PodDisruptionBudget限制。`,
          '如果Pod应当留下，请添加容忍度。要安全地迁移它们，请改用`NoSchedule`并腾空节点。',
        ],
        tolerationsToStay(outage),
      )

    case 'memory':
      return (
        diagnosedCause(world, [last.pod]) ??
        knownCause(
          world,
          { type: 'out-of-memory', container },
          containerField(world, last.pod, stopped, 'resources', 'limits', 'memory'),
        )
      )
    case 'probe':
      return diagnosedCause(world, [last.pod]) ?? symptomCause(past, world, workload, () => ({ type: 'restarted' }))
    case 'pressure':
      return diagnosedCause(world, [last.pod])
    case 'hang':
      return hangCause(past, last.pod, false)
    default:
      if (!losses.some(({ type }) => type === 'rollout')) return undefined
      return (outage.replicas < outage.needed ? scaleDownCause(outage) : undefined) ?? rolloutCause(outage)
  }
}

const UNNOTICED_FAILURE: RunCause = causeFrom('unnoticed-failure', undefined, [
  'A Pod that fails without warning keeps getting requests until Kubernetes notices the failure.',
  'No manifest closes that gap. Let the clients retry, or allow a short outage with `when`, `then` and `within`.',
  'Pod毫无预警地失效后，在Kubernetes发现之前仍会收到请求。',
  '任何清单都无法消除这段间隔。请让客户端重试，或用`when`、`then`和`within`允许短暂的中断。',
])

/** Other Pods could serve, but requests go to one that cannot. */
function misroutedCause({ past, workload, last }: Outage): RunCause | undefined {
  if (servingPods(past.world, [workload]).every((pod) => keyOf(pod) === keyOf(last.pod))) return undefined
  if (last.type === 'rollout' && (workload as Deployment).spec.strategy?.type === 'Recreate') return undefined
  if (last.type === 'node' || last.type === 'crash') return UNNOTICED_FAILURE
  if (!isDeleting(last.pod)) return undefined
  const cause = symptomCause(past, last.before, workload, ({ port }) => ({
    type: 'stopped',
    port,
    mayNeedSidecar: true,
  }))
  return cause?.type === 'sidecar-exits-first' ? likely(cause) : cause
}

/** A Pod has become ready in less time than its program needs to start. */
export function earlyReadinessCause(past: Past): RunCause | undefined {
  const { world } = past
  const ageOf = ({ status }: Pod): Millis =>
    world.now - (instantOf(status?.containerStatuses?.[0]?.state?.running?.startedAt ?? '') ?? 0)
  const [newest] = servingPods(world, past.workloads).toSorted((one, other) => ageOf(one) - ageOf(other))
  if (!newest) return undefined
  return symptomCause(past, world, topWorkloadOf(world, newest), ({ port, container, rule }) => {
    const isUntested = !container.readinessProbe || (container.readinessProbe.exec && rule?.minStartup === undefined)
    // The status has the start in whole seconds, so the Pod may be up to a second younger.
    const isStarting = isUntested && rule?.startup && ageOf(newest) < rule.startup + seconds(1)
    return isStarting && port !== undefined ? { type: 'not-listening', port } : undefined
  })
}

function unmanagedCause({ workload, last }: Outage): RunCause | undefined {
  const title = kindAndName(workload)
  if (workload.kind !== 'Pod' || controllerOf(workload)) return undefined
  if (last.type === 'crash' && last.pod.spec.restartPolicy === 'Never')
    return causeFrom(
      'never-restarted',
      fieldOf(workload, 'spec', 'restartPolicy'),
      [
        `${title} has \`restartPolicy: Never\`, so the kubelet does not restart its container.`,
        'Set `restartPolicy: Always`.',
        `${title}设置了\`restartPolicy: Never\`，因此kubelet不会重启它的容器。`,
        '设置`restartPolicy: Always`。',
      ],
      'Always',
    )
  return causeFrom('unmanaged-pod', fieldOf(workload), [
    `${title} is a single Pod without a controller, so no other Pod takes its place.`,
    'Run it through a Deployment, which replaces lost Pods and can keep several replicas.',
    `${title}是没有控制器的单个Pod，不会有其他Pod接替它。`,
    '改用Deployment运行，它会替换失去的Pod，也能维持多个副本。',
  ])
}

const SHORT_TOLERATION_SECONDS = 30

const UNREACHABLE = { key: UNREACHABLE_TAINT, effect: 'NoExecute' } as const

const toleratesUnreachable = (toleration: Toleration): boolean => tolerates(toleration, UNREACHABLE)

/** One without a key must go too, or the scheduler may put the replacement on the same node. */
const tolerationsToLeave = (workload: KubeObject): readonly Toleration[] => [
  ...tolerationsIn(workload).filter((one) => !toleratesUnreachable(one)),
  { key: UNREACHABLE_TAINT, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: SHORT_TOLERATION_SECONDS },
]

function endlessTolerationCause({ workload, last: { before, pod }, past }: Outage): RunCause | undefined {
  // No toleration makes these replace a Pod on an unreachable node.
  if (['Pod', 'DaemonSet', 'StatefulSet'].includes(workload.kind) || !isOnLostNode(past.world, pod)) return undefined
  const toleration = pod.spec.tolerations?.find(toleratesUnreachable)
  if (!toleration || toleration.tolerationSeconds !== undefined) return undefined
  const title = kindAndName(workload)
  const taint = code(UNREACHABLE_TAINT)
  return causeFrom(
    'slow-failover',
    podField(before, pod, 'tolerations'),
    [
      `A toleration of ${title} matches the taint ${taint} and has no \`tolerationSeconds\`, so a Pod on a failed node is never evicted or replaced.`,
      `Tolerate only the taints that the Pods need, each by its \`key\`, and ${taint} only with \`tolerationSeconds\`.`,
      `${title}的一个容忍度匹配污点${taint}，且没有设置\`tolerationSeconds\`，因此故障节点上的Pod永远不会被驱逐或替换。`,
      `用\`key\`逐个指定Pod需要容忍的污点；容忍${taint}时要设置\`tolerationSeconds\`。`,
    ],
    tolerationsToLeave(workload),
  )
}

function slowFailoverCause({ workload, last, past }: Outage): RunCause | undefined {
  if (last.type !== 'node') return undefined
  // The node may have come back just before the deadline.
  const wasLost = past.writes.some(({ world }) => world.now > last.before.now && isOnLostNode(world, last.pod))
  if (!wasLost && !isOnLostNode(past.world, last.pod)) return undefined
  if (workload.kind === 'StatefulSet')
    return causeFrom('slow-failover', fieldOf(workload), [
      'A StatefulSet never replaces a Pod on a node that does not respond, because that Pod may still be running.',
      'Once the node is known to be off, deleting its Node object releases the Pod.',
      'StatefulSet不会替换无响应节点上的Pod，因为它可能仍在运行。',
      '确认节点已关机后，删除对应的Node对象即可释放该Pod。',
    ])
  const toleration = last.pod.spec.tolerations?.find(toleratesUnreachable)
  if (!toleration?.tolerationSeconds) return undefined
  const time = timeSpan(seconds(toleration.tolerationSeconds))
  return causeFrom(
    'slow-failover',
    podField(last.before, last.pod, 'tolerations'),
    [
      `Kubernetes waits ${time.en} for an unreachable node before it replaces the Pods there.`,
      'A lower `tolerationSeconds` for `node.kubernetes.io/unreachable` shortens the wait. The one for `not-ready` does not apply.',
      `节点不可达时，Kubernetes要等待${zh(time)}才会替换上面的Pod。`,
      '调小`node.kubernetes.io/unreachable`的`tolerationSeconds`可以缩短这段等待，`not-ready`的容忍度在此不起作用。',
    ],
    tolerationsToLeave(workload),
  )
}

/** The Pod is in its preStop sleep and others serve beside it, so its loss has cost no request yet. */
function isStillServing({ world }: Past, { pod, before }: Loss): boolean {
  if (!isDeleting(pod)) return false
  const sleep = Math.min(gracePeriodOf(pod), ...pod.spec.containers.map(preStopSleepSeconds))
  const others = servingPods(world, [topWorkloadOf(before, pod)]).filter((one) => keyOf(one) !== keyOf(pod))
  return world.now - before.now < seconds(sleep) && others.length > 0
}

function lastOutage(past: Past, needed: number, all = lossesIn(past)): Outage | undefined {
  const last = all.at(-1)
  if (!last) return undefined
  const workload = topWorkloadOf(last.before, last.pod)
  const replicas = (workload as Deployment).spec.replicas ?? 1
  const own = all.filter(({ before, pod }) => shortTitle(topWorkloadOf(before, pod)) === shortTitle(workload))
  const lastWhole = own.findLast(({ before }) => servingPods(before, [workload]).length >= replicas) ?? own[0]!
  // The status of a Pod shows a fault only after some time, so the workload can look whole when the next one comes.
  const isAway = ({ pod }: Loss): boolean =>
    !isDeleting(pod) &&
    podsOfWorkloads(past.world, [workload]).some((one) => keyOf(one) === keyOf(pod) && !reportsReady(one))
  const losses = own.filter((loss) => loss.before.now >= lastWhole.before.now || isAway(loss))
  return { past, workload, last, losses, replicas, needed }
}

/** The setting, other than the number of replicas, that has left a workload with fewer Pods than it needs. */
export function excessLossCause(past: Past, needed: number): RunCause | undefined {
  const outage = lastOutage(past, needed)
  return outage && (outage.replicas > needed || ['rollout', 'scale-down'].includes(outage.last.type))
    ? specificCause(outage)
    : undefined
}

export function lossCause(past: Past, breach: Breach, hasDeadline: boolean): RunCause | undefined {
  const losses = lossesIn(past).filter((loss) => breach.type !== 'requests' || !isStillServing(past, loss))
  const outage = lastOutage(past, breach.needed ?? Number(breach.type === 'requests'), losses)
  if (!outage) return undefined
  const { last, workload } = outage
  // A rollout that is late is meant to stop its old Pods.
  if (hasDeadline && outage.needed === 0 && last.type === 'rollout') return undefined
  const isOwnFault = ['hang', 'probe', 'memory', 'pressure', 'taint'].includes(last.type)
  // More replicas would not repair a condition that is not about their number.
  if (breach.type === 'state') return isOwnFault ? specificCause(outage) : undefined
  const cause =
    (breach.type === 'requests' ? misroutedCause(outage) : undefined) ??
    (workload.kind === 'Pod' && !isOwnFault ? undefined : specificCause(outage)) ??
    unmanagedCause(outage) ??
    headroomCause(outage)
  return hasDeadline ? withSlowFailover(outage, cause) : cause
}

function withSlowFailover(outage: Outage, cause: RunCause | undefined): RunCause | undefined {
  const endless = outage.last.type === 'node' && endlessTolerationCause(outage)
  // The other remedies stay, because even a prompt replacement may miss the deadline.
  if (endless) return { ...cause, ...endless }
  const slow = slowFailoverCause(outage)
  if (!cause || !slow) return cause
  // A replacement that may run nowhere else gains nothing from a shorter wait.
  const isPinned = cause.field?.some((key) => ['nodeSelector', 'nodeAffinity', 'nodeName'].includes(String(key)))
  return outage.needed === 0
    ? slow
    : {
        ...cause,
        sentence: isPinned ? paragraph(cause.sentence, slow.sentence) : paragraph(slow.sentence, cause.sentence),
        cure: paragraph(cause.cure, slow.cure),
        edits: [...(cause.edits ?? []), ...(slow.edits ?? [])],
      }
}
