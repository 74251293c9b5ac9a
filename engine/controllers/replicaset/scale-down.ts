/**
 * Ranks Pods for deletion on scale-down: unscheduled, then pending, then unready, then by deletion cost, related Pods
 * on the node, time ready, restarts and age. Times are compared on a logarithmic scale, so the youngest Pod is not
 * always the one deleted.
 *
 * Upstream: pkg/controller/controller_utils.go (ActivePodsWithRanks), pkg/controller/replicaset/replica_set.go
 */

import type { ContainerStatus, Pod } from '../../api/types.generated.ts'
import { DELETION_COST_ANNOTATION } from '../../api/well-known-names.ts'
import { isPodReady, readySince } from '../../kinds/core/pod/pod-state.ts'
import type { Draw } from '../../std/draw.ts'
import { instantOf, type Millis } from '../../std/time.ts'

const PHASES: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 }

const COST = /^(?:0|-?[1-9]\d*)$/

function deletionCost(pod: Pod): number {
  const text = pod.metadata.annotations?.[DELETION_COST_ANNOTATION] ?? ''
  return COST.test(text) ? Number(text) : 0
}

const maxRestarts = (statuses: readonly ContainerStatus[]): number =>
  statuses.reduce((max, status) => Math.max(max, status.restartCount ?? 0), 0)

function sidecarRestarts({ spec, status }: Pod): number {
  const sidecars = new Set(spec.initContainers?.filter((one) => one.restartPolicy === 'Always').map(({ name }) => name))
  return maxRestarts(status?.initContainerStatuses?.filter(({ name }) => sidecars.has(name)) ?? [])
}

/** A Pod's precomputed ranking criteria. */
interface Candidate {
  readonly pod: Pod
  readonly ready: boolean
  readonly readyAt: Millis | undefined
  readonly createdAt: Millis
  /** Compared in order. The lowest is deleted first. */
  readonly rank: readonly number[]
  readonly restarts: readonly number[]
  readonly tieBreaker: number
}

function candidateOf(pod: Pod, colocatedPods: number, draw: Draw): Candidate {
  const ready = isPodReady(pod)
  const phase = PHASES[pod.status?.phase ?? ''] ?? 0
  return {
    pod,
    ready,
    readyAt: readySince(pod),
    createdAt: instantOf(pod.metadata.creationTimestamp) ?? 0,
    rank: [pod.spec.nodeName ? 1 : 0, phase, ready ? 1 : 0, deletionCost(pod), -colocatedPods],
    restarts: [-maxRestarts(pod.status?.containerStatuses ?? []), -sidecarRestarts(pod)],
    tieBreaker: draw('victim', pod.metadata.uid),
  }
}

function compareInOrder(a: readonly number[], b: readonly number[]): number {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i]! - b[i]!
  return 0
}

/** The integer base-2 logarithm of an age in nanoseconds. */
const magnitude = (age: Millis): number => (age > 0 ? Math.floor(Math.log2(age * 1e6)) : -1)

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Younger Pods come first. Within one magnitude the uid decides, which is effectively random. */
function compareAges(a: Candidate, b: Candidate, since: 'readyAt' | 'createdAt', now: Millis): number {
  const first = a[since]
  const second = b[since]
  if (first === second) return 0
  if (first === undefined) return -1
  if (second === undefined) return 1
  return magnitude(now - first) - magnitude(now - second) || compareText(a.pod.metadata.uid, b.pod.metadata.uid)
}

const compareCandidates = (a: Candidate, b: Candidate, now: Millis): number =>
  compareInOrder(a.rank, b.rank) ||
  (a.ready && b.ready ? compareAges(a, b, 'readyAt', now) : 0) ||
  compareInOrder(a.restarts, b.restarts) ||
  compareAges(a, b, 'createdAt', now)

/** Up to this many are sorted by insertion. */
const INSERTION_SORT_LIMIT = 12

/**
 * The comparison is not transitive, so the result depends on the sort algorithm. Like Go's sort, this uses insertion
 * sort for short lists.
 */
function sortCandidates(candidates: readonly Candidate[], now: Millis): readonly Candidate[] {
  if (candidates.length > INSERTION_SORT_LIMIT) return [...candidates].sort((a, b) => compareCandidates(a, b, now))
  const sorted: Candidate[] = []
  for (const candidate of candidates) {
    let index = sorted.length
    while (index > 0 && compareCandidates(candidate, sorted[index - 1]!, now) < 0) index--
    sorted.splice(index, 0, candidate)
  }
  return sorted
}

function countByNode(pods: readonly Pod[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const { spec } of pods) counts.set(spec.nodeName ?? '', (counts.get(spec.nodeName ?? '') ?? 0) + 1)
  return counts
}

/** `related` holds the active Pods of all ReplicaSets with the same owner. Remaining ties are broken at random. */
export function getPodsToDelete(
  pods: readonly Pod[],
  related: readonly Pod[],
  count: number,
  now: Millis,
  draw: Draw,
): readonly Pod[] {
  if (count >= pods.length) return pods
  const onNode = countByNode(related)
  const candidates = pods.map((pod) => candidateOf(pod, onNode.get(pod.spec.nodeName ?? '') ?? 0, draw))
  return sortCandidates(
    candidates.sort((a, b) => a.tieBreaker - b.tieBreaker),
    now,
  )
    .slice(0, count)
    .map(({ pod }) => pod)
}
