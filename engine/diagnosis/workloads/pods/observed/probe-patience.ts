/**
 * Decides whether a failing probe on a real cluster is a problem already, or whether the program may still be starting.
 *
 * `connection refused` ten seconds after the start is normal, and after five minutes it is not. So a container gets a minute, or as long as
 * its probes allow. Two kinds of failure count sooner: a probe that can never pass, such as one whose command does not exist, and a server
 * that is up and keeps giving a wrong answer, such as 404.
 */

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
const canNeverPass = ({ cause }: Link): boolean =>
  ['probe-command-not-found', 'probe-port-name-unknown', 'probe-wrong-scheme'].includes(cause.type)

const isRepeated = (events: readonly Event[]): boolean =>
  events.reduce((sum, event) => sum + failureCountOf(event), 0) >= REPEATED_FAILURES

/** Whether the container may still be starting. The settings of its probes state how long their author expects that to take. */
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

/** The server has answered the probe, so it is up, but the answer was a failure. */
const isWrongAnswer = ({ cause }: Link): boolean =>
  ['probe-path-not-found', 'probe-gets-error-status', 'probe-lacks-grpc-health'].includes(cause.type)

/**
 * Whether the failing probe of a container that runs and is not ready is a problem.
 * @param root Why the probe fails.
 */
export function isLastingFailure(subject: PodContainer, type: ProbeFaultType, root: Link): boolean {
  if (canNeverPass(root) || !isStarting(subject, type)) return true
  // A server that is starting may well answer with 503.
  if (!isWrongAnswer(root) || mayPassLater(root)) return false
  const latest = probeWarnings(subject, type).slice(0, 1)
  return isRepeated(latest) && secondsRunning(subject) >= LOADING_SECONDS
}

/**
 * Whether a ready container has a liveness probe that can never pass, and that has failed since the container started. The kubelet restarts
 * no container for a probe that it cannot run, so only the Events show that fault.
 */
export const hasHopelessLivenessProbe = (subject: PodContainer, link: Link | undefined): boolean =>
  link !== undefined &&
  canNeverPass(link) &&
  probeWarnings(subject, 'liveness-probe').some(
    ({ lastTimestamp }) => secondsSince(subject.world, lastTimestamp) <= secondsRunning(subject),
  )
