/** A rolling update that waits for room which its own old Pods hold. */

import type { Deployment } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { type Deployment as DefaultedDeployment, maxUnavailable } from '../../controllers/deployment/deployment.ts'
import { fieldShows } from '../lookup/recorded-events.ts'
import type { Cause } from '../model/cause.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import { workloadReference } from '../model/pod-owner.ts'
import { fitsInPlaceOfOldPods } from '../refusals/admission.ts'

/** Whether the cause is a lack of something that an old Pod gives back when it ends. */
function isLackOfRoom(world: World, deployment: Deployment, cause: Cause): boolean {
  if (cause.type === 'request-does-not-fit') return !cause.exceedsEveryNode
  if (cause.type === 'quota-exceeded') return fitsInPlaceOfOldPods(world, deployment, cause.excesses)
  return cause.type === 'host-port-taken' || cause.type === 'nodes-at-pod-limit'
}

/** The other way out of such a rollout, beside more room. It is empty unless all the old Pods are available and must stay so. */
export function surgeChains(world: World, deployment: Deployment, chains: readonly Chain[]): readonly Chain[] {
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = deployment.status ?? {}
  const { strategy, replicas: desired = 1 } = deployment.spec
  const isHeld =
    strategy?.type !== 'Recreate' &&
    maxUnavailable(deployment as DefaultedDeployment) === 0 &&
    availableReplicas >= desired
  const blocked = chains.find((chain) => isLackOfRoom(world, deployment, rootOf(chain).cause))
  if (!blocked || !isHeld || replicas <= updatedReplicas) return []
  const object = workloadReference(deployment)
  const field = ['spec', 'strategy', 'rollingUpdate', 'maxUnavailable']
  const evidence = [fieldShows(object, field, String(strategy?.rollingUpdate?.maxUnavailable))]
  return [[...blocked, { cause: { type: 'rollout-needs-spare-room', workload: object }, object, field, evidence }]]
}
