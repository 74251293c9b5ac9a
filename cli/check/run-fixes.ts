/** Adds the verified fixes to a report. With `--fix` it writes them, and the report is then that of the changed files. */

import { withChangedFiles } from '../../engine/check/fixes/patch/draft.ts'
import { findFixes, withFoundFixes } from '../../engine/check/fixes/search/find-fixes.ts'
import type { FoundFixes } from '../../engine/check/fixes/search/fix-subjects.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { resolvedOptions } from '../../engine/check/run.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { printable, withoutWorkflowCommand } from '../process/printable.ts'
import { startProgress } from '../process/progress.ts'
import { applyEdits } from './fix/apply-edits.ts'

export interface CheckedFiles {
  readonly report: Report
  readonly files: FileTree
  /** `--fix` had edits, and the file system did not take them. */
  readonly hasWriteFailed?: boolean
}

function findWithProgress(files: FileTree, options: RunOptions, report: Report): FoundFixes {
  const progress = startProgress()
  let unprinted: string | undefined
  const onBestFix = (text: string): void => {
    unprinted = text
  }
  // The best result keeps a line of its own. It waits for the next update of the progress, so a quick search prints nothing.
  const onProgress = (text: string): void =>
    progress.update(() => {
      const lines = [unprinted, text].flatMap((line) => (line ? withoutWorkflowCommand(printable(line)) : []))
      unprinted = undefined
      return lines.join('\n')
    })
  try {
    return findFixes(files, { ...resolvedOptions(files, options), onProgress, onBestFix }, report)
  } finally {
    progress.end()
  }
}

export async function withFixes(
  checked: CheckedFiles,
  options: RunOptions,
  args: ParsedArgs,
  check: (files: FileTree) => Report,
): Promise<CheckedFiles> {
  const { report, files } = checked
  const first = findWithProgress(files, options, report)
  if (!args.isSet('fix')) return { files, report: withFoundFixes(report, first) }
  let afterwards = checked
  const {
    found,
    hasWriteFailed = false,
    ...outcome
  } = await applyEdits(first, {
    name: 'check',
    files,
    options,
    args,
    findWith: (narrowed) => findWithProgress(files, { ...options, ...narrowed }, report),
    beforeWriting({ edits }) {
      const changed = withChangedFiles(files, edits)
      afterwards = { files: changed, report: check(changed) }
    },
  })
  const current = outcome.written.length > 0 ? afterwards : checked
  const search = { ...found.search, ...outcome }
  return { files: current.files, report: withFoundFixes(current.report, { ...found, search }), hasWriteFailed }
}
