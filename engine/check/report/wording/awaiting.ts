/**
 * Decides where a report for people shows the findings that await an answer.
 *
 * Such a finding would be an error but for a doubt that the user can settle. For example, a chart fails to render, but the pipeline may
 * pass values that kubefold cannot see. The report then asks "Which values does charts/shop get?", and lists the finding below that
 * question, and not among the other findings.
 *
 * A finding may have several questions, and is listed below only one of them. Any of these findings may be a real error, so only those in
 * files that may not be in use are ever left out.
 */

import { groupBy } from '../../../std/group-by.ts'
import { counted } from '../../../std/plural.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { findingKey } from '../../model/findings/finding-level.ts'
import { awaitsAnswer } from '../../model/findings/grade.ts'
import type { Report } from '../../model/results/report.ts'
import { isAwaited } from '../results/question-wording.ts'
import { isLikely, mayBeUnused, type OpenQuestion } from '../results/questions.ts'
import { groupedByCause, ruleCounts } from './causes.ts'
import type { ReadableReport } from './wording.ts'

/** If more findings than this are in files that may not be in use, only a few of each rule are listed. */
const MAX_UNUSED = 40
const MAX_UNUSED_OF_RULE = 5
/** At most this many findings are shown with their source lines and their fix. */
const MAX_EXPLAINED = 5

export interface Listing {
  /** The questions, the most useful first. `listed` is empty if all findings of a question already stand below other questions. */
  readonly questions: readonly { readonly question: OpenQuestion; readonly listed: readonly Finding[] }[]
  /** The findings that are shown in full. The others get one line. */
  readonly explained: ReadonlySet<Finding>
  /** A sentence about the findings that are only counted, or nothing. */
  readonly rest: string
}

export const withoutAwaiting = (findings: readonly Finding[]): readonly Finding[] =>
  findings.filter((finding) => !awaitsAnswer(finding))

export function withAwaitingRemoved(report: Report): Report {
  const without = <Part extends Pick<Report, 'findings'>>(part: Part): Part => ({
    ...part,
    findings: withoutAwaiting(part.findings),
  })
  return { ...without(report), applications: report.applications.map(without), checks: report.checks.map(without) }
}

/** Puts the findings of the rarest causes first. What kubefold has misread tends to show in many places, and a real mistake in one. */
const rareFirst = (findings: readonly Finding[]): readonly Finding[] =>
  groupedByCause(findings)
    .toSorted((one, other) => one.length - other.length)
    .flat()

/** Those findings in files that may not be in use which the report counts, and does not list. */
function findingsToOnlyCount(unused: readonly Finding[]): readonly Finding[] {
  if (unused.length <= MAX_UNUSED) return []
  return [...groupBy(rareFirst(unused), ({ rule }) => rule).values()].flatMap((same) => same.slice(MAX_UNUSED_OF_RULE))
}

/**
 * Whether a finding may be shown with its source lines and its fix. One line is enough for an unlikely one, such as a missing object that
 * something else may create. With `--base` even that gets its details, because the change has added it, which is evidence of a mistake.
 */
const deservesDetail = (finding: Finding, { base }: Report): boolean =>
  isLikely(finding) || (base !== undefined && !mayBeUnused(finding))

/** Whether a finding may be listed below this question. If its file may not be in use, only the question whether it is in use will do. */
const belongsBelow = (finding: Finding, { text }: OpenQuestion): boolean => {
  const aboutUse = finding.doubts!.flatMap(({ about, question }) => (about === 'use' && question ? question.text : []))
  return aboutUse.length === 0 || aboutUse.includes(text)
}

interface QuestionWithFindings {
  readonly question: OpenQuestion
  readonly own: readonly Finding[]
}

/** Gives each finding to the first question that it belongs below. Findings in files that are in use come first. */
function assignFindings(questions: readonly OpenQuestion[]): readonly QuestionWithFindings[] {
  const assigned = new Set<string>()
  return questions.map((question) => {
    const own = question.findings.filter(
      (finding) => awaitsAnswer(finding) && belongsBelow(finding, question) && !assigned.has(findingKey(finding)),
    )
    for (const finding of own) assigned.add(findingKey(finding))
    const inUse = own.filter((finding) => !mayBeUnused(finding))
    return { question, own: [...rareFirst(inUse), ...rareFirst(own.filter(mayBeUnused))] }
  })
}

/**
 * Decides which questions are asked, which findings stand below each, and which of those are explained in full.
 * @param isComplete Every finding is listed and explained.
 */
export function listingOf(report: ReadableReport, isComplete = false): Listing {
  const withOwn = assignFindings((report.questions ?? []).filter(isAwaited))
  const all = withOwn.flatMap(({ own }) => own)
  const onlyCounted = new Set(isComplete ? [] : findingsToOnlyCount(all.filter(mayBeUnused)))
  const isShown = (finding: Finding): boolean => !onlyCounted.has(finding)
  const shownKeys = new Set(all.filter(isShown).map(findingKey))
  // A question is asked only if the report shows one of its findings, below this question or below another.
  const questions = withOwn
    .filter(({ question }) => question.findings.some((finding) => shownKeys.has(findingKey(finding))))
    .map(({ question, own }) => ({ question, listed: own.filter(isShown) }))
  const firstOfEachCause = groupedByCause(all.filter((one) => deservesDetail(one, report))).map(([first]) => first!)
  const explained = new Set(isComplete ? all : firstOfEachCause.slice(0, MAX_EXPLAINED))
  const rest = `${counted(onlyCounted.size, 'more finding')} in files that may not be in use: ${ruleCounts([...onlyCounted])}`
  return { questions, explained, rest: onlyCounted.size > 0 ? rest : '' }
}

/** The questions whose answers can turn no finding into an error, apart from those about something that was not checked. */
export const minorQuestions = ({ questions = [] }: ReadableReport): readonly OpenQuestion[] =>
  questions.filter((question) => !question.leftOut && !isAwaited(question))

/** Whether a minor question is asked in a short report. It is not if all of its findings are in files that may not be in use. */
export const isWorthALine = ({ findings }: OpenQuestion): boolean => !findings.every(mayBeUnused)
