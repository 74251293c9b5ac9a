/**
 * A Deployment that somebody scaled: its one ReplicaSet gets the new size. Only in the middle of a roll, when there are several, each gets
 * its share of it (proportions.ts).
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

/** The only ReplicaSet with Pods, or, when none has any, the newest. */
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

/** Spreads a new number of replicas over the ReplicaSets that have any. */
export function spread(roll: Roll): Roll {
  const only = onlyOne(roll)
  const { deployment, current } = roll
  if (only) return scaleIfNeeded(roll, only, deployment.spec.replicas)
  if (isSaturated(current, deployment))
    return activeOld(roll).reduce((state, one) => scaleIfNeeded(state, one, 0), roll)
  return recreates(deployment) ? roll : scaleProportionally(roll)
}

/** Whether somebody asked for another number of replicas since the ReplicaSets were last told. */
export const wasScaled = (roll: Roll): boolean =>
  all(roll).some((one) => {
    const told = annotatedNumber(one, DESIRED_REPLICAS)
    return isActive(one) && told !== undefined && told !== roll.deployment.spec.replicas
  })
