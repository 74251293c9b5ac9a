/**
 * Kubelet startup and Node registration. The kubelet creates its Node and Lease, starts the Pod network once it has a
 * Pod CIDR, and reports Ready. After that it updates the status only on changes.
 *
 * Upstream: pkg/kubelet/kubelet_node_status.go, flannel-io/flannel
 */

import type { Draft, KubeObject } from '../api/object.ts'
import type { Node, Pod, PodStatus } from '../api/types.generated.ts'
import {
  ARCH_LABEL,
  BETA_ARCH_LABEL,
  BETA_OS_LABEL,
  HOSTNAME_LABEL,
  NOT_READY_TAINT,
  OS_LABEL,
} from '../api/well-known-names.ts'
import type { PrecomputedStatus } from '../apiserver/request.ts'
import type { ClientFact } from '../client/component.ts'
import type { ApiRequest, Change } from '../client/controller.ts'
import { LEASE_NAMESPACE, LEASES } from '../kinds/core/node/node.ts'
import { isPodTerminal } from '../kinds/core/pod/pod-state.ts'
import { jsonEquals } from '../std/json-value.ts'
import { lazyPart } from '../std/part.ts'
import { sortedKeys, visitSorted } from '../std/sorted.ts'
import { type Millis, microTimestamp, seconds, timestamp } from '../std/time.ts'
import { LEASE_SECONDS, leaseRenewTime } from './heartbeat.ts'
import { withUpdatedPod } from './kubelet/allocation/resize.ts'
import { readManifests, withStaticPods } from './kubelet/config/static-pods.ts'
import { type Rejections, readmissionFailures, rejectRunningPod } from './kubelet/lifecycle/readmission.ts'
import { handlePodAddition } from './kubelet/pod-handlers.ts'
import {
  type Failure,
  IDLE_WORKER,
  isEmpty,
  isFinished,
  NONE,
  type PodRecord,
  withoutSyncInput,
} from './kubelet/pod-record.ts'
import { requestSync } from './kubelet/pod-worker.ts'
import { resumeProbeWorkers } from './kubelet/prober/worker.ts'
import { kubeletHas } from './kubelet/release.ts'
import { withStoredReadiness } from './kubelet/status/reconcile-readiness.ts'
import { retryStatusUpdate } from './kubelet/status/status-manager.ts'
import type { Kubelet } from './machine-state.ts'
import { FLANNEL_CONDITION, flannelAnnotations, withFlannelStarted } from './network/cni/flannel.ts'
import { deleteRecord, type NodeContext, recordEvent, recordOf, scheduleAfter, storeRecord } from './node-context.ts'
import { patchNode } from './node-patch.ts'
import {
  allocatableOf,
  isNetworkReady,
  mutableStatus,
  type NodeStatus,
  nodeConditions,
  nodeStatus,
} from './node-status.ts'

const updateKubelet = (ctx: NodeContext, change: Partial<Kubelet>): void => {
  ctx.machine = { ...ctx.machine, kubelet: { ...ctx.machine.kubelet, ...change } }
}

const referenceWithUid = (name: string, uid: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, uid, resourceVersion: '', creationTimestamp: '' },
})

/**
 * The Node of an Event that the real kubelet records without a UID. Here the name takes its place, so that `kubectl describe node` finds
 * the Event.
 */
export const nodeReference = ({ machine: { name } }: NodeContext): KubeObject => referenceWithUid(name, name)

/** The Node of an Event of the kubelet's main loops, which use its UID once they know it. */
export function registeredNodeReference(ctx: NodeContext): KubeObject {
  const { machine } = ctx
  const uid = kubeletHas(machine, 'node-uid-in-events') ? machine.kubelet.nodeUid : null
  return referenceWithUid(machine.name, uid ?? machine.name)
}

const recordNodeEvent = (ctx: NodeContext, reason: string, message: string): void =>
  recordEvent(ctx, registeredNodeReference(ctx), 'Normal', reason, message)

