/** The texts of the causes for which a workload does not get its new Pods. */

import type { MaxUnavailable, SchedulingObstacle } from '../causes.ts'
import { its, type OutageText, outageTexts } from './outage-text.ts'
import { maxUnavailableText } from './redundancy.ts'

const NO_SURGE_FIX = 'Set `maxUnavailable: 1` in `spec.strategy.rollingUpdate`, so that an old Pod makes room first'
const CHINESE_NO_SURGE_FIX = '设置`maxUnavailable: 1`，让旧Pod先让出位置；或者'

const oldPodsStay = (surge: MaxUnavailable | undefined): string =>
  surge ? `, and no old Pod is removed first because \`maxUnavailable\` ${maxUnavailableText(surge)}` : ''

const GATE_NOTE = '(which `kubefold risks --base` may count as a new risk)'

/** These are all clauses. */
const OBSTACLE_TEXTS: Readonly<Record<SchedulingObstacle, OutageText>> = {
  'anti-affinity': {
    reason: 'the required `podAntiAffinity` leaves no node for it',
    fix: `make the anti-affinity preferred ${GATE_NOTE}, or add a node`,
    chinese: ['强制的`podAntiAffinity`排除了所有节点', '把反亲和性改为偏好，或添加节点'],
  },
  'host-port': {
    reason: 'its `hostPort` is in use on every node',
    fix: 'remove the `hostPort`, or add a node',
    chinese: ['它的`hostPort`在每个节点上都已被占用', '去掉`hostPort`，或添加节点'],
  },
  'topology-spread': {
    reason: 'no available node satisfies its `topologySpreadConstraints`',
    fix: `use \`whenUnsatisfiable: ScheduleAnyway\` ${GATE_NOTE}, or \`nodeTaintsPolicy: Honor\``,
    chinese: ['没有可用节点满足它的`topologySpreadConstraints`', '使用`ScheduleAnyway`或`nodeTaintsPolicy: Honor`'],
  },
  'volume-affinity': {
    reason: 'no available node can reach its PersistentVolume',
    fix: 'use storage that more nodes can reach',
    chinese: ['没有可用节点能访问它的PersistentVolume', '使用更多节点都能访问的存储'],
  },
  capacity: {
    reason: 'no node has room for its resource requests',
    fix: 'lower the requests, add nodes, or let a node pool grow earlier or further',
    chinese: ['没有节点容纳得下它的资源请求', '降低资源请求、添加节点，或让节点池更早、更多地扩容'],
  },
  other: {
    reason: 'no available node accepts it',
    fix: 'keep a node available that it may run on, or relax its scheduling constraints',
    chinese: ['没有可用节点接受它', '保留一个能运行它的节点，或放宽它的调度约束'],
  },
}

const CHINESE_REQUESTS = { creation: '创建', binding: '绑定', eviction: '驱逐' }

const ADMISSION_POLICIES: ReadonlyMap<string | undefined, string> = new Map([
  ['resource-quota', 'ResourceQuota'],
  ['limit-range', 'LimitRange'],
  ['pod-security', 'Pod Security Standard'],
])

