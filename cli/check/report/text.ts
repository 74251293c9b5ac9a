/** The report for the terminal. */
import type { Finding } from '../../../engine/check/manifests/finding.ts'
import type { ApplicationResult, Report } from '../../../engine/check/report.ts'
import { exitCodeOf, outcomeAt } from '../../../engine/check/results/exit-code.ts'
import { levelOf } from '../../../engine/check/results/findings.ts'
import type { WorkloadOutcome } from '../../../engine/check/scenarios/result.ts'
import { type CheckResult, type ExpectationResult, summarizeCheck } from '../../../engine/check/spec/result.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { printable, withoutWorkflowCommand } from './printable.ts'
import { lineReader, sourceReader } from './source-lines.ts'
import { type Paint, painter, type Tone, wantsColor } from './style.ts'
import { type Block, type FindingStyle, findingFormatter } from './text-findings.ts'
import {
  applicationText,
  assumptionGroups,
  expectationLevel,
  expectationTitle,
  expectationVerdict,
  isDisrupted,
  outcomeText,
  SCENARIO_LEGEND,
  scenarioTable,
  scopeText,
  skippedText,
  verdictText,
} from './wording.ts'

export interface TextOptions {
  /** The text of a file, for code frames. By default it is read from disk. */
  readonly readSource?: (file: string) => string | undefined
  /** By default, on if stdout is a terminal, unless NO_COLOR or FORCE_COLOR says otherwise. */
  readonly color?: boolean
  /** Explains every warning in full, and lists every assumption and skipped file. */
  readonly verbose?: boolean
  /** The exit code, so that the summary reflects `--strict`. */
  readonly exit?: number
}

const LIST_WIDTH = 110
const MAX_SINGLE_LINES = 4
const MAX_SUBJECTS = 30
const SIGNS: Readonly<Partial<Record<Tone, string>>> = { passed: '✓', error: '✗', inconclusive: '?' }

const sign = (tone: Tone, paint: Paint): string => paint(tone, SIGNS[tone]!)

function worstOf(findings: readonly Finding[]): Tone {
  const levels = findings.map(levelOf)
  return levels.includes('error') ? 'error' : levels.includes('inconclusive') ? 'inconclusive' : 'passed'
}

function applicationHeading(application: ApplicationResult, paint: Paint): string {
  const { name, type, findings } = application
  const title = `${paint('bold', printable(name))}${type === 'manifests' ? '' : ` (${type})`}`
  return `${sign(worstOf(findings), paint)} ${title}: ${applicationText(application)}`
}

type Format = ReturnType<typeof findingFormatter>

/** Applications without findings come first, one line each; those that failed come last, next to the summary. */
function applicationBlocks({ applications }: Report, format: Format, paint: Paint): readonly Block[] {
  const [only] = applications
  if (applications.length === 1 && only!.type === 'manifests') return format(only!.findings)
  const rank = ({ findings }: ApplicationResult): number =>
    ['passed', 'inconclusive', 'error'].indexOf(worstOf(findings))
  const clean = applications.filter(({ findings }) => findings.length === 0)
  const others = applications.filter(({ findings }) => findings.length > 0).sort((a, b) => rank(a) - rank(b))
  return [
    clean.map((application) => applicationHeading(application, paint)),
    ...others.flatMap((application) => [[applicationHeading(application, paint)], ...format(application.findings)]),
  ]
}

type Cell = readonly [text: string, tone?: Tone]

function tableLines(rows: readonly (readonly Cell[])[], paint: Paint): Block {
  const widths = rows[0]!.map((_cell, column) => Math.max(...rows.map((row) => row[column]![0].length)))
  const cellText = ([text, tone]: Cell, column: number): string =>
    (tone ? paint(tone, text) : text) + ' '.repeat(widths[column]! - text.length)
  return rows.map((row) => `  ${row.map(cellText).join('   ')}`)
}

const outcomeCell = (outcome: WorkloadOutcome | undefined): Cell =>
  outcome ? [outcomeText(outcome), isDisrupted(outcome) ? 'error' : 'passed'] : ['-']

function scenarioBlock({ name, scenarios }: ApplicationResult, isOnly: boolean, paint: Paint): Block {
  const { columns, rows, notes } = scenarioTable(scenarios)
  if (rows.length + notes.length === 0) return []
  const header = ['Workload', ...columns].map((text): Cell => [text, 'dim'])
  const body = rows.map(({ workload, cells }): readonly Cell[] => [[printable(workload)], ...cells.map(outcomeCell)])
  const title = paint('bold', isOnly ? 'Scenarios' : `Scenarios for ${printable(name)}`)
  const table = rows.length > 0 ? [`${title}: ${SCENARIO_LEGEND}`, ...tableLines([header, ...body], paint)] : [title]
  return [...table, ...notes.map((note) => `  ${printable(note)}`)]
}

function expectationLine(expectation: ExpectationResult, paint: Paint): string {
  const reason = expectation.reason ? ` (${expectation.reason})` : ''
  const text = `${expectationVerdict(expectation)}: ${expectationTitle(expectation)}${reason}`
  return `  ${sign(expectationLevel(expectation), paint)} ${printable(text.replace(/\s*\n\s*/g, ' '))}`
}

