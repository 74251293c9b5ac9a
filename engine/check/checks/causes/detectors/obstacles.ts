/** Finds what keeps a drain or a Pod from getting on, and what a run shows about the number and the placement of Pods. */

import { keyFor, keyOf } from '../../../../api/object.ts'
import { allContainers } from '../../../../api/pod-template.ts'
import { matchesSelector } from '../../../../api/selector.ts'
import type { ConfigMap, Deployment, Pod, Service } from '../../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL, POD_TEMPLATE_HASH_LABEL } from '../../../../api/well-known-names.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { reportsReady, statusCondition } from '../../../../conditions/functions/objects.ts'
import { clusterNodes } from '../../../../diagnosis/lookup/cluster-state.ts'
import { selectedPods } from '../../../../diagnosis/lookup/selected-pods.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { budgetsOf } from '../../../../diagnosis/outages/evictions.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { configuredWebhooks } from '../../../../diagnosis/refusals/webhooks.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { getObject, listObjects } from '../../../../etcd/store.ts'
import { isInvalidReference, parseImage } from '../../../../images/registry/image-reference.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { imageOnDisk } from '../../../../node/runtime/image-store.ts'
import { jsonEquals } from '../../../../std/json-value.ts'
import { counted } from '../../../../std/plural.ts'
import { getSorted } from '../../../../std/sorted.ts'
import { isReadyReplica } from '../../../deploy/monitor/workload.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { appendTo, causeFrom, fieldOf, podField } from '../words/causes.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'
import { faultsOf, podsHitBy, podsOfWorkloads } from '../words/pods.ts'
import { kindAndName, paragraph, say } from '../words/sentences.ts'
import { symptomCause, unspreadCause } from './outages.ts'

function refusedEvictionCause(past: Past, pod: Pod): RunCause | undefined {
  const { world } = past
  const budgets = budgetsOf(world, pod)
  const domain = { type: 'node', name: pod.spec.nodeName!, nodes: [pod.spec.nodeName!] } as const
  const refusal = () =>
    symptomCause(past, world, pod, () => ({ type: 'eviction-refused', pod, domain, message: undefined }))
  if (budgets.length > 1) return refusal()
  const [budget] = budgets
  if (!budget || budget.status?.disruptionsAllowed) return undefined
  if (!reportsReady(pod) && budget.spec.unhealthyPodEvictionPolicy !== 'AlwaysAllow')
    return causeFrom(
      'budget-keeps-unhealthy-pod',
      fieldOf(budget, 'spec', 'unhealthyPodEvictionPolicy'),
      [
        `Too few Pods are healthy for ${kindAndName(budget)}, so it refuses every eviction, even that of a Pod which is not ready.`,
        'Set `unhealthyPodEvictionPolicy: AlwaysAllow` in the budget.',
        `健康的Pod少于${kindAndName(budget)}的要求，因此它拒绝一切驱逐，连未就绪的Pod也不例外。`,
        '在该预算中设置`unhealthyPodEvictionPolicy: AlwaysAllow`。',
      ],
      'AlwaysAllow',
    )
  const cause = diagnosedCause(world, [budget])
  // The explainer of outages knows the remedies for that.
  if (cause?.type === 'budget-allows-no-disruption') return refusal() ?? cause
  const stuck = say(
    `The drain cannot evict ${code(pod.metadata.name)}.`,
    `腾空操作无法驱逐${code(pod.metadata.name)}。`,
  )
  return cause && { ...cause, sentence: paragraph(stuck, cause.sentence) }
}

export function blockedDrainCause(past: Past): RunCause | undefined {
  const { world, workloads } = past
  const cordoned = clusterNodes(world)
    .filter(({ spec }) => spec?.unschedulable)
    .map(keyOf)
  // A drain may have given up, and released its node.
  const drained = faultsOf(past, 'NodeDrain')
    .flatMap((action) => podsHitBy(action, workloads))
    .map(({ metadata }) => metadata.uid)
  for (const pod of podsOfWorkloads(world, workloads).filter(isPodActive)) {
    if (!cordoned.includes(pod.spec.nodeName ?? '') && !drained.includes(pod.metadata.uid)) continue
    const cause = refusedEvictionCause(past, pod)
    if (cause) return cause
  }
  return undefined
}

