/** The report as GitHub Flavored Markdown, for job summaries and pull request comments. */
import { type Finding, placeText } from '../../../engine/check/manifests/finding.ts'
import type { ApplicationResult, Report } from '../../../engine/check/report.ts'
import { coverageOf } from '../../../engine/check/results/coverage.ts'
import { environmentsOf } from '../../../engine/check/results/environments.ts'
import { levelOf } from '../../../engine/check/results/findings.ts'
import type { CheckResult, ExpectationResult } from '../../../engine/check/spec/result.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { type Cause, causesOf, reachText, ruleCounts, sectionOf } from './causes.ts'
import { acceptedText, coverageText, leftOutText, outcomeCounts, problemText, withOutcome } from './coverage-wording.ts'
import { printable, printableLines } from './printable.ts'
import {
  applicationText,
  assumptionGroups,
  counted,
  detailsOf,
  expectationTitle,
  expectationVerdict,
  headline,
  isDisrupted,
  outcomeText,
  SCENARIO_LEGEND,
  scenarioTable,
  scopeText,
  shortList,
  skippedText,
  verdictText,
} from './wording.ts'

const MAX_REPEATS = 10
/** A pull request comment has at most 65,536 characters. */
const MAX_CAUSES = 40
const MAX_ROWS = 20
const ZERO_WIDTH_SPACE = '&#8203;'
const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' }

const entity = (character: string): string => ENTITIES[character] ?? `&#${character.charCodeAt(0)};`

/** Mentions, issue references, emoji and autolinks are found after unescaping, so a zero-width space breaks them. */
const inline = (text: string): string =>
  printable(text)
    .replace(/[&<>]/g, entity)
    .replace(/[\\`*_[\]|~$#]|(?<=\])\(|^[-+]|(?<=^\d+)[.)]/g, '\\$&')
    .replace(/@|#(?=\d)|:(?=\/\/|[a-z+\\_-]+:)|www(?=\.)/gi, `$&${ZERO_WIDTH_SPACE}`)

/** Inside a list item. Unlike a fenced block, no content can close it. */
function preformatted(details: readonly string[]): readonly string[] {
  if (details.length === 0) return []
  const lines = details.flatMap(printableLines).map((line) => line.replace(/[&<>`[\]@]/g, entity))
  return `<pre>${lines.join('\n')}</pre>`.split('\n').map((line) => `  ${line}`)
}

const findingLine = (finding: Finding): string => inline(`${placeText(finding.place)}: ${headline(finding)}`)

function findingItem(cause: Cause, showsReach: boolean): readonly string[] {
  const [first, ...others] = cause.findings
  const reach = showsReach ? reachText(cause) : ''
  const hidden = others.length - MAX_REPEATS
  return [
    `- **${levelOf(first!)}** ${findingLine(first!)}${reach && ` (${inline(reach)})`}`,
    ...preformatted(detailsOf(first!)),
    ...others.slice(0, MAX_REPEATS).map((finding) => `  - ${findingLine(finding)}`),
    ...(hidden > 0 ? [`  - and ${hidden} more`] : []),
  ]
}

const tableRow = (cells: readonly string[]): string => `| ${cells.map(inline).join(' | ')} |`

const table = (header: readonly string[], rows: readonly (readonly string[])[]): readonly string[] =>
  rows.length > 0 ? [tableRow(header), `|${'---|'.repeat(header.length)}`, ...rows.map(tableRow)] : []

/** A heading and its blocks, or nothing if they are all empty. */
function section(title: string, ...blocks: readonly (readonly string[])[]): readonly string[] {
  const filled = blocks.filter((block) => block.length > 0).map((block) => block.join('\n'))
  return filled.length > 0 ? [`#### ${inline(title)}`, ...filled] : []
}

function coverageBlocks(report: Report): readonly string[] {
  const text = [coverageText(report), acceptedText(report), problemText(report)].filter(Boolean).join(' ')
  const gaps = coverageOf(report).leftOut.map((gap) => `- ${inline(leftOutText(gap))}`)
  return [inline(text), gaps.join('\n')].filter(Boolean)
}

