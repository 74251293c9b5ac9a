/** Explains why a rollout stops all Pods of a workload at once, and why an apply undoes the work of its autoscaler. */

import type { World } from '../../cluster/world.ts'
import { maxUnavailable } from '../../controllers/deployment/deployment.ts'
import { scaledIntOrString } from '../../std/int-or-string.ts'
import type { RolloutCause } from '../causes/outages/catalogue.ts'
import type { ReplicasReset } from '../causes/outages/scaling.ts'
import type { MaxUnavailable } from '../causes/outages/strategies.ts'
import { autoscalerOf, desiredReplicas, type KnownWorkload, storedWorkloadOf } from '../lookup/stored-workload.ts'
import { atWorkload, type OutageCause, type WorkloadOutage } from './outage.ts'
import { acceptsDowntime, isRecreated, mountsExclusiveVolume, singleReplicaCause } from './placement.ts'

export function maxUnavailableOf(world: World, workload: KnownWorkload): MaxUnavailable {
  const deployment = storedWorkloadOf(world, workload)
  const value = deployment.spec.strategy?.rollingUpdate?.maxUnavailable
  if (typeof value !== 'string') return { pods: value ?? 1 }
  return {
    pods: maxUnavailable(deployment as never),
    percentage: { value, ofReplicas: desiredReplicas(world, workload) },
  }
}

/** Undefined if the workload's strategy keeps a Pod running. */
export function rolloutCause(outage: WorkloadOutage): OutageCause<RolloutCause> | undefined {
  const { workload, before } = outage
  const { world } = before
  if (isRecreated(world, workload))
    return {
      cause: { type: 'recreate-strategy', ...(mountsExclusiveVolume(before) && { hasExclusiveVolume: true }) },
      ...atWorkload(workload, 'spec', 'strategy', 'type'),
    }
  const stored = storedWorkloadOf(world, workload)
  const replicas = desiredReplicas(world, workload)
  const all = { type: 'all-may-be-unavailable', replicas } as const
  if (workload.kind === 'Deployment') {
    if (maxUnavailable(stored as never) < replicas) return undefined
    return {
      cause: { ...all, maxUnavailable: maxUnavailableOf(world, workload), isExpected: acceptsDowntime(outage) },
      ...atWorkload(workload, 'spec', 'strategy', 'rollingUpdate', 'maxUnavailable'),
    }
  }
  if (workload.kind !== 'DaemonSet') return replicas === 1 ? singleReplicaCause(outage) : undefined
  // A DaemonSet rounds a percentage up.
  const limit = scaledIntOrString(stored.spec.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1, replicas, true) ?? 0
  if (limit < replicas) return undefined
  return {
    cause: { ...all, maxUnavailable: undefined, isExpected: replicas === 1 },
    ...atWorkload(workload, 'spec', 'updateStrategy', 'rollingUpdate', 'maxUnavailable'),
  }
}

/** Undefined if the workload has the same scale after the apply as before it. */
export function scaleResetCause({
  workload,
  before,
  after,
  declaredReplicas,
}: WorkloadOutage): OutageCause<ReplicasReset> | undefined {
  const from = desiredReplicas(before.world, workload)
  const to = desiredReplicas(after.world, workload)
  if (from === to) return undefined
  const autoscaler = autoscalerOf(before.world, workload)?.metadata.name
  return {
    cause: { type: 'replicas-reset', autoscaler, from, to, declared: declaredReplicas },
    ...atWorkload(workload, 'spec', 'replicas'),
  }
}
