/** The public types of `exploreProcess`, which are also the JSON output of `kubefold explore FILE.yaml`. */
import type { ClientFaultKind } from '../search/faults/client-faults.ts'
import type { Duration } from './types.ts'

/** A write of the process, named so that it can be found in another run. */
export interface NamedWrite {
  readonly verb: string
  /** With its group and subresource: `statefulsets.apps` or `pods/status`. */
  readonly resource: string
  /** `namespace/name`. A final `*` stands for a generated suffix. */
  readonly object: string
  /** From 1, among such writes of the step that change the object. */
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

/** What a failure does, from the worst to the mildest. */
export type Harm = 'deletion' | 'crash' | 'missing-object' | 'wrong-state' | 'leftover' | 'wrong-status'

export interface ProcessFailure {
  /** Absent if the fault-free run fails. */
  readonly point?: FaultPoint
  /** The faults that a shared run had before `point`. Any of them, or their combination, may be the cause. */
  readonly earlierPoints?: readonly FaultPoint[]
  /** Whether the fault had been injected when the run failed. */
  readonly hasFired: boolean
  /** The step in which the run failed. */
  readonly step: string
  readonly problems: readonly string[]
  /** The kinds and fields that are wrong. Failures with different causes may share it. */
  readonly symptom: string
  /** Equal for failures that are probably the same bug. Like `harm`, it is absent in shards before format 8. */
  readonly cause?: string
  readonly harm?: Harm
  /** The number of runs of this point, and of those that failed in this way. */
  readonly attempts: number
  readonly occurrences: number
  readonly timeline: readonly string[]
  /** The output of the process around the fault, at the start of a crash, and at the end. */
  readonly log: readonly string[]
  /** The file with the whole output, if there was any. */
  readonly logFile?: string
}

export interface PointResult {
  readonly point: FaultPoint
  /** `unconfirmed`: a run failed, and its repetitions did not, or were stopped. `not tried`: the time budget had ended. */
  readonly outcome: 'passed' | 'failed' | 'unconfirmed' | 'never fired' | 'not tried'
  readonly symptom?: string
  readonly cause?: string
  /** It passed only in a run that had other faults too, which may have hidden its effect. */
  readonly onlyInSharedRun?: boolean
  /** The real time of its first run. */
  readonly seconds: number
}

export interface ProcessReport {
  /** No failure recurred, and nothing is inconclusive. */
  readonly ok: boolean
  /** The number of runs, with the fault-free ones and the repetitions. */
  readonly runs: number
  readonly seconds: number
  readonly points: readonly PointResult[]
  /** One for each cause, the worst first. */
  readonly failures: readonly ProcessFailure[]
  /** Failures that did not recur. One with a single attempt was not repeated, because the search was stopped. */
  readonly unconfirmed: readonly ProcessFailure[]
  /** Why the search proves less than it was asked to, such as an expectation that was never tested. */
  readonly inconclusive: readonly string[]
  /** What differs between fault-free runs, and is not compared. */
  readonly masks: readonly string[]
  readonly notes: readonly string[]
  /** The report as the command prints it. */
  readonly text: string
}

export interface ExploreProcessOptions {
  /** The number of runs at a time. By default, it follows the load of the machine, up to 16. */
  readonly jobs?: number | undefined
  /** A budget of real time. It includes the repetitions of failures, and ends the runs in progress. */
  readonly time?: Duration | undefined
  /** Tries only this point, from an earlier report. */
  readonly replay?: FaultPoint | undefined
  /** For an Exploration that is given as an object, the folder that its paths are relative to. By default, the working directory. */
  readonly directory?: string | undefined
}

/** Runs a fault search on a real process. The Exploration is a path, or the contents of such a file. */
export type ExploreProcess = (exploration: string | object, options?: ExploreProcessOptions) => Promise<ProcessReport>
