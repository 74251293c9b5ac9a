/** What is true of PodDisruptionBudgets in every cluster that works. */
import type { PodDisruptionBudget } from '../../api/types.generated.ts'
import { always, type Property } from './property.ts'

export const podDisruptionBudgetProperties: readonly Property[] = [
  always('a PodDisruptionBudget lets no more Pods go than are there beyond those that must stay', {
    because: 'whoever drains a node trusts the number and takes that many Pods away',
    of: 'poddisruptionbudgets.policy',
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
