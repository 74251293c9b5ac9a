/** The routine operations, the faults, and the pairs of them that are tried on every workload. */
import type { ExperimentFamily } from '../experiment/experiment.ts'
import { silentReleases, unpullableReleases } from './bad-releases.ts'
import { drains, drainsDuringRollouts, nodeUpgrades, simultaneousDrains } from './drains.ts'
import { slowLoadBalancers } from './load-balancers.ts'
import { crowdedNodeLosses, nodeLosses, spotReclaims, zoneLosses } from './node-faults.ts'
import { barePodDeletions, generalOutages, hangs, podDeletions } from './pod-faults.ts'
import { registryOutages } from './registry-outages.ts'
import { rollouts, rolloutsWithMovingVolume, rolloutsWithoutSpareNode } from './rollouts.ts'
import { reApplies, scaleDowns } from './scaling.ts'
import { webhookOutages } from './webhooks.ts'

/** Of two experiments that show the same harm, the earlier describes the risk. */
export const OPERATION_FAMILIES: readonly ExperimentFamily[] = [
  webhookOutages,
  rollouts,
  drains,
  nodeLosses,
  podDeletions,
  slowLoadBalancers,
  barePodDeletions,
  rolloutsWithMovingVolume,
  rolloutsWithoutSpareNode,
  unpullableReleases,
  silentReleases,
  simultaneousDrains,
  registryOutages,
  zoneLosses,
  spotReclaims,
  crowdedNodeLosses,
  hangs,
  reApplies,
  scaleDowns,
  drainsDuringRollouts,
  generalOutages,
  nodeUpgrades,
]
