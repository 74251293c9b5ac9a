/**
 * Runs experiments again with changed manifests, for the trials of fixes. Each run is described as plain data, so that another thread
 * can make it. That thread has planned the same experiments from the same input, so an index is enough to name one.
 */

import { getOrCompute } from '../../../std/cache.ts'
import { distinctBy } from '../../../std/lists.ts'
import { type GeneratedCheckOptions, type PrepareCheck, preparerFor } from '../../checks/generated-checks.ts'
import { withChanges } from '../../fixes/patch/with-changes.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import { type Executor, inTime, performTasks } from '../../model/executor.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { observePlanned, type PlannedExperiment } from '../run/outcome.ts'
import { changeFromPlain, measuredIn, type PlainChange, plainChange } from './evidence.ts'
import type { Measured } from './judge.ts'

export interface TrialRunOptions extends GeneratedCheckOptions {
  readonly executor?: Executor | undefined
  /** The id of the executor's `Batch` that has these experiments. It tells a worker which application a task belongs to. */
  readonly batch?: number
}

export interface TrialRunRequest {
  readonly planned: PlannedExperiment
  readonly changes: readonly ObjectChange[]
  /** It is added to `--seed`. If a drain has missed the Pods that a fix is about, the trial is repeated with 1, 2 and so on to place them elsewhere. */
  readonly seedOffset: number
}

/** A `TrialRunRequest` as plain data. */
export interface TrialRunTask {
  readonly experiment: number
  readonly changes: readonly PlainChange[]
  readonly seedOffset: number
}

/** Gives undefined if there is no time left. */
export type PerformTrialRun = (task: TrialRunTask) => Measured | undefined

/**
 * Before a run, the changed manifests must be installed in a simulated cluster, which is slow. Callers send the runs with the same changes
 * one after another, so these clusters are kept until a task with other changes arrives.
 */
export function trialRunPerformer(
  options: TrialRunOptions,
  experiments: readonly PlannedExperiment[],
): PerformTrialRun {
  const preparers = new Map<readonly Manifest[], Map<number, PrepareCheck>>()
  let latestChanges: string | undefined
  return ({ experiment, changes, seedOffset }) => {
    if (options.executor?.isOutOfTime?.()) return undefined
    const changesText = JSON.stringify(changes)
    if (changesText !== latestChanges) preparers.clear()
    latestChanges = changesText
    const planned = experiments[experiment]!
    const bySeedOffset = getOrCompute(preparers, planned.manifests, () => new Map())
    const prepare = getOrCompute(bySeedOffset, seedOffset, () => {
      const edits = changes.map((change) => changeFromPlain(change, options.inputs.manifests))
      return preparerFor({ ...options, seed: options.seed + seedOffset }, withChanges(planned.manifests, edits))
    })
    return measuredIn(observePlanned({ ...planned, prepare }))
  }
}

/** Returns a result for each request. It is undefined if there was no time left for that run. */
export type RunTrials = (requests: readonly TrialRunRequest[]) => readonly (Measured | undefined)[]

/**
 * Remembers every result, because the same run is often requested twice. For example, one drain may harm both `web` and `db`, and the
 * trials of their two fixes then need the same drain with the same changes.
 */
export function trialRunner(
  options: TrialRunOptions,
  experiments: readonly PlannedExperiment[],
  onRun: () => void,
): RunTrials {
  const { executor, inputs, batch = 0 } = options
  const perform = trialRunPerformer(options, experiments)
  const results = new Map<string, Measured>()
  const keyOf = (task: TrialRunTask): string => JSON.stringify(task)
  const taskOf = ({ planned, changes, seedOffset }: TrialRunRequest): TrialRunTask => ({
    experiment: experiments.indexOf(planned),
    changes: changes.map((change) => plainChange(change, inputs.manifests)),
    seedOffset,
  })
  const onResult = (task: TrialRunTask, measured: Measured | undefined): void => {
    if (!measured) return
    results.set(keyOf(task), measured)
    onRun()
  }
  return (requests) => {
    const requested = requests.map(taskOf)
    const tasks = distinctBy(requested, keyOf).filter((task) => !results.has(keyOf(task)))
    inTime(executor, () => performTasks(executor, { batch, tasks, perform, onResult }))
    return requested.map((task) => results.get(keyOf(task)))
  }
}
