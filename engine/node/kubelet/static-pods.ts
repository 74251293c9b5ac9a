/**
 * Pods that nobody asked the API server for: a kubelet runs what it finds in files of its machine, and would run it without a cluster. So
 * that people can see them, it makes a mirror of each in the API; who deletes or changes the mirror has done nothing to the pod.
 *
 * Upstream: pkg/kubelet/kubelet.go (SyncPod, for static pods), pkg/kubelet/pod/mirror_client.go
 */
import { keyFor } from '../../api/object.ts'
import type { Node, Pod } from '../../api/types.generated.ts'
import type { ClientFact } from '../../client/component.ts'
import { MIRROR, uidOnMachine } from '../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../std/time.ts'
import { after, keepRecord, recordOf, type Turn } from '../turn.ts'
import { manifestsOf } from './manifest.ts'
import { added, removed } from './pod-changes.ts'
import { newRecord, type PodRecord } from './pod-record.ts'
import { errorDelay } from './pod-worker.ts'
import { recordsIn } from './resting-pod.ts'

const nameOf = ({ metadata }: Pod): string => keyFor(metadata.namespace, metadata.name)

const manifestsIn = ({ machine }: Turn): readonly Pod[] => machine.manifests ?? []

/** The pods that this kubelet is to run: those bound to its node, and those of its files that it runs already. */
export const withStatic = (turn: Turn, bound: readonly Pod[]): readonly Pod[] => [
  ...bound.filter(({ metadata }) => !metadata.annotations?.[MIRROR]),
  ...manifestsIn(turn).filter(({ metadata }) => recordOf(turn, metadata.uid)),
]

/** The files are read again: what has gone from them ends, what has come begins, and a pod that was changed is another one. */
export function readManifests(turn: Turn): void {
  const known = manifestsIn(turn)
  const found = manifestsOf(turn).flatMap(({ pod }) => pod ?? [])
  const wanted = found.map((pod) => known.find(({ metadata }) => metadata.uid === pod.metadata.uid) ?? pod)
  turn.machine = { ...turn.machine, manifests: wanted }
  const gone = known.filter((pod) => !wanted.includes(pod))
  for (const pod of gone) removed(turn, pod)
  for (const pod of wanted) begin(turn, pod)
  for (const pod of gone) if (!recordOf(turn, pod.metadata.uid)) onForgotten(turn, pod)
}

/** How soon a kubelet clears up after pods that have ended. */
const HOUSEKEEPING = seconds(2)

/** What the mirror still says of the last version goes on from there: since when it is there, and since when something is so. */
function successor(turn: Turn, pod: Pod): PodRecord {
  const { conditions, startTime } = mirrorOf(turn, pod)?.status ?? {}
  const status = { ...pod.status, ...(conditions && { conditions }), ...(startTime && { startTime }) }
  return { ...newRecord(pod), mirror: null, status }
}

/** Two versions of a pod never run at the same time: the next looks again until the last has ended. */
function begin(turn: Turn, pod: Pod): void {
  const holder = recordsIn(turn.machine).find((record) => nameOf(record.pod) === nameOf(pod))
  const isSame = holder?.pod.metadata.uid === pod.metadata.uid
  if (!holder) keepRecord(turn, mirrored(turn, added(turn, pod, successor(turn, pod))))
  else if (isSame && !holder.removed) keepRecord(turn, mirrored(turn, holder))
  else after(turn, isSame ? HOUSEKEEPING : errorDelay(turn, holder), { type: 'files/changed' })
}

/** Nothing is left of a pod: its mirror goes, unless there is another version that it will show. */
export function onForgotten(turn: Turn, pod: Pod): void {
  if (!manifestsIn(turn).some((wanted) => nameOf(wanted) === nameOf(pod))) deleteMirror(turn, mirrorOf(turn, pod))
}

function mirrorOf(turn: Turn, pod: Pod): Pod | undefined {
  const seen = turn.at.view.get<Pod>('pods', nameOf(pod))
  return seen?.metadata.annotations?.[MIRROR] ? seen : undefined
}

function deleteMirror(turn: Turn, mirror: Pod | undefined): void {
  if (!mirror) return
  const { namespace, name, uid } = mirror.metadata
  const options = { gracePeriodSeconds: 0, preconditions: { uid } }
  turn.orders.push({ do: 'ask', ask: { verb: 'delete', resource: 'pods', namespace: namespace!, name, options } })
}

const ANSWER = 'mirror '

function createMirror(turn: Turn, { metadata, spec }: Pod, node: Node): void {
  const { uid, namespace, name, ...others } = metadata
  const owner = { apiVersion: 'v1', kind: 'Node', name: node.metadata.name, uid: node.metadata.uid, controller: true }
  const annotations = { ...metadata.annotations, [MIRROR]: uid }
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...others, name, namespace, annotations, ownerReferences: [owner] },
    spec,
  }
  const ask = { verb: 'create', resource: 'pods', namespace: namespace!, name, body: body } as const
  turn.orders.push({ do: 'ask', ask, tag: `${ANSWER}${uid}` })
}

const fits = (mirror: Pod, { metadata }: Pod): boolean =>
  uidOnMachine(mirror) === metadata.uid && !mirror.metadata.deletionTimestamp

/** The record of a pod whose mirror is as it should be, or will be. */
export function mirrored(turn: Turn, record: PodRecord): PodRecord {
  const { pod } = record
  if (record.removed || record.mirror === undefined) return record
  const seen = mirrorOf(turn, pod)
  if (seen && fits(seen, pod)) return reflectedBy(turn, record, seen)
  deleteMirror(turn, seen)
  const node = turn.at.view.get<Node>('nodes', turn.machine.name)
  if (node) createMirror(turn, pod, node)
  else tryLater(turn, pod.metadata.uid)
  return { ...record, mirror: null }
}

/** How often a kubelet looks whether the API server knows of each pod how it is. */
const TELLING = seconds(10)

/** A new mirror knows nothing of how the pod is, until that changes or the kubelet looks. */
function reflectedBy(turn: Turn, record: PodRecord, { metadata, status }: Pod): PodRecord {
  if (record.mirror === metadata.uid) return record
  const wait = TELLING - ((turn.at.now - turn.machine.kubelet.startedAt) % TELLING)
  after(turn, wait, { type: 'status/retried', pod: record.pod.metadata.uid })
  return { ...record, mirror: metadata.uid, told: status ?? {}, telling: false }
}

/** A kubelet looks at a pod again when one of its probes has changed its mind, as those of a new container soon do. */
const LOOKS_AGAIN = seconds(15)

const tryLater = (turn: Turn, pod: string): void => after(turn, LOOKS_AGAIN, { type: 'mirror/missed', pod })

/** What was made is seen when its news comes. */
export function mirrorAnswered(turn: Turn, { tag, status }: Extract<ClientFact, { type: 'response/arrived' }>): void {
  if (status && tag.startsWith(ANSWER)) tryLater(turn, tag.slice(ANSWER.length))
}

/** Somebody has done something to a mirror. One that shows no pod of this machine has no reason to be. */
export function onMirrorChange(turn: Turn, mirror: Pod): void {
  const shown = recordsIn(turn.machine).find(({ pod }) => nameOf(pod) === nameOf(mirror))
  if (shown) keepRecord(turn, mirrored(turn, shown))
  else deleteMirror(turn, mirrorOf(turn, mirror))
}
