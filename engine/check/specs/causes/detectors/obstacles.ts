/** Finds what keeps a drain, a Pod or a Job from getting on, and what a run shows about the order and the placement of Pods. */

import { controllerOf, type KubeObject, keyFor, keyOf } from '../../../../api/object.ts'
import { podTemplatePathOf } from '../../../../api/pod-template.ts'
import { matchesSelector } from '../../../../api/selector.ts'
import type { ConfigMap, CronJob, Deployment, Job, Service } from '../../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL, POD_TEMPLATE_HASH_LABEL } from '../../../../api/well-known-names.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { reportsReady, statusCondition } from '../../../../conditions/functions/objects.ts'
import { clusterNodes } from '../../../../diagnosis/lookup/cluster-state.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { budgetsOf } from '../../../../diagnosis/outages/evictions.ts'
import { configuredWebhooks } from '../../../../diagnosis/refusals/webhooks.ts'
import { parseWebhookFailure } from '../../../../diagnosis/reports/symptoms.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { getObject, listObjects } from '../../../../etcd/store.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { jsonEquals } from '../../../../std/json-value.ts'
import { counted } from '../../../../std/plural.ts'
import { isReadyReplica } from '../../../deploy/monitor/workload.ts'
import type { RunCause } from '../../../model/run-cause.ts'
import { causeFrom, fieldOf, jobField, podField } from '../words/causes.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsHitBy, podsOfWorkloads } from '../words/pods.ts'
import { kindAndName, objectList, paragraph, say, subjectFor, zh } from '../words/sentences.ts'
import { symptomCause } from './outages.ts'

export function blockedDrainCause({ world, workloads, actions }: Past): RunCause | undefined {
  const cordoned = clusterNodes(world)
    .filter(({ spec }) => spec?.unschedulable)
    .map(keyOf)
  // A drain may have given up, and released its node.
  const drained = actions
    .filter(({ step }) => 'fault' in step && step.fault === 'NodeDrain')
    .flatMap((action) => podsHitBy(action, workloads))
    .map(({ metadata }) => metadata.uid)
  for (const pod of podsOfWorkloads(world, workloads).filter(isPodActive)) {
    if (!cordoned.includes(pod.spec.nodeName ?? '') && !drained.includes(pod.metadata.uid)) continue
    const budgets = budgetsOf(world, pod)
    if (budgets.length > 1)
      return causeFrom('overlapping-budgets', fieldOf(budgets.at(-1)!, 'spec', 'selector'), [
        `The PodDisruptionBudgets ${objectList(budgets).en} select the same Pod, and Kubernetes never evicts a Pod that has more than one.`,
        'Delete a budget, or narrow its selector, so that each Pod has only one.',
        `PodDisruptionBudget ${zh(objectList(budgets))}选中了同一个Pod，而Kubernetes不会驱逐受多个预算约束的Pod。`,
        '删除多余的预算或收窄其选择算符，让每个Pod只对应一个预算。',
      ])
    const [budget] = budgets
    if (!budget || budget.status?.disruptionsAllowed) continue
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
    const stuck = say(
      `The drain cannot evict ${code(pod.metadata.name)}.`,
      `腾空操作无法驱逐${code(pod.metadata.name)}。`,
    )
    if (cause) return { ...cause, sentence: paragraph(stuck, cause.sentence) }
  }
  return undefined
}

