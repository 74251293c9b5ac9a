/** How far a metric may be from its target before the autoscaler acts. */

import type { HorizontalPodAutoscaler } from '../../api/types.generated.ts'
import { milliValueOfQuantity, quantityOf } from '../../std/quantity.ts'
import type { Tolerances } from './replica-calculator.ts'

const DEFAULT_TOLERANCE = 0.1

const toleranceOf = (amount: string | undefined): number =>
  amount === undefined ? DEFAULT_TOLERANCE : milliValueOfQuantity(quantityOf(amount)) / 1000

export function tolerancesOf({ behavior }: HorizontalPodAutoscaler['spec']): Tolerances {
  return { up: toleranceOf(behavior?.scaleUp?.tolerance), down: toleranceOf(behavior?.scaleDown?.tolerance) }
}
