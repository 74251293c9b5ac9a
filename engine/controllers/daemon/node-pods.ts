/**
 * Decides which daemon Pods to create or delete on each node, regardless of revision. Failed Pods are replaced with
 * exponential backoff, to avoid a hot loop with a kubelet that rejects them.
 *
 * Upstream: pkg/controller/daemon/daemon_controller.go (podsShouldBeOnNode)
 */

import { isDeleting } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import type { Command } from '../../client/controller.ts'
import { availableIn, isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { own } from '../../std/own.ts'
import { instantOf, type Millis, minutes, seconds } from '../../std/time.ts'
import { record } from '../requests.ts'
import type { PodChanges, SyncState } from './controller.ts'
import type { NodeEligibility } from './daemon-pod.ts'
import { hashOf } from './history.ts'

/** A node and the daemon Pods that run on it or target it. */
export interface NodePods {
  readonly node: string
  readonly fit: NodeEligibility
  readonly pods: readonly Pod[]
}

/** When a failed Pod was last deleted on a node, and the current backoff. */
interface Failure {
  readonly at: Millis
  readonly pause: Millis
}

export interface Failures {
  /** The backoff resets with each generation. */
  readonly generation: number
  readonly nodes: Readonly<Record<string, Failure>>
}

export interface NodeSyncPlan extends PodChanges {
  readonly notes: readonly Command[]
  /** Nodes on which a failed Pod is deleted. */
  readonly failed: readonly string[]
  /** The time until the next backoff expires. */
  readonly wait: Millis | undefined
}

const INITIAL_BACKOFF: Millis = seconds(1)
const MAX_BACKOFF: Millis = minutes(15)

const failureOn = ({ set }: SyncState, node: string, failures: Failures | undefined): Failure | undefined =>
  failures?.generation === (set.status?.observedGeneration ?? 0) ? own(failures.nodes, node) : undefined

/** Adds this sync's failures to the backoff state. */
export function failuresAfter(
  { set, view }: SyncState,
  { failed }: NodeSyncPlan,
  failures: Failures | undefined,
): { readonly failures?: Failures } {
  if (failed.length === 0) return {}
  const generation = set.status?.observedGeneration ?? 0
  const nodes: Record<string, Failure> = failures?.generation === generation ? { ...failures.nodes } : {}
  for (const node of failed) {
    const last = own(nodes, node)
    const isExpired = !last || view.now - last.at > 2 * MAX_BACKOFF
    nodes[node] = { at: view.now, pause: isExpired ? INITIAL_BACKOFF : Math.min(last.pause * 2, MAX_BACKOFF) }
  }
  return { failures: { generation, nodes } }
}

const createdAt = ({ metadata }: Pod): Millis => instantOf(metadata.creationTimestamp) ?? 0

/** Scheduled Pods first, then the oldest. */
export const byAge = (a: Pod, b: Pod): number =>
  Number(!a.spec?.nodeName) - Number(!b.spec?.nodeName) ||
  createdAt(a) - createdAt(b) ||
  (a.metadata.name < b.metadata.name ? -1 : 1)

/** The mutable result of one sync. */
interface MutablePlan {
  start: string[]
  stop: Pod[]
  notes: Command[]
  failed: string[]
  wait: Millis | undefined
}

function removeFailed(
  state: SyncState,
  nodePods: NodePods,
  pod: Pod,
  failures: Failures | undefined,
  plan: MutablePlan,
): void {
  const { set, view } = state
  const last = failureOn(state, nodePods.node, failures)
  const wait = last ? last.at + last.pause - view.now : 0
  if (wait > 0) {
    plan.wait = Math.min(wait, plan.wait ?? wait)
    return
  }
  const { namespace, name } = pod.metadata
  const message = `Found failed daemon pod ${namespace}/${name} on node ${nodePods.node}, will try to kill it`
  plan.notes.push(record(set, 'Warning', 'FailedDaemonPod', message))
  plan.failed.push(nodePods.node)
  plan.stop.push(pod)
}

function removeSucceeded({ set }: SyncState, { node }: NodePods, pod: Pod, plan: MutablePlan): void {
  const { namespace, name } = pod.metadata
  const message = `Found succeeded daemon pod ${namespace}/${name} on node ${node}, will try to delete it`
  plan.notes.push(record(set, 'Normal', 'SucceededDaemonPod', message))
  plan.stop.push(pod)
}

/** Deletes terminal Pods and returns the rest, oldest first. */
function runningPods(
  state: SyncState,
  nodePods: NodePods,
  failures: Failures | undefined,
  plan: MutablePlan,
): readonly Pod[] {
  const remaining: Pod[] = []
  for (const pod of nodePods.pods) {
    if (isDeleting(pod)) continue
    if (pod.status?.phase === 'Failed') removeFailed(state, nodePods, pod, failures, plan)
    else if (pod.status?.phase === 'Succeeded') removeSucceeded(state, nodePods, pod, plan)
    else remaining.push(pod)
  }
  return remaining.sort(byAge)
}

export const allowsSurge = ({ set }: Pick<SyncState, 'set'>): boolean =>
  set.spec.updateStrategy?.type === 'RollingUpdate' &&
  !['0', '0%'].includes(String(set.spec.updateStrategy.rollingUpdate?.maxSurge ?? 0))

export const isAvailable = ({ set, view }: SyncState, pod: Pod): boolean =>
  availableIn(pod, set.spec.minReadySeconds ?? 0, view.now) === 0

/** During a surge, a node may have one old and one new Pod until the new one is available. */
function excessSurgePods(state: SyncState, pods: readonly Pod[]): readonly Pod[] {
  const isNew = (pod: Pod) => hashOf(pod) === state.hash
  const fresh = pods.find(isNew)
  const old = pods.find((pod) => !isNew(pod))
  const more = pods.filter((pod) => pod !== fresh && pod !== old)
  if (!fresh || !old) return more
  const isReplaced = !isPodReady(old) || isAvailable(state, fresh)
  return isReplaced ? [...more, old] : more
}

function podsShouldBeOnNode(
  state: SyncState,
  nodePods: NodePods,
  failures: Failures | undefined,
  plan: MutablePlan,
): void {
  const { fit, node, pods } = nodePods
  if (!fit.shouldContinueRunning) plan.stop.push(...pods.filter((pod) => !isDeleting(pod)))
  else if (pods.length === 0) {
    if (fit.start) plan.start.push(node)
  } else {
    const remaining = runningPods(state, nodePods, failures, plan)
    const surges = allowsSurge(state)
    if (surges && remaining.length === 0 && fit.start) plan.start.push(node)
    else if (remaining.length > 1) plan.stop.push(...(surges ? excessSurgePods(state, remaining) : remaining.slice(1)))
  }
}

export function planNodes(state: SyncState, failures: Failures | undefined): NodeSyncPlan {
  const plan: MutablePlan = { start: [], stop: [], notes: [], failed: [], wait: undefined }
  for (const nodePods of state.places) podsShouldBeOnNode(state, nodePods, failures, plan)
  plan.stop.push(...state.lost)
  return plan
}
