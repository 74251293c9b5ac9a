/** The end of the short text report: what was checked, assumed and left out, in a line or a few for each topic, and the verdict. */

import { groupBy } from '../../../std/group-by.ts'
import { sum, unique } from '../../../std/lists.ts'
import { counted } from '../../../std/plural.ts'
import { printable } from '../../../std/printable.ts'
import { HIDDEN_BY_GITIGNORE } from '../../model/applications/application.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import type { Assumption, AssumptionTopic } from '../../model/objects/assumption.ts'
import type { Report } from '../../model/results/report.ts'
import type { LeftOut } from '../results/coverage.ts'
import { outcomeAt } from '../results/exit-code.ts'
import { allAccepted, allAssumptions } from '../results/findings.ts'
import { unconfirmedReplicaLines } from '../results/fix-wording.ts'
import { byImportance } from '../results/importance.ts'
import { gapsToMention } from '../results/questions.ts'
import { ASSUMPTION_CLAUSES, subjectsByTopic } from '../results/rests-on.ts'
import { type AdviceLine, adviceLines, quotingLines, unconfirmedLines } from '../wording/advice.ts'
import { withoutAwaiting } from '../wording/awaiting.ts'
import { rankedFindings, ruleCounts } from '../wording/causes.ts'
import {
  acceptedText,
  leftOutLine,
  leftOutText,
  listedName,
  outcomeCounts,
  partlyDecidedApart,
  problemText,
  versionText,
  withOutcome,
} from '../wording/coverage-wording.ts'
import { deployedLines } from '../wording/deployed-wording.ts'
import { baseText, withoutUnchanged } from '../wording/plan-wording.ts'
import { searchLines } from '../wording/search-wording.ts'
import { withoutSuggestions } from '../wording/suggestions.ts'
import { type ReadableReport, scopeText, shortList, skippedWithoutGaps, verdictText } from '../wording/wording.ts'
import type { Paragraph } from './findings.ts'
import { minorQuestionLines } from './questions.ts'
import type { Colorize } from './style.ts'

const MAX_LINES_OF_TOPIC = 3
/** If a line is longer than this, a shorter form of it is used, which has fewer names and details. */
const MAX_WIDTH = 160
/** Two rows of the screen, for the lines with several clauses. */
const TWO_ROWS = 200
/** The message of a finding has no shorter form, so it gets more room. */
const MAX_QUOTE = 220

const notesOf = (report: Report): readonly Finding[] =>
  withoutAwaiting(rankedFindings(withoutSuggestions(withoutUnchanged(report)))).filter(
    (finding) => levelOf(finding) === 'note',
  )

/** @param forms From the longest to the shortest. */
const firstThatFits = (forms: readonly string[]): string =>
  forms.find((form) => form.length <= MAX_WIDTH) ?? forms.at(-1)!

/** `3 applications passed: web, db, queue.` The plan of a change has the names already. */
function applicationsText({ applications, base }: Report): string {
  const passed = byImportance(withOutcome(applications, 'passed'))
  if (base || passed.length === 0 || applications.length === 1) return ''
  const environments = unique(passed.flatMap(({ environment }) => environment ?? []))
  const noun = environments.length === 1 ? 'environment' : 'environments'
  const where = environments.length > 0 ? ` in the ${noun} ${shortList(environments, 40)}` : ''
  const names = unique(passed.map(({ name }) => (name === '.' ? 'this folder' : listedName(name))))
  // Applications of several environments may share a name, so the rest is counted from the total.
  return `${outcomeCounts(passed)}${where}: ${shortList(names, 70, (shown) => passed.length - shown)}.`
}

/**
 * Says what was checked, and which Config was used. A failed run leaves out the former, because an error stands however much else was
 * checked. The Config is always named, because it may have decided either outcome.
 */
function checkedText(report: Report, hasFailed: boolean): string {
  const config = report.configFile ? `Configured by ${report.configFile}.` : ''
  return [hasFailed ? '' : scopeText(report), config].filter(Boolean).join(' ')
}

/** The topics whose assumptions the user can best judge. If the line has no room for all names, these topics get theirs first. */
const NAMED_FIRST: readonly AssumptionTopic[] = ['input', 'objects', 'behavior', 'images']

