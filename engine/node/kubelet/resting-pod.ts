/**
 * Compact state for Pods that are running and idle, as most are. It holds only the stored Pod, a few timestamps and
 * interned container templates. The full PodRecord is rebuilt on demand.
 */

import { equalJson } from '../../api/equal.ts'
import type { Pod } from '../../api/types.generated.ts'
import { containerIdIn, statusOfContainer } from '../../kinds/core/pod/own-names.ts'
import { forgetful } from '../../std/remembered.ts'
import { getSorted, type Sorted, sortedValues } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { type Process, withTime } from '../runtime/process.ts'
import { type ContainerRecord, looksTheSame, type PodRuntime, type Processes } from '../runtime/runtime.ts'
import { IDLE_WORKER, isEmpty, NONE, newRecord, type PodRecord, type Worker } from './pod-record.ts'
import type { ProbeWorkers } from './probe-worker.ts'

/** A container and its only process, without IDs and timestamps. All of its output was printed at startup. */
interface Likeness {
  readonly container: ContainerRecord
  readonly first: Process
}

interface RestingContainer {
  readonly createdAt: Millis
  readonly startedAt: Millis
  readonly like: Likeness
}

/** A compact Pod. The inherited fields describe its newest container. */
export interface RestingPod extends RestingContainer {
  readonly pod: Pod
  readonly sandboxAt: Millis
  /** Null in the common case: one container, no probes, and no sync since it started. */
  readonly more: More | null
}

interface More {
  readonly syncedAt: Millis
  readonly probes: ProbeWorkers
  /** Newest first. */
  readonly others: readonly RestingContainer[]
}

export type KeptPod = PodRecord | RestingPod

type Pods = { readonly pods: Sorted<KeptPod>; readonly host?: PodRecord }

const isIdle = ({ phase, step, again, dueAt, graceSeconds, eviction }: Worker): boolean =>
  phase === 'syncing' && !step && !again && dueAt === null && graceSeconds === null && !eviction

const hasTrouble = ({ had, layers, volumes, backOff, pullBackOff, failures, stopping }: PodRecord): boolean =>
  !(isEmpty(had) && isEmpty(layers) && isEmpty(volumes) && isEmpty(stopping)) ||
  !(isEmpty(backOff) && isEmpty(pullBackOff) && isEmpty(failures))

/** Whether the kubelet has no pending work for the Pod. */
const isSettled = (record: PodRecord): boolean =>
  !record.telling &&
  record.status === record.told &&
  record.status === record.pod.status &&
  isIdle(record.worker) &&
  record.relistAt === null &&
  record.mounted &&
  !record.wanted &&
  !record.removed &&
  !hasTrouble(record)

const ownAddress = ({ spec, status }: Pod): string => (spec.hostNetwork ? '' : (status?.podIP ?? ''))

/** Whether the Pod has its first sandbox, and each container runs one process that has been silent since it started. */
function isQuiet({ pod, runtime, seen, processes }: PodRecord): boolean {
  const { sandboxes, containers } = runtime
  const sandbox = sandboxes[0]
  if (!sandbox?.ready || sandboxes.length > 1 || sandbox.attempt > 0 || sandbox.ip !== ownAddress(pod)) return false
  if (containers.length !== processes.length || !looksTheSame(runtime, seen)) return false
  return containers.every((container, at) => isQuietIn(container, processes[processes.length - 1 - at]!))
}

const isQuietIn = (
  { id, state, startedAt }: ContainerRecord,
  { container, purpose, wakeAt, output }: Process,
): boolean =>
  state === 'running' &&
  container === id &&
  purpose.is === 'main' &&
  wakeAt === undefined &&
  output.pieces.every((piece) => piece.at === startedAt)

const likenessOf = (container: ContainerRecord, first: Process): Likeness => ({
  container: { ...container, id: '', createdAt: 0, startedAt: 0 },
  first: { ...first, id: '', container: '', output: withTime(first.output, 0) },
})

/** Keyed by initial environment, which Pods of a namespace share, and then by image. */
const likenesses = forgetful<object, Map<string, Likeness>>()

/** Interns a container template. */
function sharedLikeness(container: ContainerRecord, first: Process): Likeness {
  const born = first.inheritance ?? first.argv
  const byImage = likenesses.get(born) ?? new Map<string, Likeness>()
  const last = byImage.get(container.image)
  if (last && isAlike(last, container, first)) return last
  const made = likenessOf(container, first)
  likenesses.set(born, byImage.set(container.image, made))
  return made
}

