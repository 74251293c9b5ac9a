/** Queries whose result is plain data without secrets, and can therefore be kept between runs, such as the result of an application. */
import { unlessFailing } from '../../std/unless-failing.ts'
import type { QueryInputs, QueryStore, Read, Recording } from '../model/files/query-store.ts'
import type { Secrets } from '../model/objects/secrets.ts'
import { readNamedFiles } from './named-files.ts'
import { addRead, newReads, observedInputs } from './reads.ts'
import { loadStored, saveStored } from './stored.ts'

export interface StoredQuery<Inputs extends QueryInputs, Result> {
  readonly name: string
  readonly subject: string
  /** All that `compute` depends on, apart from `inputs` and the files. Only its digest is stored. */
  readonly key: () => unknown
  readonly inputs: Inputs
  readonly compute: (inputs: Inputs) => Result
  /** False for a result that depends on more than the key and the reads. */
  readonly isReusable: (result: Result) => boolean
  readonly secrets: Secrets | undefined
}

/** Computes the result, and stores it under `key` with the reads that it depends on. A failure to store it is no error. */
function computeAndStore<Inputs extends QueryInputs, Result>(
  recording: Recording,
  key: string,
  query: StoredQuery<Inputs, Result>,
): Result {
  const { inputs, compute } = query
  // Manifests read their files late, through the tree that loaded them, so those reads are taken from the recording of the whole run.
  const reads = newReads()
  const onRead = (read: Read): void => void addRead(reads, read)
  recording.collectors.add(reads)
  try {
    const result = compute(observedInputs(() => inputs, onRead))
    if (query.isReusable(result))
      unlessFailing(() => {
        // The result cites lines of files, and the key does not cover those. Reading the files adds them to `reads`, so that an edit
        // which only moves a line invalidates the result.
        readNamedFiles(recording.inputs, result)
        // `isConsistent` is false once the same read has had two different answers, as when a file is edited during the run.
        if (recording.isConsistent) saveStored(recording.cache, key, reads.list, result, query.secrets)
      })
    return result
  } finally {
    recording.collectors.delete(reads)
  }
}

/**
 * Returns the stored result if it is still valid, and otherwise computes it. Input that is too invalid or too deep to describe, or that
 * names a file which cannot be read, is checked without the cache.
 */
export function askStored<Inputs extends QueryInputs, Result>(
  store: QueryStore | undefined,
  query: StoredQuery<Inputs, Result>,
): Result {
  const { name, subject, inputs, compute } = query
  const computeWithoutCache = (): Result => {
    store?.onCompute?.(name, subject)
    return compute(inputs)
  }
  // Only a run with a cache has a recording.
  const recording = store?.recording
  if (!recording) return computeWithoutCache()

  const key = unlessFailing(() => recording.cache.digestOf([name, query.key()]))
  if (!key) return computeWithoutCache()

  const stored = unlessFailing(() => loadStored<Result>(recording.cache, key, { ...recording.inputs, ...inputs }))
  if (stored !== undefined) return stored

  store.onCompute?.(name, subject)
  return computeAndStore(recording, key, query)
}
