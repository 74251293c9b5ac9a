/**
 * Guesses whether a container that still runs in the Pod of a real Job is a sidecar that will never end, or only a slow worker.
 *
 * A Job completes when all containers of its Pod have ended. Suppose that `migrate` finished after 20 seconds, and that `proxy` still runs. If
 * `proxy` is a server, the Job will never complete. kubefold does not know what a real image does, so it looks for signs of a server in the
 * Pod's spec. The fewer signs there are, the longer the container must have outlasted the other.
 */

import type { Container } from '../../api/types.generated.ts'
import { unstoppedHelperOf } from '../../images/products/helper-daemons.ts'
import { latestEventOf, secondsSince } from '../lookup/recorded-events.ts'
import { topWorkloadOf } from '../model/pod-owner.ts'
import { commandLineOf } from './pods/exits.ts'
import type { PodContainer } from './pods/pod-container.ts'

/** With only one sign, a container must have run alone for 300 seconds, and for ten times as long as the finished one took. */
const LONG_SECONDS = 300
const LONG_FACTOR = 10

const serves = ({ ports = [], readinessProbe, startupProbe }: Container): boolean =>
  ports.length > 0 || Boolean(readinessProbe ?? startupProbe)

const callsOwnPod = (container: Container): boolean =>
  [...commandLineOf(container), ...(container.env ?? []).map(({ value = '' }) => value)].some((text) =>
    /\blocalhost\b|\b127\.0\.0\.1\b/.test(text),
  )

/** How many signs suggest that `running` only serves `task`. A sign counts only if the two differ in it, because workers of one kind look alike. */
function countSidecarSigns(running: Container, task: Container): number {
  const isOnlyServer = serves(running) && !serves(task)
  const isCalledByTask = callsOwnPod(task) && !callsOwnPod(running)
  const runsDefaultCommand =
    running.image !== task.image && commandLineOf(running).length === 0 && commandLineOf(task).length > 0
  return [isOnlyServer, isCalledByTask, runsDefaultCommand].filter(Boolean).length
}

/** Whether `container`, which still runs, seems to be a sidecar of the container that has `finished`. */
export function isObservedSidecar({ world, pod, container }: PodContainer, finished: PodContainer): boolean {
  const isKnownDaemon = unstoppedHelperOf(pod.spec)?.name === container.name
  if (isKnownDaemon) return true

  const signs = countSidecarSigns(container, finished.container)
  const { startedAt, finishedAt } = finished.status.state?.terminated ?? {}
  const secondsAlone = secondsSince(world, finishedAt)
  const secondsOfTask = secondsSince(world, startedAt) - secondsAlone
  // If the CronJob has skipped a run since the task ended, one sign counts as much as two. A skipped run is no sign by itself, because a
  // slow worker has the same effect.
  const skip = latestEventOf(world, topWorkloadOf(world, pod), 'JobAlreadyActive')
  const hasSkippedRun = skip !== undefined && secondsSince(world, skip.lastTimestamp) < secondsAlone

  if (signs === 0) return false
  if (signs > 1 || hasSkippedRun) return secondsAlone >= secondsOfTask
  return secondsAlone >= Math.max(LONG_SECONDS, LONG_FACTOR * secondsOfTask)
}