const NO_PRESSURE_REASONS = ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'] as const

export function kubeletStarted(ctx: NodeContext): void {
  const { services, bare, kubelet } = ctx.machine
  if (kubelet.running) return register(ctx)
  if ((services || bare) && !ctx.deps.host().prepareKubeletStart(ctx)) return
  const { now } = ctx.env
  if (kubelet.disconnected) return updateKubelet(ctx, { readyAt: isNetworkReady(ctx.machine) ? now : null })
  updateKubelet(ctx, {
    running: true,
    startedAt: now,
    stoppedAt: null,
    readyAt: isNetworkReady(ctx.machine) ? now : null,
  })
  recordNodeEvent(ctx, 'Starting', 'Starting kubelet.')
  for (const reason of NO_PRESSURE_REASONS)
    recordNodeEvent(ctx, reason, `Node ${ctx.machine.name} status is now: ${reason}`)
  recordEvent(
    ctx,
    nodeReference(ctx),
    'Normal',
    'NodeAllocatableEnforced',
    'Updated Node Allocatable limit across pods',
  )
  register(ctx)
  resetBackOffs(ctx)
  resumePods(ctx, readmissionFailures(ctx))
}

/** The kubelet keeps its back-offs in memory, so a new one retries every container and pull at once. */
function resetBackOffs(ctx: NodeContext): void {
  for (const uid of sortedKeys(ctx.machine.pods)) {
    const record = recordOf(ctx, uid)!
    if (!isEmpty(record.backOff) || !isEmpty(record.pullBackOff))
      storeRecord(ctx, { ...record, backOff: NONE, pullBackOff: NONE })
  }
}

export function kubeletReconnected(ctx: NodeContext): void {
  if (ctx.machine.kubelet.running || ctx.machine.kubelet.disconnected) return
  updateKubelet(ctx, { running: true, stoppedAt: null })
  register(ctx)
  resumePods(ctx)
}

function register(ctx: NodeContext): void {
  const { name } = ctx.machine
  ctx.effects.push({
    kind: 'request',
    request: { verb: 'create', resource: 'nodes', name, body: nodeBody(ctx) },
    tag: NODE_CREATED,
  })
}

export function kubeletStopped(ctx: NodeContext): void {
  ctx.effects.push({ kind: 'request', request: leasePatch(ctx.machine.name, leaseRenewTime(ctx.machine, ctx.env.now)) })
  updateKubelet(ctx, { running: false, stoppedAt: ctx.env.now })
}

export const defaultLabels = (name: string): Readonly<Record<string, string>> => ({
  [BETA_ARCH_LABEL]: 'amd64',
  [BETA_OS_LABEL]: 'linux',
  [ARCH_LABEL]: 'amd64',
  [HOSTNAME_LABEL]: name,
  [OS_LABEL]: 'linux',
})

const NOT_READY = { key: NOT_READY_TAINT, effect: 'NoSchedule' }

function nodeBody(ctx: NodeContext): Draft {
  const { machine, env } = ctx
  const ready = machine.kubelet.readyAt !== null
  const taints = ready ? machine.taints : [NOT_READY, ...machine.taints]
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: machine.name,
      labels: { ...defaultLabels(machine.name), ...machine.labels },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: taints.length > 0 ? { taints } : {},
    status: nodeStatus(machine, env.now),
  }
}

/** Resumes after a kubelet restart: resets the pod workers, and terminates Pods that were deleted in the meantime. */
export function resumePods(ctx: NodeContext, rejections?: Rejections): void {
  // Pulls end with the kubelet that requested them. Otherwise both the old and the new one would create a container.
  if (ctx.machine.pulls.length > 0) ctx.machine = { ...ctx.machine, pulls: [] }
  const bound = ctx.env.view.byIndex<Pod>('pods', 'node', ctx.machine.name)
  const pods = ctx.machine.staticPods ? withStaticPods(ctx, bound) : bound
  const desired = new Map(pods.map((pod) => [pod.metadata.uid, pod]))
  const uids: string[] = []
  visitSorted(ctx.machine.pods, (_record, uid) => void uids.push(uid))
  for (const uid of uids) resumePod(ctx, withoutUnstarted(recordOf(ctx, uid)!), desired.get(uid), rejections?.get(uid))
  for (const [uid, pod] of desired) if (!recordOf(ctx, uid)) storeRecord(ctx, handlePodAddition(ctx, pod))
  if (ctx.machine.staticPods) readManifests(ctx)
}