/** `Assumed: your images work like their stand-ins (acme/web:1); the cluster has what the files lack (Secret shop/db and 2 more); your add-ons work (1).` */
function assumptionsText(assumptions: readonly Assumption[]): string {
  const topics = subjectsByTopic(assumptions)
  if (topics.length === 0) return ''
  /** @param widths The room for the names of each topic. The subjects of other topics are counted. */
  const textWith = (widths: ReadonlyMap<AssumptionTopic, number>): string => {
    const parts = topics.map(({ topic, subjects }) => {
      const width = widths.get(topic)
      return `${ASSUMPTION_CLAUSES[topic]} (${width === undefined ? subjects.length : shortList(subjects, width)})`
    })
    return `Assumed: ${parts.join('; ')}.`
  }
  let widths: ReadonlyMap<AssumptionTopic, number> = new Map()
  // Each topic starts with only a count. It then gets one name, 40 characters of names, and 80, as far as the line still fits.
  for (const width of [0, 40, 80])
    for (const topic of unique([...NAMED_FIRST, ...topics.map((one) => one.topic)])) {
      const wider = new Map([...widths, [topic, width]])
      if (textWith(wider).length <= TWO_ROWS) widths = wider
    }
  return textWith(widths)
}

/**
 * Something that was not checked: a gap in the coverage, or skipped files, which the coverage does not count and which raise no question.
 */
type Omission = LeftOut & { readonly isSkipped?: true }

/**
 * The gaps, followed by the skipped files by reason. Of those, the files that a .gitignore hides come first, as that may be an accident.
 */
function gapsOf(report: Report): readonly Omission[] {
  const skipped = [...groupBy(skippedWithoutGaps(report), ({ reason }) => reason)].map(([reason, same]): Omission => {
    const names = unique(same.map(({ file }) => file))
    return { reason, remedy: same[0]!.remedy ?? '', unit: 'file', count: names.length, names, isSkipped: true }
  })
  const rank = ({ reason }: Omission): number => Number(reason === HIDDEN_BY_GITIGNORE)
  return [...gapsToMention(report), ...skipped.sort((one, other) => rank(other) - rank(one) || other.count - one.count)]
}

/** `12 objects, 3 files` */
const gapCounts = (gaps: readonly LeftOut[]): string =>
  [...groupBy(gaps, ({ unit }) => unit)]
    .map(([unit, same]) => counted(sum(same.map(({ count }) => count)), unit))
    .join(', ')

/** Explains the first gap if that fits, and counts the others. */
function gapsText(report: Report, gaps: readonly Omission[]): string {
  const [first, ...others] = gaps as readonly [Omission, ...Omission[]]
  // The numbers are the room for names, in characters. With 0, one name is shown, and with `undefined`, none.
  const forms = first.isSkipped
    ? [80, 40, 0, undefined].map((width) => leftOutText(report, first, width))
    : [80, 40, 0].map((width) => leftOutLine(report, first, width))
  // A single gap is never reduced to a count, because the line is of no use without its remedy, which may be a long command.
  if (others.length === 0) return firstThatFits(forms)
  const withOthers = forms.map((form) => `${form} (Also not checked: ${gapCounts(others)}.)`)
  return firstThatFits([...withOthers, `Not checked: ${gapCounts(gaps)}.`])
}

/** One line for each gap if there is `room`. Otherwise the remaining gaps share the last line. */
function gapLines(report: Report, gaps: readonly Omission[], room: number): Paragraph {
  const groups = [...gaps.slice(0, room - 1).map((gap) => [gap]), gaps.slice(room - 1)]
  return groups.filter(({ length }) => length > 0).map((group) => gapsText(report, group))
}

/** A message may be longer than the line, and is then cut, because its start names the place and the object. */
const cutToQuote = (text: string): string => (text.length > MAX_QUOTE ? `${text.slice(0, MAX_QUOTE)}…` : text)

function ruleLine(title: string, { text, command, findings }: AdviceLine): string {
  const tag = ` [${findings[0]!.rule}]`
  const statement = `${title}: ${text.replace(tag, '')}`
  return firstThatFits([`${statement} (${command})`, cutToQuote(statement) + tag])
}

/** One line for each rule if there is `room`. Otherwise the last line counts the findings of the remaining rules. */
function ruleLines(title: string, rules: readonly AdviceLine[], room: number): Paragraph {
  const counts = (some: readonly AdviceLine[]): string =>
    ruleCounts(
      some.flatMap(({ findings }) => findings),
      100,
    )
  const quoted = rules.slice(0, rules.length > room ? room - 1 : room)
  const others = rules.slice(quoted.length)
  return [
    ...quoted.map((rule) => ruleLine(title, rule)),
    ...(others.length > 0 ? [`${title}: ${counts(others)}.`] : []),
  ]
}

/**
 * The first finding of a rule of advice, with its fix if there is room. The verdict counts the advice that is not
 * shown. If the run has failed, all of its advice is only counted. Markdown and HTML always have a line for every rule.
 */
