/**
 * The status manager, which reports Pod status to the API server. One request per Pod is in flight at a time, and changes in the meantime
 * are coalesced. A terminated Pod that is being deleted is removed once its final status is reported.
 *
 * Upstream: pkg/kubelet/status/status_manager.go
 */

import type { Pod, PodStatus } from '../../../api/types.generated.ts'
import type { ClientFact } from '../../../client/component.ts'
import type { ApiRequest } from '../../../client/controller.ts'
import { seconds } from '../../../std/time.ts'
import { type NodeContext, scheduleAfter } from '../../node-context.ts'
import { isRelevantUpdate } from '../config/relevant-change.ts'
import { isFinished, type PodRecord } from '../pod-record.ts'
import { hasStatusChanged } from './pod-status.ts'
import { statusPatch } from './status-patch.ts'

export const setPodStatus = (ctx: NodeContext, record: PodRecord, status: PodStatus): PodRecord =>
  status === record.status ? record : syncPodStatus(ctx, record, status)

const withStatus = (record: PodRecord, status: PodStatus): PodRecord =>
  status === record.status ? record : { ...record, status }

/** Sends the status if it changed and no request is in flight. */
function syncPodStatus(ctx: NodeContext, record: PodRecord, status = record.status): PodRecord {
  const { reportedStatus, mirrorUid } = record
  if (record.isStatusInFlight || record.removed || mirrorUid === null) return withStatus(record, status)
  if (!hasStatusChanged(reportedStatus, status)) return deleteIfTerminated(ctx, withStatus(record, status))
  const { namespace = '', name, uid } = record.pod.metadata
  const request: ApiRequest = {
    verb: 'patch',
    patchType: 'strategic',
    resource: 'pods',
    subresource: 'status',
    namespace,
    name,
    precomputedStatus: { uid: mirrorUid ?? uid, baseStatus: reportedStatus, status },
  }
  ctx.effects.push({ kind: 'request', request, tag: uid })
  return { ...record, status, reportedStatus: status, isStatusInFlight: true }
}

/**
 * Adds the patch body to a request. The kubelet normally sends only the precomputed result; the patch is needed when
 * the stored Pod has changed since.
 */
export function withStatusPatch({ precomputedStatus, ...request }: ApiRequest): ApiRequest {
  if (request.body) return request
  const { uid, baseStatus, status } = precomputedStatus!
  return { ...request, body: statusPatch(uid, baseStatus, status) }
}

/** Deletes the API object with a zero grace period, once the Pod is cleaned up. */
export function deleteIfTerminated(ctx: NodeContext, record: PodRecord): PodRecord {
  const { namespace, name, uid, deletionTimestamp } = record.pod.metadata
  if (!isFinished(record) || record.isStatusInFlight || record.removed || deletionTimestamp === undefined) return record
  const options = { gracePeriodSeconds: 0, preconditions: { uid } }
  ctx.effects.push({
    kind: 'request',
    request: { verb: 'delete', resource: 'pods', namespace: namespace!, name, options },
    tag: uid,
  })
  return { ...record, isStatusInFlight: true }
}

/** Whether the kubelet and the API server agree on the Pod, with nothing pending. */
const isSettled = ({ pod, status, reportedStatus, deferredResize, worker }: PodRecord, stored: Pod): boolean =>
  worker.phase === 'syncing' && deferredResize === null && status === reportedStatus && !isRelevantUpdate(pod, stored)

/**
 * Adopts the Pod from the response, so that the kubelet shares objects with the store instead of keeping equal copies.
 */
function withStored(record: PodRecord, stored: Pod | undefined): PodRecord {
  if (!stored?.status || !isSettled(record, stored)) return { ...record, isStatusInFlight: false }
  const { status } = stored
  return { ...record, isStatusInFlight: false, pod: stored, status, reportedStatus: status }
}

/** Deleting such a Pod again has no effect. It goes when its last finalizer is removed. */
const awaitsOnlyFinalizers = (pod: Pod | undefined): boolean =>
  pod?.metadata?.deletionGracePeriodSeconds === 0 && (pod.metadata.finalizers?.length ?? 0) > 0

type ResponseFact = Extract<ClientFact, { type: 'response/arrived' }>

/** Handles the response. A failed update is retried after ten seconds, the period of upstream's status manager. */
export function onStatusResponse(
  ctx: NodeContext,
  record: PodRecord,
  { status: error, object }: ResponseFact,
): PodRecord {
  if (!error) {
    const stored = object as Pod | undefined
    const next = withStored(record, stored)
    const isDone = awaitsOnlyFinalizers(stored) && !hasStatusChanged(next.reportedStatus, next.status)
    return isDone ? next : syncPodStatus(ctx, next)
  }
  const idle = { ...record, isStatusInFlight: false }
  if (error.reason === 'NotFound') return idle
  scheduleAfter(ctx, seconds(10), { type: 'status/retried', pod: record.pod.metadata.uid })
  return { ...idle, reportedStatus: record.pod.status ?? {}, isStatusInFlight: true }
}

export const retryStatusUpdate = (ctx: NodeContext, record: PodRecord): PodRecord =>
  syncPodStatus(ctx, { ...record, isStatusInFlight: false })