/** A line for each environment, and a row for each application that did not pass. */
function applicationSection(report: Report): readonly string[] {
  if (report.applications.length < 2) return []
  return environmentsOf(report).flatMap(({ name, applications }) => {
    const troubled = [...withOutcome(applications, 'failed'), ...withOutcome(applications, 'inconclusive')]
    const rows = troubled.slice(0, MAX_ROWS).map((one) => [one.name, one.type, applicationText(one)])
    const title = name === undefined ? 'Applications' : `Applications of ${name}`
    return section(title, [`${outcomeCounts(applications)}.`], table(['Application', 'Type', 'Result'], rows))
  })
}

function findingSections(report: Report): readonly string[] {
  const causes = causesOf(report)
  const hidden = causes.slice(MAX_CAUSES).flatMap(({ findings }) => findings)
  const hasEnvironments = report.applications.some(({ environment }) => environment !== undefined)
  const sections = groupBy(causes.slice(0, MAX_CAUSES), (one) =>
    hasEnvironments ? `${sectionOf(one)}: findings` : 'Findings',
  )
  return [
    ...[...sections].flatMap(([title, own]) =>
      section(
        title,
        own.flatMap((one) => findingItem(one, report.applications.length > 1)),
      ),
    ),
    ...(hidden.length > 0 ? [inline(`Not shown: ${counted(hidden.length, 'finding')} of ${ruleCounts(hidden)}.`)] : []),
  ]
}

/** Of many applications, only those with a disruption get a table. */
function scenarioSections({ applications }: Report): readonly string[] {
  const tested = applications.filter(({ scenarios }) => scenarios.length > 0)
  const disrupted = tested.filter(({ scenarios }) => scenarios.some(({ workloads }) => workloads.some(isDisrupted)))
  const shown = tested.length > MAX_ROWS ? disrupted.slice(0, MAX_ROWS) : tested
  const hidden = tested.length - shown.length
  return [
    ...shown.flatMap(scenarioSection),
    ...(hidden > 0 ? [`The scenarios of ${counted(hidden, 'more application')} are not shown.`] : []),
  ]
}

function scenarioSection({ name, environment, scenarios }: ApplicationResult): readonly string[] {
  const { columns, rows, notes } = scenarioTable(scenarios)
  const body = rows.map(({ workload, cells }) => [workload, ...cells.map((cell) => (cell ? outcomeText(cell) : '-'))])
  const items = notes.map((note) => `- ${inline(note)}`)
  return section(
    `Scenarios for ${environment ? `${name} in ${environment}` : name}: ${SCENARIO_LEGEND}`,
    table(['Workload', ...columns], body),
    items,
  )
}

const expectationItem = (expectation: ExpectationResult): string =>
  `- ${expectationVerdict(expectation)}: ${inline(expectationTitle(expectation))}${expectation.reason ? ` (${inline(expectation.reason)})` : ''}`

const checkSection = ({ name, runs, expectations }: CheckResult): readonly string[] =>
  section(`Check ${name}: ${counted(runs, 'run')}`, expectations.map(expectationItem))

const assumptionItems = (report: Report): readonly string[] =>
  assumptionGroups(report).map(
    ({ topic, message, subjects }) => `- **${topic}** ${inline(`${shortList(subjects, 300)}: ${message}`)}`,
  )

export function markdown(report: Report, exit: number): string {
  const blocks = [
    `### kubefold check: ${verdictText(report, exit)}`,
    `${scopeText(report)}${report.skipped.length > 0 ? ` ${skippedText(report)}.` : ''}`,
    ...coverageBlocks(report),
    ...applicationSection(report),
    ...findingSections(report),
    ...scenarioSections(report),
    ...report.checks.flatMap(checkSection),
    ...section('Assumptions', assumptionItems(report)),
  ]
  return `${blocks.join('\n\n')}\n`
}
