/** Tells the main thread what worker threads have read, because the output of the whole run depends on that too. */
import type { Batch, Executor } from '../../engine/check/model/executor.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import type { Read } from '../../engine/check/model/files/query-store.ts'
import { addToRecording } from '../../engine/check/queries/recording.ts'
import { workerThreadData } from '../parallel/worker-thread.ts'

interface ResultWithReads<Result> {
  readonly result: Result
  readonly reads: readonly Read[]
}

/** All threads of a pool must use it, because it changes what they send. */
export function sharingReads(executor: Executor, { queries }: FileTree): Executor {
  const recording = queries?.recording
  if (!recording) return executor
  const reads = recording.reads.list
  function* results<Result>(batch: Batch<Result>): Generator<readonly [number, Result]> {
    // Each batch sends all reads again, because the last results of an earlier one may have been dropped.
    let sent = 0
    const compute = (index: number): ResultWithReads<Result> => {
      const result = batch.compute(index)
      const unsent = workerThreadData() ? reads.slice(sent) : []
      sent = reads.length
      return { result, reads: unsent }
    }
    const isLast = ({ result }: ResultWithReads<Result>): boolean => batch.isLast?.(result) === true
    const isOutdated = ({ result }: ResultWithReads<Result>): boolean => batch.isOutdated?.(result) === true
    const recordedPartOf = (whole: ResultWithReads<Result>): ResultWithReads<Result> =>
      batch.recordedPartOf ? { ...whole, result: batch.recordedPartOf(whole.result) } : whole
    for (const [index, received] of executor.results({ ...batch, compute, isLast, isOutdated, recordedPartOf })) {
      for (const read of received.reads) addToRecording(recording!, read)
      yield [index, received.result]
    }
  }
  return { ...executor, results }
}
