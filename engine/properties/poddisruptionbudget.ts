/** Invariants and liveness properties of PodDisruptionBudgets. */

import { matchesSelector } from '../api/selector.ts'
import type { PodDisruptionBudget } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { listObjects } from '../etcd/store.ts'
import { isPodActive, isPodReady } from '../kinds/core/pod/pod-state.ts'
import { always, eventually, type Property } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { forEach } from './violations.ts'

/** When the controller cannot find the scale of a Pod's owner, it allows no disruption and stops counting. */
function wrongCount({ metadata, spec, status }: PodDisruptionBudget, world: World): string | undefined {
  if (status?.conditions?.some(({ reason }) => reason === 'SyncFailed')) return undefined
  const healthy = listObjects(storeOf(world), 'pods', metadata.namespace).filter(
    (pod) => matchesSelector(spec?.selector, pod.metadata.labels) && isPodActive(pod) && isPodReady(pod),
  ).length
  const reported = status?.currentHealthy ?? 0
  return reported === healthy ? undefined : `it reports ${reported} healthy Pods, and there are ${healthy}`
}

export const podDisruptionBudgetProperties: readonly Property[] = [
  always('disruptionsAllowed of a PodDisruptionBudget never exceeds currentHealthy minus desiredHealthy', {
    because: 'a node drain evicts that many Pods',
    of: 'poddisruptionbudgets.policy',
    exercised: (object) => ((object as PodDisruptionBudget).status?.expectedPods ?? 0) > 0,
    check: (object) => {
      const {
        disruptionsAllowed = 0,
        currentHealthy = 0,
        desiredHealthy = 0,
      } = (object as PodDisruptionBudget).status ?? {}
      return disruptionsAllowed > Math.max(0, currentHealthy - desiredHealthy)
        ? `it allows ${disruptionsAllowed} with ${currentHealthy} healthy Pods, of which ${desiredHealthy} must stay`
        : undefined
    },
  }),
  eventually('every PodDisruptionBudget counts exactly its healthy Pods', {
    because: 'too low a count blocks drains, and too high a count lets them cause an outage',
    within: minutes(8),
    of: 'poddisruptionbudgets.policy',
    exercised: ({ after }) => after !== undefined,
    check: forEach('poddisruptionbudgets.policy', wrongCount),
  }),
]
