/** A worker's side of a job that several workers may share. protocol.ts describes the steps. */

import type { SourceHost } from '#engine/check/checks/playback/source.ts'
import type { Batch, Executor } from '#engine/check/model/executor.ts'
import type { SearchJob, SearchResponse, SharedBatch } from '../protocol.ts'
import type { SearchUpdate } from '../state.ts'
import { runJob } from './run-job.ts'

/** Times are real milliseconds. They decide only who computes an item, and never its result. */
interface BatchTiming {
  readonly spent: number
  readonly remaining: number
  /** The time outside of items, which every helper needs again, and the first worker too. */
  readonly setUp: number
}

export type SharingRule = (timing: BatchTiming) => boolean

/** Most counterexamples are found before a second worker would have started. */
const ALONE_MILLIS = 700
const WORKER_START_MILLIS = 1000

/** Neighbouring items share cached work, and small chunks let the workers end together. */
const CHUNK_MILLIS = 150
const MAX_CHUNK = 16

export const isWorthSharing: SharingRule = ({ spent, remaining, setUp }) =>
  spent > ALONE_MILLIS && remaining > WORKER_START_MILLIS + 2 * setUp

/** Thrown to leave the search, and caught within this file. */
const SUSPENDED = Symbol('the batch is shared')

export interface JobState {
  readonly job: SearchJob
  readonly host: SourceHost
  readonly post: (response: SearchResponse) => void
  readonly known: unknown[][]
  /** Absent in a helper, which goes up to the last known batch and reports nothing on its way. */
  readonly shouldShare?: SharingRule
  /** How many batches this pass has reached. */
  batches: number
  shared?: Batch<unknown>
  /** Set while an item is computed. */
  onItemUpdate?: ((update: SearchUpdate) => void) | undefined
}

function computeItem<Result>(
  state: JobState,
  batch: Batch<Result>,
  index: number,
  onUpdate: (update: SearchUpdate) => void,
): Result {
  state.onItemUpdate = onUpdate
  try {
    return batch.compute(index)
  } finally {
    state.onItemUpdate = undefined
  }
}

function suspend<Result>(state: JobState, batch: Batch<Result>, response: SearchResponse): never {
  state.shared = batch as Batch<unknown>
  state.post(response)
  throw SUSPENDED
}

function executorOf(state: JobState): Executor {
  const { known, post, shouldShare } = state
  const start = performance.now()
  let inItems = 0
  return {
    *results<Result>(batch: Batch<Result>) {
      const { count } = batch
      if (state.batches === known.length) known.push([])
      const results = known[state.batches++] as Result[]
      if (!shouldShare && state.batches === known.length) suspend(state, batch, { type: 'idle' })
      let spent = 0
      for (let index = 0; index < count; index++) {
        if (index === results.length) {
          const now = performance.now()
          const timing = { spent, remaining: (spent / index) * (count - index), setUp: now - start - inItems - spent }
          if (index > 0 && !batch.mayBeAbandoned && shouldShare?.(timing)) {
            const chunk = Math.min(MAX_CHUNK, Math.ceil((CHUNK_MILLIS * index) / spent))
            suspend(state, batch, { type: 'share', batch: { known, count, chunk } satisfies SharedBatch })
          }
          results.push(computeItem(state, batch, index, (update) => post({ type: 'update', update })))
          spent += performance.now() - now
        }
        yield [index, results[index]!] as const
        if (batch.isLast?.(results[index]!)) break
      }
      inItems += spent
    },
  }
}

/** Runs the job from its start, until it ends or reaches a batch that is shared. */
export function runPass(state: JobState): void {
  // The page has all updates up to the last known batch from an earlier pass.
  const knownBatches = state.known.length
  state.batches = 0
  const report = (update: SearchUpdate): void => {
    if (state.onItemUpdate) state.onItemUpdate(update)
    else if (state.batches >= knownBatches) state.post({ type: 'update', update })
  }
  try {
    runJob(state.job, { host: state.host, executor: executorOf(state), report })
  } catch (thrown) {
    if (thrown !== SUSPENDED) throw thrown
  }
}

export function computeItems(state: JobState, from: number, to: number): void {
  const batch = state.shared!
  for (let index = from; index < to; index++) {
    const updates: SearchUpdate[] = []
    const result = computeItem(state, batch, index, (update) => updates.push(update))
    const isLast = batch.isLast?.(result) ?? false
    state.post({ type: 'item', item: { index, result, isLast, updates } })
    if (isLast) break
  }
  state.post({ type: 'idle' })
}