/** Containers that were created but not started are created again. */
function withoutUnstarted(record: PodRecord): PodRecord {
  const containers = record.runtime.containers.filter(({ state }) => state !== 'created')
  const isUnchanged = containers.length === record.runtime.containers.length
  return isUnchanged ? record : { ...record, runtime: { ...record.runtime, containers } }
}

/**
 * Sends the final status of a finished Pod again if a request may have been lost in the kubelet's restart, or if the
 * Pod is being deleted.
 */
function resumeFinishedPod(ctx: NodeContext, record: PodRecord, pod: Pod): void {
  if (!record.isStatusInFlight && pod.metadata.deletionTimestamp === undefined) return
  storeRecord(ctx, retryStatusUpdate(ctx, { ...withUpdatedPod(ctx, record, pod), reportedStatus: pod.status ?? {} }))
}

function resumePod(ctx: NodeContext, record: PodRecord, pod: Pod | undefined, rejection: Failure | undefined): void {
  if (isFinished(record)) {
    if (pod) resumeFinishedPod(ctx, record, pod)
    else deleteRecord(ctx, record.pod.metadata.uid)
    return
  }
  const isTerminating = !pod || pod.metadata.deletionTimestamp !== undefined || isPodTerminal(pod)
  // A terminated Pod has already released its resources.
  const hasStopped = record.worker.phase === 'terminated'
  const activePhase = isTerminating ? 'terminating' : 'syncing'
  const resumed: PodRecord = {
    ...withoutSyncInput(pod ? withUpdatedPod(ctx, record, pod) : record),
    status: withoutAddress(record.status),
    worker: { ...IDLE_WORKER, phase: hasStopped ? 'terminated' : activePhase },
    observed: record.runtime,
    relistAt: null,
    // A status that was in flight may have been lost with the old kubelet.
    reportedStatus: record.isStatusInFlight && pod ? (pod.status ?? {}) : record.reportedStatus,
    isStatusInFlight: false,
    removed: !pod,
    probes: resumeProbeWorkers(record.probes, ctx.env.now),
    stopping: NONE,
    failures: NONE,
    ...(record.remountRetries && { remountRetries: NONE }),
  }
  const current = pod ? withStoredReadiness(resumed, pod) : resumed
  const checked = rejection && !isTerminating ? rejectRunningPod(ctx, current, rejection) : current
  storeRecord(ctx, requestSync(ctx, checked))
}

/** After a restart, the Pod IP is known only if the sandbox still exists. */
function withoutAddress({ podIP: _, ...status }: PodStatus): PodStatus {
  return status
}

/**
 * Sets or clears the Lease's renewTime. A Lease that is being renewed is stored without it, to avoid a write every ten
 * seconds; it is set when renewal stops.
 */
export const leasePatch = (name: string, renewedAt: Millis | undefined): ApiRequest => ({
  verb: 'patch',
  patchType: 'merge',
  resource: LEASES,
  namespace: LEASE_NAMESPACE,
  name,
  body: { spec: { renewTime: renewedAt === undefined ? null : microTimestamp(renewedAt) } },
})

export function leaseCreation(node: KubeObject): ApiRequest {
  const { name } = node.metadata
  const owner = { apiVersion: 'v1', kind: 'Node', name, uid: node.metadata.uid }
  const body = {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, namespace: LEASE_NAMESPACE, ownerReferences: [owner] },
    spec: { holderIdentity: name, leaseDurationSeconds: LEASE_SECONDS },
  }
  return { verb: 'create', resource: LEASES, namespace: LEASE_NAMESPACE, name, body }
}

