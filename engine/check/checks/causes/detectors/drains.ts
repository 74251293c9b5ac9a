/** Finds the PodDisruptionBudget that keeps a drain from evicting a Pod, such as one with `minAvailable: 1` over a single replica. */

import { keyOf } from '../../../../api/object.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { reportsReady } from '../../../../conditions/functions/objects.ts'
import { clusterNodes } from '../../../../diagnosis/lookup/cluster-state.ts'
import { budgetsOf } from '../../../../diagnosis/outages/evictions.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { fieldOf, nameOf } from '../words/causes.ts'
import { type DetectedCause, detailOf, detected, precededBy } from '../words/detected-cause.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Past } from '../words/model.ts'
import { faultsOf, podsHitBy, podsOfWorkloads } from '../words/pods.ts'
import { symptomCause } from './outages.ts'

/**
 * Finds why the eviction of this Pod is refused: several budgets cover it, or its budget protects it although it is not ready, or its
 * budget allows no disruption at the moment. Undefined if no budget is in the way.
 */
function refusedEvictionCause(past: Past, pod: Pod): DetectedCause | undefined {
  const { world } = past
  const budgets = budgetsOf(world, pod)
  const domain = { type: 'node', name: pod.spec.nodeName!, nodes: [pod.spec.nodeName!] } as const
  const refusal = () =>
    symptomCause(past, world, pod, () => ({ type: 'eviction-refused', pod, domain, message: undefined }))
  if (budgets.length > 1) return refusal()
  const [budget] = budgets
  if (!budget || budget.status?.disruptionsAllowed) return undefined
  if (!reportsReady(pod) && budget.spec.unhealthyPodEvictionPolicy !== 'AlwaysAllow')
    return detected(
      { type: 'budget-keeps-unhealthy-pod', budget: nameOf(budget) },
      fieldOf(budget, 'spec', 'unhealthyPodEvictionPolicy'),
    )
  const cause = diagnosedCause(world, [budget])
  // The cause from `symptomCause` is preferred here, because it comes with remedies.
  if (cause?.type === 'budget-allows-no-disruption') return refusal() ?? cause
  return cause && precededBy(cause, detailOf({ type: 'drain-cannot-evict', pod: pod.metadata.name }))
}

/**
 * Looks at the Pods that are still on a cordoned node, or that a drain should have evicted, and explains the first that cannot be
 * evicted.
 */
export function blockedDrainCause(past: Past): DetectedCause | undefined {
  const { world, workloads } = past
  const cordoned = clusterNodes(world)
    .filter(({ spec }) => spec?.unschedulable)
    .map(keyOf)
  // A drain may have given up and uncordoned its node, so the Pods that it hit are looked at too.
  const drained = faultsOf(past, 'NodeDrain')
    .flatMap((action) => podsHitBy(action, workloads))
    .map(({ metadata }) => metadata.uid)
  for (const pod of podsOfWorkloads(world, workloads).filter(isPodActive)) {
    if (!cordoned.includes(pod.spec.nodeName ?? '') && !drained.includes(pod.metadata.uid)) continue
    const cause = refusedEvictionCause(past, pod)
    if (cause) return cause
  }
  return undefined
}
