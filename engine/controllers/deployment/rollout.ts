/**
 * The rollout strategies. RollingUpdate scales the new ReplicaSet up within `maxSurge` and the old ones down within
 * `maxUnavailable`, unhealthy Pods first. Recreate deletes all old Pods before it creates new ones.
 *
 * Upstream: pkg/controller/deployment/{rolling,recreate,sync}.go
 */
import { isDeleting } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { ownedBy } from '../replicaset/controller-ref.ts'
import type { ReplicaSet } from '../replicaset/replicaset.ts'
import { type RequestOptions, remove } from '../requests.ts'
import {
  availableReplicasOf,
  type Deployment,
  isActive,
  maxReplicas,
  minAvailable,
  NO_LIMIT,
  oldestFirst,
  REPLICA_SETS,
  revisionOf,
  specReplicas,
  sumOf,
  usesRecreate,
} from './deployment.ts'
import { isComplete } from './status.ts'
import {
  activeOldReplicaSets,
  allReplicaSets,
  type DeploymentSync,
  scaleIfNeeded,
  syncRolloutStatus,
  withCommands,
} from './sync.ts'

/** The number of replicas that the new ReplicaSet may have now. */
export function newReplicaSetReplicas(deployment: Deployment, size: number, total: number): number {
  const { replicas } = deployment.spec
  if (usesRecreate(deployment)) return replicas
  const surgeBudget = maxReplicas(deployment) - total
  return surgeBudget <= 0 ? size : size + Math.min(surgeBudget, replicas - size)
}

function reconcileNewReplicaSet(sync: DeploymentSync): DeploymentSync {
  const { current, deployment } = sync
  if (!current || current.spec.replicas === deployment.spec.replicas) return sync
  const size = current.spec.replicas
  const next =
    size > deployment.spec.replicas
      ? deployment.spec.replicas
      : newReplicaSetReplicas(deployment, size, sumOf(allReplicaSets(sync), specReplicas))
  return scaleIfNeeded(sync, current, next)
}

/** Scales down old ReplicaSets, oldest first, by at most `limit` in total. */
function scaleDownOld(
  sync: DeploymentSync,
  limit: number,
  removable: (replicaSet: ReplicaSet) => number,
  options: RequestOptions,
): DeploymentSync {
  let state = sync
  let remaining = limit
  for (const replicaSet of [...activeOldReplicaSets(sync)].sort(oldestFirst)) {
    const scaleDownCount = Math.min(remaining, removable(replicaSet))
    if (scaleDownCount <= 0) continue
    state = scaleIfNeeded(state, replicaSet, replicaSet.spec.replicas - scaleDownCount, options)
    remaining -= scaleDownCount
  }
  return state
}

const unavailable = (replicaSet: ReplicaSet): number => replicaSet.spec.replicas - availableReplicasOf(replicaSet)

/** Removes unavailable old Pods first, then available ones within `maxUnavailable`. */
function reconcileOldReplicaSets(sync: DeploymentSync): DeploymentSync {
  const { current, deployment } = sync
  const active = activeOldReplicaSets(sync)
  if (active.length === 0) return sync
  const limit =
    sumOf(allReplicaSets(sync), specReplicas) - minAvailable(deployment) - (current ? unavailable(current) : 0)
  if (limit <= 0) return sync
  // Upstream's calculation fails if a ReplicaSet has more available Pods than desired, so wait for the next sync.
  if (active.some((replicaSet) => unavailable(replicaSet) < 0)) return sync
  // The status is still updated if scaling fails.
  const fallback = syncRolloutStatus({ ...sync, commands: [] }).commands
  const cleaned = scaleDownOld(sync, limit, unavailable, { fallback })
  return scaleDownOld(
    cleaned,
    sumOf(allReplicaSets(cleaned), availableReplicasOf) - minAvailable(deployment),
    specReplicas,
    { fallback },
  )
}

const isCleanable = (replicaSet: ReplicaSet): boolean =>
  replicaSet.status.replicas === 0 &&
  replicaSet.spec.replicas === 0 &&
  (replicaSet.metadata.generation ?? 0) <= (replicaSet.status.observedGeneration ?? 0)

const byRevision = (a: ReplicaSet, b: ReplicaSet): number => Number(revisionOf(a) - revisionOf(b)) || oldestFirst(a, b)

/** Deletes the oldest ReplicaSets beyond `revisionHistoryLimit`. */
export function cleanupDeployment(sync: DeploymentSync): DeploymentSync {
  const { revisionHistoryLimit: limit = NO_LIMIT } = sync.deployment.spec
  if (limit === NO_LIMIT) return sync
  const alive = sync.old.filter((replicaSet) => !isDeleting(replicaSet))
  const excess = alive.length - limit
  if (excess <= 0) return sync
  const toDelete = alive.sort(byRevision).slice(0, excess).filter(isCleanable)
  return withCommands(sync, ...toDelete.map((replicaSet) => remove(REPLICA_SETS, replicaSet)))
}

const cleanupIfComplete = (sync: DeploymentSync): DeploymentSync =>
  isComplete(sync.deployment, sync.deployment.status) ? cleanupDeployment(sync) : sync

/** One step per sync: scale up, or else scale down, or else clean up. */
export function rolloutRolling(sync: DeploymentSync): DeploymentSync {
  const scaledUp = reconcileNewReplicaSet(sync)
  if (scaledUp !== sync) return syncRolloutStatus(scaledUp, sync)
  const scaledDown = reconcileOldReplicaSets(sync)
  if (scaledDown !== sync) return syncRolloutStatus(scaledDown, sync)
  return cleanupIfComplete(syncRolloutStatus(sync))
}

const hasRunningPods = (sync: DeploymentSync, replicaSet: ReplicaSet): boolean =>
  replicaSet.status.replicas > 0 ||
  ownedBy<Pod>(sync.view, 'pods', replicaSet.metadata.uid).some((pod) => !isPodTerminal(pod))

/** Scales the old ReplicaSets to zero. Returns undefined once their Pods are gone. */
export function scaleDownOldForRecreate(sync: DeploymentSync): DeploymentSync | undefined {
  const scaledDown = sync.old.filter(isActive).reduce((state, replicaSet) => scaleIfNeeded(state, replicaSet, 0), sync)
  if (scaledDown !== sync || sync.old.some((replicaSet) => hasRunningPods(sync, replicaSet)))
    return syncRolloutStatus(scaledDown, sync)
  return undefined
}

export function scaleUpNewForRecreate(sync: DeploymentSync): DeploymentSync {
  const { current, deployment } = sync
  const scaledUp = current ? scaleIfNeeded(sync, current, deployment.spec.replicas) : sync
  return cleanupIfComplete(syncRolloutStatus(scaledUp, sync))
}
