/**
 * The executor of `--jobs` and `--time`. The main thread computes items like every helper, and hands the results on in order. It
 * computes again what a helper fails to deliver, so threads can change the speed but not the result.
 */
import { type Batch, type Executor, IN_ORDER } from '../../engine/check/executor.ts'
import type { Millis } from '../../engine/std/time.ts'
import { type Claims, canShare, claim, claimedCount, close, newClaims, reach } from './claims.ts'
import type { Jobs } from './flags.ts'
import { failureWarning, type Helpers, newHelpers } from './helpers.ts'

export interface PoolOptions {
  /** The command that helpers run. */
  readonly argv: readonly string[]
  readonly jobs: Jobs
  /** The budget, from the start of the process. */
  readonly time: Millis | undefined
  readonly stdin?: Uint8Array | undefined
  /** Each Check needs a batch of its own. */
  readonly splitsChecks?: boolean
}

export interface Pool extends Executor {
  /** Call it during long items, so that helpers can start before the item ends. */
  readonly poll: () => void
}

/** Work that takes less than this never starts a thread on its own. */
const MIN_ELAPSED: Millis = 1000

/** A helper loads the code and the input, and compiles again. It is started if the remaining work is this many times the start-up. */
const PAYBACK = 3

/** A helper that runs out of memory cannot say so. It is given up after this time without any message. */
const PATIENCE: Millis = 120_000

interface State {
  readonly options: PoolOptions
  readonly claims: Claims
  readonly helpers: Helpers
  /** How long this thread took to reach its first batch. */
  startUp?: Millis
  current?: { readonly id: number; readonly count: number; readonly startedAt: Millis; readonly deadline: Millis }
}

function startIfWorthwhile({ options: { jobs }, claims, helpers, current, startUp = 0 }: State): void {
  if (!current || helpers.count() >= jobs.count - 1) return
  const [now, claimed] = [performance.now(), claimedCount(claims, current.id)]
  const left = current.count - claimed
  const remaining = Math.min(((now - current.startedAt) / Math.max(1, claimed)) * left, current.deadline - now)
  if (jobs.isExplicit || (now - startUp >= MIN_ELAPSED && remaining >= PAYBACK * startUp))
    helpers.start(Math.min(jobs.count - 1, left))
}

function deadlineOf({ time }: PoolOptions, timeShares: number | undefined, now: Millis): Millis {
  return time === undefined || timeShares === undefined ? Number.POSITIVE_INFINITY : now + (time - now) / timeShares
}

/** When the time is over, the items that were claimed are still finished, so the results have no gaps. */
function* sharedResults<Result>(state: State, batch: Batch<Result>): Generator<readonly [number, Result]> {
  const [{ claims, helpers }, { id, count, compute, isLast }] = [state, batch]
  const startedAt = performance.now()
  const deadline = deadlineOf(state.options, batch.timeShares, startedAt)
  state.startUp ??= startedAt
  state.current = { id, count, startedAt, deadline }
  reach(claims, id)
  let [wanted, end] = [0, count]
  while (wanted < end) {
    const ready = helpers.received(id) as Map<number, Result>
    if (ready.has(wanted)) {
      const result = ready.get(wanted)!
      ready.delete(wanted)
      yield [wanted++, result]
      if (isLast?.(result)) break
      continue
    }
    if (wanted > 0 && performance.now() >= deadline) end = Math.min(end, close(claims, id))
    const claimed = claim(claims, id)
    if (claimed >= end && (wanted >= end || helpers.wait(PATIENCE))) continue
    startIfWorthwhile(state)
    const index = claimed < end ? claimed : wanted
    ready.set(index, compute(index))
    if (isLast?.(ready.get(index)!)) close(claims, id)
  }
  close(claims, id)
}

/** Runs `work` with a pool, and ends its threads afterwards. */
export function withPool<Result>(options: PoolOptions, work: (pool: Pool) => Result): Result {
  const { argv, jobs, time, stdin, splitsChecks = false } = options
  const wholeChecksFrom = splitsChecks || time !== undefined ? Number.POSITIVE_INFINITY : 2 * jobs.count
  const claims = newClaims()
  const state: State = { options, claims, helpers: newHelpers(argv, { claims, stdin, wholeChecksFrom }) }
  let result: Result
  let error: string | undefined
  try {
    result = work({
      wholeChecksFrom,
      results: (batch) => (canShare(batch.id) ? sharedResults(state, batch) : IN_ORDER.results(batch)),
      poll: () => startIfWorthwhile(state),
    })
  } finally {
    error = state.helpers.stop()
  }
  if (error !== undefined) console.error(failureWarning(error))
  return result
}
