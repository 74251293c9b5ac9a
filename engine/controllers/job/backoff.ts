/**
 * The backoff before a Job replaces a failed Pod: 10 seconds, doubling up to 10 minutes. It runs from the Pod's finish
 * time, and resets on success.
 *
 * Upstream: pkg/controller/job/backoff_utils.go
 */
import type { ContainerStatus, Pod } from '../../api/types.generated.ts'
import { instantOf, type Millis, minutes, seconds } from '../../std/time.ts'

/** The number of failures since the last success, and the time of the last one. */
export interface Setbacks {
  readonly count: number
  readonly last: Millis
}

const FIRST_PAUSE: Millis = seconds(10)
const LONGEST_PAUSE: Millis = minutes(10)

const instant = (text: string | null | undefined): Millis | undefined => (text ? instantOf(text) : undefined)

const endOf = ({ state }: ContainerStatus): Millis | undefined => instant(state?.terminated?.finishedAt)

function endOfContainers({ spec, status }: Pod): Millis | undefined {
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
export function endOfPod(pod: Pod): Millis {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = pod.metadata
  const unready = pod.status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'False')
  const deleted = instant(deletionTimestamp)
  return (
    endOfContainers(pod) ??
    instant(unready?.lastTransitionTime) ??
    (deleted === undefined ? undefined : deleted - seconds(deletionGracePeriodSeconds)) ??
    instant(creationTimestamp) ??
    0
  )
}

/** Updates the record with newly finished Pods. */
export function setbacksAfter(
  before: Setbacks | undefined,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): Setbacks | undefined {
  const lastSuccess = Math.max(...succeeded.map(endOfPod))
  const since = failed.map(endOfPod).filter((end) => end > lastSuccess)
  const known = succeeded.length === 0 ? before : undefined
  return since.length === 0 ? known : { count: (known?.count ?? 0) + since.length, last: Math.max(...since) }
}

export function pauseLeft(setbacks: Setbacks | undefined, now: Millis): Millis {
  if (!setbacks) return 0
  const pause = Math.min(FIRST_PAUSE * 2 ** (setbacks.count - 1), LONGEST_PAUSE)
  return Math.max(0, setbacks.last + pause - now)
}
