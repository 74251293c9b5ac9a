/** Implements `kubefold risks` in the terminal of the course. It writes no file. */
import type { CommandResult } from '../../shell/command.ts'
import { pathArgument } from '../../std/shell-word.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { hasOneTestedApplication } from '../model/risks/risk-run.ts'
import { firstCheckStep, runText } from '../report/risks/run-text.ts'
import { runStatements } from '../report/risks/run-wording.ts'
import { verdictOfRisks } from '../report/risks/verdict.ts'
import { findAllRisks, type RiskOptions } from '../risks/find-risks.ts'

export function printRisks(files: FileTree, options: RiskOptions, verbose: boolean): CommandResult {
  const { paths, showsAll } = options
  const { run } = findAllRisks(files, options)
  const verdict = verdictOfRisks(run)
  const nextStep =
    paths.length === 1 && hasOneTestedApplication(run) ? firstCheckStep(pathArgument(paths[0]!)) : undefined
  const text = runText(run, runStatements(run, verdict), { verbose, showsAll, nextStep })
  return { out: text, code: verdict.exit }
}
