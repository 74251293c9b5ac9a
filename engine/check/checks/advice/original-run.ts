/** Repeats a run without any fix, to learn which effects of its steps the trial of a fix must keep, and what else breaks. */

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

/** It goes on after a violation, because a fix must not disable a later step either. */
export function repeatRun({ check, initial, injected }: RunInputs): OriginalRun {
  const watch = watchEffects()
  const involved: string[] = []
  const broken: Expectation[] = []
  let violated: CheckRun | undefined
  if (check.steps.length + injected.length === 0 && check.expect.length === 1) return { effects: [], involved, broken }
  runOnce(check, initial, injected, {
    ...watch,
    onViolationAndGoOn({ monitor }, run) {
      violated = run
      broken.push(monitor.expectation)
      const objects = conditionsOf(monitor.expectation).flatMap(({ involvedObjects }) => involvedObjects(initial))
      involved.push(...objects.map((object) => workloadOfObject(initial.world, object)))
    },
    onObserved() {
      if (
        violated &&
        broken.length + (check.alreadyBroken?.length ?? 0) >= check.expect.length &&
        !hasStepsLeft(violated)
      )
        violated.isStopped = true
    },
  })
  return { effects: watch.effects(), involved, broken }
}

export type EffectsToKeep = (changes: readonly ObjectChange[]) => readonly StepEffect[]

/** The run is repeated once, and only when the result is first called. */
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
