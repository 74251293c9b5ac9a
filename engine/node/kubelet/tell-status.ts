/**
 * The status manager, which reports Pod status to the API server. One request per Pod is in flight at a time, and
 * changes in the meantime are coalesced. A terminated Pod that is being deleted is removed once its final status is
 * reported.
 *
 * Upstream: pkg/kubelet/status/status_manager.go
 */

import type { Pod, PodStatus } from '../../api/types.generated.ts'
import type { ClientFact } from '../../client/component.ts'
import type { Ask } from '../../client/controller.ts'
import { seconds } from '../../std/time.ts'
import { after, type Turn } from '../turn.ts'
import { isOver, type PodRecord } from './pod-record.ts'
import { isNews } from './pod-status.ts'
import { concernsUs } from './relevant-change.ts'
import { statusPatch } from './status-patch.ts'

export const tellStatus = (turn: Turn, record: PodRecord, status: PodStatus): PodRecord =>
  status === record.status ? record : tell(turn, record, status)

const withStatus = (record: PodRecord, status: PodStatus): PodRecord =>
  status === record.status ? record : { ...record, status }

/** Sends the status if it changed and no request is in flight. */
function tell(turn: Turn, record: PodRecord, status = record.status): PodRecord {
  const { told, mirror } = record
  if (record.telling || record.removed || mirror === null) return withStatus(record, status)
  if (!isNews(told, status)) return deleteWhenDone(turn, withStatus(record, status))
  const { namespace = '', name, uid } = record.pod.metadata
  const ask: Ask = {
    verb: 'patch',
    patchType: 'strategic',
    resource: 'pods',
    subresource: 'status',
    namespace,
    name,
    foreseen: { uid: mirror ?? uid, of: told, status },
  }
  turn.orders.push({ do: 'ask', ask, tag: uid })
  return { ...record, status, told: status, telling: true }
}

/**
 * Adds the patch body to a request. The kubelet normally sends only the precomputed result; the patch is needed when
 * the stored Pod has changed since.
 */
export function withPatch({ foreseen, ...ask }: Ask): Ask {
  if (ask.body) return ask
  const { uid, of, status } = foreseen!
  return { ...ask, body: statusPatch(uid, of, status) }
}

/** Deletes the API object with a zero grace period, once the Pod is cleaned up. */
export function deleteWhenDone(turn: Turn, record: PodRecord): PodRecord {
  const { namespace, name, uid, deletionTimestamp } = record.pod.metadata
  if (!isOver(record) || record.telling || record.removed || deletionTimestamp === undefined) return record
  const options = { gracePeriodSeconds: 0, preconditions: { uid } }
  turn.orders.push({
    do: 'ask',
    ask: { verb: 'delete', resource: 'pods', namespace: namespace!, name, options },
    tag: uid,
  })
  return { ...record, telling: true }
}

/** Whether the kubelet and the API server agree on the Pod, with nothing pending. */
const isSettled = ({ pod, status, told, wanted, worker }: PodRecord, stored: Pod): boolean =>
  worker.phase === 'syncing' && wanted === null && status === told && !concernsUs(pod, stored)

/**
 * Adopts the Pod from the response, so that the kubelet shares objects with the store instead of keeping equal copies.
 */
function withStored(record: PodRecord, stored: Pod | undefined): PodRecord {
  if (!stored?.status || !isSettled(record, stored)) return { ...record, telling: false }
  const { status } = stored
  return { ...record, telling: false, pod: stored, status, told: status }
}

type Answer = Extract<ClientFact, { type: 'response/arrived' }>

/** Handles the response. A failed update is retried after ten seconds, the period of upstream's status manager. */
export function statusAnswered(turn: Turn, record: PodRecord, { status: refusal, object }: Answer): PodRecord {
  if (!refusal) return tell(turn, withStored(record, object as Pod | undefined))
  const answered = { ...record, telling: false }
  if (refusal.reason === 'NotFound') return answered
  after(turn, seconds(10), { type: 'status/retried', pod: record.pod.metadata.uid })
  return { ...answered, told: record.pod.status ?? {}, telling: true }
}

export const tellAgain = (turn: Turn, record: PodRecord): PodRecord => tell(turn, { ...record, telling: false })
