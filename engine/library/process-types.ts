/** The public types of `exploreProcess`, which are also the JSON output of `kubefold explore FILE.yaml`. */
import type { ClientFaultKind } from '../search/faults/client-faults.ts'
import type { Duration } from './types.ts'

/** A write of the process, described so that it can be found again in another run. */
export interface NamedWrite {
  /** The verb of the request, such as `create`. */
  readonly verb: string
  /** The resource with its group and subresource, such as `statefulsets.apps` or `pods/status`. */
  readonly resource: string
  /** The object, as `namespace/name`. A final `*` stands for a generated suffix. */
  readonly object: string
  /** Its position, from 1, among the writes of the step that have this verb and change this object. */
  readonly occurrence: number
}

/** Where a run injects its fault. It is plain JSON. The step `(start)` is the start of the process. */
export type FaultPoint = { readonly fault: ClientFaultKind; readonly step: string } & (
  | NamedWrite
  /** `ControllerCrash` and `WatchDrop`: the fault lasts from the start of `step` to the end of this step. */
  | { readonly untilStep: string }
  /** `WatchDelay` and `WatchDrop`: the events of this resource are late, or are replaced by a new list. */
  | { readonly resource: string }
  /** `StaleControllerRestart`: after `step`, the process lists the state from the start of this step, or from after its first write. */
  | { readonly cacheStep: string; readonly cacheFrom: 'start' | 'first write' }
)

/** What a failure does. The values are in order from the worst to the mildest. */
export type Harm = 'deletion' | 'crash' | 'missing-object' | 'wrong-state' | 'leftover' | 'wrong-status'

/** One failure that `exploreProcess` has found. */
export interface ProcessFailure {
  /** Where the fault was injected. It is absent if the run without faults fails. */
  readonly point?: FaultPoint
  /** If the run tried several faults, the ones that came before `point`. Any of them, or their combination, may be the cause. */
  readonly earlierPoints?: readonly FaultPoint[]
  /** Whether the fault had been injected when the run failed. */
  readonly hasFired: boolean
  /** The step in which the run failed. */
  readonly step: string
  /** What is wrong, with one line for each problem. */
  readonly problems: readonly string[]
  /** The kinds and fields that are wrong. Failures with different causes may share it. */
  readonly symptom: string
  /** A text that is equal for failures that are probably the same bug. Like `harm`, it is absent in shards before format 8. */
  readonly cause?: string
  /** What the failure does. */
  readonly harm?: Harm
  /** The number of runs of this point. */
  readonly attempts: number
  /** The number of those runs that failed in this way. */
  readonly occurrences: number
  /** What happened in the run, with one line for each event. */
  readonly timeline: readonly string[]
  /** The output of the process around the fault, at the start of a crash, and at the end. */
  readonly log: readonly string[]
  /** The file with the whole output, if there was any. */
  readonly logFile?: string
}

/** What happened at one fault point. */
export interface PointResult {
  /** Where the fault was to be injected. */
  readonly point: FaultPoint
  /**
   * The result. `unconfirmed` means that a run failed, but its repetitions passed or were stopped. `not tried` means that the time
   * budget had ended.
   */
  readonly outcome: 'passed' | 'failed' | 'unconfirmed' | 'never fired' | 'not tried'
  /** The `symptom` of its failure. */
  readonly symptom?: string
  /** The `cause` of its failure. */
  readonly cause?: string
  /** True if it passed only in a run that had other faults too, which may have hidden its effect. */
  readonly onlyInSharedRun?: boolean
  /** The real time that its first run took. */
  readonly seconds: number
}

/** What `exploreProcess` returns. */
export interface ProcessReport {
  /** True if no failure recurred, and nothing is inconclusive. */
  readonly ok: boolean
  /** The number of runs, with the fault-free ones and the repetitions. */
  readonly runs: number
  /** The real time that the search took. */
  readonly seconds: number
  /** The result for each fault point. */
  readonly points: readonly PointResult[]
  /** One failure for each cause, with the worst first. */
  readonly failures: readonly ProcessFailure[]
  /** Failures that did not recur. One with a single attempt was not repeated, because the search was stopped. */
  readonly unconfirmed: readonly ProcessFailure[]
  /** Why the search proves less than it was asked to, such as an expectation that was never tested. */
  readonly inconclusive: readonly string[]
  /** What differs even between runs without faults, and is therefore not compared. */
  readonly masks: readonly string[]
  /** Further remarks on the search. */
  readonly notes: readonly string[]
  /** The report as the command prints it. */
  readonly text: string
}

/** The options of `exploreProcess`. */
export interface ExploreProcessOptions {
  /**
   * The number of runs at a time. By default, it follows the load of the machine, up to 16.
   * @example jobs: 4
   */
  readonly jobs?: number | undefined
  /**
   * A budget of real time, which includes the repetitions of failures. When it ends, the runs in progress are stopped.
   * @example time: '10m'
   */
  readonly time?: Duration | undefined
  /**
   * Tries only this point, from an earlier report.
   * @example replay: { fault: 'WatchDrop', step: 'create', untilStep: 'delete' }
   */
  readonly replay?: FaultPoint | undefined
  /**
   * For an Exploration that is given as an object, the folder that its paths are relative to. By default, it is the working
   * directory.
   * @example directory: 'test/'
   */
  readonly directory?: string | undefined
}

/** Runs a fault search on a real process. The Exploration is a path, or the contents of such a file. */
export type ExploreProcess = (exploration: string | object, options?: ExploreProcessOptions) => Promise<ProcessReport>
