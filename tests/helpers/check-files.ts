/** Runs `kubefold check` with its flags on files in memory. */

import { parseFlags } from '../../cli/arguments/command.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { withTimeNotes } from '../../cli/check/time-budget.ts'
import { check } from '../../cli/subcommands/check.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { findingText } from '../../engine/check/model/findings/finding.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { checkSources } from '../../engine/check/run.ts'
import '../../engine/parts/index.ts'

const CONFIG_FILE = 'kubefold.yaml'

export async function checkFiles(
  contents: Readonly<Record<string, string>>,
  ...args: readonly string[]
): Promise<Report> {
  const findConfig = (): string | undefined => (CONFIG_FILE in contents ? CONFIG_FILE : undefined)
  const flags = parseFlags(check, args)
  const options = await optionsOf(flags, { files: memoryFiles(contents, '/example'), findConfig })
  const report = checkSources(options.files, options)
  const time = flags.text('time')
  return time === undefined ? report : withTimeNotes(report, time, options.runs!)
}

/** The findings of the named rules, or of all, as the text report words them. */
export const findingsText = (report: Report, ...rules: readonly string[]): string =>
  allFindings(report)
    .filter(({ rule }) => rules.length === 0 || rules.includes(rule))
    .map(findingText)
    .join('\n')