function adviceText({ findings }: AdviceLine): string {
  const { place, object, message, fix, rule } = findings[0]!
  const others = findings.length > 1 ? ` and ${findings.length - 1} more` : ''
  const statement = `Advice: ${[placeText(place) + others, object, message.split('\n')[0]].filter(Boolean).join(': ')}`
  const withFix = `${statement}. ${fix} [${rule}]`
  return fix && withFix.length <= TWO_ROWS ? withFix : `${cutToQuote(statement)} [${rule}]`
}

/**
 * Leaves out the lines of advice if the input has only Checks. A Check answers its own question, and its findings already mention any
 * advice that bears on its verdict. The last line of the report still counts the advice.
 */
function withoutAdviceOfChecks(report: ReadableReport): ReadableReport {
  const onlyChecks = report.applications.length === 0 && report.checks.length > 0
  return onlyChecks ? { ...report, advice: [] } : report
}

/** The topics of the assumptions that decide how a simulated run unfolds, and so whether a counterexample can happen. */
const TOPICS_OF_RUNS: readonly AssumptionTopic[] = ['images', 'nodes', 'traffic']

/**
 * The assumptions that the summary names. After a pass, those are all, because any of them may hide a failure.
 *
 * A failed run names only the assumptions of its Checks and scenarios. An error in the manifests depends on none, because it would
 * otherwise have been lowered to a warning.
 */
function decisiveAssumptions(report: Report, hasFailed: boolean): readonly Assumption[] {
  if (!hasFailed) return allAssumptions(report)
  const ofScenarios = report.applications.flatMap(({ scenarios, assumptions }) =>
    scenarios.length > 0 ? assumptions : [],
  )
  const ofChecks = report.checks.flatMap(({ expectations, counterexample, assumptions }) => {
    if (expectations.some(({ verdict }) => verdict === 'held')) return assumptions
    return counterexample?.at ? assumptions.filter(({ topic }) => TOPICS_OF_RUNS.includes(topic)) : []
  })
  return [...ofScenarios, ...ofChecks]
}

/** The last line, such as `Failed: 2 errors.` Above it stand the reason why the run cannot pass, and any replica of `--fix` to confirm. */
export function verdictLines(report: ReadableReport, exit: number, paint: Colorize, hint = ''): Paragraph {
  const outcome = outcomeAt(report, exit)
  return [
    ...(outcome === 'failed' ? [] : [problemText(report)].filter(Boolean)),
    ...unconfirmedReplicaLines(report).map((line) => paint('warning', printable(line))),
    paint(outcome === 'failed' ? 'error' : outcome, `${verdictText(report, exit)}.`) + hint,
  ]
}

function verboseHint(report: Report, hasLeftOutDetails: boolean): string {
  if (report.checks.some(({ counterexample, isWaived }) => counterexample && !isWaived))
    return ' Add --verbose for the whole run, and how to replay it.'
  return hasLeftOutDetails ? ' Add --verbose for the details.' : ''
}

export function shortSummary(report: ReadableReport, exit: number, paint: Colorize): Paragraph {
  const outcome = outcomeAt(report, exit)
  const hasFailed = outcome === 'failed'
  const { rest, undecidedLines } = partlyDecidedApart(report)
  const shortened = [
    ...ruleLines('Possibly', unconfirmedLines(report), MAX_LINES_OF_TOPIC),
    ...ruleLines('Notes', quotingLines(notesOf(report)), MAX_LINES_OF_TOPIC),
    ...(hasFailed ? [] : adviceLines(withoutAdviceOfChecks(report)).slice(0, MAX_LINES_OF_TOPIC).map(adviceText)),
    assumptionsText(decisiveAssumptions(report, hasFailed)),
    report.selfContainedOffer ?? '',
    ...gapLines(report, gapsOf(rest), MAX_LINES_OF_TOPIC),
    ...undecidedLines,
  ]
  const lines = [
    ...searchLines(report),
    baseText(report),
    checkedText(report, hasFailed),
    ...deployedLines(report),
    outcome === 'passed' ? applicationsText(report) : '',
    ...shortened,
    ...minorQuestionLines(report),
    [versionText(report), acceptedText(report)].filter(Boolean).join(' '),
  ]
  const hasDetails = shortened.some(Boolean) || Boolean(report.advice?.length) || allAccepted(report).length > 0
  const hint = verboseHint(report, hasFailed ? Boolean(report.advice?.length) : hasDetails && outcome === 'passed')
  return [...lines.filter(Boolean).map(printable), ...verdictLines(report, exit, paint, hint && paint('dim', hint))]
}
