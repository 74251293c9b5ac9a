/**
 * Reads the nodes of a real cluster, and adds up the requests and host ports of its Pods, one page at a time. Nothing else of a Pod is kept, so the
 * memory grows with the nodes and with the workloads of the checked namespaces, and not with the Pods.
 */

import type { KubeObject } from '../../engine/api/object.ts'
import { addAmounts } from '../../engine/api/quantity-strings.ts'
import type { Node, Pod, ResourceQuota } from '../../engine/api/types.generated.ts'
import { POD_TEMPLATE_HASH_LABEL } from '../../engine/api/well-known-names.ts'
import type { ObjectName } from '../../engine/check/model/applications/cluster-listing.ts'
import type {
  ClusterSnapshot,
  HeldHostPort,
  RequestedAmounts,
  SnapshotNode,
  UnreadItem,
  WorkloadUsage,
} from '../../engine/check/model/applications/cluster-snapshot.ts'
import { isPodTerminal } from '../../engine/kinds/core/pod/pod-state.ts'
import { matchesQuotaScopes, usageOf } from '../../engine/kinds/core/resourcequota/usage.ts'
import { hostPorts } from '../../engine/scheduler/cache/pod-usage.ts'
import { podRequests } from '../../engine/scheduler/pod-requests.ts'
import { parseResourceList } from '../../engine/scheduler/resources.ts'
import { compareText } from '../../engine/std/json-value.ts'
import { hasOwn } from '../../engine/std/own.ts'
import { type ClusterReader, type Failure, readFailureOf, readPages } from './reader.ts'
import type { Discovery } from './resources.ts'

/** By priority, and then by resource. */
type RequestTotals = Map<number, Map<string, number>>

interface WorkloadTotals extends Required<ObjectName> {
  readonly onNodes: Map<string, RequestTotals>
  readonly inQuotas: Map<string, Map<string, string>>
}

interface PodTotals {
  readonly onNodes: Map<string, RequestTotals>
  readonly workloads: Map<string, WorkloadTotals>
  /** By node, and then by the port with its address and protocol. */
  readonly hostPorts: Map<string, Map<string, HeldHostPort>>
}

const noPods = (): PodTotals => ({ onNodes: new Map(), workloads: new Map(), hostPorts: new Map() })

function entryOf<Key, Value>(map: Map<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  if (!map.has(key)) map.set(key, create())
  return map.get(key)!
}

function addRequests(onNodes: Map<string, RequestTotals>, pod: Pod): void {
  const { nodeName, priority = 0 } = pod.spec
  if (!nodeName) return
  const onNode = entryOf(onNodes, nodeName, () => new Map())
  const totals = entryOf(onNode, priority, () => new Map())
  for (const [resource, amount] of Object.entries({ ...podRequests(pod).requests, pods: 1 }))
    totals.set(resource, (totals.get(resource) ?? 0) + amount)
}

/** The ReplicaSet of a Deployment is named after it and the hash of its template. */
function workloadOf({ metadata }: Pod): Required<ObjectName> {
  const { namespace = '', name = '', labels, ownerReferences } = metadata
  const owner = ownerReferences?.find(({ controller }) => controller)
  if (!owner) return { kind: 'Pod', namespace, name }
  const suffix = `-${labels?.[POD_TEMPLATE_HASH_LABEL]}`
  const isOfDeployment = owner.kind === 'ReplicaSet' && owner.name.endsWith(suffix)
  return isOfDeployment
    ? { kind: 'Deployment', namespace, name: owner.name.slice(0, -suffix.length) }
    : { kind: owner.kind, namespace, name: owner.name }
}

/** A Pod that is terminating, or that runs a Job, gives its ports back by itself. */
function addHostPorts(totals: PodTotals, pod: Pod): void {
  const { nodeName, priority = 0 } = pod.spec
  const workload = workloadOf(pod)
  if (!nodeName || pod.metadata.deletionTimestamp || workload.kind === 'Job') return
  for (const held of hostPorts(pod)) {
    const onNode = entryOf(totals.hostPorts, nodeName, () => new Map())
    onNode.set(`${held.port} ${held.protocol} ${held.ip}`, { ...held, priority, workload })
  }
}

function addToWorkload({ workloads }: PodTotals, pod: Pod, quotas: readonly ResourceQuota[]): void {
  const owner = workloadOf(pod)
  const totals = entryOf(workloads, `${owner.namespace}/${owner.name} ${owner.kind}`, () => ({
    ...owner,
    onNodes: new Map(),
    inQuotas: new Map(),
  }))
  addRequests(totals.onNodes, pod)
  for (const quota of quotas) {
    if (quota.metadata.namespace !== owner.namespace || !matchesQuotaScopes(quota, 'pods', pod as KubeObject)) continue
    const used = entryOf(totals.inQuotas, quota.metadata.name!, () => new Map())
    for (const [name, amount] of Object.entries(usageOf('pods', pod as KubeObject, Date.now())))
      if (hasOwn(quota.spec?.hard ?? {}, name)) used.set(name, addAmounts(used.get(name) ?? '0', amount))
  }
}

