/**
 * The default text report of `kubefold check`, which aims to fit a screen. It explains the first causes (groups of findings with one
 * explanation) and lists the others. It grows beyond the screen rather than leave an error out.
 */

import { groupBy } from '../../../std/group-by.ts'
import { sum } from '../../../std/lists.ts'
import { counted } from '../../../std/plural.ts'
import { printable } from '../../../std/printable.ts'
import { isConditionalVerdict } from '../../findings/checks/check-conditional.ts'
import { checkTimeBudgetRule } from '../../findings/checks/check-time-budget.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { Report } from '../../model/results/report.ts'
import { countFindings } from '../results/counts.ts'
import type { EnvironmentResult } from '../results/environments.ts'
import { outcomeAt } from '../results/exit-code.ts'
import { allFindings } from '../results/findings.ts'
import { environmentsByImportance } from '../results/importance.ts'
import { withAwaitingRemoved } from '../wording/awaiting.ts'
import { type CauseGroup, causesOf, reachText, ruleCounts, sectionOf } from '../wording/causes.ts'
import { listedName, outcomeCounts, withOutcome } from '../wording/coverage-wording.ts'
import { withoutUnchanged } from '../wording/plan-wording.ts'
import { withoutSuggestions } from '../wording/suggestions.ts'
import { withRunsToldOnce } from '../wording/told-once.ts'
import { failsOnWarnings, isDisrupted, type ReadableReport, shortList } from '../wording/wording.ts'
import { applicationHeading, sign } from './applications.ts'
import { explained, type FindingStyle, indented, oneLine, type Paragraph, repeats } from './findings.ts'
import { checkBlock, scenarioBlocks, suggestionBlock } from './runs.ts'
import { type Colorize, withoutColors } from './style.ts'

const SCREEN = { rows: 30, columns: 100 }
/** This many causes that keep the run from passing are explained in full, even if they do not fit the screen. */
const MIN_EXPLAINED = 3
const MAX_WARNINGS = 5
const MAX_HEADINGS = 8
/** With more applications or Checks than this, what passed is only counted. */
const MAX_TABLES = 5

/** The rows that the blocks take on the screen, with wrapped lines and the empty ones between blocks. */
function rowCount(blocks: readonly Paragraph[]): number {
  const lines = blocks.flatMap((block) => (block.length > 0 ? ['', ...block] : [])).slice(1)
  return sum(lines.map((line) => Math.ceil(withoutColors(line).length / SCREEN.columns) || 1))
}

/** Whether the cause keeps the run from passing: it is an error or an inconclusive result. */
const isObjection = ({ findings }: CauseGroup): boolean => ['error', 'inconclusive'].includes(levelOf(findings[0]!))

function explainedCause(cause: CauseGroup, style: FindingStyle, showsReach: boolean): Paragraph {
  const reach = showsReach ? reachText(cause) : ''
  return [
    ...explained(cause.findings[0]!, style),
    ...indented(reach ? [style.paint('dim', `${printable(reach)}.`)] : []),
    ...repeats(cause.findings, style.paint),
  ]
}

function listedCause(cause: CauseGroup, paint: Colorize): Paragraph {
  const { findings } = cause
  const headline = oneLine(findings[0]!, paint)
  if (isObjection(cause) || findings.length === 1) return [headline, ...repeats(findings, paint)]
  return [headline + paint('dim', ` (and ${findings.length - 1} more)`)]
}

/**
 * Sorts causes so that the first one of each rule comes before the second one of any rule, and a frequent problem does not hide a rare one.
 * All errors still come before the rest.
 */
function inTurns(causes: readonly CauseGroup[]): readonly CauseGroup[] {
  const byRule = groupBy(causes, ({ findings }) => findings[0]!.rule)
  const rankInRule = new Map([...byRule.values()].flatMap((same) => same.map((cause, rank) => [cause, rank] as const)))
  const rank = (cause: CauseGroup): number =>
    (levelOf(cause.findings[0]!) === 'error' ? 0 : causes.length) + rankInRule.get(cause)!
  return causes.toSorted((a, b) => rank(a) - rank(b))
}

/** Puts the warnings of verdicts "held only if" first, because they matter more to the reader of a Check than those about its manifests. */
function conditionsFirst(warnings: readonly CauseGroup[]): readonly CauseGroup[] {
  const rank = ({ findings }: CauseGroup): number => (isConditionalVerdict(findings[0]!) ? 0 : 1)
  return warnings.toSorted((a, b) => rank(a) - rank(b))
}

