/** Invariants and liveness properties of Deployments. */

import type { Deployment } from '../api/types.generated.ts'
import { storeOf } from '../cluster/world.ts'
import { listObjects } from '../etcd/store.ts'
import { always, eventually, type Property, sometimes } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { hasNodes, hasObservedGeneration, hasReplicas } from './preconditions.ts'
import { exceedsReplicas, observesFutureGeneration } from './workload-status.ts'

const isPaused = ({ spec }: Deployment): boolean => spec.paused === true

function incompleteRolloutReason({ metadata, spec, status }: Deployment): string | undefined {
  const desired = spec.replicas ?? 1
  if ((status?.observedGeneration ?? 0) < (metadata.generation ?? 1))
    return 'its controller has not observed the latest generation'
  if ((status?.updatedReplicas ?? 0) !== desired)
    return `${status?.updatedReplicas ?? 0} of ${desired} Pods are updated`
  if ((status?.replicas ?? 0) !== desired) return `${status?.replicas} Pods exist and ${desired} are desired`
  if ((status?.availableReplicas ?? 0) !== desired)
    return `${status?.availableReplicas ?? 0} of ${desired} Pods are available`
  return undefined
}

export const deploymentProperties: readonly Property[] = [
  always('availableReplicas of a Deployment never exceeds replicas', {
    because: 'available Pods are a subset of all Pods',
    appliesTo: hasNodes,
    of: 'deployments.apps',
    exercised: hasReplicas('available'),
    check: exceedsReplicas('available'),
  }),
  always('a Deployment has not observed a generation that does not exist yet', {
    because: 'kubectl rollout status trusts it',
    of: 'deployments.apps',
    exercised: hasObservedGeneration,
    check: observesFutureGeneration,
  }),
  eventually('every Deployment completes its rollout: all Pods are updated and available', {
    because: 'once faults stop, the cluster must converge on the desired state',
    within: minutes(12),
    appliesTo: hasNodes,
    of: 'deployments.apps',
    exercised: ({ after }) =>
      after !== undefined &&
      !isPaused(after as Deployment) &&
      incompleteRolloutReason(after as Deployment) !== undefined,
    check: (world) =>
      (listObjects(storeOf(world), 'deployments.apps') as Deployment[])
        .filter(
          (deployment) =>
            hasNodes(world) && !isPaused(deployment) && deployment.metadata.deletionTimestamp === undefined,
        )
        .flatMap((deployment) => {
          const message = incompleteRolloutReason(deployment)
          return message === undefined
            ? []
            : [{ object: `Deployment ${deployment.metadata.namespace}/${deployment.metadata.name}`, message }]
        }),
  }),
  sometimes('a Deployment had two templates running at once', {
    because: 'a rolling update is the hard part of a Deployment',
    appliesTo: hasNodes,
    of: 'deployments.apps',
    isReached: ({ after }) => {
      const { status } = (after ?? {}) as Partial<Deployment>
      return (status?.updatedReplicas ?? 0) > 0 && (status?.replicas ?? 0) > (status?.updatedReplicas ?? 0)
    },
  }),
]
