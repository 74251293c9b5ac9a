/**
 * The node lifecycle controller. After 50 seconds without a heartbeat, it sets a node's conditions to Unknown, marks
 * its Pods not ready, and taints it. NoExecute taints are rate-limited per zone, and not applied while no node is
 * Ready, which suggests a network partition.
 * A Lease without `renewTime` counts as continuously renewed, and the time is written when renewal stops. A node
 * without a Lease has had no heartbeat since its creation.
 *
 * Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go
 * Left out: the five-second monitor period (timers fire exactly when due), and the reduced eviction rate for large,
 * partially disrupted zones.
 */

import { type Key, type KubeObject, keyFor } from '../../api/object.ts'
import { ARCH_LABEL, BETA_ARCH_LABEL, BETA_OS_LABEL, OS_LABEL } from '../../api/well-known-names.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { resourceAggregate } from '../../client/incremental-aggregate.ts'
import {
  isNodeReady,
  LEASE_NAMESPACE,
  LEASES,
  type Node,
  type NodeLease,
  readyConditionOf,
  zoneOf,
} from '../../kinds/core/node/node.ts'
import { instantOf, type Millis, seconds } from '../../std/time.ts'
import { patch, record } from '../requests.ts'
import { addNoExecuteTaint, needsNoExecuteTaint, removeNoExecuteTaint, syncNoScheduleTaints } from './taints.ts'
import { markNodeUnreachable } from './unreachable.ts'

/** `--node-monitor-grace-period`. */
export const NODE_MONITOR_GRACE_PERIOD: Millis = seconds(50)

/** `--node-eviction-rate`: one node per zone every ten seconds. */
const EVICTION_INTERVAL: Millis = seconds(10)

function lastHeartbeat(view: View, node: Node): Millis | undefined {
  const lease = view.get<NodeLease>(LEASES, keyFor(LEASE_NAMESPACE, node.metadata.name))
  const time = lease ? lease.spec?.renewTime : node.metadata.creationTimestamp
  return time === undefined ? undefined : instantOf(time)
}

/** Each deprecated beta label is kept equal to its stable label. */
const LABEL_PAIRS = [
  [OS_LABEL, BETA_OS_LABEL],
  [ARCH_LABEL, BETA_ARCH_LABEL],
] as const

function reconcileNodeLabels(node: Node): readonly Command[] {
  const present = node.metadata.labels ?? {}
  const labels: Record<string, string> = {}
  for (const [newer, older] of LABEL_PAIRS) {
    const value = present[newer]
    if (value !== undefined && present[older] !== value) labels[older] = value
  }
  return Object.keys(labels).length > 0 ? [patch('nodes', node, 'strategic', { metadata: { labels } })] : []
}

export interface ObservedNode {
  readonly uid: string
  /** When the controller first observed the node. The grace period never starts earlier. */
  readonly since: Millis
}

const nodeReference = (name: string, uid: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, uid, resourceVersion: '', creationTimestamp: '' },
})

function registerNode(node: Node, tracked: ObservedNode | undefined, now: Millis): readonly Command[] {
  const { name, uid } = node.metadata
  const registration = `Node ${name} event: Registered Node ${name} in Controller`
  if (tracked?.uid === uid) return []
  const next: ObservedNode = { uid, since: now }
  return [
    { kind: 'saveState', value: next },
    record(nodeReference(name, uid), 'Normal', 'RegisteredNode', registration),
  ]
}

function removeNode(name: string, tracked: ObservedNode): readonly Command[] {
  const message = `Node ${name} event: Removing Node ${name} from Controller`
  return [
    { kind: 'saveState', value: undefined },
    record(nodeReference(name, tracked.uid), 'Normal', 'RemovingNode', message),
  ]
}

function reconcileNode(view: View, key: Key, tracked: ObservedNode | undefined): readonly Command[] {
  const node = view.get<Node>('nodes', key)
  if (!node) return tracked ? removeNode(key, tracked) : []
  const heartbeat = lastHeartbeat(view, node)
  const since = tracked?.uid === node.metadata.uid ? tracked.since : view.now
  const remaining =
    heartbeat === undefined ? undefined : Math.max(heartbeat, since) + NODE_MONITOR_GRACE_PERIOD - view.now
  const registration = registerNode(node, tracked, view.now)
  if (remaining !== undefined && remaining <= 0 && readyConditionOf(node)?.status !== 'Unknown')
    return [...registration, ...markNodeUnreachable(view, node), { kind: 'requeueAfter', after: 0 }]
  const taintRemoval = removeNoExecuteTaint(node)
  return [
    ...registration,
    ...(taintRemoval ? [taintRemoval] : []),
    ...(remaining !== undefined && remaining > 0 ? [{ kind: 'requeueAfter', after: remaining } as const] : []),
  ]
}

const TAINTS_KEY_PREFIX = 'marks/'

/** Taint updates on a new node conflict with other writers upstream, so they are applied after a backoff. */
const TAINT_BACKOFF: Millis = 200

