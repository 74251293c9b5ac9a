/**
 * Prints the questions of a report for the terminal, such as "Which values does charts/shop get?". Below each stand the findings that await
 * its answer, which are warnings now and may turn out to be errors.
 */

import { counted } from '../../../std/plural.ts'
import { printable } from '../../../std/printable.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { awaitsAnswer } from '../../model/findings/grade.ts'
import { answerLines, awaitingText, isAwaited, questionLine, reasonText } from '../results/question-wording.ts'
import type { OpenQuestion } from '../results/questions.ts'
import { isWorthALine, listingOf, minorQuestions } from '../wording/awaiting.ts'
import { ruleCounts } from '../wording/causes.ts'
import type { ReadableReport } from '../wording/wording.ts'
import { explained, type FindingStyle, indented, oneLine, type Paragraph } from './findings.ts'

const MAX_QUESTIONS = 5
const MAX_FINDINGS_OF_QUESTION = 5

const fullQuestion = (question: OpenQuestion, { paint, verbose }: FindingStyle): Paragraph => [
  paint('bold', `Question: ${printable(question.text)}`),
  ...indented([reasonText(question, verbose), ...answerLines(question)].map(printable)),
]

function awaitingLine({ findings }: OpenQuestion, listed: readonly Finding[]): string {
  const awaiting = findings.filter(awaitsAnswer)
  const elsewhere = awaiting.length - listed.length
  const sentence = `${awaitingText(awaiting, 'the answer')}, and may be ${awaiting.length === 1 ? 'an error' : 'errors'}`
  if (listed.length === 0) return `${sentence}. See the other questions.`
  return elsewhere > 0 ? `${sentence}. These are among them:` : `${sentence}.`
}

/**
 * The questions that decide the most, and a count of the others.
 * @param failsRun The findings fail the run, as with `--fail-on warning`, so none is left out.
 */
export function awaitedQuestionBlocks(
  report: ReadableReport,
  failsRun: boolean,
  style: FindingStyle,
): readonly Paragraph[] {
  const { paint, verbose } = style
  const isComplete = verbose || failsRun
  const listing = listingOf(report, isComplete)
  const asked = isComplete ? listing.questions : listing.questions.slice(0, MAX_QUESTIONS)
  const blocks = asked.map(({ question, listed }) => {
    const shown = isComplete ? listed : listed.slice(0, MAX_FINDINGS_OF_QUESTION)
    const hidden = listed.slice(shown.length)
    return [
      ...fullQuestion(question, style),
      ...indented([awaitingLine(question, listed)]),
      ...shown.flatMap((finding) =>
        listing.explained.has(finding) ? explained(finding, style) : oneLine(finding, paint),
      ),
      ...indented(hidden.length > 0 ? [paint('dim', `… and ${hidden.length} more: ${ruleCounts(hidden)}`)] : []),
    ]
  })
  const others = listing.questions.slice(asked.length)
  const rules = ruleCounts(others.flatMap(({ listed }) => listed))
  const unasked = others.length > 0 ? `${counted(others.length, 'more question')}${rules && `, about ${rules}`}` : ''
  const rest = [unasked, listing.rest].filter(Boolean)
  return [...blocks, rest.map((text) => paint('dim', printable(`Not shown (--verbose shows all): ${text}`)))]
}

export const minorQuestionBlocks = (report: ReadableReport, style: FindingStyle): readonly Paragraph[] =>
  minorQuestions(report).map((question) => fullQuestion(question, style))

/** The first question that can turn no finding into an error, if the others leave room for it. */
export function minorQuestionLines(report: ReadableReport): Paragraph {
  if ((report.questions ?? []).filter(isAwaited).length >= MAX_QUESTIONS) return []
  return minorQuestions(report).filter(isWorthALine).slice(0, 1).map(questionLine)
}
