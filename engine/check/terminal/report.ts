/** Runs the checker for the terminal of the course, and prints the report of the installed command. It writes no file. */
import type { CommandResult } from '../../shell/command.ts'
import { printable } from '../../std/printable.ts'
import { pathArgument } from '../../std/shell-word.ts'
import { findFixes, withFoundFixes } from '../fixes/search/find-fixes.ts'
import type { FileTree } from '../model/file-tree.ts'
import type { FailureThreshold, Report } from '../model/report.ts'
import type { RunOptions } from '../options.ts'
import { requestedRules } from '../report/results/advice.ts'
import { exitCodeOf, failsOnAdvice, withVerdict } from '../report/results/exit-code.ts'
import { isCheapToFix } from '../report/results/fixable.ts'
import {
  awaitsFixSearch,
  FIND_FIXES_PURPOSE,
  FIND_RISKS_PURPOSE,
  isReadyForRisks,
} from '../report/results/next-step.ts'
import { reportText } from '../report/text/report.ts'
import { sourceReader } from '../report/wording/source-lines.ts'
import { checkSources, resolvedOptions } from '../run.ts'
import { DEFAULT_SEED } from './run-options.ts'

interface ReportRequest {
  readonly failOn: FailureThreshold['failOn']
  readonly findsFixes: boolean
  readonly verbose: boolean
}

function commandLine(verb: string, paths: readonly string[], flags: readonly (string | false | undefined)[]): string {
  return printable(['kubefold', verb, ...paths.map(pathArgument), ...flags.filter(Boolean)].join(' '))
}

/** It repeats the paths and flags, so that it works as printed. The installed command may suggest `--fix` instead of `--find-fixes`. */
function nextStepOf(report: Report, options: RunOptions, { failOn, verbose }: ReportRequest): string | undefined {
  const { paths, runs, isSelfContained } = options
  const seedFlag = options.seed !== DEFAULT_SEED && `--seed=${options.seed}`
  if (awaitsFixSearch(report)) {
    const flags = [
      seedFlag,
      failOn && `--fail-on=${failOn}`,
      isSelfContained && '--self-contained',
      runs !== undefined && `--runs=${runs}`,
      verbose && '--verbose',
    ]
    return `${FIND_FIXES_PURPOSE}: ${commandLine('check', paths, [...flags, '--find-fixes'])}`
  }
  if (!isReadyForRisks(report)) return undefined
  return `${FIND_RISKS_PURPOSE}: ${commandLine('risks', paths.length > 0 ? paths : ['.'], [seedFlag])}`
}

export function printReport(files: FileTree, options: RunOptions, request: ReportRequest): CommandResult {
  const checked = checkSources(files, options)
  // The page shows the searches of the Checks, and not the trials of a fix.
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
