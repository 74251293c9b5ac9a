/** Numbers the risks that are shown, and words the entry that several of them share. */
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { joinWords } from '../../../std/sentences.ts'
import { riskRuleName } from '../../model/findings/risk-rule.ts'
import { entriesOf, MISSING_SAFEGUARDS } from '../../model/risks/risk-entries.ts'
import type { Risk, RiskReport } from '../../model/risks/risk-report.ts'
import { shortList } from '../results/phrases.ts'

type Ranked = Pick<RiskReport, 'risks' | 'shownRisks'>

export const shownEntriesOf = ({ risks, shownRisks }: Ranked): readonly (readonly Risk[])[] =>
  entriesOf(risks.slice(0, shownRisks), (risk) => risk)

/** The number of its entry, or undefined if it is not shown. */
export const riskNumberOf = (report: Ranked, risk: Risk): number | undefined =>
  shownEntriesOf(report).findIndex((entry) => entry.includes(risk)) + 1 || undefined

const NAMES_WIDTH = 70

/** `Common safeguards are missing: db has a single replica; cart and web have no readinessProbe.` */
export function sharedEntrySentence(entry: readonly Risk[]): string {
  const lacks = [...groupBy(entry, ({ type }) => type)].map(([type, risks]) => ({
    safeguard: MISSING_SAFEGUARDS.get(type)!,
    names: unique(risks.flatMap(({ instances }) => instances.map(({ name }) => name))),
  }))
  const clauses = [...groupBy(lacks, ({ names }) => names.toSorted().join()).values()].map((alike) => {
    const { names } = alike[0]!
    const subject = names.join(', ').length < NAMES_WIDTH ? joinWords(names, 'and') : shortList(names, NAMES_WIDTH)
    const safeguards = alike.map(({ safeguard }) => safeguard)
    return `${subject} ${names.length === 1 ? 'has' : 'have'} ${joinWords(safeguards, 'and')}`
  })
  return `Common safeguards are missing: ${clauses.join('; ')}.`
}

const OTHER_NAMES_WIDTH = 30
const OTHER_WIDTH = 200

/** Names the risks that are not listed, although they depend on no condition and can fail a gate. Empty if there are none. */
export function otherRisksText({ risks }: Ranked, listed: readonly Risk[]): string {
  const certain = risks.filter((risk) => !risk.condition && !listed.includes(risk))
  const items = certain.map(({ type, instances }) => {
    const names = instances.map(({ name }) => name)
    return `${riskRuleName(type)} (${shortList(names, OTHER_NAMES_WIDTH)})`
  })
  return items.length > 0 ? `Among the other risks: ${shortList(items, OTHER_WIDTH)}.` : ''
}
