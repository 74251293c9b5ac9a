/** Implements `kubefold check --write-baseline`. */

import { fileText } from '../../engine/check/load/files/text.ts'
import type { Report } from '../../engine/check/model/report.ts'
import { UsageError } from '../command.ts'
import { diskFiles } from './files.ts'
import { writeOutput } from './write-output.ts'

/** Call it before checking: it refuses to replace a file that is not a baseline. The result saves the baseline of a Report. */
export function baselineWriter(path: string | undefined): (report: Report) => Report {
  if (path === undefined) return (report) => report
  const existing = fileText(diskFiles, path)
  if (diskFiles.stat(path)?.size && !existing.includes('"kubefoldBaseline"'))
    throw new UsageError(`--write-baseline: "${path}" exists and is not a baseline. Choose another path, or delete it.`)
  return ({ baseline, ...report }) => {
    writeOutput(path, baseline!, '--write-baseline: ')
    console.error(`Wrote the baseline ${path}. Commit it, and check with --baseline ${path}.`)
    return report
  }
}
