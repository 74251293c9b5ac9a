/** Implements `--write-baseline`. */

import { fileText } from '../../engine/check/load/files/text.ts'
import { type BaselineOwner, partToKeep, withKeptPart } from '../../engine/check/report/accept/shared-baseline.ts'
import { UsageError } from '../arguments/command.ts'
import { diskFiles } from '../disk/files.ts'
import { requireWritable, writeOutput } from '../disk/write-output.ts'

type BaselineWriter = <Result extends { readonly baseline?: string }>(result: Result) => Omit<Result, 'baseline'>

/** Call it before checking: it refuses a file that it cannot replace without a loss. The result saves the baseline of a report. */
export function baselineWriter(path: string | undefined, owner: BaselineOwner = 'check'): BaselineWriter {
  if (path === undefined) return (report) => report
  const existing = fileText(diskFiles, path)
  if (diskFiles.stat(path)?.size && !existing.includes('"kubefoldBaseline"'))
    throw new UsageError(`--write-baseline: "${path}" exists and is not a baseline. Choose another path, or delete it.`)
  const kept = partToKeep(existing, owner)
  if (typeof kept === 'string') throw new UsageError(`--write-baseline: "${path}" ${kept}`)
  requireWritable(path, 'file', '--write-baseline: ')
  return ({ baseline, ...report }) => {
    writeOutput(path, withKeptPart(baseline!, kept), '--write-baseline: ')
    console.error(`Wrote the baseline ${path}. Commit it, and check with --baseline ${path}.`)
    return report
  }
}