export const REPLACEMENT_TEXTS = outageTexts({
  'quota-exceeded': ({ quota, surge }, { workload, of, quote }) => ({
    reason: `ResourceQuota ${quote(quota)} has no room for ${surge ? 'the surge Pod (`maxSurge`)' : 'a new Pod'}${of}`,
    result: oldPodsStay(surge),
    fix: surge
      ? `${NO_SURGE_FIX}, or raise the quota by one Pod's worth.`
      : 'Set requests and limits that fit the quota, or raise the quota.',
    chinese: [
      `ResourceQuota ${quote(quota)}容纳不下${workload}的新Pod。`,
      surge ? `${CHINESE_NO_SURGE_FIX}提高配额。` : '提高配额，或降低Pod的资源请求。',
    ],
  }),
  'exclusive-volume'(
    { claim, isMultiAttach, accessMode = isMultiAttach ? 'ReadWriteOnce' : 'ReadWriteOncePod', isRollout },
    { workload, of, quote },
  ) {
    const volume = claim && `PersistentVolumeClaim ${quote(claim)}`
    const blocked = isMultiAttach
      ? `a new Pod${of} on another node cannot attach it (Multi-Attach error)`
      : `the new Pod${of} cannot be scheduled`
    const holder = isRollout
      ? 'the old Pod runs, and the old Pod runs until the new one is ready'
      : 'another Pod uses it'
    return {
      reason: `${volume ?? 'a volume'} is ${accessMode}, so ${blocked} while ${holder}`,
      fix: isRollout
        ? 'Set `strategy: {type: Recreate}` and accept a short downtime, or use a ReadWriteMany volume or a StatefulSet.'
        : 'Run several replicas with a claim each, or use a ReadWriteMany volume.',
      chinese: [
        `${volume ?? '一个卷'}的访问模式是${accessMode}，另一个Pod还在使用它，因此${workload}的新Pod无法启动。`,
        `${isRollout ? '改用`Recreate`策略并接受短暂停机' : '让每个副本使用自己的卷'}，或使用ReadWriteMany卷。`,
      ],
    }
  },
  'unschedulable-pod'({ obstacle, surge }, { workload, of }) {
    const { reason, fix, chinese } = OBSTACLE_TEXTS[obstacle]
    return {
      reason: `${surge ? 'the' : 'a'} new Pod${of} stays Pending because ${reason}`,
      result: oldPodsStay(surge),
      fix: surge ? `${NO_SURGE_FIX}; or ${fix}.` : `To let ${of ? `the new Pod${of}` : 'it'} start, ${fix}.`,
      chinese: [
        `${workload}的新Pod一直处于Pending，因为${chinese[0]}。`,
        `${surge ? CHINESE_NO_SURGE_FIX : ''}${chinese[1]}。`,
      ],
    }
  },
  'webhook-unavailable': ({ webhook, request }, { workload, of, quote }) => ({
    reason: `the API server rejects the ${request} of ${its('Pods', of)}, because webhook ${quote(webhook)} is unreachable and its \`failurePolicy\` is Fail`,
    fix: "Exempt the webhook's own Pods with a `namespaceSelector` or an `objectSelector`, and run it with several replicas on different nodes. Or set `failurePolicy: Ignore`.",
    chinese: [
      `Webhook ${quote(webhook)}无法访问，而它的\`failurePolicy\`是\`Fail\`，因此API服务器拒绝${CHINESE_REQUESTS[request]}${workload}的Pod。`,
      '用`namespaceSelector`或`objectSelector`排除Webhook自己的Pod，并在不同节点上运行它的多个副本。也可以设置`failurePolicy: Ignore`。',
    ],
  }),
  'pods-refused'({ fault }, { workload, of }) {
    const policy = ADMISSION_POLICIES.get(fault)
    return {
      reason: `the API server refuses ${its('new Pods', of)}`,
      fix: `Make the Pods of ${workload} ${policy ? `satisfy the ${policy} of their namespace` : 'pass admission'}.`,
      chinese: [`API服务器拒绝了${workload}的新Pod。`, `让这些Pod满足${policy ?? '准入控制'}的要求。`],
    }
  },
  preempted: (_, { workload, of }) => ({
    reason: `the nodes are full, so Pods of a higher priority preempt ${its('Pods', of)}`,
    fix: `Give ${workload} a priority at least as high as that of the Pods that preempted it, or add nodes.`,
    chinese: [
      `节点已满，而${workload}的优先级低于新Pod，因此被调度器抢占。`,
      `用\`priorityClassName\`提高${workload}的优先级，或增加容量。`,
    ],
  }),
  'image-not-pulled': ({ downRegistry }, { workload, of, titled }) => ({
    reason: `${its('Pods', of)} cannot pull their image${downRegistry ? ` while ${titled(downRegistry)} is down` : ''}`,
    fix: downRegistry
      ? `Pull the images of ${workload} from a registry that stays available when ${titled(downRegistry)} is down, such as a mirror. With \`imagePullPolicy: IfNotPresent\`, only nodes that already have them can do without it.`
      : `Check the image names of ${workload}, and keep its images on the nodes or in a registry mirror.`,
    chinese: [
      `${downRegistry ? `${titled(downRegistry)}不可用时，` : ''}${workload}的Pod无法拉取镜像。`,
      `${downRegistry ? '' : '检查镜像名称，并'}把镜像保存在节点上或备用的镜像仓库中。`,
    ],
  }),
  'replacements-not-ready': (_, { workload, of }) => ({
    reason: `${its('first Pods', of)} became ready, but their replacements do not`,
    fix: 'Check what a new Pod needs that only the first Pods found.',
    chinese: [`${workload}最初的Pod就绪了，替代它们的Pod却没有。`, '检查新Pod缺少了哪些最初的Pod具备的条件。'],
  }),
})