const checkBlock = (check: CheckResult, paint: Paint): Block => [
  paint('bold', `${printable(summarizeCheck(check))}.`),
  ...check.expectations.map((expectation) => expectationLine(expectation, paint)),
  ...(check.outsideFiles
    ? [`  It read files outside the paths given: ${printable(check.outsideFiles.join(', '))}`]
    : []),
]

/** A bulleted list. Short items share a line, unless commas in them would make that ambiguous. */
function listLines(items: readonly string[]): readonly string[] {
  const canShare = items.length > MAX_SINGLE_LINES && !items.some((item) => item.includes(','))
  const lines: string[] = []
  for (const item of items) {
    const fits = canShare && lines.length > 0 && lines.at(-1)!.length + item.length + 2 <= LIST_WIDTH
    lines.push(fits ? `${lines.pop()}, ${item}` : `- ${item}`)
  }
  return lines
}

function subjectLines(subjects: readonly string[], { verbose, paint }: FindingStyle): Block {
  const hidden = verbose ? 0 : subjects.length - MAX_SUBJECTS
  if (hidden <= 0) return listLines(subjects.map(printable))
  const shown = listLines(subjects.slice(0, MAX_SUBJECTS).map(printable))
  return [...shown, paint('dim', `… and ${hidden} more (--verbose shows all)`)]
}

function assumptionBlock(report: Report, style: FindingStyle): Block {
  const { paint } = style
  const topics = [...groupBy(assumptionGroups(report), ({ topic }) => topic)].flatMap(([topic, groups]) => [
    `  ${paint('bold', topic)}`,
    ...groups.flatMap(({ message, subjects }) => [
      `    ${printable(message.charAt(0).toUpperCase() + message.slice(1))}`,
      ...subjectLines(subjects, style).map((line) => `      ${line}`),
    ]),
  ])
  const hint = paint('dim', ' (to replace them with facts, run `kubefold init` and edit kubefold.yaml)')
  return topics.length > 0 ? [`${paint('bold', 'Assumptions')}${hint}`, ...topics] : []
}

function skippedBlock(report: Report, { verbose, paint }: FindingStyle): Block {
  const { skipped } = report
  if (skipped.length === 0) return []
  if (verbose)
    return [`${skippedText(report)}:`, ...skipped.map(({ file, reason }) => `  ${printable(`${file}: ${reason}`)}`)]
  const reasons = [...groupBy(skipped, ({ reason }) => reason)].sort(([, a], [, b]) => b.length - a.length)
  const commonest = reasons
    .slice(0, 3)
    .map(([reason, same]) => (reasons.length > 1 ? `${reason} (${same.length})` : reason))
  const list = printable([...commonest, ...(reasons.length > 3 ? ['…'] : [])].join('; '))
  return [paint('dim', `${skippedText(report)}: ${list}. --verbose lists them.`)]
}

const WORKLOAD = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet) /

const offersScenarios = ({ applications, isStatic }: Report): boolean =>
  !isStatic &&
  applications.every(({ scenarios }) => scenarios.length === 0) &&
  applications.some(({ objects }) => objects.some(({ object }) => WORKLOAD.test(object)))

/** In a long report, the errors have scrolled out of view. */
function failedApplications({ applications }: Report, style: FindingStyle): Block {
  const failed = applications.filter(({ findings }) => worstOf(findings) === 'error').map(({ name }) => name)
  if (applications.length < 2 || failed.length === 0) return []
  const title = `${failed.length} of ${applications.length} applications failed`
  return [style.paint('bold', title), ...subjectLines(failed, style).map((line) => `  ${line}`)]
}

function summaryBlock(report: Report, exit: number, paint: Paint): Block {
  const outcome = outcomeAt(report, exit)
  const offer = 'Add --scenarios all to test whether the workloads survive a drain, a rollout and the loss of a node.'
  return [
    ...(report.configFile ? [paint('dim', `Configured by ${printable(report.configFile)}.`)] : []),
    scopeText(report),
    paint(outcome === 'failed' ? 'error' : outcome, `${verdictText(report, exit)}.`),
    ...(offersScenarios(report) ? [paint('dim', offer)] : []),
  ]
}

const styleOf = ({
  readSource = sourceReader(),
  color = wantsColor(),
  verbose = false,
}: TextOptions): FindingStyle => ({
  paint: painter(color),
  verbose,
  sourceLines: lineReader(readSource),
})

const joined = (blocks: readonly Block[]): string =>
  blocks
    .filter((block) => block.length > 0)
    .map((block) => block.map((line) => withoutWorkflowCommand(line.trimEnd())).join('\n'))
    .join('\n\n')

/** Findings alone, as the report shows them. */
export const findingsText = (findings: readonly Finding[], options: TextOptions = {}): string =>
  joined(findingFormatter(styleOf(options))(findings))

export function reportText(report: Report, options: TextOptions = {}): string {
  const { applications, checks } = report
  const { exit = exitCodeOf(report) } = options
  const style = styleOf(options)
  const { paint } = style
  const format = findingFormatter(style)
  return joined([
    ...format(report.findings),
    ...applicationBlocks(report, format, paint),
    ...applications.map((application) => scenarioBlock(application, applications.length === 1, paint)),
    ...checks.flatMap((check) => [...format(check.findings), checkBlock(check, paint)]),
    assumptionBlock(report, style),
    failedApplications(report, style),
    [...skippedBlock(report, style), ...summaryBlock(report, exit, paint)],
  ])
}
