/** Tests whether a Check that holds with some remedies still does in its steps what it did without them. */

import { lazy } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import { changedStep } from '../../checks/advice/changed-inputs.ts'
import { fairTrial, lostEffectText, type TrialRun } from '../../checks/advice/fair-trial.ts'
import { effectsToKeepOf } from '../../checks/advice/original-run.ts'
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

/** Says why the verdict with these changes is no evidence, if it is none. */
type StepTest = (changes: readonly ObjectChange[], changed: LoadedInputs) => string | undefined

/**
 * The generated faults are left out, because the search of the whole Check generates them again for every workload.
 * @param plan That of the counterexample.
 */
export function stepTestFor(written: CheckFile, given: CheckOptions, plan: RunPlan | undefined): StepTest {
  const options = { ...given, environment: environmentOfCheck(written, given.environment) }
  const { seed } = plan ?? given
  const subjects = unique(written.steps.flatMap(({ forEach }) => forEach ?? []))
  const original = lazy(() => {
    const inputs = given.inputsOf(written)
    const deployed = cachedDeployBySeed(written, inputs, options)(seed)
    const values = subjects.flatMap(
      (one) => stepValuesOf(one, written, deployed).find(({ title }) => plan?.values?.includes(title) ?? true) ?? [],
    )
    const check = checkWithValues(written, values)
    const run = { check, initial: initialStateOf(deployed), injected: [] }
    return { check, effectsToKeep: effectsToKeepOf(run, inputs.manifests) }
  })
  const hitsEveryNode = subjects.some((subject) => subject !== 'workload')
  return (changes, changed) => {
    if (written.steps.length === 0) return undefined
    const { check, effectsToKeep } = original()
    const required = effectsToKeep(changes).filter(({ type }) => type !== 'disrupts' || !hitsEveryNode)
    if (required.length === 0) return undefined
    const deployWith = cachedDeployBySeed(written, changed, options)
    const steps = check.steps.map((step) => changedStep(step, changes))
    const runWith = (offset: number): TrialRun => {
      const watch = watchEffects()
      const run = runOnce({ ...check, steps }, initialStateOf(deployWith(seed + offset)), [], watch)
      return { type: failureKey(run) ? 'failed' : 'passed', effects: watch.effects() }
    }
    const result = fairTrial(() => required, runWith)
    if (result.type === 'untested') return `some remedies pass only because ${lostEffectText(result.lost)}`
    return result.type === 'passed' ? undefined : 'some remedies pass only with a lucky placement of the Pods'
  }
}
