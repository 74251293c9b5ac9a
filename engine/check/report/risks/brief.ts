/** Chooses what a report of risks says if it has to fit a screen. */
import { seconds } from '../../../std/time.ts'
import type { Harm, Risk, RiskReport } from '../../model/risks/risk-report.ts'
import { shownEntriesOf } from './entries.ts'
import { shownRisksOf } from './wording.ts'

export const isMeasured = ({ condition }: Risk): boolean => !condition

/** Lost data cannot be brought back, so even its possibility appears on a full screen. */
const isEssential = (risk: Risk): boolean => isMeasured(risk) || risk.instances[0]!.harm.type === 'data-loss'

/** Whether the fixes of the listed risks include its own. A second replica comes with a budget and a preStop hook, for example. */
export const isCuredWith = (risk: Risk, listed: readonly Risk[]): boolean =>
  risk.instances.every(({ name, fix }) =>
    listed
      .flatMap(({ instances }) => instances)
      .some((one) => fix && one.name === name && one.fix?.summary.includes(fix.summary)),
  )

const LONG_OUTAGE = seconds(120)

/** Whether the worst harm of a cause deserves a sentence beside its most frequent one. */
export const isSevere = ({ type, duration = 0, endsWithFault }: Harm): boolean =>
  type !== 'outage' || duration >= LONG_OUTAGE || Boolean(endsWithFault)

/** The first risk of each essential entry, and as many others as fit, by rank. */
export function risksThatFit(report: RiskReport, fits: (listed: readonly Risk[]) => boolean): readonly Risk[] {
  const leaders = shownEntriesOf(report).map(([first]) => first!)
  const listed = leaders.filter((risk, index) => index === 0 || isEssential(risk))
  const hasHarm = listed.some(isMeasured)
  const hidesHarm = report.risks.slice(report.shownRisks).some(isMeasured)
  for (const risk of shownRisksOf(report)) {
    if (listed.includes(risk)) continue
    if (!leaders.includes(risk) && isCuredWith(risk, listed)) continue
    const isSpeculation = hasHarm && risk.condition && (hidesHarm || !risk.condition.question)
    if (isSpeculation || !fits([...listed, risk])) break
    listed.push(risk)
  }
  return listed
}
