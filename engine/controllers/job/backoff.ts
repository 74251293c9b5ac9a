/**
 * The backoff before a Job replaces a failed Pod: 10 seconds, doubling up to 10 minutes. It runs from the Pod's finish
 * time, and resets on success.
 *
 * Upstream: pkg/controller/job/backoff_utils.go
 */
import type { ContainerStatus, Pod } from '../../api/types.generated.ts'
import { instantOf, type Millis, minutes, seconds, wrappedSeconds } from '../../std/time.ts'

const latestOf = (times: readonly Millis[]): Millis => times.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY)

/** The number of failures since the last success, and the time of the last one. */
export interface BackoffRecord {
  readonly count: number
  readonly last: Millis
}

const INITIAL_BACKOFF: Millis = seconds(10)
const MAX_BACKOFF: Millis = minutes(10)

const instant = (text: string | null | undefined): Millis | undefined => (text ? instantOf(text) : undefined)

const endOf = ({ state }: ContainerStatus): Millis | undefined => instant(state?.terminated?.finishedAt)

function containersFinishedTime({ spec, status }: Pod): Millis | undefined {
  const sidecars = new Set(
    spec?.initContainers?.filter((one) => one.restartPolicy === 'Always').map(({ name }) => name),
  )
  const inits = (status?.initContainerStatuses ?? []).filter(({ name }) => sidecars.has(name))
  const ends = [...(status?.containerStatuses ?? []), ...inits].map(endOf)
  return ends.length > 0 && ends.every((end) => end !== undefined)
    ? Math.max(...(ends as readonly Millis[]))
    : undefined
}

/** The best available estimate of when the Pod finished. */
export function podFinishedTime(pod: Pod): Millis {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = pod.metadata
  const unready = pod.status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'False')
  const deleted = instant(deletionTimestamp)
  return (
    containersFinishedTime(pod) ??
    instant(unready?.lastTransitionTime) ??
    (deleted === undefined ? undefined : deleted - wrappedSeconds(deletionGracePeriodSeconds)) ??
    instant(creationTimestamp) ??
    0
  )
}

/** Updates the record with newly finished Pods. */
export function newBackoffRecord(
  before: BackoffRecord | undefined,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): BackoffRecord | undefined {
  const lastSuccess = latestOf(succeeded.map(podFinishedTime))
  const since = failed.map(podFinishedTime).filter((end) => end > lastSuccess)
  const previous = succeeded.length === 0 ? before : undefined
  return since.length === 0 ? previous : { count: (previous?.count ?? 0) + since.length, last: latestOf(since) }
}

export function remainingBackoff(backoff: BackoffRecord | undefined, now: Millis): Millis {
  if (!backoff) return 0
  const delay = Math.min(INITIAL_BACKOFF * 2 ** (backoff.count - 1), MAX_BACKOFF)
  return Math.max(0, backoff.last + delay - now)
}
