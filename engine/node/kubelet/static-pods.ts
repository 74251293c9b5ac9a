/**
 * Static Pods, which the kubelet runs from manifest files without the API server. It publishes a mirror Pod for each;
 * changing or deleting the mirror does not affect the Pod.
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

/** The Pods that the kubelet should run: bound Pods other than mirrors, and static Pods that it has already started. */
export const withStatic = (turn: Turn, bound: readonly Pod[]): readonly Pod[] => [
  ...bound.filter(({ metadata }) => !metadata.annotations?.[MIRROR]),
  ...manifestsIn(turn).filter(({ metadata }) => recordOf(turn, metadata.uid)),
]

/** Rereads the manifests, and starts and stops static Pods to match. A changed manifest is a new Pod. */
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

/** The kubelet's housekeeping period. */
const HOUSEKEEPING = seconds(2)

/** A new version of a static Pod inherits startTime and conditions from the existing mirror. */
function successor(turn: Turn, pod: Pod): PodRecord {
  const { conditions, startTime } = mirrorOf(turn, pod)?.status ?? {}
  const status = { ...pod.status, ...(conditions && { conditions }), ...(startTime && { startTime }) }
  return { ...newRecord(pod), mirror: null, status }
}

/** Starts a static Pod, retrying until any previous version has terminated. */
function begin(turn: Turn, pod: Pod): void {
  const holder = recordsIn(turn.machine).find((record) => nameOf(record.pod) === nameOf(pod))
  const isSame = holder?.pod.metadata.uid === pod.metadata.uid
  if (!holder) keepRecord(turn, mirrored(turn, added(turn, pod, successor(turn, pod))))
  else if (isSame && !holder.removed) keepRecord(turn, mirrored(turn, holder))
  else after(turn, isSame ? HOUSEKEEPING : errorDelay(turn, holder), { type: 'files/changed' })
}

/** Deletes the mirror of a cleaned-up static Pod, unless a new version exists. */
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

/** Ensures that the Pod has an up-to-date mirror, creating or replacing it as needed. */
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

/** The status manager's sync period. */
const TELLING = seconds(10)

/** Adopts a mirror. A new mirror gets its status at the next change or periodic sync. */
function reflectedBy(turn: Turn, record: PodRecord, { metadata, status }: Pod): PodRecord {
  if (record.mirror === metadata.uid) return record
  const wait = TELLING - ((turn.at.now - turn.machine.kubelet.startedAt) % TELLING)
  after(turn, wait, { type: 'status/retried', pod: record.pod.metadata.uid })
  return { ...record, mirror: metadata.uid, told: status ?? {}, telling: false }
}

/** Approximates the next sync, which a probe result change soon triggers for a new container. */
const LOOKS_AGAIN = seconds(15)

const tryLater = (turn: Turn, pod: string): void => after(turn, LOOKS_AGAIN, { type: 'mirror/missed', pod })

/** Retries a failed mirror creation. A successful one is picked up from the watch. */
export function mirrorAnswered(turn: Turn, { tag, status }: Extract<ClientFact, { type: 'response/arrived' }>): void {
  if (status && tag.startsWith(ANSWER)) tryLater(turn, tag.slice(ANSWER.length))
}

/** Handles a watch event for a mirror Pod. Orphaned mirrors are deleted. */
export function onMirrorChange(turn: Turn, mirror: Pod): void {
  const shown = recordsIn(turn.machine).find(({ pod }) => nameOf(pod) === nameOf(mirror))
  if (shown) keepRecord(turn, mirrored(turn, shown))
  else deleteMirror(turn, mirrorOf(turn, mirror))
}
