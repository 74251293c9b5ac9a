/** Plain data for the tests of the decisions behind `kubefold risks`. */
import type { Harm } from '../model/risks/risk-report.ts'

export const outage = (share: number, seconds: number, more: Partial<Harm> = {}): Harm => ({
  type: 'outage',
  share,
  duration: seconds * 1000,
  ...more,
})
