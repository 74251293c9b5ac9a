/**
 * Computes and updates a StatefulSet's status: replica counts and revisions.
 *
 * Upstream: pkg/controller/statefulset/stateful_set_control.go (updateStatus), stateful_set_utils.go
 * (completeRollingUpdate)
 */

import { isDeleting } from '../../api/object.ts'
import type { Pod, StatefulSet, StatefulSetStatus } from '../../api/types.generated.ts'
import type { Command } from '../../client/controller.ts'
import { availableIn, isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import type { Millis } from '../../std/time.ts'
import { updateStatus } from '../ask.ts'
import { isInRange, ordinalOf } from './identity.ts'
import { revisionOf } from './revisions.ts'
import { isAvailable, isReady, type Situation, STATEFUL_SETS } from './situation.ts'

const count = (pods: readonly Pod[], holds: (pod: Pod) => boolean): number => pods.filter(holds).length

interface Counts {
  readonly replicas: number
  readonly ready: number
  readonly available: number
  readonly current: number
  readonly updated: number
}

function countsOf(situation: Situation): Counts {
  const { pods, revisions } = situation
  const isOf = (name: string) => (pod: Pod) => !isDeleting(pod) && revisionOf(pod) === name
  return {
    replicas: pods.length,
    ready: count(pods, isReady),
    available: count(pods, (pod) => isAvailable(situation, pod)),
    current: count(pods, isOf(revisions.current.metadata.name)),
    updated: count(pods, isOf(revisions.update.metadata.name)),
  }
}

/** Pods that this sync deletes for an update no longer count toward `currentReplicas`. */
function replacedNow({ set, pods, revisions }: Situation, commands: readonly Command[]): number {
  const isReplaced = (pod: Pod): boolean => {
    const ordinal = ordinalOf(set, pod)!
    return isInRange(set, ordinal) && !isPodTerminal(pod) && revisionOf(pod) !== revisions.update.metadata.name
  }
  const deleted = commands.flatMap((command) =>
    command.do === 'ask' && command.ask.verb === 'delete' && command.ask.resource === 'pods' ? [command.ask.name] : [],
  )
  return count(pods, (pod) => deleted.includes(pod.metadata.name) && isReplaced(pod))
}

function statusOf(situation: Situation, commands: readonly Command[]): StatefulSetStatus {
  const { set, revisions } = situation
  const { replicas, ready, available, current, updated } = countsOf(situation)
  const wanted = set.spec.replicas ?? 1
  const isWhole = [replicas, updated, ready].every((count) => count === wanted)
  const isRolled = set.spec.updateStrategy?.type === 'RollingUpdate' && isWhole
  const left = isRolled ? updated : current - replacedNow(situation, commands)
  return {
    observedGeneration: set.metadata.generation ?? 0,
    replicas,
    ...(ready > 0 && { readyReplicas: ready }),
    ...(left > 0 && { currentReplicas: left }),
    ...(updated > 0 && { updatedReplicas: updated }),
    currentRevision: (isRolled ? revisions.update : revisions.current).metadata.name,
    updateRevision: revisions.update.metadata.name,
    collisionCount: set.status?.collisionCount ?? 0,
    availableReplicas: available,
  }
}

const TOLD = [
  'observedGeneration',
  'replicas',
  'readyReplicas',
  'currentReplicas',
  'updatedReplicas',
  'availableReplicas',
  'currentRevision',
  'updateRevision',
] as const

const isSame = (one: StatefulSetStatus, other: StatefulSetStatus | undefined): boolean =>
  TOLD.every((name) => (one[name] ?? 0) === (other?.[name] ?? 0))

/** How long until the next ready Pod counts as available. */
function nextAvailability({ set, view, pods }: Situation): Millis | undefined {
  const waits = pods
    .map((pod) => availableIn(pod, set.spec.minReadySeconds ?? 0, view.now) ?? 0)
    .filter((wait) => wait > 0)
  return waits.length > 0 ? Math.min(...waits) : undefined
}

/** `commands` are the requests that precede the status update. */
export function report(situation: Situation, commands: readonly Command[] = []): readonly Command[] {
  const { set } = situation
  const status = statusOf(situation, commands)
  const after = nextAvailability(situation)
  const later: readonly Command[] = after === undefined ? [] : [{ do: 'lookAgain', after }]
  return isSame(status, set.status) ? later : [updateStatus(STATEFUL_SETS, { ...set, status } as StatefulSet), ...later]
}
