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
  /** Tells apart the writes of one step that have the same verb and object. The first such write is 1, the second is 2, and so on. */
  readonly occurrence: number
}

/**
 * Which fault a run injects, and at which moment, as plain JSON. `step` is the name of a step of the Exploration, or `(start)` for the time
 * in which the process starts.
 */
export type FaultPoint = { readonly fault: ClientFaultKind; readonly step: string } & (
  | NamedWrite
  /** `ControllerCrash` and `WatchDrop`: the fault lasts from the start of `step` to the end of this step. */
  | { readonly untilStep: string }
  /** `WatchDelay` and `WatchDrop`: the events of this resource are late, or are replaced by a new list. */
  | { readonly resource: string }
  /** `StaleControllerRestart`: after `step`, the process lists the state from the start of this step, or from after its first write. */
  | { readonly cacheStep: string; readonly cacheFrom: 'start' | 'first write' }
)

/**
 * The kind of damage that a failure causes. The values are in order from the worst to the mildest. `deletion` means that the controller
 * deleted an object more often than in the runs without faults, and `crash` that the process exited. `missing-object` and `leftover` mean
 * that an object is missing or extra. `wrong-status` means that an object's `status` differs, and `wrong-state` covers any other problem.
 */
export type Harm = 'deletion' | 'crash' | 'missing-object' | 'wrong-state' | 'leftover' | 'wrong-status'

/** One failure that `exploreProcess` has found. */
export interface ProcessFailure {
  /** Which fault was injected, and at which moment. It is absent if the run without faults fails. */
  readonly point?: FaultPoint
  /** If the run tried several faults, the ones that came before `point`. Any of them, or their combination, may be the cause. */
  readonly earlierPoints?: readonly FaultPoint[]
  /** Whether the fault had been injected when the run failed. */
  readonly hasFired: boolean
  /** The step in which the run failed. */
  readonly step: string
  /** What is wrong, with one line for each problem. */
  readonly problems: readonly string[]
  /** The kinds of object and the fields that are wrong. Failures with different causes may have the same symptom. */
  readonly symptom: string
  /**
   * An identifier that is the same for failures that probably come from the same bug. This field and `harm` are absent only if the failure
   * was read from a file that `kubefold explore --shard` saved with a format version below 8.
   */
  readonly cause?: string
  /** The kind of damage that the failure causes. */
  readonly harm?: Harm
  /** The number of runs that tried this fault at this moment, including the repetitions. */
  readonly attempts: number
  /** The number of those runs that failed in this way. */
  readonly occurrences: number
  /** What happened in the run, with one line for each event. */
  readonly timeline: readonly string[]
  /** Excerpts from the output of the process: the lines around the fault, the first lines of a crash, and the last lines. */
  readonly log: readonly string[]
  /** The file with the whole output, if there was any. */
  readonly logFile?: string
}

/** What happened at one fault point, which is one fault at one moment of a run. */
export interface PointResult {
  /** Which fault was to be injected, and at which moment. */
  readonly point: FaultPoint
  /**
   * The result. `unconfirmed` means that a run failed, but its repetitions passed or were stopped. `never fired` means that the fault was
   * not injected, for example because the write that it was to hit did not occur. `not tried` means that the `time` ran out before this
   * point had its turn.
   */
  readonly outcome: 'passed' | 'failed' | 'unconfirmed' | 'never fired' | 'not tried'
  /** If the run failed, the `symptom` of that `ProcessFailure`. */
  readonly symptom?: string
  /** If the run failed, the `cause` of that `ProcessFailure`. */
  readonly cause?: string
  /** True if this point passed, but was tried only in a run that had other faults too. Those faults may have hidden its effect. */
  readonly onlyInSharedRun?: boolean
  /** The real time that the first run with this fault took. */
  readonly seconds: number
}

/** What `exploreProcess` returns. */
export interface ProcessReport {
  /**
   * True if no failure was confirmed and `inconclusive` is empty. A failure is confirmed if it occurs again when kubefold repeats the run.
   */
  readonly ok: boolean
  /** The number of runs, including the runs without faults and the repetitions of failed runs. */
  readonly runs: number
  /** The real time that the search took. */
  readonly seconds: number
  /** The result for each fault point, which is one fault at one moment, such as a crash after a particular write. */
  readonly points: readonly PointResult[]
  /** One failure for each cause, with the worst first. */
  readonly failures: readonly ProcessFailure[]
  /**
   * Failures that did not occur again when kubefold repeated the run. If the `attempts` of such a failure is 1, the search was stopped
   * before its run could be repeated.
   */
  readonly unconfirmed: readonly ProcessFailure[]
  /** The reasons why the search could not reach a verdict, such as an expectation that no run tested. */
  readonly inconclusive: readonly string[]
  /** The objects and fields that are not compared, because they differ even between the runs without faults. */
  readonly masks: readonly string[]
  /**
   * Remarks that are not failures. For example, a note says so if the operator ran a command in a Pod, and kubefold has no model of that
   * command.
   */
  readonly notes: readonly string[]
  /** The report as the command prints it. */
  readonly text: string
}

/** The options of `exploreProcess`. */
export interface ExploreProcessOptions {
  /**
   * The number of runs at a time. By default, kubefold adjusts the number to how busy the machine is, up to 16.
   * @example jobs: 4
   */
  readonly jobs?: number | undefined
  /**
   * A limit on the real time of the search, including the time for repeating failed runs. When the time is up, the runs in progress are
   * stopped.
   * @example time: '10m'
   */
  readonly time?: Duration | undefined
  /**
   * Injects only this fault at this moment, instead of searching. Pass the `point` of a failure in an earlier report.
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
