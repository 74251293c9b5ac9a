/** The report as GitHub Flavored Markdown, for job summaries and pull request comments. */
import { type Finding, headline, placeText } from '../../../engine/check/manifests/finding.ts'
import type { ApplicationResult, Report } from '../../../engine/check/report.ts'
import { allFindings, bySeverity, levelOf } from '../../../engine/check/results/findings.ts'
import type { CheckResult, ExpectationResult } from '../../../engine/check/spec/result.ts'
import { printable, printableLines } from './printable.ts'
import {
  applicationText,
  assumptionGroups,
  counted,
  detailsOf,
  expectationTitle,
  expectationVerdict,
  foldedGroups,
  outcomeText,
  SCENARIO_LEGEND,
  scenarioTable,
  scopeText,
  skippedText,
  verdictText,
} from './wording.ts'

const MAX_REPEATS = 10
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

function findingItem([first, ...others]: readonly Finding[]): readonly string[] {
  const hidden = others.length - MAX_REPEATS
  return [
    `- **${levelOf(first!)}** ${findingLine(first!)}`,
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

function applicationSection({ applications }: Report): readonly string[] {
  const rows = applications.map((application) => [application.name, application.type, applicationText(application)])
  return rows.length > 1 ? section('Applications', table(['Application', 'Type', 'Result'], rows)) : []
}

function scenarioSection({ name, scenarios }: ApplicationResult): readonly string[] {
  const { columns, rows, notes } = scenarioTable(scenarios)
  const body = rows.map(({ workload, cells }) => [workload, ...cells.map((cell) => (cell ? outcomeText(cell) : '-'))])
  const items = notes.map((note) => `- ${inline(note)}`)
  return section(`Scenarios for ${name}: ${SCENARIO_LEGEND}`, table(['Workload', ...columns], body), items)
}

const expectationItem = (expectation: ExpectationResult): string =>
  `- ${expectationVerdict(expectation)}: ${inline(expectationTitle(expectation))}${expectation.reason ? ` (${inline(expectation.reason)})` : ''}`

const checkSection = ({ name, runs, expectations }: CheckResult): readonly string[] =>
  section(`Check ${name}: ${counted(runs, 'run')}`, expectations.map(expectationItem))

const assumptionItems = (report: Report): readonly string[] =>
  assumptionGroups(report).map(
    ({ topic, message, subjects }) => `- **${topic}** ${inline(`${subjects.join(', ')}: ${message}`)}`,
  )

export function markdown(report: Report, exit: number): string {
  const blocks = [
    `### kubefold check: ${verdictText(report, exit)}`,
    `${scopeText(report)}${report.skipped.length > 0 ? ` ${skippedText(report)}.` : ''}`,
    ...applicationSection(report),
    ...section('Findings', foldedGroups(bySeverity(allFindings(report))).flatMap(findingItem)),
    ...report.applications.flatMap(scenarioSection),
    ...report.checks.flatMap(checkSection),
    ...section('Assumptions', assumptionItems(report)),
  ]
  return `${blocks.join('\n\n')}\n`
}
