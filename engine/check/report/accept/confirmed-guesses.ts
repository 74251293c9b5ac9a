/**
 * Lets `confirm` answer the guesses that no other setting states. Only the path of the guess itself confirms it, and no folder above: to
 * say that a repository is deployed is not to say that each guess about it is right.
 */
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { withOnlyDoubts } from '../../model/findings/grade.ts'
import type { Report } from '../../model/results/report.ts'
import type { Confirmations } from './confirmations.ts'

export const isGuess = ({ confirmedBy }: Doubt): boolean => confirmedBy !== undefined

export const isConfirmedGuess = ({ confirmedBy }: Doubt, confirmed: Confirmations): boolean =>
  confirmedBy !== undefined && confirmed.lists(confirmedBy)

/** Takes the confirmed guesses from the findings. */
export function withoutGuessesListedInConfirm(report: Report, confirmed: Confirmations): Report {
  const settled = (finding: Finding): Finding => {
    const { doubts = [] } = finding
    const open = doubts.filter((doubt) => !isConfirmedGuess(doubt, confirmed))
    if (open.length === doubts.length) return finding
    // The gap says that the application does not build under the guess. The error now says that itself.
    const { gap: _, ...withoutGap } = finding
    return withOnlyDoubts(open.length > 0 ? finding : withoutGap, open)
  }
  const applications = report.applications.map((one) => ({ ...one, findings: one.findings.map(settled) }))
  return { ...report, applications }
}

/** Gives the question of each open guess its line of `confirm`. One question may be about several files, and its line has them all. */
export function withConfirmLines(report: Report, confirmed: Confirmations): Report {
  const guesses = report.applications
    .flatMap((application) => [application, ...application.findings])
    .flatMap(({ doubts = [] }) => doubts)
    .flatMap(({ confirmedBy, question }) => (confirmedBy !== undefined && question ? { confirmedBy, question } : []))
  if (guesses.length === 0) return report
  const lines = new Map(
    [...groupBy(guesses, ({ question }) => question.text)].map(([text, same]) => [
      text,
      confirmed.lineFor(unique(same.map(({ confirmedBy }) => confirmedBy))),
    ]),
  )
  const answerable = (doubt: Doubt): Doubt => {
    const { confirmedBy, ...asked } = doubt
    if (confirmedBy === undefined || !asked.question) return doubt
    const config = lines.get(asked.question.text)
    return config ? { ...asked, question: { ...asked.question, config } } : asked
  }
  const withLines = <Part extends Pick<Finding, 'doubts'>>(part: Part): Part =>
    part.doubts ? { ...part, doubts: part.doubts.map(answerable) } : part
  const applications = report.applications.map((one) => ({ ...withLines(one), findings: one.findings.map(withLines) }))
  return { ...report, applications }
}
