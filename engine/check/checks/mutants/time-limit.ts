/** Abandons a search when `--time` is over. Half of a search shows neither that a Check holds nor that it misses a mutant. */
import type { Executor } from '../../model/executor.ts'

const OUT_OF_TIME = Symbol('the time is over')

export function stopIfOutOfTime(executor: Executor | undefined): void {
  if (executor?.isOutOfTime?.()) throw OUT_OF_TIME
}

/** Undefined if the time is over, or if `work` was ended by `stopIfOutOfTime`. */
export function unlessOutOfTime<Result>(executor: Executor | undefined, work: () => Result): Result | undefined {
  try {
    stopIfOutOfTime(executor)
    return work()
  } catch (thrown) {
    if (thrown !== OUT_OF_TIME) throw thrown
    return undefined
  }
}