/** The pull policy is to blame only if the node has the image. */
export function registryCause(past: Past): RunCause | undefined {
  if (faultsOf(past, 'RegistryOutage').length === 0) return undefined
  const write = past.writes.findLast(
    ({ detail }) => detail.type === 'container-waiting' && detail.reason === 'ErrImagePull',
  )
  if (write?.detail.type !== 'container-waiting') return undefined
  const { world, detail } = write
  const pod = write.object as Pod
  const image = parseImage(allContainers(pod).find(({ name }) => name === detail.container)?.image ?? '')
  const machine = getSorted(world.machines, pod.spec.nodeName!)
  if (machine && !isInvalidReference(image) && imageOnDisk(machine.images, image))
    return symptomCause(past, world, pod, () => ({ type: 'crashed-without-registry', pod: keyOf(pod) }))
  return undefined
}

export function overloadedNodeCause({ actions, workloads }: Past): RunCause | undefined {
  const overload = actions.find(({ isOverload }) => isOverload)
  if (!overload) return undefined
  const [pod] = podsHitBy(overload, workloads)
  return causeFrom(
    'node-overloaded',
    pod && podField(overload.before, pod, 'containers', 0, 'resources', 'requests', 'cpu'),
    [
      'The scheduler places Pods by the CPU that they request, and not by what they use, so it puts more on a node than the node can bear.',
      'Raise `resources.requests.cpu`, so that a Pod which would overload a node does not fit on it.',
      '调度器按Pod请求的CPU而不是实际用量来调度，因此节点上的Pod超出了它的承受能力。',
      '调高`resources.requests.cpu`，让会压垮节点的Pod无法调度上去。',
    ],
  )
}

/** The condition reads the node of a Pod, or counts the Pods of a node while all are ready. */
export function unevenPlacementCause(
  { world, workloads, writes }: Past,
  { objects, type, fields }: Breach,
): RunCause | undefined {
  const pods = podsOfWorkloads(world, workloads)
  const [pod] = pods
  const countsNodes = type === 'surplus' && objects.every(({ kind }) => kind === 'Node')
  const countsOnNode =
    type !== 'state' &&
    !countsNodes &&
    pods.every(isReadyReplica) &&
    objects.some((one) => one.kind === 'Node' && reportsReady(one))
  if (!pod || !(countsOnNode || fields?.some(({ field }) => field.at(-1) === 'nodeName'))) return undefined
  const title = kindAndName(topWorkloadOf(world, pod))
  const hadRollout = writes.some(({ detail }) => detail.type === 'pod-terminated' && detail.reason === 'Rollout')
  const constraint = (pod.spec.topologySpreadConstraints ?? []).findIndex(({ matchLabelKeys }) => !matchLabelKeys)
  if (hadRollout && constraint >= 0)
    return causeFrom(
      'spread-counts-old-pods',
      podField(world, pod, 'topologySpreadConstraints', constraint, 'matchLabelKeys'),
      [
        `During a rollout, the spread constraint of ${title} counts old and new Pods together. Once the old ones are gone, the new ones are uneven, and nothing moves them.`,
        'Add `matchLabelKeys: [pod-template-hash]` to the constraint, so that each version is spread by itself.',
        `滚动更新期间，${title}的分布约束把新旧Pod一起计数。旧Pod消失后，新Pod的分布不均匀，也不会再被移动。`,
        '为约束添加`matchLabelKeys: [pod-template-hash]`，让每个版本单独分布。',
      ],
      [POD_TEMPLATE_HASH_LABEL],
    )
  const blamed = podField(world, pod, 'topologySpreadConstraints')
  const cause = causeFrom('uneven-placement', blamed, [
    `The placement rules of ${title} allow this distribution over the nodes, and the scheduler never moves a running Pod.`,
    'State the placement in the manifest: with `topologySpreadConstraints`, an affinity, or a DaemonSet whose tolerations cover every node.',
    `${title}的调度规则允许这样的分布，而调度器从不移动正在运行的Pod。`,
    '在清单中写明分布要求：使用`topologySpreadConstraints`、亲和性，或能容忍所有节点污点的DaemonSet。',
  ])
  const domain = { type: 'node', name: pod.spec.nodeName ?? '' } as const
  // The remedies are those that spread Pods.
  return { ...unspreadCause(world, pod, { replicas: pods.length, domain }), ...cause }
}

