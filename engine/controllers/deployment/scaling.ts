/**
 * Handles a change of `spec.replicas`. A single active ReplicaSet is resized directly; several are scaled
 * proportionally.
 *
 * Upstream: pkg/controller/deployment/sync.go (scale, isScalingEvent)
 */

import { DESIRED_REPLICAS_ANNOTATION } from '../../api/well-known-names.ts'
import type { ReplicaSet } from '../replicaset/replicaset.ts'
import {
  annotatedNumber,
  availableReplicasOf,
  type Deployment,
  isActive,
  oldestFirst,
  usesRecreate,
} from './deployment.ts'
import { scaleProportionally } from './proportional-scaling.ts'
import { activeOldReplicaSets, allReplicaSets, type DeploymentSync, scaleIfNeeded } from './sync.ts'

/** The only active ReplicaSet, or the latest if none is active. */
function findActiveOrLatest(sync: DeploymentSync): ReplicaSet | undefined {
  const active = allReplicaSets(sync).filter(isActive)
  if (active.length > 1) return undefined
  return active[0] ?? sync.current ?? [...sync.old].sort(oldestFirst).at(-1)
}

const isSaturated = (current: ReplicaSet | undefined, { spec }: Deployment): boolean =>
  current !== undefined &&
  current.spec.replicas === spec.replicas &&
  annotatedNumber(current, DESIRED_REPLICAS_ANNOTATION) === spec.replicas &&
  availableReplicasOf(current) === spec.replicas

/** Distributes the desired replicas over the active ReplicaSets. */
export function scaleDeployment(sync: DeploymentSync): DeploymentSync {
  const only = findActiveOrLatest(sync)
  const { deployment, current } = sync
  if (only) return scaleIfNeeded(sync, only, deployment.spec.replicas)
  if (isSaturated(current, deployment))
    return activeOldReplicaSets(sync).reduce((state, replicaSet) => scaleIfNeeded(state, replicaSet, 0), sync)
  return usesRecreate(deployment) ? sync : scaleProportionally(sync)
}

/** Whether `spec.replicas` differs from the desired-replicas annotation of an active ReplicaSet. */
export const isScalingEvent = (sync: DeploymentSync): boolean =>
  allReplicaSets(sync).some((replicaSet) => {
    const annotated = annotatedNumber(replicaSet, DESIRED_REPLICAS_ANNOTATION)
    return isActive(replicaSet) && annotated !== undefined && annotated !== sync.deployment.spec.replicas
  })
