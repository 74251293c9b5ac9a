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
import { instantOf, type Millis, minutes, seconds } from '../../std/time.ts'
import { record } from '../ask.ts'
import type { Changes, Situation } from './controller.ts'
import type { Fitness } from './daemon-pod.ts'
import { hashOf } from './history.ts'

/** A node and the daemon Pods that run on it or target it. */
export interface Place {
  readonly node: string
  readonly fit: Fitness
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

export interface Excess extends Changes {
  readonly notes: readonly Command[]
  /** Nodes on which a failed Pod is deleted. */
  readonly failed: readonly string[]
  /** The time until the next backoff expires. */
  readonly wait: Millis | undefined
}

const FIRST_PAUSE: Millis = seconds(1)
const LONGEST_PAUSE: Millis = minutes(15)

const failureOn = ({ set }: Situation, node: string, failures: Failures | undefined): Failure | undefined =>
  failures?.generation === (set.status?.observedGeneration ?? 0) ? failures.nodes[node] : undefined

/** Adds this sync's failures to the backoff state. */
export function failuresAfter(
  { set, view }: Situation,
  { failed }: Excess,
  failures: Failures | undefined,
): { readonly failures?: Failures } {
  if (failed.length === 0) return {}
  const generation = set.status?.observedGeneration ?? 0
  const nodes: Record<string, Failure> = failures?.generation === generation ? { ...failures.nodes } : {}
  for (const node of failed) {
    const last = nodes[node]
    const forgotten = !last || view.now - last.at > 2 * LONGEST_PAUSE
    nodes[node] = { at: view.now, pause: forgotten ? FIRST_PAUSE : Math.min(last.pause * 2, LONGEST_PAUSE) }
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
interface Found {
  start: string[]
  stop: Pod[]
  notes: Command[]
  failed: string[]
  wait: Millis | undefined
}

function removeFailed(
  situation: Situation,
  place: Place,
  pod: Pod,
  failures: Failures | undefined,
  found: Found,
): void {
  const { set, view } = situation
  const last = failureOn(situation, place.node, failures)
  const wait = last ? last.at + last.pause - view.now : 0
  if (wait > 0) {
    found.wait = Math.min(wait, found.wait ?? wait)
    return
  }
  const { namespace, name } = pod.metadata
  const message = `Found failed daemon pod ${namespace}/${name} on node ${place.node}, will try to kill it`
  found.notes.push(record(set, 'Warning', 'FailedDaemonPod', message))
  found.failed.push(place.node)
  found.stop.push(pod)
}

function removeSucceeded({ set }: Situation, { node }: Place, pod: Pod, found: Found): void {
  const { namespace, name } = pod.metadata
  const message = `Found succeeded daemon pod ${namespace}/${name} on node ${node}, will try to delete it`
  found.notes.push(record(set, 'Normal', 'SucceededDaemonPod', message))
  found.stop.push(pod)
}

/** Deletes terminal Pods and returns the rest, oldest first. */
function running(situation: Situation, place: Place, failures: Failures | undefined, found: Found): readonly Pod[] {
  const left: Pod[] = []
  for (const pod of place.pods) {
    if (isDeleting(pod)) continue
    if (pod.status?.phase === 'Failed') removeFailed(situation, place, pod, failures, found)
    else if (pod.status?.phase === 'Succeeded') removeSucceeded(situation, place, pod, found)
    else left.push(pod)
  }
  return left.sort(byAge)
}

export const allowsSurge = ({ set }: Pick<Situation, 'set'>): boolean =>
  set.spec.updateStrategy?.type === 'RollingUpdate' &&
  !['0', '0%'].includes(String(set.spec.updateStrategy.rollingUpdate?.maxSurge ?? 0))

export const isAvailable = ({ set, view }: Situation, pod: Pod): boolean =>
  availableIn(pod, set.spec.minReadySeconds ?? 0, view.now) === 0

/** During a surge, a node may have one old and one new Pod until the new one is available. */
function superfluous(situation: Situation, pods: readonly Pod[]): readonly Pod[] {
  const isNew = (pod: Pod) => hashOf(pod) === situation.hash
  const fresh = pods.find(isNew)
  const old = pods.find((pod) => !isNew(pod))
  const more = pods.filter((pod) => pod !== fresh && pod !== old)
  if (!fresh || !old) return more
  const isReplaced = !isPodReady(old) || isAvailable(situation, fresh)
  return isReplaced ? [...more, old] : more
}

function look(situation: Situation, place: Place, failures: Failures | undefined, found: Found): void {
  const { fit, node, pods } = place
  if (!fit.stay) found.stop.push(...pods.filter((pod) => !isDeleting(pod)))
  else if (pods.length === 0) {
    if (fit.start) found.start.push(node)
  } else {
    const left = running(situation, place, failures, found)
    const surges = allowsSurge(situation)
    if (surges && left.length === 0 && fit.start) found.start.push(node)
    else if (left.length > 1) found.stop.push(...(surges ? superfluous(situation, left) : left.slice(1)))
  }
}

export function excess(situation: Situation, failures: Failures | undefined): Excess {
  const found: Found = { start: [], stop: [], notes: [], failed: [], wait: undefined }
  for (const place of situation.places) look(situation, place, failures, found)
  found.stop.push(...situation.lost)
  return found
}