/** The manifest itself asks for another number of Pods than the condition allows. */
export function replicaCountCause(
  { world, workloads }: Past,
  { needed, type, objects, fields }: Breach,
): RunCause | undefined {
  // Pods whose fields conflict, such as two on one node, are not too many.
  if (type === 'surplus' && fields?.length) return undefined
  const [pod] = podsOfWorkloads(world, workloads)
  const workload = (pod ? topWorkloadOf(world, pod) : workloads[0]) as Deployment | undefined
  const replicas = workload?.spec?.replicas
  if (replicas === undefined || workloads.length > 1 || objects[0]?.kind !== 'Pod') return undefined
  if (type === 'surplus' ? replicas < objects.length : replicas >= (needed ?? 0)) return undefined
  const cause = causeFrom('replica-count', fieldOf(workload!, 'spec', 'replicas'), [
    `${kindAndName(workload!)} asks for ${counted(replicas, 'replica')}.`,
    `${needed ? 'Raise' : 'Lower'} \`replicas\`, or the limits of the autoscaler if there is one.`,
    `${kindAndName(workload!)}要求的副本数是${replicas}。`,
    `${needed ? '调大' : '调小'}\`replicas\`；如果有自动扩缩器，则调整它的上下限。`,
  ])
  return { ...cause, enoughReplicas: needed }
}

/** The Pods that would serve a webhook are refused, because that webhook does not answer. */
export function webhookDeadlockCause(past: Past): RunCause | undefined {
  const store = storeOf(past.world)
  for (const { configuration, index, webhook } of configuredWebhooks(store)) {
    const { namespace, name = '' } = webhook.clientConfig.service ?? {}
    const matchLabels = (getObject(store, 'services', keyFor(namespace, name)) as Service | undefined)?.spec.selector
    const server =
      matchLabels &&
      listObjects(store, 'replicasets.apps', namespace).find(({ metadata }) =>
        matchesSelector({ matchLabels }, metadata.labels),
      )
    const cause = server && symptomCause(past, past.world, server, () => ({ type: 'not-replaced' }))
    if (cause?.outage?.cause.type !== 'webhook-unavailable' || cause.outage.cause.webhook !== webhook.name) continue
    const deadlock = say(
      'Those Pods serve that webhook, so it never comes back.',
      '这些Pod正是该Webhook的后端，因此它永远无法恢复。',
    )
    const exemption = { key: NAMESPACE_NAME_LABEL, operator: 'NotIn', values: [namespace] }
    const edit = appendTo(
      storedObject(store, configuration)!,
      ['webhooks', index, 'namespaceSelector', 'matchExpressions'],
      exemption,
    )
    return { ...cause, sentence: paragraph(cause.sentence, deadlock), edits: [[edit]] }
  }
  return undefined
}

/** The condition is about the server of a webhook, and about a Pod that was admitted while that server was away. */
export function skippedWebhookCause({ writes, workloads }: Past, { objects }: Breach): RunCause | undefined {
  const created = writes.findLast(({ object, detail }) => object.kind === 'Pod' && detail.type === 'created')
  if (!created || !objects.some(({ metadata }) => metadata.uid === created.object.metadata.uid)) return undefined
  const { world, object: pod } = created
  for (const { configuration, index, webhook } of configuredWebhooks(storeOf(world))) {
    const { namespace, name = '' } = webhook.clientConfig.service ?? {}
    const service = getObject(storeOf(world), 'services', keyFor(namespace, name)) as Service | undefined
    const servers = service ? selectedPods(world, service) : []
    const isConcerned = podsOfWorkloads(world, workloads).some((one) => servers.includes(one))
    if (
      !isConcerned ||
      servers.some((one) => reportsReady(one) && isPodActive(one)) ||
      servers.some((one) => keyOf(one) === keyOf(pod))
    )
      continue
    const isIgnored = webhook.failurePolicy === 'Ignore'
    const hook = code(webhook.name)
    const admitted = code(pod.metadata.name)
    const field = ['webhooks', index, ...(isIgnored ? ['failurePolicy'] : [])]
    const cause = causeFrom('request-not-guarded', { object: configuration, field }, [
      `${admitted} was created without the approval of the webhook ${hook}, ${isIgnored ? 'which is down and has `failurePolicy: Ignore`' : 'whose rules, selectors or conditions leave it out'}.`,
      'Let the webhook match the creation of these Pods, with `failurePolicy: Fail`.',
      `${admitted}未经Webhook ${hook}批准就被创建了，因为${isIgnored ? '该Webhook不可用，且设置了`failurePolicy: Ignore`' : '该Webhook的规则、选择算符或条件没有包含它'}。`,
      '让该Webhook匹配这些Pod的创建请求，并设置`failurePolicy: Fail`。',
    ])
    return { ...cause, effect: say('does not check the new Pod', '没有检查新的Pod') }
  }
  return undefined
}

