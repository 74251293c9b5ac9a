/** Invariants of PodDisruptionBudgets. */
import type { PodDisruptionBudget } from '../../api/types.generated.ts'
import { always, type Property } from './property.ts'

export const podDisruptionBudgetProperties: readonly Property[] = [
  always('disruptionsAllowed of a PodDisruptionBudget never exceeds currentHealthy minus desiredHealthy', {
    because: 'a node drain evicts that many Pods',
    of: 'poddisruptionbudgets.policy',
    exercised: (object) => ((object as PodDisruptionBudget).status?.expectedPods ?? 0) > 0,
    broken: (object) => {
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
]