const sortedEntries = <Value>(map: ReadonlyMap<string, Value>): readonly (readonly [string, Value])[] =>
  [...map].sort(([one], [other]) => compareText(one, other))

const requestedOf = (totals: RequestTotals = new Map()): readonly RequestedAmounts[] =>
  [...totals]
    .sort(([one], [other]) => one - other)
    .map(([priority, requests]) => ({ priority, requests: Object.fromEntries(sortedEntries(requests)) }))

const usageOfWorkload = ({ onNodes, inQuotas, ...name }: WorkloadTotals): WorkloadUsage => ({
  ...name,
  onNodes: sortedEntries(onNodes).flatMap(([node, totals]) => requestedOf(totals).map((one) => ({ node, ...one }))),
  inQuotas: Object.fromEntries([...inQuotas].map(([quota, used]) => [quota, Object.fromEntries(used)])),
})

function nodeOf({ metadata, spec, status }: Node): Omit<SnapshotNode, 'requested'> {
  const isReady = status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True') === true
  const taints = (spec?.taints ?? []).map(({ key, value, effect }) => ({ key, ...(value && { value }), effect }))
  return {
    name: metadata.name!,
    labels: metadata.labels ?? {},
    taints,
    allocatable: parseResourceList(status?.allocatable),
    acceptsPods: isReady && !spec?.unschedulable,
  }
}

export interface UsageRequest {
  readonly reader: ClusterReader
  readonly discovery: Discovery
  /** The namespaces whose workloads are recorded one by one. */
  readonly namespaces: readonly string[]
  readonly quotas: readonly ResourceQuota[]
  readonly onPods: (count: number) => void
}

const UNFINISHED_PODS = 'status.phase!=Succeeded,status.phase!=Failed'

type Usage = Pick<ClusterSnapshot, 'nodes' | 'workloads' | 'countedNamespaces' | 'unread'>

const unreadList = (kind: string, failure: Failure | undefined, namespace?: string): readonly UnreadItem[] =>
  failure ? [{ kind, ...(namespace && { namespace }), failure: readFailureOf(failure) }] : []

function addPods(totals: PodTotals, items: readonly unknown[], { namespaces, quotas, onPods }: UsageRequest): void {
  const pods = (items as readonly Pod[]).filter((pod) => !isPodTerminal(pod))
  for (const pod of pods) {
    addRequests(totals.onNodes, pod)
    addHostPorts(totals, pod)
    if (namespaces.includes(pod.metadata.namespace ?? '')) addToWorkload(totals, pod, quotas)
  }
  onPods(pods.length)
}

/** The Pods of the whole cluster are too many to hold. If they cannot be listed, those of the checked namespaces still count. */
async function readPods(request: UsageRequest): Promise<PodTotals & Pick<Usage, 'countedNamespaces' | 'unread'>> {
  const { reader, discovery, namespaces } = request
  const resource = discovery.find('Pod', '')!
  const all = noPods()
  const onPage = (items: readonly unknown[]): boolean => {
    addPods(all, items, request)
    return true
  }
  const failure = await readPages(reader.client, { resource, fieldSelector: UNFINISHED_PODS, onPage })
  if (!failure) return { ...all, countedNamespaces: namespaces, unread: [] }
  const some = noPods()
  const lists = await Promise.all(namespaces.map((namespace) => reader.read({ resource, namespace })))
  for (const { items } of lists) addPods(some, items, request)
  return {
    ...some,
    countedNamespaces: namespaces.filter((_namespace, index) => !lists[index]!.failure),
    unread: [
      ...unreadList('Pod', failure),
      ...lists.flatMap((list, index) => unreadList('Pod', list.failure, namespaces[index])),
    ],
  }
}

export async function readUsage(request: UsageRequest): Promise<Usage> {
  const [{ items, failure }, pods] = await Promise.all([
    request.reader.read({ resource: request.discovery.find('Node', '')! }),
    readPods(request),
  ])
  const nodes = failure ? [] : (items as readonly unknown[] as readonly Node[]).map(nodeOf)
  const withPods = (node: Omit<SnapshotNode, 'requested'>): SnapshotNode => ({
    ...node,
    requested: requestedOf(pods.onNodes.get(node.name)),
    hostPorts: sortedEntries(pods.hostPorts.get(node.name) ?? new Map<string, HeldHostPort>()).map(([, held]) => held),
  })
  return {
    nodes: nodes.map(withPods),
    workloads: sortedEntries(pods.workloads).map(([, totals]) => usageOfWorkload(totals)),
    countedNamespaces: pods.countedNamespaces,
    unread: [...unreadList('Node', failure), ...pods.unread],
  }
}
