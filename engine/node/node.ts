/**
 * Kubelet startup and Node registration. The kubelet creates its Node and Lease, starts the Pod network once it has a
 * Pod CIDR, and reports Ready. After that it updates the status only on changes.
 *
 * Upstream: pkg/kubelet/kubelet_node_status.go, flannel-io/flannel
 */

import type { Draft, KubeObject } from '../api/object.ts'
import type { Node, Pod, PodStatus } from '../api/types.generated.ts'
import type { Foreseen } from '../apiserver/request.ts'
import type { ClientFact } from '../client/component.ts'
import type { Ask, Change } from '../client/controller.ts'
import { isPodTerminal } from '../kinds/core/pod/pod-state.ts'
import { visitSorted } from '../std/sorted.ts'
import { type Millis, microTimestamp, seconds, timestamp } from '../std/time.ts'
import { LEASE_SECONDS, leaseRenewTime } from './heartbeat.ts'
import { host } from './host-part.ts'
import { offerAll } from './kubelet/extended-resources.ts'
import { added } from './kubelet/pod-changes.ts'
import { IDLE_WORKER, isOver, NONE, type PodRecord } from './kubelet/pod-record.ts'
import { wake } from './kubelet/pod-worker.ts'
import { resumed } from './kubelet/probe-worker.ts'
import { withStoredReadiness } from './kubelet/reconcile-readiness.ts'
import { withDelivered } from './kubelet/resize.ts'
import { readManifests, withStatic } from './kubelet/static-pods.ts'
import { FLANNEL_CONDITION, flannelAnnotations, flannelStarts } from './network/flannel.ts'
import { askOfNode } from './node-patch.ts'
import { changingStatus, isNetworkReady, type NodeStatus, nodeConditions, nodeStatus } from './node-status.ts'
import type { Kubelet } from './slice.ts'
import { after, forgetRecord, keepRecord, record as recordEvent, recordOf, type Turn } from './turn.ts'

const withKubelet = (turn: Turn, change: Partial<Kubelet>): void => {
  turn.machine = { ...turn.machine, kubelet: { ...turn.machine.kubelet, ...change } }
}

/** As upstream, Node Events use the Node's name as its UID. */
const nodeReference = ({ machine }: Turn): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: machine.name, uid: machine.name, resourceVersion: '', creationTimestamp: '' },
})

const say = (turn: Turn, reason: string, message: string): void =>
  recordEvent(turn, nodeReference(turn), 'Normal', reason, message)

const FINE = ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'] as const

export function kubeletStarted(turn: Turn): void {
  const { services, bare, kubelet } = turn.machine
  if (kubelet.running) return register(turn)
  if ((services || bare) && !host().mayBegin(turn)) return
  const { now } = turn.at
  withKubelet(turn, {
    running: true,
    startedAt: now,
    stoppedAt: null,
    readyAt: isNetworkReady(turn.machine) ? now : null,
  })
  say(turn, 'Starting', 'Starting kubelet.')
  for (const reason of FINE) say(turn, reason, `Node ${turn.machine.name} status is now: ${reason}`)
  say(turn, 'NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods')
  register(turn)
  takeUpPods(turn)
}

function register(turn: Turn): void {
  const { name } = turn.machine
  turn.orders.push({
    do: 'ask',
    ask: { verb: 'create', resource: 'nodes', name, body: nodeBody(turn) },
    tag: NODE_CREATED,
  })
}

export function kubeletStopped(turn: Turn): void {
  turn.orders.push({ do: 'ask', ask: leasePatch(turn.machine.name, leaseRenewTime(turn.machine, turn.at.now)) })
  withKubelet(turn, { running: false, stoppedAt: turn.at.now })
}

const LABELS = (name: string): Readonly<Record<string, string>> => ({
  'beta.kubernetes.io/arch': 'amd64',
  'beta.kubernetes.io/os': 'linux',
  'kubernetes.io/arch': 'amd64',
  'kubernetes.io/hostname': name,
  'kubernetes.io/os': 'linux',
})

const NOT_READY = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }

function nodeBody(turn: Turn): Draft {
  const { machine, at } = turn
  const ready = machine.kubelet.readyAt !== null
  const taints = ready ? machine.taints : [NOT_READY, ...machine.taints]
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: machine.name,
      labels: { ...LABELS(machine.name), ...machine.labels },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: taints.length > 0 ? { taints } : {},
    status: nodeStatus(machine, at.now),
  }
}

