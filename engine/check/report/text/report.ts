/** Formats the report of `kubefold check` for the terminal, in its short layout or in that of `--verbose`. */

import { withoutWorkflowCommand } from '../../../std/printable.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Report } from '../../model/results/report.ts'
import { exitCodeOf } from '../results/exit-code.ts'
import { type AdviceOptions, withAdviceApart } from '../wording/advice.ts'
import { lineReader, type QuotedFindings, quotedFindingsOf, type ReadSource } from '../wording/source-lines.ts'
import { failsOnWarnings } from '../wording/wording.ts'
import { type FindingStyle, findingFormatter, type Paragraph } from './findings.ts'
import { fixSearchBlocks } from './fixes.ts'
import { planBlocks } from './plan.ts'
import { awaitedQuestionBlocks } from './questions.ts'
import { shortBlocks } from './short.ts'
import { painter } from './style.ts'
import { shortSummary } from './summary.ts'
import { verboseBlocks, verboseSummary } from './verbose.ts'

export interface TextOptions extends AdviceOptions {
  /** The text of a file, for code frames. */
  readonly readSource: ReadSource
  readonly color?: boolean
  /** Explains every finding in full, and lists every application, assumption and skipped file. */
  readonly verbose?: boolean
  /** The exit code, so that the summary reflects `--fail-on` and `--strict`. */
  readonly exit?: number
  /** Prints the link that replays a failed run, as `verbose` does. */
  readonly showsLinks?: boolean
  /** The last line, which suggests a command. */
  readonly nextStep?: string | undefined
}

export const styleOf = (
  { readSource, color = false, verbose = false, showsLinks = false }: TextOptions,
  quoted: QuotedFindings = { findings: [] },
): FindingStyle => ({
  paint: painter(color),
  verbose,
  showsLinks: verbose || showsLinks,
  sourceLines: lineReader(readSource, quoted),
})

/** Joins blocks with an empty line between them, and escapes any text that a CI runner would execute as a command. */
export const joined = (blocks: readonly Paragraph[]): string =>
  blocks
    .filter((block) => block.length > 0)
    .map((block) => block.map((line) => withoutWorkflowCommand(line.trimEnd())).join('\n'))
    .join('\n\n')

/** Findings alone, each in full, as the report shows them. */
export const findingsText = (findings: readonly Finding[], options: TextOptions): string =>
  joined(findingFormatter(styleOf({ ...options, verbose: true }, { findings }))(findings))

export function reportText(report: Report, options: TextOptions): string {
  const { exit = exitCodeOf(report), nextStep } = options
  const style = styleOf(options, quotedFindingsOf(report))
  const { paint, verbose } = style
  const readable = withAdviceApart(report, exit, options)
  const summary = (verbose ? verboseSummary : shortSummary)(readable, exit, paint)
  const ending = [
    ...awaitedQuestionBlocks(readable, failsOnWarnings(report, exit), style),
    nextStep ? [...summary, nextStep] : summary,
  ]
  const details = verbose ? verboseBlocks(readable, style) : shortBlocks(readable, exit, ending, style)
  const fixes = fixSearchBlocks(report, paint)
  // A proposed fix is printed after the failures that it repairs. But if `--fix` has written the fixes, the files were checked again,
  // and the details describe the changed files. The fixes are then printed first, because they happened first.
  const inOrder = report.fixSearch?.written?.length ? [...fixes, ...details] : [...details, ...fixes]
  return joined([...planBlocks(report, style), ...inOrder, ...ending])
}