/** `The 12 errors have 3 causes. …` This explains why the verdict counts more errors than there are blocks above it. */
function errorCountLines(causes: readonly CauseGroup[], paint: Colorize): Paragraph {
  const errors = causes.filter(({ findings }) => levelOf(findings[0]!) === 'error')
  const count = countFindings(errors.flatMap(({ findings }) => findings)).errors
  if (errors.length < 2 || count === errors.length) return []
  return [
    paint('dim', `The ${count} errors have ${errors.length} causes. Errors with the same cause are shown together.`),
  ]
}

/** The causes under the heading of their environment. Those that fail come last, next to the verdict. */
function causeBlocks(
  report: Report,
  causes: readonly CauseGroup[],
  explainedCount: number,
  style: FindingStyle,
): readonly Paragraph[] {
  const { paint } = style
  const explain = new Set(causes.slice(0, explainedCount))
  const hasEnvironments = report.applications.some(({ environment }) => environment !== undefined)
  const sections = [...groupBy(causes, (cause) => (hasEnvironments ? sectionOf(cause) : ''))].sort(
    ([, a], [, b]) => Number(a.some(isObjection)) - Number(b.some(isObjection)),
  )
  return sections.flatMap(([title, own]) => {
    const [first = [], ...others] = [
      ...own.filter((one) => explain.has(one)).map((one) => explainedCause(one, style, report.applications.length > 1)),
      own.filter((one) => !explain.has(one)).flatMap((one) => listedCause(one, paint)),
    ]
    return [[...(title ? [paint('bold', printable(title))] : []), ...first], ...others]
  })
}

function hiddenLines(causes: readonly CauseGroup[], paint: Colorize): Paragraph {
  const hidden = causes.flatMap(({ findings }) => findings)
  const text = `Not shown (--verbose shows all): ${counted(hidden.length, 'finding')} of ${ruleCounts(hidden)}`
  return hidden.length > 0 ? [paint('dim', printable(text))] : []
}

/** An environment in which nothing could be checked is inconclusive. */
function environmentTone(applications: EnvironmentResult['applications']): 'error' | 'inconclusive' | 'passed' {
  if (withOutcome(applications, 'failed').length > 0) return 'error'
  if (withOutcome(applications, 'inconclusive').length > 0) return 'inconclusive'
  if (withOutcome(applications, 'awaiting an answer').length > 0) return 'inconclusive'
  return withOutcome(applications, 'passed').length > 0 ? 'passed' : 'inconclusive'
}

function environmentLine({ name, applications }: EnvironmentResult, isOnly: boolean, paint: Colorize): string {
  const tone = environmentTone(applications)
  const haveAllPassed = withOutcome(applications, 'passed').length === applications.length
  const title = isOnly && name === undefined ? '' : `${paint('bold', printable(name ?? 'No environment'))}: `
  // The line names the applications if all passed, and else those that were not checked, whose count ends it.
  const named = haveAllPassed ? applications : withOutcome(applications, 'not checked')
  const list = shortList(
    named.map((one) => listedName(one.name)),
    80,
  )
  const names = list && `: ${list}`
  return `${sign(tone, paint)} ${title}${outcomeCounts(applications)}${printable(names)}`
}

/** One line for each environment, and below it the applications that did not pass. */
function overviewBlock(report: Report, paint: Colorize): Paragraph {
  if (report.applications.length < 2 && report.applications[0]?.environment === undefined) return []
  const notPassed = ({ applications }: EnvironmentResult) => [
    ...withOutcome(applications, 'failed'),
    ...withOutcome(applications, 'inconclusive'),
    ...withOutcome(applications, 'awaiting an answer'),
  ]
  const all = environmentsByImportance(report).toSorted(
    (a, b) => Number(notPassed(b).length > 0) - Number(notPassed(a).length > 0),
  )
  const environments = all.length > MAX_HEADINGS + 1 ? all.slice(0, MAX_HEADINGS) : all
  const hasRoom = all.flatMap(notPassed).length <= MAX_HEADINGS
  const others = all.slice(environments.length)
  const rest = `… and ${others.length} more environments: ${outcomeCounts(others.flatMap((one) => one.applications))}`
  return [
    ...environments.flatMap((environment) => {
      const own = notPassed(environment)
      const names = printable(
        shortList(
          own.map(({ name }) => listedName(name)),
          110,
        ),
      )
      const details = hasRoom || own.length === 0 ? own.map((one) => applicationHeading(one, paint)) : [names]
      return [environmentLine(environment, all.length === 1, paint), ...details.map((line) => `  ${line}`)]
    }),
    ...(others.length > 0 ? [rest] : []),
  ]
}