/** Reconciles labels and NoSchedule taints, under a separate queue key. `due` is the end of the backoff. */
function reconcileLabelsAndTaints(view: View, name: string, due: Millis | undefined): readonly Command[] {
  const node = view.get<Node>('nodes', name)
  if (!node) return due === undefined ? [] : [{ kind: 'saveState', value: undefined }]
  const labels = reconcileNodeLabels(node)
  const taints = syncNoScheduleTaints(node, view.now)
  if (!taints) return labels
  const remaining = due === undefined ? (node.spec?.podCIDR ? 0 : TAINT_BACKOFF) : due - view.now
  return remaining > 0
    ? [{ kind: 'saveState', value: view.now + remaining }, ...labels, { kind: 'requeueAfter', after: remaining }]
    : [...labels, taints]
}

const ZONE_KEY_PREFIX = 'zone/'

interface Health {
  /** The number of Ready nodes. No NoExecute taints are added while it is zero. */
  ready: number
  /** Nodes that still need a NoExecute taint, by zone and name. */
  readonly nodesToTaint: Map<string, Map<string, Node>>
}

function setNeedsTaint({ nodesToTaint }: Health, node: Node, needsTaint: boolean): void {
  const { name } = node.metadata
  const zone = nodesToTaint.get(zoneOf(node)) ?? new Map<string, Node>()
  if (needsTaint) nodesToTaint.set(zoneOf(node), zone.set(name, node))
  else if (zone.delete(name) && zone.size === 0) nodesToTaint.delete(zoneOf(node))
}

const healthOfNodes = resourceAggregate<Node, Health>(
  'nodes',
  () => ({ ready: 0, nodesToTaint: new Map() }),
  (health, before, after) => {
    health.ready +=
      Number(after !== undefined && isNodeReady(after)) - Number(before !== undefined && isNodeReady(before))
    if (before) setNeedsTaint(health, before, false)
    if (after && needsNoExecuteTaint(after)) setNeedsTaint(health, after, true)
  },
)

/** Nodes that fail at the same time are tainted in random order. */
function pickNextNode(view: View, nodes: readonly Node[]): Node {
  let first = nodes[0]!
  let lowest = 1
  if (nodes.length < 2) return first
  for (const node of nodes) {
    const randomKey = view.draw('zone', node.metadata.uid)
    if (randomKey < lowest) [first, lowest] = [node, randomKey]
  }
  return first
}

/** Adds NoExecute taints to a zone's nodes, one per interval. */
function reconcileZone(view: View, zone: string, last: Millis | undefined): readonly Command[] {
  const health = healthOfNodes(view)
  const nodesToTaint = [...(health.nodesToTaint.get(zone)?.values() ?? [])]
  if (health.ready === 0 || nodesToTaint.length === 0) return []
  const remaining = last === undefined ? 0 : last + EVICTION_INTERVAL - view.now
  if (remaining > 0) return [{ kind: 'requeueAfter', after: remaining }]
  const next = pickNextNode(view, nodesToTaint)
  const requeue: readonly Command[] =
    nodesToTaint.length > 1 ? [{ kind: 'requeueAfter', after: EVICTION_INTERVAL }] : []
  return [{ kind: 'saveState', value: view.now }, addNoExecuteTaint(next, view.now), ...requeue]
}

function reconcile(view: View, key: Key, savedState: unknown): readonly Command[] {
  if (key.startsWith(ZONE_KEY_PREFIX))
    return reconcileZone(view, key.slice(ZONE_KEY_PREFIX.length), savedState as Millis | undefined)
  if (key.startsWith(TAINTS_KEY_PREFIX))
    return reconcileLabelsAndTaints(view, key.slice(TAINTS_KEY_PREFIX.length), savedState as Millis | undefined)
  return reconcileNode(view, key, savedState as ObservedNode | undefined)
}

/** The zones with nodes that still need a taint. */
const zonesToTaint = (view: View): readonly Key[] =>
  [...healthOfNodes(view).nodesToTaint.keys()].sort().map((zone) => ZONE_KEY_PREFIX + zone)

/**
 * A node that is not Ready enqueues its zone. A node that becomes Ready enqueues all waiting zones, because it may end
 * a full disruption.
 */
function keysOfNode({ key, before, after }: Change, view: View): readonly Key[] {
  const old = before as Node | undefined
  const now = after as Node | undefined
  const keys = [key, `${TAINTS_KEY_PREFIX}${key}`]
  if (!now) return keys
  if (needsNoExecuteTaint(now)) keys.push(`${ZONE_KEY_PREFIX}${zoneOf(now)}`)
  const hasRecovered = old !== undefined && isNodeReady(now) && !isNodeReady(old)
  return hasRecovered ? [...keys, ...zonesToTaint(view)] : keys
}

const keysOfLease = ({ key }: Change): readonly Key[] =>
  key.startsWith(`${LEASE_NAMESPACE}/`) ? [key.slice(LEASE_NAMESPACE.length + 1)] : []

export const nodeLifecycleController: Controller = {
  name: 'node-lifecycle-controller',
  identity: 'node-controller',
  eventSource: 'node-controller',
  workers: 8,
  watches: { nodes: keysOfNode, [LEASES]: keysOfLease },
  reconcile,
}