/** Recreates a missing Lease, such as one that was garbage-collected with an earlier Node of the same name. */
export function ensureLease({ machine, env, effects }: NodeContext): void {
  const node = env.view.get<Node>('nodes', machine.name)
  if (node && machine.kubelet.running && !env.view.get(LEASES, `${LEASE_NAMESPACE}/${machine.name}`))
    effects.push({ kind: 'request', request: leaseCreation(node) })
}

/** The tag of the request that creates the Node. */
export const NODE_CREATED = 'node create'

export function onNodeCreateResponse(
  ctx: NodeContext,
  { object, status }: Extract<ClientFact, { type: 'response/arrived' }>,
): void {
  if (status && status.reason !== 'AlreadyExists') {
    scheduleAfter(ctx, seconds(7), { type: 'kubelet/started' })
    return
  }
  updateKubelet(ctx, { registered: true })
  if (object) ctx.effects.push({ kind: 'request', request: leaseCreation(object) })
  else {
    ctx.effects.push({ kind: 'request', request: leasePatch(ctx.machine.name, undefined) })
    ensureLease(ctx)
    recordReboot(ctx)
    updateNodeStatus(ctx)
  }
}

/** Records a Rebooted Event if the Node has a different boot ID. */
function recordReboot(ctx: NodeContext): void {
  const { name, identity } = ctx.machine
  const stored = ctx.env.view.get<Node>('nodes', name)?.status?.nodeInfo?.bootID
  if (!stored || stored === identity.bootId) return
  const message = `Node ${name} has been rebooted, boot id: ${identity.bootId}`
  recordEvent(ctx, registeredNodeReference(ctx), 'Warning', 'Rebooted', message)
}

const editedStatus = lazyPart<typeof import('./kubelet/status/edited-node-status.ts')>('host')

/** The kubelet leaves these alone after it has started, so a change is another client's edit. */
const STABLE_FIELDS = ['capacity', 'allocatable', 'addresses', 'daemonEndpoints', 'nodeInfo'] as const

const conditionIn = ({ conditions }: NodeStatus, name: string): string | undefined =>
  conditions?.find(({ type }) => type === name)?.status

/** `Unknown` comes from the node controller, and is corrected when the kubelet reconnects. */
function undoStatusEdits(ctx: NodeContext, { status: old = {} }: Node, node: Node): void {
  const { status = {} } = node
  if (old === status || !ctx.machine.kubelet.running) return
  // A kubelet that was restarted on its host may have missed an edit.
  if (ctx.machine.services || STABLE_FIELDS.some((field) => !jsonEquals(old[field], status[field])))
    editedStatus().correctNodeStatus(ctx, node)
  for (const own of nodeConditions(ctx.machine, ctx.env.now))
    if (![own.status, conditionIn(old, own.type), 'Unknown'].includes(conditionIn(status, own.type)))
      scheduleNodeStatusUpdate(ctx)
}

/** Handles a Node update. Once the Pod CIDR is assigned, Flannel starts and the Node becomes Ready. */
export function onNodeChange(ctx: NodeContext, { before, after: node }: Change): void {
  if (!node) return
  syncNodeUid(ctx, node)
  const { spec } = node as Node
  if (before) undoStatusEdits(ctx, before as Node, node as Node)
  const podCidr = spec?.podCIDR
  const { network, kubelet, bare } = ctx.machine
  if (podCidr === undefined || network.podCidr === podCidr || !kubelet.running || bare) return
  startFlannel(ctx, podCidr)
  updateKubelet(ctx, { readyAt: ctx.env.now })
  updateNodeStatus(ctx)
}

