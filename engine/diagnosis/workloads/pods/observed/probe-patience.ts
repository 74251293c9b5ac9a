/** Tells a probe that keeps failing on a real cluster from one that fails while a program starts, or only once. */

import type { Event } from '../../../../api/types.generated.ts'
import { secondsAllowedBy } from '../../../../kinds/core/pod/lifecycle.ts'
import { secondsSince } from '../../../lookup/recorded-events.ts'
import type { Link } from '../../../model/chain.ts'
import type { ProbeFaultType } from '../../../readiness/container-fault.ts'
import { type PodContainer, START_SECONDS, secondsRunning } from '../pod-container.ts'
import { failureCountOf, mayPassLater, probeWarnings } from '../probes.ts'

/** A server may answer with 404 until it has loaded its application. */
const LOADING_SECONDS = 20
const REPEATED_FAILURES = 3

/** No program can pass such a probe. */
const isHopeless = ({ cause }: Link): boolean =>
  ['probe-command-not-found', 'probe-port-name-unknown', 'probe-wrong-scheme'].includes(cause.type)

const isRepeated = (events: readonly Event[]): boolean =>
  events.reduce((sum, event) => sum + failureCountOf(event), 0) >= REPEATED_FAILURES

/** The settings of the probes state how long the author expects a start to take. */
function isStarting(subject: PodContainer, type: ProbeFaultType): boolean {
  const { startupProbe, readinessProbe, livenessProbe } = subject.container
  if (type === 'startup-probe') return true
  const allowed = [readinessProbe, livenessProbe].map((probe) => (probe ? secondsAllowedBy(probe) : 0))
  if (secondsRunning(subject) < Math.max(START_SECONDS, ...allowed)) return true
  // The readiness probe begins only when the startup probe has passed.
  const isRecent = ({ firstTimestamp }: Event): boolean => secondsSince(subject.world, firstTimestamp) < START_SECONDS
  const events = probeWarnings(subject, type)
  return startupProbe !== undefined && !isRepeated(events) && events.every(isRecent)
}

/** For a container that runs and is not ready. */
export function isLastingFailure(subject: PodContainer, type: ProbeFaultType, root: Link): boolean {
  if (isHopeless(root) || !isStarting(subject, type)) return true
  const isAnswer = ['probe-path-not-found', 'probe-gets-error-status', 'probe-lacks-grpc-health'].includes(
    root.cause.type,
  )
  const latest = probeWarnings(subject, type).slice(0, 1)
  return isAnswer && !mayPassLater(root) && isRepeated(latest) && secondsRunning(subject) >= LOADING_SECONDS
}

/** For a ready container. The kubelet restarts none for a probe that it cannot run, so only the Events show that fault. */
export const hasHopelessLivenessProbe = (subject: PodContainer, link: Link | undefined): boolean =>
  link !== undefined &&
  isHopeless(link) &&
  probeWarnings(subject, 'liveness-probe').some(
    ({ lastTimestamp }) => secondsSince(subject.world, lastTimestamp) <= secondsRunning(subject),
  )
