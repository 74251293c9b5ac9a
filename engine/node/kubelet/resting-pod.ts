/**
 * Most pods run, and nothing happens to them. Of such a pod its machine keeps the Pod as it is stored, a few times, and what its
 * containers are like, which is one object for all that are alike. The whole record is made again when something happens to the pod or
 * somebody looks.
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

/** A container and its first and only process without their ids and times: what they print they printed when they started. */
interface Likeness {
  readonly container: ContainerRecord
  readonly first: Process
}

interface RestingContainer {
  readonly createdAt: Millis
  readonly startedAt: Millis
  readonly like: Likeness
}

/** The pod, and its newest container. */
export interface RestingPod extends RestingContainer {
  readonly pod: Pod
  readonly sandboxAt: Millis
  /** Null of a pod with one container and no probes that was looked at last when its container began: so are most. */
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

/** Everything that is true of the kubelet's side of it. */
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

/** One sandbox, the first; each container runs and has one process, which has said nothing since it started. */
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

/** By what containers were born with, which those of one namespace share; then by image. */
const likenesses = forgetful<object, Map<string, Likeness>>()

/** The same object as for the last container of the same birth and image, if that was alike. */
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

/** Ids and times aside. */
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

/** As a machine keeps it. */
export const keptOf = (record: PodRecord): KeptPod =>
  isSettled(record) && record.worker.syncedAt !== null && isQuiet(record) ? resting(record) : record

const idOf = (pod: Pod, name: string): string =>
  containerIdIn(pod, name, statusOfContainer(pod.status!, name)!.containerID!)

const containersOf = (resting: RestingPod): readonly RestingContainer[] => [resting, ...(resting.more?.others ?? [])]

/** What its machine has of its containers, but for their ids and times. */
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

/** What the machine knows about a pod, by its uid. */
export function recordIn({ pods, host }: Pods, uid: string): PodRecord | undefined {
  const kept = getSorted(pods, uid)
  if (kept) return recordFrom(kept)
  return host?.pod.metadata.uid === uid ? host : undefined
}

export const recordsIn = ({ pods }: Pods): readonly PodRecord[] => sortedValues(pods).map(recordFrom)
