/**
 * Repeats a failed run without any fix, to learn two things with which the trial of a fix is compared. That trial is the same run with
 * the fix applied.
 *
 * The first is what the steps did, such as that a drain hit a Pod of `web`, because the trial must do the same (`fair-trial.ts`). The
 * second is which other expectations break too, because the fix is not to blame for those.
 */

import { lazy } from '../../../std/cache.ts'
import { changedManifestOf, type ObjectChange } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'
import { workloadOfObject } from '../run/pod-workload.ts'
import { runOnce } from '../run/run.ts'
import { requiredEffects } from './fair-trial.ts'
import { type StepEffect, watchEffects } from './step-effects.ts'

type RunInputs = Pick<CheckRun, 'check' | 'initial' | 'injected'>

interface OriginalRun {
  readonly effects: readonly StepEffect[]
  /** The workloads that the violated expectations speak of. */
  readonly involved: readonly string[]
  readonly broken: readonly Expectation[]
}

const hasStepsLeft = ({ schedule, wait, active, queue }: CheckRun): boolean =>
  schedule.some((item) => 'step' in item) || wait !== undefined || active !== undefined || queue.length > 0

/** Makes the run again. It goes on after a violation, because a fix must not disable a later step either. */
export function repeatRun({ check, initial, injected }: RunInputs): OriginalRun {
  const hasNothingToLearn = check.steps.length === 0 && injected.length === 0 && check.expect.length === 1
  if (hasNothingToLearn) return { effects: [], involved: [], broken: [] }
  const watch = watchEffects()
  const involved: string[] = []
  const broken: Expectation[] = []
  let runAfterViolation: CheckRun | undefined
  runOnce(check, initial, injected, {
    ...watch,
    onViolationAndGoOn({ monitor }, run) {
      runAfterViolation = run
      broken.push(monitor.expectation)
      const objects = conditionsOf(monitor.expectation).flatMap(({ involvedObjects }) => involvedObjects(initial))
      involved.push(...objects.map((object) => workloadOfObject(initial.world, object)))
    },
    onObserved() {
      const areAllBroken = broken.length + (check.alreadyBroken?.length ?? 0) >= check.expect.length
      if (runAfterViolation && areAllBroken && !hasStepsLeft(runAfterViolation)) runAfterViolation.isStopped = true
    },
  })
  return { effects: watch.effects(), involved, broken }
}

export type EffectsToKeep = (changes: readonly ObjectChange[]) => readonly StepEffect[]

/**
 * Returns a function that gives the effects which the trial of some changes must have. The run is repeated once, when
 * that function is first called.
 */
export function effectsToKeepOf(
  run: RunInputs,
  deployed: readonly Manifest[],
  original = lazy(() => repeatRun(run)),
): EffectsToKeep {
  return (changes) => {
    const { effects, involved } = original()
    const changed = changes.map(changedManifestOf)
    const inSteps = changed.filter((manifest) => !deployed.includes(manifest))
    return requiredEffects(effects, changes, [involved, changed.map(titleOf)], inSteps.map(titleOf))
  }
}
