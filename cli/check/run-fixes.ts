/** Adds the verified fixes to a report. With `--fix` it writes them, and the report is then that of the changed files. */

import { withChangedFiles } from '../../engine/check/fixes/patch/draft.ts'
import { findFixes, withFoundFixes } from '../../engine/check/fixes/search/find-fixes.ts'
import type { FoundFixes } from '../../engine/check/fixes/search/fix-subjects.ts'
import type { FileTree } from '../../engine/check/model/file-tree.ts'
import type { FixSearch } from '../../engine/check/model/fix-result.ts'
import type { Report } from '../../engine/check/model/report.ts'
import { editablePathsOf, type RunOptions } from '../../engine/check/options.ts'
import { resolvedOptions } from '../../engine/check/run.ts'
import type { ParsedArgs } from '../command.ts'
import { startProgress } from '../progress.ts'
import { confirmSecondReplicas } from './fix/confirm-replicas.ts'
import { refusalToWrite, writeFixes } from './fix/write-fixes.ts'
import { printable, withoutWorkflowCommand } from './report/printable.ts'

export interface CheckedFiles {
  readonly report: Report
  readonly files: FileTree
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
  const found = findWithProgress(files, options, report)
  const { search, edits, secondReplicas } = found
  const unchanged = (outcome: Pick<FixSearch, 'written' | 'refusal'>): CheckedFiles => ({
    files,
    report: withFoundFixes(report, { ...found, search: { ...search, ...outcome } }),
  })
  if (!args.isSet('fix')) return unchanged({})
  if (edits.length === 0) return unchanged({ written: [] })
  const writeOptions = {
    checkedPaths: editablePathsOf(files, options),
    allowsDirty: args.isSet('allow-dirty'),
    cache: args.text('cache'),
  }
  // A question is pointless if the files will not be written anyway.
  const needsAnswer = secondReplicas.length > 0 && !refusalToWrite(edits, writeOptions)
  const answer = needsAnswer ? await confirmSecondReplicas(secondReplicas) : 'yes'
  if (answer === 'cancelled') return unchanged({ written: [], refusal: 'The second replica was not confirmed.' })
  if (answer === 'no') {
    const skippedRemedies = [...(options.skippedRemedies ?? []), 'replicas' as const]
    return withFixes(checked, { ...options, skippedRemedies }, args, check)
  }
  // The last check comes first, so that an interruption or an error in it leaves the files as they were.
  const changed = withChangedFiles(files, edits)
  const afterwards = check(changed)
  const outcome = writeFixes(edits, writeOptions)
  if (outcome.type !== 'written') return unchanged({ written: [], refusal: outcome.message })
  return {
    files: changed,
    report: withFoundFixes(afterwards, { ...found, search: { ...search, written: outcome.paths } }),
  }
}
