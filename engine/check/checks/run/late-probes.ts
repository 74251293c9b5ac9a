/**
 * Finds the liveness and startup probes that have not yet had the time to kill their container. A run that ends before then has not
 * tested them.
 *
 * For example, a liveness probe with `initialDelaySeconds: 300` and a wrong path restarts its container after more than five minutes,
 * which is long after the rollout has finished.
 */
import { isDeleting, keyOf } from '../../../api/object.ts'
import { allContainers } from '../../../api/pod-template.ts'
import type { ContainerStatus, Pod, Probe } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { allContainerStatuses } from '../../../conditions/functions/objects.ts'
import { getObject } from '../../../etcd/store.ts'
import { activePodsOf, isApplicationPod } from '../../../search/faults/targets.ts'
import { hours, instantOf, type Millis, seconds } from '../../../std/time.ts'
import type { Expectation } from '../file/check-file.ts'
import { dependsOnRunningPods } from './unknown-effects.ts'

/** The longest time for which a run is prolonged for probes. */
export const MAX_WAIT_FOR_PROBES: Millis = hours(2)

/** The time in which the kubelet starts a killed container again and reports that. */
export const CONTAINER_RESTART_TIME: Millis = seconds(15)

export interface PendingProbe {
  readonly pod: Pod
  readonly status: ContainerStatus
  /** The time of the world before which it does not run. */
  readonly startsAt: Millis
  /** The time of the world by which the container has stopped, if the probe fails from its first run on. */
  readonly killTime: Millis
}

function pendingProbeOf(pod: Pod, status: ContainerStatus, probe: Probe | undefined, now: Millis): PendingProbe[] {
  const startedAt = status.state?.running?.startedAt
  if (!probe || startedAt === undefined) return []
  const { initialDelaySeconds = 0, periodSeconds = 0, failureThreshold = 0 } = probe
  const startsAt = instantOf(startedAt)! + seconds(initialDelaySeconds)
  // The first run may come a whole period after the delay.
  const failsAt = startsAt + seconds(periodSeconds * (failureThreshold + 1))
  const gracePeriod = seconds(probe.terminationGracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 0)
  const killTime = failsAt + gracePeriod
  return killTime > now ? [{ pod, status, startsAt, killTime }] : []
}

/**
 * Lists the probes in the application's running containers that could still kill them by failing from their first run
 * on.
 */
export const pendingProbesIn = (world: World): readonly PendingProbe[] =>
  activePodsOf(world)
    .filter((pod) => isApplicationPod(pod) && !isDeleting(pod))
    .flatMap((pod) =>
      allContainerStatuses(pod).flatMap((status) => {
        const { livenessProbe, startupProbe } = allContainers(pod).find(({ name }) => name === status.name) ?? {}
        const probes = status.started ? [livenessProbe] : [startupProbe, livenessProbe]
        return probes.flatMap((probe) => pendingProbeOf(pod, status, probe, world.now))
      }),
    )

/** Whether the container has been restarted, or has failed for good, in a later state. */
export function wasKilledIn(world: World, { pod, status }: PendingProbe): boolean {
  const later = getObject(world.server.store, 'pods', keyOf(pod)) as Pod | undefined
  if (later?.metadata.uid !== pod.metadata.uid) return false
  return allContainerStatuses(later!).some(
    ({ name, restartCount, state }) =>
      name === status.name &&
      (restartCount > status.restartCount || Boolean(state?.waiting ?? state?.terminated?.exitCode)),
  )
}

/**
 * Whether a restart long after the steps could break the expectation. An `eventually`, a `stable` or a `sometimes` is
 * settled by its own deadline, so a later restart cannot break it.
 */
export const dependsOnLateProbes = (expectation: Expectation): boolean =>
  ['always', 'never', 'when', 'steady'].includes(expectation.is) && dependsOnRunningPods(expectation)
