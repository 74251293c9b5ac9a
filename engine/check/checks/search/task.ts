/**
 * The input of the search for a failing run of a Check: the Check, its limits, and the callbacks for progress. The
 * search repeats the run of the Check with other seeds and with generated faults.
 */
import type { World } from '../../../cluster/world.ts'
import type { Executor } from '../../model/executor.ts'
import type { CheckFile } from '../file/check-file.ts'
import type { CheckRun, InitialState } from '../run/check-run.ts'
import type { Checkpoints } from '../run/checkpoints.ts'
import type { SearchEvent } from './progress.ts'

/** How the runs with faults are spread over threads or shards, and when they stop. */
export interface Scheduling {
  readonly executor?: Executor
  /** Identifies this batch of runs to the executor. */
  readonly id?: number
  /** How many searches, including this one, share the rest of the time budget. */
  readonly timeShares?: number
  /** Ends the search after this many runs. Unlike a lower `runs`, it does not change which runs these are. */
  readonly stopAfter?: number | undefined
  /** The first failing run ends the search as it is: it is not shrunk, and no further run judges the other expectations. */
  readonly endsAtFirstFailure?: boolean
  /** A random search makes no further runs once it has tried the required faults. */
  readonly endsAfterRequiredFaults?: boolean
  /**
   * True makes the search exhaustive, whatever `faults.search` says. False and undefined leave the choice to that
   * field.
   */
  readonly isExhaustive?: boolean | undefined
  /** An exhaustive search runs every case, even equivalent ones. Tests and benchmarks compare with that. */
  readonly isUnreduced?: boolean | undefined
  /** Gets the size of an exhaustive search before it begins. */
  readonly onNotice?: ((text: string) => void) | undefined
}

/** What a caller passes to `search`. */
export interface SearchTask extends Scheduling {
  readonly check: CheckFile
  /** Undefined if the manifests do not become ready with this seed. */
  readonly initialState: (seed: number) => InitialState | undefined
  /**
   * The maximum number of runs. If undefined, the search chooses a number that covers the required faults: each kind of
   * fault on each distinct target, all of which must be tried before an expectation can hold.
   */
  readonly runs: number | undefined
  readonly seed: number
  /** Every seed gives the same initial state. */
  readonly hasOneSeed?: boolean
  /** Records the time series of the first run that passes. */
  readonly recordsSeries?: boolean
  readonly onRun?: (done: number, planned: number) => void
  readonly onSearchEvent?: ((event: SearchEvent) => void) | undefined
  /** Gets each run that this thread makes. */
  readonly onFinishedRun?: ((run: CheckRun) => void) | undefined
  /** Called when the call graph changes in the first run, which every thread and shard makes. */
  readonly onCallGraph?: ((world: World) => void) | undefined
  /** Gets the state at the start of the first run, and after each API write in it. */
  readonly onFirstRunState?: ((world: World) => void) | undefined
}

/** A search in progress: the caller's task, and the checkpoints that `search` adds to it. */
export interface CheckSearch extends SearchTask {
  /**
   * Returns the saved states from which a run can resume. `beginning` is a key made of the seed and the start-up times,
   * because runs that share those are equal until their first generated fault.
   */
  readonly checkpointsOf: (beginning: string) => Checkpoints<CheckRun>
}

export const isExhaustiveSearch = (task: SearchTask): boolean =>
  task.check.faults !== undefined && (task.isExhaustive || task.check.faults.search === 'exhaustive')
