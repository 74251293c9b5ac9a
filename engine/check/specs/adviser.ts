/** Connects the advice for a broken Check to its inputs and its cluster. */

import { advanceHistory } from '../../cluster/history.ts'
import type { World } from '../../cluster/world.ts'
import { memoize } from '../../std/cache.ts'
import { type DeployedCluster, isReadyGivenMissingObjects } from '../deploy/cluster/deploy.ts'
import type { ViolationAdvice } from '../findings/checks/violation-advice.ts'
import { titleOf } from '../model/identity.ts'
import { changedManifestOf, type ObjectChange } from '../model/remedy.ts'
import { type AdviceRequest, advise, type ReplayOutcome } from './advice/advise.ts'
import { inputsWithChanges } from './advice/changed-inputs.ts'
import { fairTrial, type TrialRun } from './advice/fair-trial.ts'
import { lastingFaultOf } from './advice/lasting-fault.ts'
import { observedLeads } from './advice/observed-leads.ts'
import { effectsToKeepOf } from './advice/original-run.ts'
import { type ReplaySetting, replayIn, replayOnEachNode } from './advice/replay.ts'
import { type CheckOptions, DEFAULT_ENVIRONMENT } from './check-options.ts'
import type { CheckFile } from './file/check-file.ts'
import { cachedDeployBySeed, initialStateOf } from './initial-state.ts'
import { type LoadedInputs, manifestsInSteps } from './inputs/inputs.ts'
import type { FailedRun } from './search/result.ts'

export interface Adviser {
  readonly advise: (
    cause: AdviceRequest['cause'],
    failure: FailedRun,
    counterexample: AdviceRequest['counterexample'],
    story: AdviceRequest['story'],
    /** The cluster after the time for a recovery. It is needed if `failure` ends at its violation. */
    finalWorld?: () => World,
  ) => ViolationAdvice
  /** The changes with which the run of the last `advise` passes. A `proposal` is tried first. If neither has any, further replays try more remedies. */
  readonly cure: (proposal?: readonly ObjectChange[]) => readonly ObjectChange[] | undefined
}

/** Repeats a failed run with changes to its manifests. */
type Replayer = (failure: FailedRun, changes: readonly ObjectChange[], repeat?: typeof replayIn) => ReplayOutcome

function replayerFor(check: CheckFile, inputs: LoadedInputs, options: CheckOptions): Replayer {
  const { environment = DEFAULT_ENVIRONMENT, manifest, skipsFixTrials } = options
  const effectsToKeep = memoize(effectsToKeepOf)
  const settingOf = (deployed: DeployedCluster, used: LoadedInputs, { seed, run }: FailedRun): ReplaySetting => ({
    seed,
    initial: { ...initialStateOf(deployed), capacityGuesses: run.initial.capacityGuesses },
    manifests: [...used.manifests, ...manifestsInSteps(check, used, manifest.place.file), ...environment.existing],
    locate: () => ({ place: manifest.place }),
  })
  // A cluster that is in use goes on while a change takes effect, and may finish a rollout or a recovery meanwhile.
  const mayPassByWaiting = (failure: FailedRun, { beforeInstall, world }: DeployedCluster): boolean => {
    const start = options.start && advanceHistory(beforeInstall, world.now)
    if (!start) return false
    const unchanged = cachedDeployBySeed(check, inputs, { ...options, start })(failure.seed)
    return replayIn(settingOf(unchanged, inputs, failure), failure.run, []).type !== 'failed'
  }
  return (failure, changes, repeat = replayIn) => {
    const { seed, run } = failure
    const changed = skipsFixTrials ? undefined : inputsWithChanges(check, inputs, manifest.place.file, changes)
    if (!changed) return { type: 'unknown' }
    const deployWith = cachedDeployBySeed(check, changed.inputs, options)
    // A cluster that is in use is the same for every seed, and so is replayed only once.
    const replayOn = memoize((deployed: DeployedCluster): TrialRun => {
      if (!isReadyGivenMissingObjects(deployed)) return { type: 'failed', effects: [] }
      return repeat(settingOf(deployed, changed.inputs, failure), run, changes.map(changedManifestOf).map(titleOf))
    })
    const { type } = fairTrial(
      () => effectsToKeep(run)(changes),
      (offset) => replayOn(deployWith(seed + offset)),
    )
    if (type !== 'passed') return { type }
    return mayPassByWaiting(failure, deployWith(seed)) ? { type: 'unknown' } : { type, stepFiles: changed.stepFiles }
  }
}

export function adviserFor(check: CheckFile, inputs: LoadedInputs, options: CheckOptions): Adviser {
  const { environment = DEFAULT_ENVIRONMENT, manifest } = options
  const replay = replayerFor(check, inputs, options)
  let cure: readonly ObjectChange[] | undefined
  let lastFailure: FailedRun | undefined
  let tryFurther: (() => void) | undefined
  const adviseOn: Adviser['advise'] = (cause, failure, counterexample, story, finalWorld = () => failure.run.world) => {
    lastFailure = failure
    const request: AdviceRequest = {
      cause,
      counterexample,
      story,
      lastingFaultOf: (workload) => lastingFaultOf(finalWorld(), workload),
      manifests: inputs.manifests,
      settings: {
        skipped: options.skippedRemedies,
        hasVersion: environment.config.version !== undefined,
        images: [...(check.images ?? []), ...environment.config.images],
        appliedInSteps: manifestsInSteps(check, inputs, manifest.place.file),
      },
      replay: (changes) => replay(failure, changes),
      onFix(changes) {
        cure = changes
      },
    }
    const further = (): AdviceRequest => ({
      ...request,
      leads: observedLeads(failure.run, inputs.manifests),
      replay: (changes) => replay(failure, changes, replayOnEachNode),
    })
    tryFurther = cause.remedy || cause.spread ? undefined : () => advise(further())
    return advise(request)
  }
  return {
    advise: adviseOn,
    cure(proposal) {
      // A proposal names no remedy, so it might be one that the user has ruled out.
      const isEditable =
        !options.skippedRemedies?.length &&
        proposal?.every((change) => inputs.manifests.includes(changedManifestOf(change)))
      if (proposal && isEditable && lastFailure && replay(lastFailure, proposal, replayOnEachNode).type === 'passed')
        return proposal
      if (!cure) tryFurther?.()
      return cure
    },
  }
}
