/** Runs the checker for the terminal of the course, and prints the report of the installed command. It writes no file. */
import type { CommandResult } from '../../shell/command.ts'
import { printable } from '../../std/printable.ts'
import { findFixes, withFoundFixes } from '../fixes/search/find-fixes.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import type { FailureThreshold, Report } from '../model/results/report.ts'
import type { RunOptions } from '../options.ts'
import { requestedRules } from '../report/results/advice.ts'
import { exitCodeOf, failsOnAdvice, withVerdict } from '../report/results/exit-code.ts'
import { isCheapToFix } from '../report/results/fixable.ts'
import { commandLineOf, suggestedCommandOf } from '../report/results/next-step.ts'
import { reportText } from '../report/text/report.ts'
import { sourceReader } from '../report/wording/source-lines.ts'
import { checkSources, resolvedOptions } from '../run.ts'
import { DEFAULT_SEED } from './run-options.ts'

interface ReportRequest {
  readonly failOn: FailureThreshold['failOn']
  readonly findsFixes: boolean
  readonly verbose: boolean
}

/**
 * The last line of the report, which suggests a command with the user's paths and flags. Where this suggests `--find-fixes`, the installed
 * command may suggest `--fix` instead.
 */
function nextStepOf(report: Report, options: RunOptions, { failOn, verbose }: ReportRequest): string | undefined {
  const suggested = suggestedCommandOf(report)
  if (!suggested) return undefined
  const { paths, seed, runs, isSelfContained } = options
  const seedFlags = seed === DEFAULT_SEED ? [] : [`--seed=${seed}`]
  const checkFlags = [
    failOn && `--fail-on=${failOn}`,
    isSelfContained && '--self-contained',
    runs !== undefined && `--runs=${runs}`,
    verbose && '--verbose',
  ].filter((flag) => typeof flag === 'string')
  const line =
    suggested.command === 'check'
      ? commandLineOf(suggested, paths, [...seedFlags, ...checkFlags])
      : commandLineOf(suggested, paths.length > 0 ? paths : ['.'], seedFlags)
  return `${suggested.purpose}: ${printable(line)}`
}

export function printReport(files: FileTree, options: RunOptions, request: ReportRequest): CommandResult {
  const checked = checkSources(files, options)
  // `observe` lets the page show the runs of a Check. It is removed, so that the runs which only test a fix are not shown.
  const trialOptions = resolvedOptions(files, { ...options, observe: undefined })
  const searches = request.findsFixes || isCheapToFix(checked)
  const complete = searches ? withFoundFixes(checked, findFixes(files, trialOptions, checked)) : checked
  const threshold = { failOn: request.failOn, requestedRules: requestedRules(options.lints, options.config) }
  const report = withVerdict(complete, threshold)
  const exit = exitCodeOf(report, threshold)
  const text = reportText(report, {
    exit,
    verbose: request.verbose,
    fullAdvice: failsOnAdvice(threshold) ? 'all' : threshold.requestedRules,
    readSource: sourceReader(undefined, files),
    nextStep: nextStepOf(report, options, request),
  })
  return { out: `${text}\n`, code: exit }
}