/** `Scenarios: drain disrupted 3 of 40 workloads; …` in place of a table for each application. */
function scenarioSummary({ applications }: Report, paint: Colorize): Paragraph {
  const results = applications.flatMap(({ scenarios }) => scenarios)
  const parts = [...groupBy(results, ({ scenario }) => scenario)].map(([scenario, same]) => {
    if (same.every(({ skipped }) => skipped)) return `${scenario} did not run`
    const tested = same
      .flatMap(({ workloads }) => workloads)
      .filter(({ staysAvailable, finishes }) => staysAvailable !== undefined || finishes !== undefined)
    return `${scenario} disrupted ${tested.filter(isDisrupted).length} of ${counted(tested.length, 'workload')}`
  })
  return parts.length > 0 ? [`${paint('bold', 'Scenarios')}: ${parts.join('; ')}. --verbose shows the tables.`] : []
}

/** Whether every expectation of a Check has held, with no remark or condition that the report would have to print. */
const holdsPlainly = ({ expectations, outsideFiles, limit }: CheckResult): boolean =>
  !outsideFiles &&
  !limit &&
  expectations.length > 0 &&
  expectations.every(({ verdict, reason, onlyIf }) => verdict === 'held' && !reason && !onlyIf)

function checkLines({ checks }: Report, style: FindingStyle): Paragraph {
  const held = checks.length > MAX_TABLES ? checks.filter(holdsPlainly) : []
  return [
    ...(held.length > 0 ? [`${sign('passed', style.paint)} ${counted(held.length, 'Check')} held`] : []),
    ...checks.filter((check) => !held.includes(check)).flatMap((check) => checkBlock(check, style)),
  ]
}

/**
 * Explains the notes about searches with `--time`, which give the flags that repeat their runs. Other notes are explained only with
 * `--verbose`, but these cannot wait for a second command, because a search that is limited by real time would then make other runs.
 */
const timeBudgetLines = (report: Report, style: FindingStyle): Paragraph =>
  allFindings(report).flatMap((finding) => (finding.rule === checkTimeBudgetRule.name ? explained(finding, style) : []))

/**
 * The body of the short report: the Checks, the causes, and the other results. It explains one more cause at a time, for as long as the
 * report fits the screen, and gives the remaining causes only their headlines.
 * @param ending The blocks that follow, and share the screen.
 */
export function shortBlocks(
  whole: ReadableReport,
  exit: number,
  ending: readonly Paragraph[],
  style: FindingStyle,
): readonly Paragraph[] {
  const { paint } = style
  const report = withoutSuggestions(withoutUnchanged(whole))
  const causes = causesOf(withAwaitingRemoved(report))
  const objections = withRunsToldOnce(inTurns(causes.filter(isObjection)))
  const warnings = conditionsFirst(inTurns(causes.filter(({ findings }) => levelOf(findings[0]!) === 'warning')))
  const warningCount = failsOnWarnings(whole, exit) ? warnings.length : MAX_WARNINGS
  const shown = [...objections, ...warnings.slice(0, warningCount)]
  const results = [
    [...errorCountLines(causes, paint), ...hiddenLines(warnings.slice(warningCount), paint)],
    ...(report.applications.length > MAX_TABLES ? [scenarioSummary(report, paint)] : scenarioBlocks(report, style)),
    timeBudgetLines(report, style),
    suggestionBlock(whole, style),
    outcomeAt(whole, exit) === 'passed' ? [] : overviewBlock(report, paint),
  ]
  const explaining = (count: number): readonly Paragraph[] => [
    checkLines(report, style),
    ...causeBlocks(report, shown, count, style),
    ...results,
  ]
  let count = Math.min(objections.length, MIN_EXPLAINED) || 1
  while (count < shown.length && rowCount([...explaining(count + 1), ...ending]) <= SCREEN.rows) count++
  return explaining(count)
}
