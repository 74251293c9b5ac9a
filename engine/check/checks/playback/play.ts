/** Plays one plan of a Check, and answers what a reader of the player can ask about that run. */

import type { ReplayRecording } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { type Fault, injectionFacts, parametersFrom, targetsOf } from '../../../search/faults/catalogue.ts'
import { hasDuration } from '../../../search/faults/kinds.ts'
import { lazy } from '../../../std/cache.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { changedManifestOf } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { RecordedRun } from '../../model/runs/recorded-run.ts'
import type { CheckSource, RunPlan } from '../../model/runs/run-plan.ts'
import { maskResult } from '../../report/mask/mask-results.ts'
import type { Advised } from '../advice/advise.ts'
import { retargetedSteps } from '../advice/replay.ts'
import { withTriedCure } from '../advice/tried-cure.ts'
import { adviseOnRun } from '../adviser.ts'
import type { CheckRun } from '../run/check-run.ts'
import { snapshotOf } from '../run/monitors.ts'
import { replayRecordingOf } from '../run/run.ts'
import { podsAtViolation } from '../verdicts/counterexample.ts'
import { locatedCause } from '../verdicts/located-violations.ts'
import { type DeployedSource, deploySource } from './deployed-source.ts'
import { type Evaluation, evaluateInFrames } from './evaluate.ts'
import { fixedSource } from './fixed-source.ts'
import { planIndexOf, stepsOfPlan } from './record/plan-steps.ts'
import { type PlanRecording, recordPlan } from './record/record-plan.ts'
import type { SourceHost, Unplayable } from './source.ts'

/** Secrets are masked in `run` and by `evaluate`, but not in a world or a recording. */
export interface Playback {
  /** Reading it tries the cures, which takes further runs. */
  readonly run: RecordedRun
  /** The same run, whose cure has not been tried. */
  readonly untried: RecordedRun
  /** The faults of `spec.faults` that would hit something in a frame. */
  readonly faultsAt: (frame: number) => readonly PossibleFault[]
  readonly worldAt: (frame: number) => World
  /** Replays the run up to the end of the instant of a frame. */
  readonly recordingAt: (frame: number) => ReplayRecording
  readonly evaluate: (expression: string) => Evaluation
  /** The files with the tried cure, and the same plan for them. */
  readonly fixed: () => { readonly source: CheckSource; readonly plan: RunPlan } | undefined
}

function tryCures(
  { check, inputs, options, manifests }: DeployedSource,
  { run, cause, spread, brokenEarlier }: PlanRecording,
): Advised | undefined {
  if (!run.violation || !cause) return undefined
  return adviseOnRun(check, inputs, options, {
    cause: { root: locatedCause(cause, run.violation.snapshot.world, manifests), spread },
    failure: { seed: options.seed, run: { ...run, check: { ...run.check, alreadyBroken: brokenEarlier } } },
    counterexample: { pods: podsAtViolation(run) },
    finalWorld: run.world,
  })
}

function planFor(
  from: DeployedSource,
  to: DeployedSource,
  plan: RunPlan,
  changedWorkloads: readonly string[],
): RunPlan {
  const targetsIn = (faults: RunPlan['faults']): ReadonlyMap<number | undefined, string> => {
    const steps = retargetedSteps(from, to, stepsOfPlan({ ...plan, faults }), changedWorkloads)
    return new Map(steps.flatMap((step) => ('fault' in step ? [[planIndexOf(step), step.target]] : [])))
  }
  const targets = targetsIn(plan.faults)
  // A fault that is switched off gets the target that it would have if it were on.
  const faults = plan.faults.map((fault, index) => ({
    ...fault,
    target: targets.get(index) ?? targetsIn(plan.faults.with(index, { ...fault, isOff: false })).get(index)!,
  }))
  return { ...plan, faults }
}

const runUntil = (run: CheckRun, world: World): CheckRun => ({
  ...run,
  world,
  actions: run.actions.filter(({ factCount }) => factCount < world.factCount),
  trafficPeriod: run.trafficPeriod && { from: run.trafficPeriod.from, until: world.now },
})

export function playPlan(source: CheckSource, plan: RunPlan, host: SourceHost = {}): Playback | Unplayable {
  const deployed = deploySource(source, plan, host)
  if ('findings' in deployed) return deployed
  const { secrets } = deployed.options
  const recording = recordPlan(deployed, plan)
  const { run, recorded, worldAt } = recording
  const advised = lazy(() => ({ cures: tryCures(deployed, recording) }))
  const shown = lazy(() => maskResult(withTriedCure(recorded, advised().cures, deployed.manifests), secrets))
  const snapshots = (): readonly Snapshot[] =>
    recorded.frames.times.map((_at, frame) => snapshotOf(runUntil(run, worldAt(frame))))
  return {
    get run() {
      return shown()
    },
    untried: maskResult(recorded, secrets),
    faultsAt: (frame) => faultsIn(worldAt(frame), deployed),
    worldAt,
    recordingAt: (frame) => replayRecordingOf(runUntil(run, worldAt(frame))),
    evaluate: (expression) => evaluateInFrames(expression, snapshots, secrets),
    fixed() {
      if (!shown().cure?.isTried) return undefined
      const cure = advised().cures!.remedies.flatMap(({ changes }) => changes)
      const fixed = fixedSource(source, deployed, cure)
      const cured = fixed && deploySource(fixed, plan, host)
      if (!cured || 'findings' in cured) return undefined
      return { source: fixed, plan: planFor(deployed, cured, plan, cure.map(changedManifestOf).map(titleOf)) }
    },
  }
}

/** The same plan for other manifests, whose Pods have other names and nodes. It stays as it is if either source cannot be played. */
export function retargetPlan(from: CheckSource, plan: RunPlan, to: CheckSource, host: SourceHost = {}): RunPlan {
  const before = deploySource(from, plan, host)
  const after = deploySource(to, plan, host)
  if ('findings' in before || 'findings' in after) return plan
  const changed = before.inputs.manifests.filter(
    ({ object }) => !after.inputs.manifests.some((other) => jsonEquals(other.object, object)),
  )
  return planFor(before, after, plan, changed.map(titleOf))
}

/** A kind of fault with the longest duration that the Check permits. */
export type PossibleFault = Omit<Fault, 'target'> & { readonly targets: readonly string[] }

function faultsIn(world: World, { check: { faults: budget } }: DeployedSource): readonly PossibleFault[] {
  if (!budget) return []
  return budget.kinds.flatMap((fault) => {
    const settings = { fault, duration: hasDuration(fault) ? budget.maxDuration : 0, ...parametersFrom(fault, budget) }
    const targets = targetsOf(world, fault).filter(
      (target) => injectionFacts(world, { ...settings, target }).length > 0,
    )
    return targets.length > 0 ? { ...settings, targets } : []
  })
}
