/** How a visit to the shop went for the customer. */
import type { ShopVisit } from '#exercises/project/visit.ts'

export const SLOW_MILLIS = 1000

export type VisitGrade = 'served' | 'slow' | 'failed'

export function gradeOf({ outcome, millis }: ShopVisit): VisitGrade {
  if (outcome !== 'shop') return 'failed'
  return millis >= SLOW_MILLIS ? 'slow' : 'served'
}

export const loadTimeText = (millis: number): string =>
  millis < 1000 ? `${Math.round(millis)} ms` : `${(millis / 1000).toFixed(1)} s`
