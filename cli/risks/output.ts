/** Prints the report of `kubefold risks`, and writes its files. */

import { runJson } from '../../engine/check/report/risks/run-json.ts'
import { runText } from '../../engine/check/report/risks/run-text.ts'
import { runStatements } from '../../engine/check/report/risks/run-wording.ts'
import { verdictOfRisks } from '../../engine/check/report/risks/verdict.ts'
import { painter } from '../../engine/check/report/text/style.ts'
import type { AllRisks } from '../../engine/check/risks/find-risks.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { wantsColor } from '../check/report/color.ts'
import { requireWritable } from '../disk/write-output.ts'
import { jsonText } from '../process/printable.ts'
import { thresholdOf } from './flags.ts'
import { nextStepOf } from './next-step.ts'
import { riskReportFiles, writeRiskReports } from './report/files.ts'
import { riskAnnotations } from './report/github.ts'

/** Call it before the search too, so that a file which cannot be written fails at once. */
export function reportFilesOf(output: ParsedArgs): ReturnType<typeof riskReportFiles> {
  const files = riskReportFiles(output.list('report').join(',') || undefined)
  for (const { path } of files) requireWritable(path, 'file', '--report: ')
  return files
}

/** Returns the exit code. `output` has the flags that format the report, and `args` has all others. */
export async function printRisks(found: AllRisks, args: ParsedArgs, output: ParsedArgs): Promise<number> {
  const { run } = found
  const verdict = verdictOfRisks(run, thresholdOf(args))
  const statements = runStatements(run, verdict, args.text('fail-on'))
  if (output.isSet('json')) console.log(jsonText(runJson(run, verdict)))
  else {
    const width = process.stdout.isTTY ? process.stdout.columns : undefined
    const text = runText(run, statements, {
      verbose: output.isSet('verbose'),
      showsAll: args.isSet('all'),
      nextStep: nextStepOf(found, args),
      width,
      paint: painter(wantsColor()),
    })
    console.log(text.trimEnd())
    if (process.env.GITHUB_ACTIONS === 'true') for (const line of riskAnnotations(run, verdict)) console.log(line)
  }
  await writeRiskReports(reportFilesOf(output), run, verdict, statements)
  return verdict.exit
}
