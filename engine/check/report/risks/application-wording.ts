/** Says which of several applications a search for risks has examined. */
import type { RiskReport } from '../../model/risks/risk-report.ts'
import { shortList } from '../results/phrases.ts'

const LIST_WIDTH = 80

/** Empty if the input has one application. */
export function applicationText({ applications }: RiskReport): string {
  const { examined = [], others = [] } = applications ?? {}
  if (examined.length === 0 || examined.length + others.length < 2) return ''
  return `Examined ${shortList(examined, LIST_WIDTH)}${examined.length > 1 ? ' in one cluster' : ''}.`
}
