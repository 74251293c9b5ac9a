/**
 * Static Pods, which the kubelet runs from manifest files without the API server. It publishes a mirror Pod for each;
 * changing or deleting the mirror does not affect the Pod.
 *
 * Upstream: pkg/kubelet/kubelet.go (SyncPod, for static pods), pkg/kubelet/pod/mirror_client.go
 */

import { keyFor } from '../../../api/object.ts'
import type { Node, Pod } from '../../../api/types.generated.ts'
import { MIRROR_POD_ANNOTATION } from '../../../api/well-known-names.ts'
import type { ClientFact } from '../../../client/component.ts'
import { uidOnMachine } from '../../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../../std/time.ts'
import { type NodeContext, recordOf, scheduleAfter, storeRecord } from '../../node-context.ts'
import { recordsIn } from '../compact-pod.ts'
import { handlePodAddition, handlePodRemoval } from '../pod-handlers.ts'
import { newRecord, type PodRecord } from '../pod-record.ts'
import { errorDelay } from '../pod-worker.ts'
import { manifestsOf } from './static-pod-manifest.ts'

const nameOf = ({ metadata }: Pod): string => keyFor(metadata.namespace, metadata.name)

const manifestsIn = ({ machine }: NodeContext): readonly Pod[] => machine.staticPods ?? []

/** The Pods that the kubelet should run: bound Pods other than mirrors, and static Pods that it has already started. */
export const withStaticPods = (ctx: NodeContext, bound: readonly Pod[]): readonly Pod[] => [
  ...bound.filter(({ metadata }) => !metadata.annotations?.[MIRROR_POD_ANNOTATION]),
  ...manifestsIn(ctx).filter(({ metadata }) => recordOf(ctx, metadata.uid)),
]

/** Rereads the manifests, and starts and stops static Pods to match. A changed manifest is a new Pod. */
export function readManifests(ctx: NodeContext): void {
  const previous = manifestsIn(ctx)
  const found = manifestsOf(ctx).flatMap(({ pod }) => pod ?? [])
  // Of several files that define the same Pod, such as a manifest and its backup, the last in sorted order wins.
  const byName = new Map(found.map((pod) => [nameOf(pod), pod]))
  const desired = [...byName.values()].map(
    (pod) => previous.find(({ metadata }) => metadata.uid === pod.metadata.uid) ?? pod,
  )
  ctx.machine = { ...ctx.machine, staticPods: desired }
  const removed = previous.filter((pod) => !desired.includes(pod))
  for (const pod of removed) handlePodRemoval(ctx, pod)
  for (const pod of desired) startStaticPod(ctx, pod)
  for (const pod of removed) if (!recordOf(ctx, pod.metadata.uid)) onStaticPodCleanedUp(ctx, pod)
}

/** The kubelet's housekeeping period. */
const HOUSEKEEPING = seconds(2)

/** A new version of a static Pod inherits startTime and conditions from the existing mirror. */
function newStaticPodRecord(ctx: NodeContext, pod: Pod): PodRecord {
  const { conditions, startTime } = mirrorOf(ctx, pod)?.status ?? {}
  const status = { ...pod.status, ...(conditions && { conditions }), ...(startTime && { startTime }) }
  return { ...newRecord(pod), mirrorUid: null, status }
}

/** Starts a static Pod, retrying until any previous version has terminated. */
function startStaticPod(ctx: NodeContext, pod: Pod): void {
  const existing = recordsIn(ctx.machine).find((record) => nameOf(record.pod) === nameOf(pod))
  const isSame = existing?.pod.metadata.uid === pod.metadata.uid
  if (!existing) storeRecord(ctx, ensureMirror(ctx, handlePodAddition(ctx, pod, newStaticPodRecord(ctx, pod))))
  else if (isSame && !existing.removed) storeRecord(ctx, ensureMirror(ctx, existing))
  else scheduleAfter(ctx, isSame ? HOUSEKEEPING : errorDelay(ctx, existing), { type: 'files/changed' })
}

/** Deletes the mirror of a cleaned-up static Pod, unless a new version exists. */
export function onStaticPodCleanedUp(ctx: NodeContext, pod: Pod): void {
  if (!manifestsIn(ctx).some((desired) => nameOf(desired) === nameOf(pod))) deleteMirror(ctx, mirrorOf(ctx, pod))
}

