/**
 * Detects a fix that makes a Check pass only by taking away the effect of one of its steps.
 *
 * Suppose that a step runs `kubectl scale --replicas=3`, and that requests fail while the new Pod starts. With the remedy `replicas: 3`
 * the Check passes, but only because the step no longer does anything. So this notes what the steps did with the original manifests, runs
 * them again with the remedies, and requires the same effects. `checks/advice/fair-trial.ts` makes the comparison.
 */

import { lazy } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import { changedStep } from '../../checks/advice/changed-inputs.ts'
import { fairTrial, lostEffectText, type TrialRun } from '../../checks/advice/fair-trial.ts'
import { type EffectsToKeep, effectsToKeepOf } from '../../checks/advice/original-run.ts'
import { watchEffects } from '../../checks/advice/step-effects.ts'
import { type CheckOptions, environmentOfCheck } from '../../checks/check-options.ts'
import type { CheckFile } from '../../checks/file/check-file.ts'
import { checkWithValues, stepValuesOf } from '../../checks/for-each/values.ts'
import { cachedDeployBySeed, initialStateOf } from '../../checks/initial-state.ts'
import type { LoadedInputs } from '../../checks/inputs/inputs.ts'
import { failureKey } from '../../checks/run/failure.ts'
import { runOnce } from '../../checks/run/run.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import type { RunPlan } from '../../model/runs/run-plan.ts'

/**
 * Says why a pass with these changes proves nothing. Undefined if the steps still have their effects.
 * @param changed The inputs of the Check with the changes made.
 */
type StepTest = (changes: readonly ObjectChange[], changed: LoadedInputs) => string | undefined

interface OriginalRun {
  /** The Check with one value for each `forEach`. */
  readonly check: CheckFile
  readonly effectsToKeep: EffectsToKeep
}

const forEachSubjectsOf = ({ steps }: CheckFile) => unique(steps.flatMap(({ forEach }) => forEach ?? []))

/**
 * Prepares a run of the steps without any remedy. A step with `forEach` gets the value of the counterexample, such as `node-2`, or else its
 * first value. Generated faults are left out, because the search of the whole Check generates them again for every workload.
 */
function originalRunOf(written: CheckFile, options: CheckOptions, plan: RunPlan | undefined): OriginalRun {
  const { seed } = plan ?? options
  const inputs = options.inputsOf(written)
  const deployed = cachedDeployBySeed(written, inputs, options)(seed)
  const values = forEachSubjectsOf(written).flatMap(
    (subject) =>
      stepValuesOf(subject, written, deployed).find(({ title }) => plan?.values?.includes(title) ?? true) ?? [],
  )
  const check = checkWithValues(written, values)
  const run = { check, initial: initialStateOf(deployed), injected: [] }
  return { check, effectsToKeep: effectsToKeepOf(run, inputs.manifests) }
}

/**
 * Returns the test for one Check. The run with the original manifests is made only once, when it is first needed.
 * @param plan The seed and the `forEach` values of the run that broke the Check.
 */
export function stepTestFor(written: CheckFile, given: CheckOptions, plan: RunPlan | undefined): StepTest {
  const options = { ...given, environment: environmentOfCheck(written, given.environment) }
  const { seed } = plan ?? given
  const original = lazy(() => originalRunOf(written, options, plan))
  // A Check that repeats a step for every node or zone hits the Pods wherever they are, so this one run need not hit them.
  const hitsEveryNode = forEachSubjectsOf(written).some((subject) => subject !== 'workload')
  return (changes, changed) => {
    if (written.steps.length === 0) return undefined
    const { check, effectsToKeep } = original()
    const required = effectsToKeep(changes).filter(({ type }) => type !== 'disrupts' || !hitsEveryNode)
    if (required.length === 0) return undefined
    const deployWithSeed = cachedDeployBySeed(written, changed, options)
    const steps = check.steps.map((step) => changedStep(step, changes))
    const runWithRemedies = (seedOffset: number): TrialRun => {
      const watch = watchEffects()
      const run = runOnce({ ...check, steps }, initialStateOf(deployWithSeed(seed + seedOffset)), [], watch)
      return { type: failureKey(run) ? 'failed' : 'passed', effects: watch.effects() }
    }
    const result = fairTrial(() => required, runWithRemedies)
    if (result.type === 'untested') return `some remedies pass only because ${lostEffectText(result.lost)}`
    return result.type === 'passed' ? undefined : 'some remedies pass only with a lucky placement of the Pods'
  }
}
