/**
 * The interface through which `kubefold check` spreads work over worker threads or CI machines (shards). The checker describes its
 * independent work as batches and reads their results in order, so its report does not depend on which thread computed them.
 */

/** A numbered list of independent work items, such as simulation runs. An executor computes their results. */
export interface Batch<Result> {
  /** Names the batch in every thread and shard. Batches run in the order of their ids. */
  readonly id: number
  readonly count: number
  /** Depends only on the index, and returns plain data. */
  readonly compute: (index: number) => Result
  /** What a shard may print of a result, if the rest can hold secrets. */
  readonly recordedPartOf?: (result: Result) => Result
  /** A natural number that is the same for items that share cached work. Threads prefer items of different groups. */
  readonly groupOf?: (index: number) => number
  /** Returns true for a result that ends the batch early. */
  readonly isLast?: (result: Result) => boolean
  /** The caller may stop reading at a result that `isLast` does not recognise, so items computed far ahead may be wasted. */
  readonly mayBeAbandoned?: boolean
  /** Returns true for a recorded result of an earlier release whose item had another meaning, so that the batch is computed again. */
  readonly isOutdated?: (result: Result) => boolean
  /** Every result counts by itself, so those that shards have computed beyond a gap are kept. */
  readonly allowsGaps?: boolean
  /** Set if a time budget may end the batch early: how many such batches, including this one, share the remaining time. */
  readonly timeShares?: number
}

/**
 * Independent work that follows from the results of a batch. Only the main thread has all of those results, so no other thread could list
 * this work. Each task is therefore plain data, which can be sent to a worker. Shards get no tasks.
 */
export interface TaskList<Task, Result> {
  /** The id of that batch. */
  readonly batch: number
  readonly tasks: readonly Task[]
  /** Depends only on the task, and returns plain data. */
  readonly perform: (task: Task) => Result
  /** Called once for each task, in any order. */
  readonly onResult: (task: Task, result: Result) => void
}

/** How a worker gets the `perform` of the lists that follow a batch. */
export type TaskPerformerFor<Task, Result> = (batch: number) => TaskList<Task, Result>['perform']

export interface Executor {
  /** The results with their indexes, in ascending order. A shard, a worker thread or a time budget leaves some out. */
  readonly results: <Result>(batch: Batch<Result>) => Iterable<readonly [number, Result]>
  /** Performs the tasks with the help of the workers that are in `serveTasks`. */
  readonly shareTasks?: <Task, Result>(list: TaskList<Task, Result>) => void
  /** A worker calls it after its last batch. It does not return. */
  readonly serveTasks?: <Task, Result>(performerFor: TaskPerformerFor<Task, Result>) => never
  /** Says that slow batches will follow, so that a worker can start while this thread still prepares them. */
  readonly expectSlowWork?: () => void
  /** True if no result of the batch is needed any more, so it need not be prepared. */
  readonly isDone?: (id: number) => boolean
  /** True once the whole time budget is used, so that an item which is itself a search can end early. */
  readonly isOutOfTime?: () => boolean
  /** Runs a step that belongs to no batch. Undefined if the time budget interrupted it. */
  readonly interruptibly?: <Result>(work: () => Result) => Result | undefined
  /**
   * A Check is a test that is simulated in many runs. With at least this many Checks, each Check is one item of a batch; with fewer,
   * each run is.
   */
  readonly wholeChecksFrom?: number
}

/**
 * `checks` runs whole Checks. The runs of the nth Check are the batch `firstSearch + n`, and the values of its `spec.vary` are
 * `firstLimit + n`. `--search-values` uses `firstChart + n` for the nth chart. The large numbers only keep these ranges apart.
 */
export const BATCH_IDS = { applications: 0, checks: 1, firstSearch: 2, firstLimit: 24_576, firstChart: 32_768 } as const

/** Computes everything on the calling thread. */
export const IN_ORDER: Executor = {
  *results({ count, compute, isLast }) {
    for (let index = 0; index < count; index++) {
      const result = compute(index)
      yield [index, result]
      if (isLast?.(result)) return
    }
  },
}

/** Ends the search at one value when the time budget does, which leaves that value undecided unless its required runs are done. */
export const inOrderUntil = (isOutOfTime: () => boolean, onCut?: () => void): Executor => ({
  *results(batch) {
    for (const result of IN_ORDER.results(batch)) {
      yield result
      const [index] = result
      if (index + 1 < batch.count && isOutOfTime()) return onCut?.()
    }
  },
})

/** Undefined if the time budget ended before `work` did. */
export const inTime = <Result>(executor: Executor | undefined, work: () => Result): Result | undefined =>
  executor?.interruptibly ? executor.interruptibly(work) : work()

export function performTasks<Task, Result>(executor: Executor | undefined, list: TaskList<Task, Result>): void {
  if (executor?.shareTasks) executor.shareTasks(list)
  else for (const task of list.tasks) list.onResult(task, list.perform(task))
}

/** Like `items.map(compute)`. */
export function mapWith<Item, Result>(
  executor: Executor,
  id: number,
  items: readonly Item[],
  compute: (item: Item, index: number) => Result,
): readonly Result[] {
  const batch = {
    id,
    count: items.length,
    compute: (index: number) => compute(items[index]!, index),
  }
  return Array.from(executor.results(batch), ([, result]) => result)
}