/** A Pod that is not ready reads a ConfigMap whose data was changed under the same name. */
export function changedConfigCause({ start, world, workloads }: Past): RunCause | undefined {
  for (const pod of podsOfWorkloads(world, workloads).filter((one) => isPodActive(one) && !reportsReady(one))) {
    const configMapIn = (state: World, name: string) =>
      getObject(storeOf(state), 'configmaps', keyFor(pod.metadata.namespace, name)) as ConfigMap | undefined
    const dataIn = (state: World, name: string) => configMapIn(state, name)?.data
    const sources = [
      ...(pod.spec.volumes ?? []).map(({ configMap }) => configMap),
      ...pod.spec.containers.flatMap(({ env = [], envFrom = [] }) => [
        ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef),
        ...envFrom.map(({ configMapRef }) => configMapRef),
      ]),
    ]
    const name = sources
      .flatMap((source) => source?.name ?? [])
      .find((one) => dataIn(start, one) && dataIn(world, one) && !jsonEquals(dataIn(start, one), dataIn(world, one)))
    const failure = name && diagnosedCause(world, [pod])
    if (!failure) continue
    const cause = causeFrom('config-changed-in-place', fieldOf(configMapIn(world, name)!, 'data'), [
      `ConfigMap ${code(name)} was changed in place, so every Pod that starts afterwards gets the new content, and the old one is gone.`,
      'Correct the new content, or adapt the Pods to it. Give each version of the ConfigMap its own name, as the hash suffix of kustomize does. A bad version then only stalls a rollout.',
      `ConfigMap ${code(name)}被原地修改，之后启动的每个Pod都会读到新内容，旧内容已不存在。`,
      '修正新内容，或让Pod与之匹配。让ConfigMap的每个版本使用不同的名字，例如使用kustomize的哈希后缀。这样错误的版本只会让滚动更新停住。',
    ])
    return { ...cause, sentence: paragraph(cause.sentence, failure.sentence) }
  }
  return undefined
}

/** Nothing is stuck: a new Pod is still starting at the deadline. */
export function slowStartCause({ world, workloads }: Past): RunCause | undefined {
  const pod = podsOfWorkloads(world, workloads).find(
    (one) => isPodActive(one) && one.spec.nodeName && !reportsReady(one),
  )
  if (!pod) return undefined
  const title = kindAndName(topWorkloadOf(world, pod))
  return causeFrom('slow-start', fieldOf(topWorkloadOf(world, pod)), [
    `The new Pods of ${title} need longer to become ready than the deadline allows.`,
    'Start more of them at once, shorten their start-up, or allow more time with `within`.',
    `${title}的新Pod就绪所需的时间超过了期限。`,
    '同时启动更多Pod，缩短启动时间，或用`within`放宽期限。',
  ])
}

export function newPodCause({ objects: [pod], fields, type }: Breach): RunCause | undefined {
  const isNew = pod?.kind === 'Pod' && (pod as Pod).status?.phase === 'Pending' && !statusCondition(pod, 'PodScheduled')
  if (!isNew || (type !== 'shortage' && fields?.[0]?.field[0] !== 'status')) return undefined
  return causeFrom('no-time-to-start', undefined, [
    `${kindAndName(pod)} has only just been created, and every Pod begins in the phase \`Pending\`.`,
    'Require only a minimum number of ready Pods, or allow time to start with `when`, `then` and `within`.',
    `${kindAndName(pod)}刚刚创建，而每个Pod最初都处于\`Pending\`阶段。`,
    '只要求最少的就绪Pod数，或用`when`、`then`和`within`留出启动时间。',
  ])
}