/** Resumes after a kubelet restart: resets the pod workers, and terminates Pods that were deleted in the meantime. */
export function takeUpPods(turn: Turn): void {
  // Pulls end with the kubelet that asked for them. Otherwise both the old and the new one would create a container.
  if (turn.machine.pulls.length > 0) turn.machine = { ...turn.machine, pulls: [] }
  const bound = turn.at.view.by<Pod>('pods', 'node', turn.machine.name)
  const pods = turn.machine.manifests ? withStatic(turn, bound) : bound
  const wanted = new Map(pods.map((pod) => [pod.metadata.uid, pod]))
  const uids: string[] = []
  visitSorted(turn.machine.pods, (_record, uid) => void uids.push(uid))
  for (const uid of uids) takeUp(turn, withoutUnstarted(recordOf(turn, uid)!), wanted.get(uid))
  for (const [uid, pod] of wanted) if (!recordOf(turn, uid)) keepRecord(turn, added(turn, pod))
  if (turn.machine.manifests) readManifests(turn)
}

/** Containers that were created but not started are created again. */
function withoutUnstarted(record: PodRecord): PodRecord {
  const containers = record.runtime.containers.filter(({ state }) => state !== 'created')
  const isUnchanged = containers.length === record.runtime.containers.length
  return isUnchanged ? record : { ...record, runtime: { ...record.runtime, containers } }
}

function takeUp(turn: Turn, record: PodRecord, pod: Pod | undefined): void {
  if (isOver(record)) {
    if (!pod) forgetRecord(turn, record.pod.metadata.uid)
    return
  }
  const ending = !pod || pod.metadata.deletionTimestamp !== undefined || isPodTerminal(pod)
  // A terminated Pod has already released its resources.
  const hasStopped = record.worker.phase === 'terminated'
  const fresh: PodRecord = {
    ...(pod ? withDelivered(turn, record, pod) : record),
    status: withoutAddress(record.status),
    worker: { ...IDLE_WORKER, phase: hasStopped ? 'terminated' : ending ? 'terminating' : 'syncing' },
    seen: record.runtime,
    relistAt: null,
    telling: false,
    removed: !pod,
    probes: resumed(record.probes, turn.at.now),
    stopping: NONE,
    failures: NONE,
  }
  keepRecord(turn, wake(turn, pod ? withStoredReadiness(fresh, pod) : fresh))
}

/** After a restart, the Pod IP is known only if the sandbox still exists. */
function withoutAddress({ podIP: _, ...status }: PodStatus): PodStatus {
  return status
}

const LEASE_NAMESPACE = 'kube-node-lease'

/**
 * Sets or clears the Lease's renewTime. A Lease that is being renewed is stored without it, to avoid a write every ten
 * seconds; it is set when renewal stops.
 */
export const leasePatch = (name: string, renewedAt: Millis | undefined): Ask => ({
  verb: 'patch',
  patchType: 'merge',
  resource: 'leases.coordination.k8s.io',
  namespace: LEASE_NAMESPACE,
  name,
  body: { spec: { renewTime: renewedAt === undefined ? null : microTimestamp(renewedAt) } },
})

function createLease(turn: Turn, node: KubeObject): void {
  const { name } = turn.machine
  const owner = { apiVersion: 'v1', kind: 'Node', name, uid: node.metadata.uid }
  const body = {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, namespace: LEASE_NAMESPACE, ownerReferences: [owner] },
    spec: { holderIdentity: name, leaseDurationSeconds: LEASE_SECONDS },
  }
  turn.orders.push({
    do: 'ask',
    ask: { verb: 'create', resource: 'leases.coordination.k8s.io', namespace: LEASE_NAMESPACE, name, body },
  })
}

/** The tag of the request that creates the Node. */
export const NODE_CREATED = 'node create'

export function nodeAnswered(turn: Turn, { object, status }: Extract<ClientFact, { type: 'response/arrived' }>): void {
  if (status && status.reason !== 'AlreadyExists') {
    after(turn, seconds(7), { type: 'kubelet/started' })
    return
  }
  withKubelet(turn, { registered: true })
  if (object) createLease(turn, object)
  else {
    turn.orders.push({ do: 'ask', ask: leasePatch(turn.machine.name, undefined) })
    tellBoot(turn)
    tellNode(turn)
  }
}

