/** Runs `kubefold risks --fix` on files in memory. */

import { parseFlags } from '../../cli/arguments/command.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { check } from '../../cli/subcommands/check.ts'
import { findRiskFixes } from '../../engine/check/fixes/search/fix-risks.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { findRisks, type RiskOptions } from '../../engine/check/risks/find-risks.ts'

export async function fixRisksIn(files: Readonly<Record<string, string>>, more: Partial<RiskOptions>, path = '.') {
  const input = { files: memoryFiles(files, '/example'), findConfig: () => undefined }
  const options = { ...(await optionsOf(parseFlags(check, [path]), input)), triesOnlyPatches: true, ...more }
  const found = findRisks(options.files, options)
  const fixes = findRiskFixes(options.files, options, found)
  const edited = Object.fromEntries(fixes.edits.map((edit) => [edit.path, edit.after]))
  return { ...fixes, found, options, report: found.report, files: { ...files, ...edited } }
}
