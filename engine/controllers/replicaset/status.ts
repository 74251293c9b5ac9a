/**
 * Computes a ReplicaSet's status: replica counts and the ReplicaFailure condition.
 *
 * Upstream: pkg/controller/replicaset/replica_set_utils.go
 */

import type { Pod } from '../../api/types.generated.ts'
import { availableIn } from '../../kinds/core/pod/pod-state.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { ReplicaCounts } from './pod-counts.ts'
import type { ReplicaSet, ReplicaSetCondition, ReplicaSetStatus } from './replicaset.ts'

const REPLICA_FAILURE = 'ReplicaFailure'

export interface Failure {
  readonly reason: 'FailedCreate' | 'FailedDelete'
  readonly message: string
}

const NO_CONDITIONS: readonly ReplicaSetCondition[] = []

/** The condition is added on the first failure, kept unchanged on later ones, and removed on success. */
function conditionsAfter(
  old: readonly ReplicaSetCondition[],
  failure: Failure | undefined,
  now: Millis,
): readonly ReplicaSetCondition[] {
  const hasCondition = old.some((condition) => condition.type === REPLICA_FAILURE)
  if (failure && !hasCondition)
    return [...old, { type: REPLICA_FAILURE, status: 'True', lastTransitionTime: timestamp(now), ...failure }]
  return !failure && hasCondition ? old.filter((condition) => condition.type !== REPLICA_FAILURE) : old
}

const matchesCounts = (
  status: ReplicaSetStatus,
  { active, fullyLabeled, ready, terminating }: ReplicaCounts,
  available: number,
) =>
  status.replicas === active &&
  status.terminatingReplicas === terminating &&
  (status.readyReplicas ?? 0) === ready &&
  (status.availableReplicas ?? 0) === available &&
  (status.fullyLabeledReplicas ?? 0) === fullyLabeled

/** Returns the same object if the status is unchanged. */
export function calculateStatus(
  { metadata, status: old }: ReplicaSet,
  counts: ReplicaCounts,
  available: number,
  failure: Failure | undefined,
  now: Millis,
): ReplicaSetStatus {
  const { generation: observedGeneration = 0 } = metadata
  const before = old.conditions ?? NO_CONDITIONS
  const conditions = conditionsAfter(before, failure, now)
  if (conditions === before && old.observedGeneration === observedGeneration && matchesCounts(old, counts, available))
    return old
  const status: { -readonly [Field in keyof ReplicaSetStatus]: ReplicaSetStatus[Field] } = { replicas: counts.active }
  if (counts.fullyLabeled > 0) status.fullyLabeledReplicas = counts.fullyLabeled
  if (counts.ready > 0) status.readyReplicas = counts.ready
  if (available > 0) status.availableReplicas = available
  status.terminatingReplicas = counts.terminating
  status.observedGeneration = observedGeneration
  if (conditions.length > 0) status.conditions = conditions
  return status
}

export interface Availability {
  readonly available: number
  /** The time until the next ready Pod becomes available, if any. */
  readonly next: Millis | undefined
}

/** With `minReadySeconds`, each Pod must be checked individually. */
export function availabilityOf(minReadySeconds: number, pods: readonly Pod[], now: Millis): Availability {
  let available = 0
  let next: Millis | undefined
  for (const pod of pods) {
    const remaining = availableIn(pod, minReadySeconds, now)
    if (remaining === 0) available++
    else if (remaining !== undefined && (next === undefined || remaining < next)) next = remaining
  }
  return { available, next }
}
