/** Finds out why the kubelet stopped a container, from its Killing Events. */

import type { ContainerStateTerminated, Event, Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { gracePeriodOf } from '../../kinds/core/pod/lifecycle.ts'
import { fieldPathOf } from '../../node/kubelet/kuberuntime/container-kind.ts'
import { instantOf, type Millis, seconds } from '../../std/time.ts'
import { type KillReason, parseKillReason } from '../reports/container-failures.ts'
import { eventsOfObject } from './recorded-events.ts'

export interface ContainerKill {
  readonly reason: KillReason
  readonly event: Event
}

/** Oldest first. */
export const killsOf = (world: World, pod: Pod, container: string): readonly ContainerKill[] =>
  eventsOfObject(world, pod)
    .filter(({ reason }) => reason === 'Killing')
    .filter(({ involvedObject }) => involvedObject.fieldPath === fieldPathOf(pod, container))
    .flatMap((event) => {
      const reason = parseKillReason(event.message ?? '')
      return reason ? { reason, event } : []
    })

/** Covers the rounding of timestamps, and the two seconds that a container gets after a preStop hook. */
const SLACK = seconds(5)

const timeOf = (timestamp: string | null | undefined): Millis => instantOf(timestamp ?? '') ?? 0

/** The kill that ended this run of the container, as opposed to an earlier or a later one. */
export function killThatEnded(
  world: World,
  pod: Pod,
  container: string,
  run: ContainerStateTerminated,
): ContainerKill | undefined {
  const finishedAt = timeOf(run.finishedAt)
  const gracePeriod = seconds(gracePeriodOf(pod))
  const earliest = Math.max(finishedAt - gracePeriod - SLACK, timeOf(run.startedAt))
  return killsOf(world, pod, container).findLast(
    ({ event }) => timeOf(event.firstTimestamp) <= finishedAt && timeOf(event.lastTimestamp) >= earliest,
  )
}