/** Records a Rebooted Event if the Node has a different boot ID. */
function tellBoot(turn: Turn): void {
  const { name, identity } = turn.machine
  const known = turn.at.view.get<Node>('nodes', name)?.status?.nodeInfo?.bootID
  if (!known || known === identity.bootId) return
  const message = `Node ${name} has been rebooted, boot id: ${identity.bootId}`
  recordEvent(turn, nodeReference(turn), 'Warning', 'Rebooted', message)
}

/** Handles a Node update. Once the Pod CIDR is assigned, Flannel starts and the Node becomes Ready. */
export function onNodeChange(turn: Turn, { after: node }: Change): void {
  if (!node) return
  withNodeUid(turn, node)
  const { spec, status } = node as Node
  if (Object.keys(status?.capacity ?? {}).length > Object.keys(status?.allocatable ?? {}).length) offerAll(turn, node)
  const podCidr = spec?.podCIDR
  const { network, kubelet, bare } = turn.machine
  if (podCidr === undefined || network.podCidr === podCidr || !kubelet.running || bare) return
  startFlannel(turn, podCidr)
  withKubelet(turn, { readyAt: turn.at.now })
  tellNode(turn)
}

export function startFlannel(turn: Turn, podCidr: string): void {
  turn.machine = { ...turn.machine, network: flannelStarts(turn.machine.network, podCidr) }
  askOfNode(turn, '', { metadata: { annotations: flannelAnnotations(turn.machine.network) } })
  const when = timestamp(turn.at.now)
  const conditions = [{ ...FLANNEL_CONDITION, lastHeartbeatTime: when, lastTransitionTime: when }]
  askOfNode(turn, 'status', { status: { conditions } })
}

function withNodeUid(turn: Turn, { metadata }: KubeObject): void {
  if (turn.machine.kubelet.nodeUid === metadata.uid) return
  withKubelet(turn, { nodeUid: metadata.uid })
  if (turn.machine.manifests) readManifests(turn)
}

/** Precomputes the result of a status patch, valid if the Node is unchanged. */
function foreseenOf({ metadata, status = {} }: Node, told: NodeStatus): Foreseen {
  const [old, now] = [status.conditions ?? [], told.conditions ?? []]
  const kept = old.map((known) => now.find(({ type }) => type === known.type) ?? known)
  const conditions = [...kept, ...now.filter((made) => !kept.includes(made))]
  return { uid: metadata.uid, of: status, status: { ...status, ...told, conditions } }
}

/** Patches the Node's conditions, node info and images. */
export function tellNode(turn: Turn): void {
  const node = turn.at.view.get<Node>('nodes', turn.machine.name)
  const known = node?.status?.conditions ?? []
  // An unchanged condition keeps its transition time, even across kubelet restarts.
  const conditions = nodeConditions(turn.machine, turn.at.now).map((made) => {
    const before = known.find(({ type, status }) => type === made.type && status === made.status)
    return before ? { ...made, lastTransitionTime: before.lastTransitionTime! } : made
  })
  withKubelet(turn, { statusDue: false })
  const status = { ...changingStatus(turn.machine), conditions }
  askOfNode(turn, 'status', { status }, node && foreseenOf(node, status))
  const ready = conditions.at(-1)!.status
  if ((known.find(({ type }) => type === 'Ready')?.status ?? ready) === ready) return
  const reason = ready === 'True' ? 'NodeReady' : 'NodeNotReady'
  say(turn, reason, `Node ${turn.machine.name} status is now: ${reason}`)
}

/** The kubelet's nodeStatusUpdateFrequency. */
const STATUS_PERIOD: Millis = seconds(10)

/** Schedules a Node status update at the next period. */
export function nodeChanged(turn: Turn): void {
  const { kubelet } = turn.machine
  if (kubelet.statusDue || !kubelet.registered) return
  withKubelet(turn, { statusDue: true })
  const next = STATUS_PERIOD - ((turn.at.now - kubelet.startedAt) % STATUS_PERIOD)
  after(turn, next, { type: 'node/statusDue' })
}