function mirrorOf(ctx: NodeContext, pod: Pod): Pod | undefined {
  const mirror = ctx.env.view.get<Pod>('pods', nameOf(pod))
  return mirror?.metadata.annotations?.[MIRROR_POD_ANNOTATION] ? mirror : undefined
}

function deleteMirror(ctx: NodeContext, mirror: Pod | undefined): void {
  if (!mirror) return
  const { namespace, name, uid } = mirror.metadata
  const options = { gracePeriodSeconds: 0, preconditions: { uid } }
  ctx.effects.push({
    kind: 'request',
    request: { verb: 'delete', resource: 'pods', namespace: namespace!, name, options },
  })
}

const MIRROR_TAG_PREFIX = 'mirror '

function createMirror(ctx: NodeContext, { metadata, spec }: Pod, node: Node): void {
  const { uid, namespace, name, ...others } = metadata
  const owner = { apiVersion: 'v1', kind: 'Node', name: node.metadata.name, uid: node.metadata.uid, controller: true }
  const annotations = { ...metadata.annotations, [MIRROR_POD_ANNOTATION]: uid }
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...others, name, namespace, annotations, ownerReferences: [owner] },
    spec,
  }
  const request = { verb: 'create', resource: 'pods', namespace: namespace!, name, body } as const
  ctx.effects.push({ kind: 'request', request, tag: `${MIRROR_TAG_PREFIX}${uid}` })
}

const isMirrorOf = (mirror: Pod, { metadata }: Pod): boolean =>
  uidOnMachine(mirror) === metadata.uid && !mirror.metadata.deletionTimestamp

/** Ensures that the Pod has an up-to-date mirror, creating or replacing it as needed. */
export function ensureMirror(ctx: NodeContext, record: PodRecord): PodRecord {
  const { pod } = record
  if (record.removed || record.mirrorUid === undefined) return record
  const mirror = mirrorOf(ctx, pod)
  if (mirror && isMirrorOf(mirror, pod)) return adoptMirror(ctx, record, mirror)
  deleteMirror(ctx, mirror)
  const node = ctx.env.view.get<Node>('nodes', ctx.machine.name)
  if (node) createMirror(ctx, pod, node)
  else retryMirrorLater(ctx, pod.metadata.uid)
  return { ...record, mirrorUid: null }
}

/** The status manager's sync period. */
const STATUS_SYNC_PERIOD = seconds(10)

/** Adopts a mirror. A new mirror gets its status at the next change or periodic sync. */
function adoptMirror(ctx: NodeContext, record: PodRecord, { metadata, status }: Pod): PodRecord {
  if (record.mirrorUid === metadata.uid) return record
  const wait = STATUS_SYNC_PERIOD - ((ctx.env.now - ctx.machine.kubelet.startedAt) % STATUS_SYNC_PERIOD)
  scheduleAfter(ctx, wait, { type: 'status/retried', pod: record.pod.metadata.uid })
  return { ...record, mirrorUid: metadata.uid, reportedStatus: status ?? {}, isStatusInFlight: false }
}

/** Approximates the next sync, which a probe result change soon triggers for a new container. */
const MIRROR_RETRY_DELAY = seconds(15)

const retryMirrorLater = (ctx: NodeContext, pod: string): void =>
  scheduleAfter(ctx, MIRROR_RETRY_DELAY, { type: 'mirrorPod/retried', pod })

/** Retries a failed mirror creation. A successful one is picked up from the watch. */
export function onMirrorResponse(
  ctx: NodeContext,
  { tag, status }: Extract<ClientFact, { type: 'response/arrived' }>,
): void {
  if (status && tag.startsWith(MIRROR_TAG_PREFIX)) retryMirrorLater(ctx, tag.slice(MIRROR_TAG_PREFIX.length))
}

/** Handles a watch event for a mirror Pod. Orphaned mirrors are deleted. */
export function onMirrorChange(ctx: NodeContext, mirror: Pod): void {
  const staticPod = recordsIn(ctx.machine).find(({ pod }) => nameOf(pod) === nameOf(mirror))
  if (staticPod) storeRecord(ctx, ensureMirror(ctx, staticPod))
  else deleteMirror(ctx, mirrorOf(ctx, mirror))
}
