/**
 * Watches over nodes. One that has not been heard of for fifty seconds is unknown: its Pods no longer count as ready, nothing new comes
 * to it, and what it runs is driven away; slowly, zone by zone, and not at all while no node is well, because then
 * it is more likely the network than the nodes.
 *
 * Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go
 * Left out: the round every five seconds (what is due is done when it is due); zones of more than fifty nodes that are half lost.
 * A Lease without `renewTime` counts as being renewed all the time; whoever stops renewing it writes when it last was. Of a node without
 * a Lease nothing was heard since it was made.
 */

import { type Key, type KubeObject, keyFor } from '../../api/object.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { tallying } from '../../client/following.ts'
import {
  isNodeReady,
  LEASE_NAMESPACE,
  LEASES,
  type Node,
  type NodeLease,
  readiness,
  zoneOf,
} from '../../kinds/core/node/node.ts'
import { instantOf, type Millis, seconds } from '../../std/time.ts'
import { patch, record } from '../ask.ts'
import { goSilent } from './silence.ts'
import { lacksEvictingTaint, schedulingTaints, startEvicting, stopEvicting } from './taints.ts'

/** So long may a node be silent. */
const GRACE: Millis = seconds(50)

/** One node of a zone every ten seconds. */
const EVICTION_INTERVAL: Millis = seconds(10)

// ---- silence ----

function lastHeard(view: View, node: Node): Millis | undefined {
  const lease = view.get<NodeLease>(LEASES, keyFor(LEASE_NAMESPACE, node.metadata.name))
  const time = lease ? lease.spec?.renewTime : node.metadata.creationTimestamp
  return time === undefined ? undefined : instantOf(time)
}

// ---- labels ----

/** The older name of a label follows the newer. */
const FOLLOWING = [
  ['kubernetes.io/os', 'beta.kubernetes.io/os'],
  ['kubernetes.io/arch', 'beta.kubernetes.io/arch'],
] as const

function followLabels(node: Node): readonly Command[] {
  const present = node.metadata.labels ?? {}
  const labels: Record<string, string> = {}
  for (const [newer, older] of FOLLOWING) {
    const value = present[newer]
    if (value !== undefined && present[older] !== value) labels[older] = value
  }
  return Object.keys(labels).length > 0 ? [patch('nodes', node, 'strategic', { metadata: { labels } })] : []
}

// ---- one node ----

interface Known {
  readonly uid: string
  /** When it was first looked at. Who begins cannot know how long others have been silent. */
  readonly since: Millis
}

const nodeReference = (name: string, uid: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, uid, resourceVersion: '', creationTimestamp: '' },
})

function greet(node: Node, known: Known | undefined, now: Millis): readonly Command[] {
  const { name, uid } = node.metadata
  const greeting = `Node ${name} event: Registered Node ${name} in Controller`
  if (known?.uid === uid) return []
  const next: Known = { uid, since: now }
  return [{ do: 'remember', value: next }, record(nodeReference(name, uid), 'Normal', 'RegisteredNode', greeting)]
}

function farewell(name: string, known: Known): readonly Command[] {
  const message = `Node ${name} event: Removing Node ${name} from Controller`
  return [
    { do: 'remember', value: undefined },
    record(nodeReference(name, known.uid), 'Normal', 'RemovingNode', message),
  ]
}

function reconcileNode(view: View, key: Key, known: Known | undefined): readonly Command[] {
  const node = view.get<Node>('nodes', key)
  if (!node) return known ? farewell(key, known) : []
  const heard = lastHeard(view, node)
  const since = known?.uid === node.metadata.uid ? known.since : view.now
  const left = heard === undefined ? undefined : Math.max(heard, since) + GRACE - view.now
  const greeting = greet(node, known, view.now)
  if (left !== undefined && left <= 0 && readiness(node)?.status !== 'Unknown')
    return [...greeting, ...goSilent(view, node), { do: 'lookAgain', after: 0 }]
  const stop = stopEvicting(node)
  return [
    ...greeting,
    ...(stop ? [stop] : []),
    ...(left !== undefined && left > 0 ? [{ do: 'lookAgain', after: left } as const] : []),
  ]
}

// ---- what a node bears ----

const MARKS = 'marks/'

