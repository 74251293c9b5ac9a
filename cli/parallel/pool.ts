/**
 * Implements the thread pool behind `--jobs` and `--time`. The main thread claims items like a worker, yields the results in order and
 * recomputes any that a worker fails to deliver, so threads affect only the speed. The worker threads run the same command, and claim their
 * items from shared memory.
 */

import { getHeapSpaceStatistics } from 'node:v8'
import type { ClusterSnapshot } from '../../engine/check/model/applications/cluster-snapshot.ts'
import type { ImageFacts } from '../../engine/check/model/applications/image-facts.ts'
import { BATCH_IDS, type Batch, type Executor, IN_ORDER } from '../../engine/check/model/executor.ts'
import type { Millis } from '../../engine/std/time.ts'
import { collectGarbageSooner } from '../process/tune-v8.ts'
import { type Claims, canShare, claimedCount, close, newClaims, reach } from './claims.ts'
import type { Jobs } from './flags.ts'
import { type Lanes, newLanes, queueOf } from './queue.ts'
import { shareTasks } from './tasks.ts'
import { failureWarning, newWorkers, type Workers } from './workers.ts'

export interface PoolOptions {
  /** The command that workers run. */
  readonly argv: readonly string[]
  readonly jobs: Jobs
  /** The budget, from the start of the process. */
  readonly time: Millis | undefined
  readonly stdin?: Uint8Array | undefined
  readonly imageFacts?: ImageFacts | undefined
  readonly snapshot?: ClusterSnapshot | undefined
  /** Each Check needs a batch of its own. */
  readonly splitsChecks?: boolean
}

export interface Pool extends Executor {
  /** Call it during long items, so that workers can start before the item ends. */
  readonly poll: () => void
}

/** Work that takes less than this never starts a thread on its own. */
const MIN_ELAPSED: Millis = 1000

/** A worker loads the code and the input, and compiles again. It is started if the remaining work is this many times the start-up. */
const PAYBACK = 3

/**
 * Each worker holds its own copy of the loaded input, and a thread's peak is about four times that. From this size on, applications are
 * checked on several threads only with `--jobs`.
 */
const LARGE_INPUT_BYTES = 64 * 2 ** 20

/** From this size on, the garbage that V8 usually allows beside the input is hundreds of megabytes. */
const VERY_LARGE_INPUT_BYTES = 256 * 2 ** 20

/** The young generation is left out, because most of it is garbage. */
const retainedBytes = (): number =>
  getHeapSpaceStatistics()
    .filter((space) => !space.space_name.startsWith('new_'))
    .reduce((sum, space) => sum + space.space_used_size, 0)

interface State {
  readonly options: PoolOptions
  readonly claims: Claims
  readonly lanes: Lanes | undefined
  readonly workers: Workers
  /** How long this thread took to reach its first batch. */
  startUp?: Millis
  /** The size of its heap at that time. */
  inputBytes?: number
  restoreFlags?: () => void
  current?: { readonly id: number; readonly count: number; readonly startedAt: Millis; readonly deadline: Millis }
}

function startIfWorthwhile({ options: { jobs }, claims, workers, current, startUp = 0, inputBytes = 0 }: State): void {
  if (!current || workers.count() >= jobs.count - 1) return
  if (!jobs.isExplicit && current.id === BATCH_IDS.applications && inputBytes > LARGE_INPUT_BYTES) return
  const now = performance.now()
  const claimed = claimedCount(claims, current.id)
  const left = current.count - claimed
  const remaining = Math.min(((now - current.startedAt) / Math.max(1, claimed)) * left, current.deadline - now)
  if (jobs.isExplicit || (now - startUp >= MIN_ELAPSED && remaining >= PAYBACK * startUp))
    workers.start(Math.min(jobs.count - 1, left))
}

/** One worker is enough for a head start. The others follow once the first results have shown that they pay. */
function startEarly({ options: { jobs }, workers }: State): void {
  if (jobs.count > 1 && (jobs.isExplicit || retainedBytes() <= LARGE_INPUT_BYTES)) workers.start(1)
}

function deadlineOf({ time }: PoolOptions, timeShares: number | undefined, now: Millis): Millis {
  return time === undefined || timeShares === undefined ? Number.POSITIVE_INFINITY : now + (time - now) / timeShares
}

/** When the time is over, the items that were claimed are still finished, so the results have no gaps. */
function* sharedResults<Result>(state: State, batch: Batch<Result>): Generator<readonly [number, Result]> {
  const { claims, workers } = state
  const { id, count, compute, isLast } = batch
  const startedAt = performance.now()
  const deadline = deadlineOf(state.options, batch.timeShares, startedAt)
  state.startUp ??= startedAt
  state.inputBytes ??= retainedBytes()
  if (state.inputBytes > VERY_LARGE_INPUT_BYTES) state.restoreFlags ??= collectGarbageSooner()
  state.current = { id, count, startedAt, deadline }
  reach(claims, id)
  const queue = queueOf(claims, state.lanes, batch)
  let wanted = 0
  let end = count
  while (wanted < end) {
    const ready = workers.received(id) as Map<number, Result>
    if (ready.has(wanted)) {
      const result = ready.get(wanted)!
      ready.delete(wanted)
      yield [wanted++, result]
      if (isLast?.(result)) break
      continue
    }
    if (wanted > 0 && performance.now() >= deadline) end = Math.min(end, queue.endSoon())
    const claimed = queue.claim()
    if (claimed >= end && (wanted >= end || workers.wait())) continue
    startIfWorthwhile(state)
    const index = claimed < end ? claimed : wanted
    ready.set(index, compute(index))
    if (isLast?.(ready.get(index)!)) queue.endAfter(index)
  }
  close(claims, id)
}

/** Runs `work` with a pool, and ends its threads afterwards. */
export function withPool<Result>(options: PoolOptions, work: (pool: Pool) => Result): Result {
  const { argv, jobs, time, stdin, imageFacts, snapshot, splitsChecks = false } = options
  const wholeChecksFrom = splitsChecks || time !== undefined ? Number.POSITIVE_INFINITY : 2 * jobs.count
  const claims = newClaims()
  const lanes = newLanes(jobs.count)
  const endsAt = time === undefined ? undefined : performance.timeOrigin + time
  const workers = newWorkers(argv, { claims, lanes, stdin, imageFacts, snapshot, wholeChecksFrom, endsAt })
  const state: State = { options, claims, lanes, workers }
  let taskLists = 0
  let result: Result
  let error: string | undefined
  try {
    result = work({
      wholeChecksFrom,
      results: (batch) => (canShare(batch.id) ? sharedResults(state, batch) : IN_ORDER.results(batch)),
      shareTasks: (list) => shareTasks(workers, -++taskLists, list),
      expectSlowWork: () => startEarly(state),
      isOutOfTime: () => time !== undefined && performance.now() >= time,
      poll: () => startIfWorthwhile(state),
    })
  } finally {
    state.restoreFlags?.()
    error = state.workers.stop()
  }
  if (error !== undefined) console.error(failureWarning(error))
  return result
}
