/** Records all that a run reads from its two revisions, so that its output and the results of its applications can be stored. */

import { unlessFailing } from '../../std/unless-failing.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import type { QueryInputs, Read, Recording, ResultCache } from '../model/files/query-store.ts'
import type { Secrets } from '../model/objects/secrets.ts'
import type { Base } from '../model/results/base.ts'
import { addRead, isSameAnswer, newReads, observedInputs } from './reads.ts'
import { withQueryStore } from './store.ts'

export interface RevisionTrees {
  readonly files: FileTree
  readonly base?: Base | undefined
}

export const inputsOfRevisions = ({ files, base }: RevisionTrees): QueryInputs => ({
  files,
  base,
  baseFiles: base && 'files' in base ? base.files : undefined,
})

/** A digest takes the place of a file's contents, so that they need not stay in memory. */
export const withoutContents = ({ digestOf }: ResultCache, answer: unknown): unknown =>
  answer instanceof Uint8Array ? digestOf(answer) : answer

/** Also for a read of another thread. */
export function addToRecording(recording: Recording, given: Read): void {
  const answer = withoutContents(recording.cache, given.answer)
  const first = addRead(recording.reads, answer === given.answer ? given : { ...given, answer })
  if (!isSameAnswer(first, answer)) recording.isConsistent = false
  for (const collector of recording.collectors) addRead(collector, first)
}

/** Returns the trees through which the run must read. Their store has the recording. */
export function startRecording(trees: RevisionTrees, cache: ResultCache): RevisionTrees {
  const given = inputsOfRevisions({ ...trees, files: withQueryStore(trees.files, trees.base !== undefined) })
  const inputs = observedInputs(
    () => given,
    (read) => addToRecording(recording, read),
  )
  const recording: Recording = {
    cache,
    inputs,
    reads: newReads(),
    collectors: new Set(),
    firstLookups: new Map(),
    pendingStores: [],
    isConsistent: true,
  }
  const files = inputs.files as FileTree
  files.queries!.recording = recording
  return { files, base: inputs.baseFiles ? ({ ...inputs.base, files: inputs.baseFiles } as Base) : trees.base }
}

/** Stores what had to wait until the secrets of the whole input were known. A failure to store something is no error. */
export function storePending(recording: Recording | undefined, secrets: Secrets): void {
  if (!recording?.isConsistent) return
  for (const store of recording.pendingStores.splice(0)) unlessFailing(() => store(secrets))
}
