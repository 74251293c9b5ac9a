/**
 * Telling the API server about a pod. One request per pod is under way at a time; what changes meanwhile is told together
 * with the next, so versions that follow each other closely become one. A pod that has ended is deleted for good once
 * everything about it has been told.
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

/** Sends what has not been told yet, unless an answer is still awaited. */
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
 * A kubelet says what its patch comes to. The patch itself is written only when that was refused, because something else is stored by now
 * than what it was made from.
 */
export function withPatch({ foreseen, ...ask }: Ask): Ask {
  if (ask.body) return ask
  const { uid, of, status } = foreseen!
  return { ...ask, body: statusPatch(uid, of, status) }
}

/** The last word: the object goes, now that nothing of the pod is left. */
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

/** Nothing is on its way that the kubelet has not heard of or has not told yet. */
const isSettled = ({ pod, status, told, wanted, worker }: PodRecord, stored: Pod): boolean =>
  worker.phase === 'syncing' && wanted === null && status === told && !concernsUs(pod, stored)

/**
 * The answer is the pod as it is stored now. It takes the place of the kubelet's own older pod and of the status that was told, so that
 * there is one of each and not two that are equal.
 */
function withStored(record: PodRecord, stored: Pod | undefined): PodRecord {
  if (!stored?.status || !isSettled(record, stored)) return { ...record, telling: false }
  const { status } = stored
  return { ...record, telling: false, pod: stored, status, told: status }
}

type Answer = Extract<ClientFact, { type: 'response/arrived' }>

/** A refusal is tried again later; upstream's status manager looks every ten seconds. */
export function statusAnswered(turn: Turn, record: PodRecord, { status: refusal, object }: Answer): PodRecord {
  if (!refusal) return tell(turn, withStored(record, object as Pod | undefined))
  const answered = { ...record, telling: false }
  if (refusal.reason === 'NotFound') return answered
  after(turn, seconds(10), { type: 'status/retried', pod: record.pod.metadata.uid })
  return { ...answered, told: record.pod.status ?? {}, telling: true }
}

export const tellAgain = (turn: Turn, record: PodRecord): PodRecord => tell(turn, { ...record, telling: false })
