/**
 * Handles a change of `spec.replicas`. A single active ReplicaSet is resized directly; several are scaled
 * proportionally.
 *
 * Upstream: pkg/controller/deployment/sync.go (scale, isScalingEvent)
 */

import type { ReplicaSet } from '../replicaset/replicaset.ts'
import {
  annotatedNumber,
  available,
  DESIRED_REPLICAS,
  type Deployment,
  isActive,
  oldestFirst,
  recreates,
} from './deployment.ts'
import { scaleProportionally } from './proportions.ts'
import { activeOld, all, type Roll, scaleIfNeeded } from './roll.ts'

/** The only active ReplicaSet, or the latest if none is active. */
function onlyOne(roll: Roll): ReplicaSet | undefined {
  const active = all(roll).filter(isActive)
  if (active.length > 1) return undefined
  return active[0] ?? roll.current ?? [...roll.old].sort(oldestFirst).at(-1)
}

const isSaturated = (current: ReplicaSet | undefined, { spec }: Deployment): boolean =>
  current !== undefined &&
  current.spec.replicas === spec.replicas &&
  annotatedNumber(current, DESIRED_REPLICAS) === spec.replicas &&
  available(current) === spec.replicas

/** Distributes the desired replicas over the active ReplicaSets. */
export function spread(roll: Roll): Roll {
  const only = onlyOne(roll)
  const { deployment, current } = roll
  if (only) return scaleIfNeeded(roll, only, deployment.spec.replicas)
  if (isSaturated(current, deployment))
    return activeOld(roll).reduce((state, one) => scaleIfNeeded(state, one, 0), roll)
  return recreates(deployment) ? roll : scaleProportionally(roll)
}

/** Whether `spec.replicas` differs from the desired-replicas annotation of an active ReplicaSet. */
export const wasScaled = (roll: Roll): boolean =>
  all(roll).some((one) => {
    const told = annotatedNumber(one, DESIRED_REPLICAS)
    return isActive(one) && told !== undefined && told !== roll.deployment.spec.replicas
  })