type Pieces = Process['output']['pieces']

const saidTheSame = (one: Pieces, other: Pieces): boolean =>
  one.length === other.length &&
  one.every(({ text, stream }, at) => text === other[at]!.text && stream === other[at]!.stream)

/** The fields that differ between instances of a template. */
const OWN: ReadonlySet<string> = new Set(['id', 'container', 'createdAt', 'startedAt', 'output'])

function sameFields<T extends object>(one: T, other: T): boolean {
  let left = 0
  for (const name in one) {
    left++
    if (one[name] !== other[name] && !OWN.has(name) && !equalJson(one[name], other[name])) return false
  }
  for (const _ in other) left--
  return left === 0
}

const isAlike = (last: Likeness, container: ContainerRecord, first: Process): boolean =>
  sameFields(last.container, container) &&
  sameFields(last.first, first) &&
  saidTheSame(last.first.output.pieces, first.output.pieces)

const restingContainer = (container: ContainerRecord, first: Process): RestingContainer => ({
  createdAt: container.createdAt,
  startedAt: container.startedAt,
  like: sharedLikeness(container, first),
})

const olderOf = (containers: readonly ContainerRecord[], processes: Processes): readonly RestingContainer[] =>
  containers.slice(1).map((container, at) => restingContainer(container, processes[containers.length - 2 - at]!))

function resting({ pod, worker, runtime, processes, probes }: PodRecord): RestingPod {
  const { sandboxes, containers } = runtime
  const latest = containers.length - 1
  const { createdAt, startedAt } = containers[0]!
  const like = sharedLikeness(containers[0]!, processes[latest]!)
  const syncedAt = worker.syncedAt!
  const isPlain = latest === 0 && syncedAt === startedAt && isEmpty(probes)
  const more = isPlain ? null : { syncedAt, probes, others: olderOf(containers, processes) }
  return { pod, sandboxAt: sandboxes[0]!.createdAt, createdAt, startedAt, like, more }
}

/** Returns the form in which a record is stored: compact if possible. */
export const keptOf = (record: PodRecord): KeptPod =>
  isSettled(record) && record.worker.syncedAt !== null && isQuiet(record) ? resting(record) : record

const idOf = (pod: Pod, name: string): string =>
  containerIdIn(pod, name, statusOfContainer(pod.status!, name)!.containerID!)

const containersOf = (resting: RestingPod): readonly RestingContainer[] => [resting, ...(resting.more?.others ?? [])]

/** The Pod's containers, without expanding it. IDs and timestamps may be missing. */
export const containersIn = (kept: KeptPod): readonly ContainerRecord[] =>
  'worker' in kept ? kept.runtime.containers : containersOf(kept).map(({ like }) => like.container)

function awake(resting: RestingPod): PodRecord {
  const { pod, sandboxAt, more } = resting
  const made: ContainerRecord[] = []
  const processes: Process[] = []
  for (const { createdAt, startedAt, like } of containersOf(resting)) {
    const id = idOf(pod, like.container.name)
    made.push({ ...like.container, id, createdAt, startedAt })
    processes.unshift({ ...like.first, id, container: id, output: withTime(like.first.output, startedAt) })
  }
  const sandboxes = [{ attempt: 0, ready: true, createdAt: sandboxAt, ip: ownAddress(pod) }]
  const runtime: PodRuntime = { sandboxes, containers: made }
  const worker = { ...IDLE_WORKER, syncedAt: more ? more.syncedAt : resting.startedAt }
  const probes = more ? more.probes : NONE
  return { ...newRecord(pod), worker, runtime, seen: runtime, processes, mounted: true, probes }
}

export const recordFrom = (kept: KeptPod): PodRecord => ('worker' in kept ? kept : awake(kept))

/** Looks up a Pod's record by UID, expanding it if necessary. */
export function recordIn({ pods, host }: Pods, uid: string): PodRecord | undefined {
  const kept = getSorted(pods, uid)
  if (kept) return recordFrom(kept)
  return host?.pod.metadata.uid === uid ? host : undefined
}

export const recordsIn = ({ pods }: Pods): readonly PodRecord[] => sortedValues(pods).map(recordFrom)
