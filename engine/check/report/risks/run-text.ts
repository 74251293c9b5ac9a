/** A whole run of `kubefold risks` for a terminal: the report of each application, and then what concerns all of them. */
import { printable, withoutWorkflowCommand } from '../../../std/printable.ts'
import { changesNothing, type RiskRun } from '../../model/risks/risk-run.ts'
import type { Statement } from './run-wording.ts'
import { type RiskTextOptions, risksText } from './text.ts'

interface RunTextOptions extends Omit<RiskTextOptions, 'rows'> {
  readonly showsAll?: boolean | undefined
  /** A line that says how to get to a Check. */
  readonly nextStep?: string | undefined
}

/** A screen has 30 rows. The others are for the ending, whose command may take two. */
const REPORT_ROWS = 27

export const firstCheckStep = (path: string): string =>
  `Next, begin a Check of your own: kubefold init --check --stdout ${path}`

export function runText(run: RiskRun, statements: readonly Statement[], options: RunTextOptions): string {
  const { showsAll, verbose, nextStep = '' } = options
  const reports = changesNothing(run) ? [] : run.reports
  const rows = showsAll ? Infinity : REPORT_ROWS / reports.length
  const texts = reports.map((report) => risksText(report, { ...options, rows }))
  const lines = statements
    .filter(({ isDetail }) => verbose || !isDetail)
    .flatMap(({ text, items = [] }) => [text, ...items.map((item) => `  ${item}`)])
  const ending = [nextStep, ...lines]
    .filter(Boolean)
    .map((line) => `${withoutWorkflowCommand(printable(line))}\n`)
    .join('')
  return [...texts, ending].filter(Boolean).join(texts.length > 1 ? `\n${'-'.repeat(40)}\n\n` : '\n')
}
