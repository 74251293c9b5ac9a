/** Implements `kubefold risks` in the terminal of the course. It writes no file. */
import type { CommandResult } from '../../shell/command.ts'
import { pathArgument, shellWord } from '../../std/shell-word.ts'
import type { FileTree } from '../model/file-tree.ts'
import { risksText } from '../report/risks/text.ts'
import { verdictOfRisks } from '../report/risks/verdict.ts'
import { findRisks, type RiskOptions } from '../risks/find-risks.ts'

const NO_CONFIG = 'Only the kubefold that you install on your computer reads the answers in kubefold.yaml.\n'

export function printRisks(files: FileTree, options: RiskOptions): CommandResult {
  const { paths, applicationName } = options
  const { report } = findRisks(files, options)
  const choice = applicationName === undefined ? [] : ['--application', shellWord(applicationName)]
  const command = ['kubefold risks', ...paths.map(pathArgument), ...choice].join(' ')
  const asks = report.risks.slice(0, report.shownRisks).some(({ condition }) => condition?.question)
  return {
    out: risksText(report, { command, flags: ['--all'] }) + (asks ? NO_CONFIG : ''),
    code: verdictOfRisks(report).exit,
  }
}