export function registryCause(past: Past): RunCause | undefined {
  const { writes, actions } = past
  if (!actions.some(({ step }) => 'fault' in step && step.fault === 'RegistryOutage')) return undefined
  const write = writes.findLast(({ detail }) => detail.type === 'container-waiting' && detail.reason === 'ErrImagePull')
  return (
    write &&
    symptomCause(past, write.world, write.object, () => ({
      type: 'crashed-without-registry',
      pod: keyOf(write.object),
    }))
  )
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

const FURTHER_ATTEMPTS = 3

/** A Job has given up after a fault hit one of its Pods. */
export function exhaustedJobCause({ world, workloads, actions }: Past): RunCause | undefined {
  const owners = actions.flatMap((action) => podsHitBy(action, workloads)).map((pod) => controllerOf(pod)?.uid)
  const job = (listObjects(storeOf(world), 'jobs.batch') as readonly Job[]).find(
    ({ metadata, status }) =>
      owners.includes(metadata.uid) && status?.conditions?.some(({ reason }) => reason === 'BackoffLimitExceeded'),
  )
  if (!job) return undefined
  const setting = `backoffLimit: ${job.spec.backoffLimit}`
  return causeFrom(
    'job-failed',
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

/** The condition counts the Pods of a node, and all Pods are ready. */
export function unevenPlacementCause(
  { world, workloads, writes }: Past,
  { objects, type }: Breach,
): RunCause | undefined {
  const pods = podsOfWorkloads(world, workloads)
  const [pod] = pods
  if (
    type === 'state' ||
    !pod ||
    !pods.every(isReadyReplica) ||
    !objects.some((one) => one.kind === 'Node' && reportsReady(one))
  )
    return undefined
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
  return causeFrom('uneven-placement', podField(world, pod, 'topologySpreadConstraints'), [
    `The placement rules of ${title} allow this distribution over the nodes, and the scheduler never moves a running Pod.`,
    'State the placement in the manifest: with `topologySpreadConstraints`, an affinity, or a DaemonSet whose tolerations cover every node.',
    `${title}的调度规则允许这样的分布，而调度器从不移动正在运行的Pod。`,
    '在清单中写明分布要求：使用`topologySpreadConstraints`、亲和性，或能容忍所有节点污点的DaemonSet。',
  ])
}

/** The manifest itself asks for another number of Pods than the condition allows. */
export function replicaCountCause({ world, workloads }: Past, { needed, type, objects }: Breach): RunCause | undefined {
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

/** The Pods that would serve a webhook are refused, because that webhook does not answer. */
export function webhookDeadlockCause({ world, writes }: Past): RunCause | undefined {
  if (!writes.some(({ detail }) => detail.type === 'pods-refused')) return undefined
  const store = storeOf(world)
  const stuck = configuredWebhooks(store).find(
    ({
      webhook: {
        name,
        clientConfig: { service },
      },
    }) => {
      const matchLabels =
        service &&
        (getObject(store, 'services', keyFor(service.namespace, service.name)) as Service | undefined)?.spec.selector
      const sets = matchLabels
        ? listObjects(store, 'replicasets.apps', service.namespace).filter(({ metadata }) =>
            matchesSelector({ matchLabels }, metadata.labels),
          )
        : []
      return sets.some(
        (set) => parseWebhookFailure(statusCondition(set, 'ReplicaFailure')?.message ?? '')?.webhook === name,
      )
    },
  )
  if (!stuck) return undefined
  const name = code(stuck.webhook.name)
  const { clientConfig, namespaceSelector } = stuck.webhook
  const exemption = { key: NAMESPACE_NAME_LABEL, operator: 'NotIn', values: [clientConfig.service!.namespace] }
  const namespace = code(clientConfig.service!.namespace)
  return causeFrom(
    'webhook-blocks-itself',
    { object: stuck.configuration, field: ['webhooks', stuck.index, 'namespaceSelector'] },
    [
      `The admission webhook ${name} must approve new Pods, and its own Pod is gone. It would have to approve its own replacement too, so it never comes back.`,
      `Exempt the Pods of the webhook from it, for example with a \`namespaceSelector\` that leaves out ${namespace}.`,
      `新Pod必须经过准入Webhook ${name}的批准，而它自己的Pod已经不在了。替代它的Pod同样需要它批准，因此它永远无法恢复。`,
      `让该Webhook不检查自己的Pod，例如用\`namespaceSelector\`排除${namespace}。`,
    ],
    { ...namespaceSelector, matchExpressions: [...(namespaceSelector?.matchExpressions ?? []), exemption] },
  )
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