export function startFlannel(ctx: NodeContext, podCidr: string): void {
  ctx.machine = { ...ctx.machine, network: withFlannelStarted(ctx.machine.network, podCidr) }
  patchNode(ctx, '', { metadata: { annotations: flannelAnnotations(ctx.machine.network) } })
  const when = timestamp(ctx.env.now)
  const conditions = [{ ...FLANNEL_CONDITION, lastHeartbeatTime: when, lastTransitionTime: when }]
  patchNode(ctx, 'status', { status: { conditions } })
}

function syncNodeUid(ctx: NodeContext, { metadata }: KubeObject): void {
  if (ctx.machine.kubelet.nodeUid === metadata.uid) return
  updateKubelet(ctx, { nodeUid: metadata.uid })
  if (ctx.machine.staticPods) readManifests(ctx)
}

/** Precomputes the result of a status patch, valid if the Node is unchanged. */
function precomputeStatusPatch({ metadata, status = {} }: Node, patch: NodeStatus): PrecomputedStatus {
  const old = status.conditions ?? []
  const now = patch.conditions ?? []
  const merged = old.map((stored) => now.find(({ type }) => type === stored.type) ?? stored)
  const conditions = [...merged, ...now.filter((condition) => !merged.includes(condition))]
  return { uid: metadata.uid, baseStatus: status, status: { ...status, ...patch, conditions } }
}

type Conditions = NonNullable<NodeStatus['conditions']>

/** The Event's reason is the condition's, with Node in place of Kubelet. */
function recordPressureChanges(ctx: NodeContext, stored: Conditions, conditions: Conditions): void {
  for (const { type, status, reason = '' } of conditions) {
    const wasTrue = stored.some((old) => old.type === type && old.status === 'True')
    if (type === 'Ready' || wasTrue === (status === 'True')) continue
    const event = reason.replace('Kubelet', 'Node')
    recordNodeEvent(ctx, event, `Node ${ctx.machine.name} status is now: ${event}`)
  }
}

/** Patches the Node's conditions, node info and images. */
export function updateNodeStatus(ctx: NodeContext): void {
  const node = ctx.env.view.get<Node>('nodes', ctx.machine.name)
  const stored = node?.status?.conditions ?? []
  // An unchanged condition keeps its transition time, even across kubelet restarts.
  const conditions = nodeConditions(ctx.machine, ctx.env.now).map((condition) => {
    const before = stored.find(({ type, status }) => type === condition.type && status === condition.status)
    return before ? { ...condition, lastTransitionTime: before.lastTransitionTime! } : condition
  })
  updateKubelet(ctx, { statusDue: false })
  // Only a kubelet that was restarted on the host can have other reservations or another maxPods.
  const pods = String(ctx.machine.capacity.pods)
  const capacity = ctx.machine.services && node && { ...node.status?.capacity, pods }
  const allocatable = ctx.machine.services &&
    node && { ...node.status?.allocatable, ...allocatableOf(ctx.machine), pods }
  const status = {
    ...mutableStatus(ctx.machine),
    conditions,
    ...(allocatable && { allocatable }),
    ...(capacity && { capacity }),
  }
  patchNode(ctx, 'status', { status }, node && precomputeStatusPatch(node, status))
  recordPressureChanges(ctx, stored, conditions)
  const ready = conditions.at(-1)!.status
  if ((stored.find(({ type }) => type === 'Ready')?.status ?? ready) === ready) return
  const reason = ready === 'True' ? 'NodeReady' : 'NodeNotReady'
  recordNodeEvent(ctx, reason, `Node ${ctx.machine.name} status is now: ${reason}`)
}

/** The kubelet's nodeStatusUpdateFrequency. */
const STATUS_PERIOD: Millis = seconds(10)

/** Schedules a Node status update at the next period. */
export function scheduleNodeStatusUpdate(ctx: NodeContext): void {
  const { kubelet } = ctx.machine
  if (kubelet.statusDue || !kubelet.registered) return
  updateKubelet(ctx, { statusDue: true })
  const next = STATUS_PERIOD - ((ctx.env.now - kubelet.startedAt) % STATUS_PERIOD)
  scheduleAfter(ctx, next, { type: 'node/statusDue' })
}
