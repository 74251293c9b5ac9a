/**
 * Proportional scaling. A Deployment scaled during a rollout resizes all active ReplicaSets in proportion to their
 * sizes. The rounding remainder goes to the largest.
 *
 * Upstream: pkg/controller/deployment/sync.go (scale), util/deployment_util.go (GetReplicaSetProportion)
 */
import { MAX_REPLICAS_ANNOTATION } from '../../api/well-known-names.ts'
import type { ReplicaSet } from '../replicaset/replicaset.ts'
import {
  annotatedNumber,
  type Deployment,
  isActive,
  maxReplicas,
  oldestFirst,
  specReplicas,
  sumOf,
} from './deployment.ts'
import { allReplicaSets, type DeploymentSync, scaleReplicaSet } from './sync.ts'

/** Rounds half away from zero. */
const rounded = (value: number): number => Math.trunc(value < 0 ? value - 0.5 : value + 0.5)

/** The ReplicaSet's proportional change, based on its max-replicas annotation. */
function replicaSetFraction(replicaSet: ReplicaSet, deployment: Deployment): number {
  const size = replicaSet.spec.replicas
  if (deployment.spec.replicas === 0) return -size
  const before = annotatedNumber(replicaSet, MAX_REPLICAS_ANNOTATION) || (deployment.status.replicas ?? 0)
  return rounded((size * maxReplicas(deployment)) / before) - size
}

function replicaSetProportion(replicaSet: ReplicaSet, deployment: Deployment, toAdd: number, added: number): number {
  if (replicaSet.spec.replicas === 0 || toAdd === added) return 0
  const fraction = replicaSetFraction(replicaSet, deployment)
  return toAdd > 0 ? Math.min(fraction, toAdd - added) : Math.max(fraction, toAdd - added)
}

/** The new sizes, in order. The first ReplicaSet takes the remainder. */
function sizes(replicaSets: readonly ReplicaSet[], deployment: Deployment, toAdd: number): readonly number[] {
  let added = 0
  const newSizes = replicaSets.map((replicaSet) => {
    const growth = toAdd === 0 ? 0 : replicaSetProportion(replicaSet, deployment, toAdd, added)
    added += growth
    return replicaSet.spec.replicas + growth
  })
  return newSizes.map((size, i) => (i === 0 ? Math.max(0, size + toAdd - added) : size))
}

/** Largest first. Ties go to the newer when scaling up, and to the older when scaling down. */
const bySize =
  (isScalingUp: boolean) =>
  (a: ReplicaSet, b: ReplicaSet): number =>
    b.spec.replicas - a.spec.replicas || (isScalingUp ? oldestFirst(b, a) : oldestFirst(a, b))

export function scaleProportionally(sync: DeploymentSync): DeploymentSync {
  const { deployment } = sync
  const active = allReplicaSets(sync).filter(isActive)
  const allowed = deployment.spec.replicas > 0 ? maxReplicas(deployment) : 0
  const toAdd = allowed - sumOf(active, specReplicas)
  const ordered = active.sort(bySize(toAdd > 0))
  const next = sizes(ordered, deployment, toAdd)
  return ordered.reduce((state, replicaSet, i) => scaleReplicaSet(state, replicaSet, next[i]!), sync)
}
