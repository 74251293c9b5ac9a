/** Formats the results of scenarios, Checks and `--search-values` for the terminal. */

import { printable, printableLines } from '../../../std/printable.ts'
import {
  faultCoverageLines,
  KIND_COLUMNS,
  kindRows,
  omittedKindLines,
} from '../../findings/checks/fault-coverage-text.ts'
import { limitFailureLines, limitLines } from '../../findings/checks/limit-text.ts'
import { heldTrafficLines } from '../../findings/checks/traffic-results.ts'
import { scenarioCoverageLines } from '../../findings/scenarios/coverage-text.ts'
import {
  type CheckResult,
  type ExpectationResult,
  summarizeCheck,
  verdictDetailLines,
  verdictWithCondition,
} from '../../model/results/check-result.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import type { WorkloadOutcome } from '../../model/runs/scenario-result.ts'
import { type AssumedSubjects, checkRestsOn, scenariosRestOn } from '../results/rests-on.ts'
import { SUGGESTIONS_LEGEND, suggestionLines } from '../wording/suggestions.ts'
import {
  expectationLevel,
  expectationTitle,
  isDisrupted,
  nameInEnvironment,
  onOneLine,
  outcomeText,
  outsideFilesText,
  restsOnLines,
  SCENARIO_LEGEND,
  scenarioTable,
  stepLines,
} from '../wording/wording.ts'
import { sign } from './applications.ts'
import type { FindingStyle, Paragraph } from './findings.ts'
import type { Colorize, TextStyle } from './style.ts'

type Cell = readonly [text: string, tone?: TextStyle]

function tableLines(rows: readonly (readonly Cell[])[], paint: Colorize): Paragraph {
  const widths = rows[0]!.map((_cell, column) => Math.max(...rows.map((row) => row[column]![0].length)))
  const cellText = ([text, tone]: Cell, column: number): string =>
    (tone ? paint(tone, text) : text) + ' '.repeat(widths[column]! - text.length)
  return rows.map((row) => `  ${row.map(cellText).join('   ')}`)
}

const outcomeCell = (outcome: WorkloadOutcome | undefined): Cell =>
  outcome ? [outcomeText(outcome), isDisrupted(outcome) ? 'error' : 'passed'] : ['-']

/** The lines that list the assumptions on which a passing result depends. */
const restsOnBlock = (assumed: readonly AssumedSubjects[], paint: Colorize): Paragraph =>
  restsOnLines(assumed).map((line) => `  ${paint('dim', printable(line))}`)

function scenarioBlock(
  { name, environment, scenarios, assumptions }: ApplicationResult,
  isOnly: boolean,
  { paint, verbose }: FindingStyle,
): Paragraph {
  const { columns, rows, notes } = scenarioTable(scenarios)
  if (rows.length + notes.length === 0) return []
  const header = ['Workload', ...columns].map((text): Cell => [text, 'dim'])
  const body = rows.map(({ workload, cells }): readonly Cell[] => [[printable(workload)], ...cells.map(outcomeCell)])
  const application = printable(nameInEnvironment(name, environment))
  const title = paint('bold', isOnly ? 'Scenarios' : `Scenarios for ${application}`)
  const table = rows.length > 0 ? [`${title}: ${SCENARIO_LEGEND}`, ...tableLines([header, ...body], paint)] : [title]
  return [
    ...table,
    ...[...notes, ...scenarioCoverageLines(scenarios, verbose)].map((note) => `  ${printable(note)}`),
    ...(verbose ? restsOnBlock(scenariosRestOn(scenarios, assumptions), paint) : []),
  ]
}

function expectationLine(expectation: ExpectationResult, paint: Colorize): string {
  const reason = expectation.reason ? ` (${expectation.reason})` : ''
  const text = `${verdictWithCondition(expectation)}: ${expectationTitle(expectation)}${reason}`
  const values = verdictDetailLines(expectation).map((line) => `\n      ${printable(line)}`)
  return `  ${sign(expectationLevel(expectation), paint)} ${printable(onOneLine(text))}${values.join('')}`
}

function coverageTable(check: CheckResult, paint: Colorize): Paragraph {
  const header = KIND_COLUMNS.map((text): Cell => [text, 'dim'])
  const body = kindRows(check).map((row) => row.map((text): Cell => [printable(text)]))
  const table = body.length > 0 ? tableLines([header, ...body], paint) : []
  return [...table, ...omittedKindLines(check).map((line) => `  ${line}`)]
}

/**
 * Tells whether every expectation of a Check is broken. The report then leaves out the lines about what the search covered, because they
 * qualify only a verdict that has held. A Check keeps them if the user has accepted its failure, or if it has a `limit`, which is the
 * result of `spec.vary`.
 */
const hasOnlyBrokenExpectations = ({ expectations, isWaived, limit }: CheckResult): boolean =>
  !isWaived && !limit && expectations.length > 0 && expectations.every(({ verdict }) => verdict === 'broken')

export function checkBlock(check: CheckResult, { paint, verbose }: FindingStyle): Paragraph {
  const outside = check.outsideFiles ? [printable(outsideFilesText(check.outsideFiles))] : []
  const title = paint('bold', `${printable(summarizeCheck(check))}${check.isWaived ? ' (accepted)' : ''}.`)
  const verdicts = check.expectations.map((expectation) => expectationLine(expectation, paint))
  if (!verbose && hasOnlyBrokenExpectations(check)) return [[title, ...outside].join(' '), ...verdicts]
  return [
    title,
    ...verdicts,
    ...[...stepLines(check), ...heldTrafficLines(check)].map((line) => `  ${printable(line)}`),
    ...faultCoverageLines(check).map((line) => `  ${line}`),
    ...(check.triedPrograms ? [`  ${printable(check.triedPrograms)}`] : []),
    ...(verbose ? [...coverageTable(check, paint), ...restsOnBlock(checkRestsOn(check), paint)] : []),
    ...outside.map((line) => `  ${line}`),
    ...limitLines(check.limit).map((line) => `  ${printable(onOneLine(line))}`),
    ...limitFailureBlock(check),
  ]
}

/** For a Check with `spec.vary`, how it fails at the first value beyond the limit that was found. */
function limitFailureBlock({ limit }: CheckResult): Paragraph {
  const [heading, ...details] = limitFailureLines(limit)
  if (heading === undefined) return []
  return [`  ${printable(onOneLine(heading))}`, ...details.flatMap(printableLines).map((line) => `    ${line}`)]
}

export const scenarioBlocks = ({ applications }: Report, style: FindingStyle): readonly Paragraph[] =>
  applications.map((application) => scenarioBlock(application, applications.length === 1, style))

export function suggestionBlock(report: Report, { verbose, paint }: FindingStyle): Paragraph {
  const lines = suggestionLines(report, verbose).map((line) => `  ${printable(line)}`)
  return lines.length > 0 ? [`${paint('bold', 'Suggestions')}: ${SUGGESTIONS_LEGEND}`, ...lines] : []
}
