/** Connects the advice for a broken Check to its inputs and its cluster. */

import { advanceHistory } from '../../cluster/history.ts'
import type { World } from '../../cluster/world.ts'
import { lazy, memoize } from '../../std/cache.ts'
import { type DeployedCluster, isReadyGivenMissingObjects } from '../deploy/cluster/deploy.ts'
import { changedManifestOf } from '../model/applications/remedy.ts'
import { titleOf } from '../model/objects/identity.ts'
import type { ProgramCondition, ProgramFact } from '../model/runs/ordinary-program.ts'
import { type AdviceRequest, type Advised, advise } from './advice/advise.ts'
import { inputsWithChanges } from './advice/changed-inputs.ts'
import { fairTrial } from './advice/fair-trial.ts'
import { lastingFaultOf } from './advice/lasting-fault.ts'
import { effectsToKeepOf, repeatRun } from './advice/original-run.ts'
import { type ReplayedRun, type ReplaySetting, replayIn } from './advice/replay.ts'
import { type CheckOptions, DEFAULT_ENVIRONMENT } from './check-options.ts'
import { type CheckDeployment, programsOf, startWithFacts } from './deployed-programs.ts'
import type { CheckFile, Expectation } from './file/check-file.ts'
import { cachedDeployBySeed, initialStateOf } from './initial-state.ts'
import { type LoadedInputs, manifestsInSteps } from './inputs/inputs.ts'
import { withProgramFacts } from './programs/start-with.ts'
import { conditionOfFix } from './programs/uncured-programs.ts'
import type { InitialState } from './run/check-run.ts'
import type { FailedRun } from './search/result.ts'

interface BrokenRun extends Pick<AdviceRequest, 'cause' | 'counterexample'> {
  readonly failure: FailedRun
  /** The cluster after the time for a recovery. */
  readonly finalWorld: World
  /** What the run assumes about the programs. By default, they are plain stand-ins. */
  readonly facts?: readonly ProgramFact[]
}

/** Repeats a failed run with changes to its manifests. */
function replayerFor(
  check: CheckFile,
  inputs: LoadedInputs,
  options: CheckOptions,
  { failure: { seed, run }, facts = [], finalWorld }: BrokenRun,
): AdviceRequest['replay'] {
  const { environment = DEFAULT_ENVIRONMENT, manifest, skipsFixTrials } = options
  const original = lazy(() => repeatRun(run))
  const effectsToKeep = effectsToKeepOf(run, inputs.manifests, original)
  const settingOf = (initial: InitialState, used: LoadedInputs, tried: CheckFile): ReplaySetting => ({
    seed,
    check: tried,
    initial: { ...initial, capacityGuesses: run.initial.capacityGuesses },
    manifests: [...used.manifests, ...manifestsInSteps(tried, used, manifest.place.file), ...environment.existing],
    locate: () => ({ place: manifest.place }),
  })
  // A cluster that is in use goes on while a change takes effect, and may finish a rollout or a recovery meanwhile.
  const mayPassByWaiting = (
    { beforeInstall, world }: DeployedCluster,
    alreadyBroken: readonly Expectation[],
  ): boolean => {
    const start = options.start && advanceHistory(beforeInstall, world.now)
    if (!start) return false
    const unchanged = cachedDeployBySeed(check, inputs, { ...options, start })(seed)
    const initial = withProgramFacts(initialStateOf(unchanged), facts)
    return replayIn(settingOf(initial, inputs, { ...run.check, alreadyBroken }), run, []).type !== 'failed'
  }
  // Such an expectation gets a finding and a fix of its own. A wait does not, and the steps after it would never run.
  const isBrokenAnyway = (other: Expectation): boolean =>
    other !== run.violation!.monitor.expectation && other.path[1] !== 'steps' && original().broken.includes(other)
  return (changes) => {
    const changed = skipsFixTrials ? undefined : inputsWithChanges(run.check, inputs, manifest.place.file, changes)
    if (!changed) return { type: 'unknown' }
    const deployWith = cachedDeployBySeed(check, changed.inputs, options)
    let { alreadyBroken = [] } = run.check
    const changedCheck = (): CheckFile => ({ ...run.check, steps: changed.steps, alreadyBroken })
    const changedWorkloads = changes.map(changedManifestOf).map(titleOf)
    const deploymentOf = (deployed: DeployedCluster): CheckDeployment => ({
      check,
      inputs: changed.inputs,
      options,
      deployed,
    })
    const replayOn = (deployed: DeployedCluster): ReplayedRun => {
      const initial = isReadyGivenMissingObjects(deployed) && startWithFacts(deploymentOf(deployed), facts)
      if (!initial) return { type: 'failed', effects: [] }
      const setting = settingOf(initial, changed.inputs, changedCheck())
      const { violated, ...trial } = replayIn(setting, run, changedWorkloads)
      if (!violated || alreadyBroken.includes(violated) || !isBrokenAnyway(violated)) return trial
      alreadyBroken = [...alreadyBroken, violated]
      return replayOn(deployed)
    }
    // A cluster that is in use is the same for every seed, and so is replayed only once.
    const replayOnce = memoize(replayOn)
    const { type } = fairTrial(
      () => effectsToKeep(changes),
      (offset) => replayOnce(deployWith(seed + offset)),
    )
    if (type !== 'passed') return { type }
    if (mayPassByWaiting(deployWith(seed), alreadyBroken)) return { type: 'unknown' }
    const programCondition = (): ProgramCondition | undefined => {
      const programs = programsOf(deploymentOf(deployWith(seed)), finalWorld)
      return conditionOfFix(programs, { check: changedCheck(), run }, changedWorkloads)
    }
    const { chance } = replayOnce(deployWith(seed))
    const leavesOthers = alreadyBroken.length > 0
    return { type, stepFiles: changed.stepFiles, leavesOthers, programCondition, ...(chance && { chance }) }
  }
}

export function adviseOnRun(check: CheckFile, inputs: LoadedInputs, options: CheckOptions, broken: BrokenRun): Advised {
  const { cause, counterexample, finalWorld } = broken
  const { environment = DEFAULT_ENVIRONMENT, manifest } = options
  return advise({
    cause,
    counterexample,
    lastingFaultOf: (workload) => lastingFaultOf(finalWorld, workload),
    manifests: inputs.manifests,
    settings: {
      skipped: options.skippedRemedies,
      hasVersion: environment.config.version !== undefined,
      images: [...(check.images ?? []), ...environment.config.images],
      appliedInSteps: manifestsInSteps(check, inputs, manifest.place.file),
    },
    replay: replayerFor(check, inputs, options, broken),
  })
}
