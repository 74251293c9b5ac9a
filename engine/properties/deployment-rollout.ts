/**
 * The limits of a Deployment's rolling update. They bound the replicas of its ReplicaSets and not its Pods: terminating Pods come on top of
 * `maxSurge`, and failures on top of `maxUnavailable`.
 *
 * Upstream: pkg/controller/deployment/rolling.go
 */

import type { Deployment, ReplicaSet } from '../api/types.generated.ts'
import { DESIRED_REPLICAS_ANNOTATION } from '../api/well-known-names.ts'
import { annotatedNumber, DEPLOYMENTS, REPLICA_SETS } from '../controllers/deployment/deployment.ts'
import type { Property } from '../search/property.ts'
import { scaledIntOrString } from '../std/int-or-string.ts'
import { hasNodes } from './preconditions.ts'
import { dependentsOf, eachReconcile, type Reconcile } from './reconciles.ts'

/** What one reconcile does to the totals of all ReplicaSets. */
interface RolloutStep {
  readonly replicasBefore: number
  readonly replicasAfter: number
  readonly availableBefore: number
  readonly availableAfter: number
}

const NO_STEP: RolloutStep = { replicasBefore: 0, replicasAfter: 0, availableBefore: 0, availableAfter: 0 }

const sizeOf = ({ spec }: ReplicaSet): number => spec.replicas ?? 1

const availableOf = ({ status }: ReplicaSet): number => status?.availableReplicas ?? 0

const total = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0)

/** A change of `spec.replicas` is spread over the ReplicaSets in proportion, whichever Pods are available. */
const isRescaled = ({ spec }: Deployment, replicaSet: ReplicaSet): boolean =>
  sizeOf(replicaSet) > 0 &&
  (annotatedNumber(replicaSet, DESIRED_REPLICAS_ANNOTATION) ?? spec.replicas) !== spec.replicas

function rolloutStepOf(reconcile: Reconcile<Deployment>): RolloutStep {
  const { owner, requests } = reconcile
  if (owner.spec.strategy?.type !== 'RollingUpdate' || owner.spec.paused) return NO_STEP
  const writes = requests.filter(({ resource, verb }) => resource === REPLICA_SETS && verb !== 'delete')
  // A patch adopts or releases a ReplicaSet, so the cache does not show which ones count.
  if (writes.length === 0 || writes.some(({ verb }) => verb === 'patch')) return NO_STEP
  const cached = dependentsOf<ReplicaSet>(reconcile, REPLICA_SETS)
  if (cached.some((replicaSet) => isRescaled(owner, replicaSet))) return NO_STEP
  const versions = [...cached, ...writes.map(({ body }) => body as ReplicaSet)]
  const sizes = new Map(versions.map((replicaSet) => [replicaSet.metadata.name, sizeOf(replicaSet)]))
  // A ReplicaSet deletes its unavailable Pods first.
  const availableLostBy = (replicaSet: ReplicaSet): number =>
    Math.max(0, Math.min(sizeOf(replicaSet), availableOf(replicaSet)) - sizes.get(replicaSet.metadata.name)!)
  const availableBefore = total(cached.map(availableOf))
  return {
    replicasBefore: total(cached.map(sizeOf)),
    replicasAfter: total([...sizes.values()]),
    availableBefore,
    availableAfter: availableBefore - total(cached.map(availableLostBy)),
  }
}

/** If both limits round to zero, one Pod may be unavailable. */
function rolloutBoundsOf({ spec }: Deployment): { readonly maxReplicas: number; readonly minAvailable: number } {
  const { replicas = 1, strategy } = spec
  const surge = scaledIntOrString(strategy?.rollingUpdate?.maxSurge ?? 0, replicas, true) ?? 0
  const unavailable = scaledIntOrString(strategy?.rollingUpdate?.maxUnavailable ?? 0, replicas, false) ?? 0
  return { maxReplicas: replicas + surge, minAvailable: replicas - (surge + unavailable === 0 ? 1 : unavailable) }
}

const addsReplicas = (step: RolloutStep): boolean => step.replicasAfter > step.replicasBefore

const removesAvailable = (step: RolloutStep): boolean => step.availableAfter < step.availableBefore

export const deploymentRolloutProperties: readonly Property[] = [
  eachReconcile<Deployment>('the rolling update of a Deployment keeps to maxSurge', {
    because: 'the nodes and the quota may have no room for more Pods',
    of: DEPLOYMENTS,
    exercised: (reconcile) => addsReplicas(rolloutStepOf(reconcile)),
    check(reconcile) {
      const step = rolloutStepOf(reconcile)
      if (!addsReplicas(step)) return undefined
      const { maxReplicas } = rolloutBoundsOf(reconcile.owner)
      return step.replicasAfter > maxReplicas
        ? `it scales its ReplicaSets up to ${step.replicasAfter} replicas, and maxSurge allows ${maxReplicas}`
        : undefined
    },
  }),
  eachReconcile<Deployment>('the rolling update of a Deployment keeps to maxUnavailable', {
    because: 'the remaining Pods must carry the traffic',
    appliesTo: hasNodes,
    of: DEPLOYMENTS,
    exercised: (reconcile) => removesAvailable(rolloutStepOf(reconcile)),
    check(reconcile) {
      const step = rolloutStepOf(reconcile)
      if (!removesAvailable(step)) return undefined
      const { minAvailable } = rolloutBoundsOf(reconcile.owner)
      return step.availableAfter < minAvailable
        ? `it scales down to ${step.availableAfter} available Pods, and maxUnavailable requires ${minAvailable}`
        : undefined
    },
  }),
]
