/**
 * What one run of an Exploration records. Real times are from `performance.now()`.
 *
 * A fault point fires when it is injected. A shared run injects the points of several steps, one after another.
 */

import type { World } from '../../../engine/cluster/world.ts'
import type { Snapshot } from '../../../engine/conditions/functions/objects.ts'
import type { Store } from '../../../engine/etcd/store.ts'
import type { Deletion } from '../../../engine/library/explore/end-state.ts'
import type { ObservedWrite, Problem } from '../../../engine/library/explore/writes.ts'
import type { FaultPoint, NamedWrite } from '../../../engine/library/process-types.ts'
import type { TimelineEntry } from '../../../engine/search/timeline.ts'
import type { LogLine, Prepared, Session } from './session.ts'

/** The name of the step in which the process starts. */
export const START = '(start)'

/** A write that changed an object. Its `at` is a real time. */
export interface ProcessWrite extends ObservedWrite {
  readonly name: Omit<NamedWrite, 'occurrence'>
  readonly canConflict: boolean
}

/** A condition in the status of an object that the process has written with the status True. */
export interface RaisedCondition {
  readonly resource: string
  readonly key: string
  readonly type: string
}

export interface StepRecord {
  readonly name: string
  readonly start: World
  afterFirstWrite?: World
  /** Once the cluster and the process have become quiet. */
  end?: World
  readonly writes: ProcessWrite[]
  /** The resources whose objects changed. */
  readonly changed: Set<string>
  /** The objects that the process deleted. */
  deletions: readonly Deletion[]
  /** The store when the step first saw each start of a container. */
  containerStarts?: Map<string, Store>
  raisedConditions?: Map<string, RaisedCondition>
  /** An object changed while a fault kept the process from seeing it. */
  hasMissedEvents?: boolean
}

/** One start of the process. */
export interface Incarnation {
  readonly startedAt: number
  firstRequestAt?: number
  isReady: boolean
  /** The count of delayed retries in its metrics when the step began. */
  retries: number
  /** The watches that a fault has ended, and that it has not opened again. */
  expiredWatches?: { readonly at: number; readonly resources: string[] }
}

export interface RunRecord {
  /** In a shared run, the latest one. */
  point: FaultPoint | undefined
  /** The points of a shared run that fired before `point`. */
  readonly earlierPoints: FaultPoint[]
  readonly steps: StepRecord[]
  /** Its times are real. */
  readonly timeline: TimelineEntry[]
  readonly problems: Problem[]
  readonly notes: Set<string>
  /** The resources that the process watches: at any time, and before the first step. */
  readonly watched: Set<string>
  watchedAtStart: readonly string[]
  readonly startedAt: number
  firedAt?: number
  /** The latest StaleControllerRestart was only a restart, because the process made only consistent reads. */
  hadNoStaleRead?: boolean | undefined
  logFile?: string | undefined
  /** The output of the latest start of the process that ended by itself. */
  exitLog?: readonly LogLine[] | undefined
}

export interface ActiveRun extends RunRecord {
  readonly prepared: Prepared
  readonly session: Session
  stepStarts?: Snapshot['stepStarts']
  /** The leader election locks that the process uses, each once. */
  readonly locks: Map<string, readonly [resource: string, key: string]>
  process: Incarnation
  /** When the last of `earlierPoints` fired. */
  earlierFiredAt?: number
  /** How often the process has exited by itself. */
  exits: number
  /** Ends a fault that lasts. The state is not judged while there is one. */
  endFault: (() => Promise<void> | void) | undefined
  /** A fault keeps the process from being restarted. */
  isKeptDown: boolean
  /** The latest request of the process, or change that it could react to. */
  lastActivity: number
}

export const currentStep = ({ steps }: RunRecord): StepRecord => steps.at(-1)!

export const note = ({ timeline }: RunRecord, actor: string, text: string): void =>
  void timeline.push({ at: performance.now(), actor, text })

export function fire(run: RunRecord, text: string): void {
  run.firedAt ??= performance.now()
  note(run, 'FAULT', text)
}

/** The latest point that has fired. In a shared run, its effects may show while the next one is still waiting. */
export const lastFiredPoint = ({ point, firedAt, earlierPoints }: RunRecord): FaultPoint | undefined =>
  firedAt === undefined ? earlierPoints.at(-1) : point

export function addProblem({ problems }: RunRecord, text: string, symptom = text, harm?: Problem['harm']): void {
  if (!problems.some((problem) => problem.text === text)) problems.push({ text, symptom, ...(harm && { harm }) })
}

export const newIncarnation = (): Incarnation => ({ startedAt: performance.now(), isReady: false, retries: 0 })
