/** The way from the safety gate to the disk, which every `--fix` takes: it asks about second replicas, and writes. */
import type { SafeEdits } from '../../../engine/check/fixes/search/safety-gate.ts'
import type { FileTree } from '../../../engine/check/model/files/file-tree.ts'
import { editablePathsOf, type RunOptions } from '../../../engine/check/options.ts'
import type { ParsedArgs } from '../../arguments/command.ts'
import { printable } from '../../process/printable.ts'
import { confirmSecondReplicas } from './confirm-replicas.ts'
import { refusalToWrite, writeFixes } from './write-fixes.ts'

interface FixCommand<Found> {
  readonly name: 'check' | 'risks'
  readonly files: FileTree
  readonly options: RunOptions
  readonly args: ParsedArgs
  /** Searches again, if the user wants no second replica. */
  readonly findWith: (narrowed: Pick<RunOptions, 'skippedRemedies'>) => Found
  /** An interruption or an error in it leaves the files as they were. */
  readonly beforeWriting?: (found: Found) => void
}

export interface Applied<Found> {
  /** The result of the last search. */
  readonly found: Found
  readonly written: readonly string[]
  /** Why its edits were not written, as a sentence. */
  readonly refusal?: string
  /** The refusal is an error of the file system. The command still prints its report, and then exits with 2. */
  readonly hasWriteFailed?: boolean
}

export async function applyEdits<Found extends SafeEdits>(
  found: Found,
  command: FixCommand<Found>,
): Promise<Applied<Found>> {
  const { name, files, options, args } = command
  const { edits, secondReplicas } = found
  if (edits.length === 0) return { found, written: [] }
  const writeOptions = {
    command: name,
    checkedPaths: editablePathsOf(files, options),
    allowsDirty: args.isSet('allow-dirty'),
    cache: args.text('cache'),
  }
  // A question is pointless if the files will not be written anyway.
  const needsAnswer = secondReplicas.length > 0 && !refusalToWrite(edits, writeOptions)
  const answer = needsAnswer ? await confirmSecondReplicas(secondReplicas) : 'yes'
  const { skippedRemedies = [] } = options
  if (answer === 'no' && !skippedRemedies.includes('replicas')) {
    const narrowed = { skippedRemedies: [...skippedRemedies, 'replicas' as const] }
    return applyEdits(command.findWith(narrowed), { ...command, options: { ...options, ...narrowed } })
  }
  if (answer !== 'yes') return { found, written: [], refusal: 'The second replica was not confirmed.' }
  command.beforeWriting?.(found)
  const outcome = writeFixes(edits, writeOptions)
  if (outcome.type === 'written') return { found, written: outcome.paths }
  const hasWriteFailed = outcome.cause === 'write-failed'
  // The report says it too, but may be redirected to a file.
  if (hasWriteFailed) console.error(`kubefold ${name}: ${printable(outcome.message)}`)
  return { found, written: [], refusal: outcome.message, hasWriteFailed }
}
