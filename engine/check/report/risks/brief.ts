/**
 * Chooses the risks that the short report of `kubefold risks` lists, because it has to fit a screen.
 *
 * A risk is **measured** if an experiment has shown its harm for the manifests as they are, such as an outage during a drain. The other
 * risks have a condition that the manifests do not decide, such as "if /healthz of web calls db".
 *
 * An **entry** is one numbered item of the report, which several risks may share. An entry is listed even without room if its first risk is
 * measured or loses data. Other risks follow as far as there is room.
 */
import { seconds } from '../../../std/time.ts'
import type { Harm, Risk, RiskReport } from '../../model/risks/risk-report.ts'
import { shownEntriesOf } from './entries.ts'
import { shownRisksOf } from './wording.ts'

export const isMeasured = ({ condition }: Risk): boolean => !condition

/** Whether a risk is listed even if the screen is full. Lost data cannot be brought back, so the mere possibility is enough. */
const isEssential = (risk: Risk): boolean => isMeasured(risk) || risk.instances[0]!.harm.type === 'data-loss'

/**
 * Whether the fixes of the `listed` risks also cure this one. For example, the fix that adds a second replica adds a PodDisruptionBudget
 * and a preStop hook too.
 */
export const isCuredWith = (risk: Risk, listed: readonly Risk[]): boolean =>
  risk.instances.every(({ name, fix }) =>
    listed
      .flatMap(({ instances }) => instances)
      .some((one) => fix && one.name === name && one.fix?.summary.includes(fix.summary)),
  )

const LONG_OUTAGE = seconds(120)

/**
 * Whether the worst harm of a risk deserves a sentence beside its most frequent one. It does unless it is a short outage that ends by
 * itself.
 */
export const isSevere = ({ type, duration = 0, endsWithFault }: Harm): boolean =>
  type !== 'outage' || duration >= LONG_OUTAGE || Boolean(endsWithFault)

/**
 * Starts with the first risk of the top entry, and of each entry that begins with an essential risk. Then it adds further risks in the
 * order of their rank, until one does not fit.
 */
export function risksThatFit(report: RiskReport, fits: (listed: readonly Risk[]) => boolean): readonly Risk[] {
  const firstOfEntries = shownEntriesOf(report).map(([first]) => first!)
  const listed = firstOfEntries.filter((risk, index) => index === 0 || isEssential(risk))
  const listsMeasuredRisk = listed.some(isMeasured)
  const omitsMeasuredRisk = report.risks.slice(report.shownRisks).some(isMeasured)
  // Beside measured risks, one with a condition is worth its lines only if the user can settle it by answering a question, and if no
  // measured risk had to be left out.
  const isTooSpeculative = ({ condition }: Risk): boolean =>
    listsMeasuredRisk && condition !== undefined && (omitsMeasuredRisk || !condition.question)
  for (const risk of shownRisksOf(report)) {
    if (listed.includes(risk)) continue
    if (!firstOfEntries.includes(risk) && isCuredWith(risk, listed)) continue
    if (isTooSpeculative(risk) || !fits([...listed, risk])) break
    listed.push(risk)
  }
  return listed
}