/** While others write to a new node, it refuses its taints, which are put on after a back-off. */
const TAINT_BACKOFF: Millis = 200

/** Labels and the taints that keep new Pods away. They are put on beside everything else. `due` is when a back-off ends. */
function reconcileMarks(view: View, name: string, due: Millis | undefined): readonly Command[] {
  const node = view.get<Node>('nodes', name)
  if (!node) return due === undefined ? [] : [{ do: 'remember', value: undefined }]
  const labels = followLabels(node)
  const taints = schedulingTaints(node, view.now)
  if (!taints) return labels
  const left = due === undefined ? (node.spec?.podCIDR ? 0 : TAINT_BACKOFF) : due - view.now
  return left > 0
    ? [{ do: 'remember', value: view.now + left }, ...labels, { do: 'lookAgain', after: left }]
    : [...labels, taints]
}

// ---- one zone ----

const ZONE = 'zone/'

interface Health {
  /** How many nodes are ready. While none is, nobody is driven away. */
  ready: number
  /** Nodes that still lack the taint that drives Pods away, by zone and name. */
  readonly waiting: Map<string, Map<string, Node>>
}

function note({ waiting }: Health, node: Node, waits: boolean): void {
  const { name } = node.metadata
  const zone = waiting.get(zoneOf(node)) ?? new Map<string, Node>()
  if (waits) waiting.set(zoneOf(node), zone.set(name, node))
  else if (zone.delete(name) && zone.size === 0) waiting.delete(zoneOf(node))
}

const healthOfNodes = tallying<Node, Health>(
  'nodes',
  () => ({ ready: 0, waiting: new Map() }),
  (health, before, after) => {
    health.ready +=
      Number(after !== undefined && isNodeReady(after)) - Number(before !== undefined && isNodeReady(before))
    if (before) note(health, before, false)
    if (after && lacksEvictingTaint(after)) note(health, after, true)
  },
)

/** Nodes fall silent at one time, and who is first is chance. */
function firstInLine(view: View, nodes: readonly Node[]): Node {
  let [first, place] = [nodes[0]!, 1]
  if (nodes.length < 2) return first
  for (const node of nodes) {
    const drawn = view.draw('zone', node.metadata.uid)
    if (drawn < place) [first, place] = [node, drawn]
  }
  return first
}

/** Puts the taint that drives Pods away on one node of the zone after another. */
function reconcileZone(view: View, zone: string, last: Millis | undefined): readonly Command[] {
  const health = healthOfNodes(view)
  const waiting = [...(health.waiting.get(zone)?.values() ?? [])]
  if (health.ready === 0 || waiting.length === 0) return []
  const left = last === undefined ? 0 : last + EVICTION_INTERVAL - view.now
  if (left > 0) return [{ do: 'lookAgain', after: left }]
  const next = firstInLine(view, waiting)
  const again: readonly Command[] = waiting.length > 1 ? [{ do: 'lookAgain', after: EVICTION_INTERVAL }] : []
  return [{ do: 'remember', value: view.now }, startEvicting(next, view.now), ...again]
}

function reconcile(view: View, key: Key, memory: unknown): readonly Command[] {
  if (key.startsWith(ZONE)) return reconcileZone(view, key.slice(ZONE.length), memory as Millis | undefined)
  if (key.startsWith(MARKS)) return reconcileMarks(view, key.slice(MARKS.length), memory as Millis | undefined)
  return reconcileNode(view, key, memory as Known | undefined)
}

// ---- when to look ----

/** The zones in which nodes wait for the taint. */
const waitingZones = (view: View): readonly Key[] =>
  [...healthOfNodes(view).waiting.keys()].sort().map((zone) => ZONE + zone)

/** A node that is not ready is its zone's business; one that becomes ready may end a hold for every zone. */
function keysOfNode({ key, before, after }: Change, view: View): readonly Key[] {
  const [old, now] = [before as Node | undefined, after as Node | undefined]
  const keys = [key, `${MARKS}${key}`]
  if (!now) return keys
  if (lacksEvictingTaint(now)) keys.push(`${ZONE}${zoneOf(now)}`)
  const isBack = old !== undefined && isNodeReady(now) && !isNodeReady(old)
  return isBack ? [...keys, ...waitingZones(view)] : keys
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
