/**
 * Decides whether the trial of a fix has tested it. A trial is a run of the Check with that fix applied.
 *
 * A trial that passes shows nothing if the fix has taken away the effect of a step, as `replicas: 3` does to a step that scales to 3. Nor
 * does it if the Pods happen not to be on the node that a step drains. So a trial must have the same effects as the original run
 * (`step-effects.ts`).
 *
 * The advice of a Check, the player, `--find-fixes` and `kubefold risks` all ask here.
 */

import type { ObjectChange } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { effectKey, type StepEffect } from './step-effects.ts'

export interface TrialRun {
  /** `unknown`: nothing is violated, but the expectation has not held either. */
  readonly type: 'passed' | 'failed' | 'unknown'
  readonly effects: readonly StepEffect[]
}

export type TrialResult = { readonly type: TrialRun['type'] } | { readonly type: 'untested'; readonly lost: StepEffect }

/** With three nodes, the chance that none of this many seeds puts a Pod on the drained node is below one in a hundred. */
const MAX_SEEDS = 12

const isDisruption = ({ type }: StepEffect): boolean => type === 'disrupts'

const startsPods = ({ type }: StepEffect): boolean => type === 'rolls out' || type === 'scales up'

/**
 * Whether the change is meant to remove this effect. A fix that leaves `spec.replicas` to an autoscaler does so
 * precisely to keep an apply from scaling the workload down.
 */
const isMeantToEnd = ({ type, object }: StepEffect, change: ObjectChange): boolean =>
  type === 'scales down' &&
  change.type === 'set' &&
  change.value === undefined &&
  change.path.join('.') === 'spec.replicas' &&
  titleOf(change.target) === object

/**
 * Selects the effects of the original run that the trial of a fix must have too.
 *
 * A drained node also runs Pods that have no part in the failure, and the trial need not hit those. So `suspects` has
 * lists of workloads, the most relevant first. Only the disruptions of the first list that has any are required. If no
 * list has any, all are.
 * @param before The effects of the run without the fix.
 * @param corrected The titles of the objects that the fix changes only in the manifests of steps.
 */
export function requiredEffects(
  before: readonly StepEffect[],
  changes: readonly ObjectChange[],
  suspects: readonly (readonly string[])[],
  corrected: readonly string[] = [],
): readonly StepEffect[] {
  const disruptions = before.filter(isDisruption)
  const ofSuspects = suspects
    .map((workloads) => disruptions.filter(({ object }) => workloads.includes(object)))
    .find(({ length }) => length > 0)
  const writes = before.filter((one) => !isDisruption(one) && !changes.some((change) => isMeantToEnd(one, change)))
  // Suppose that a step applies both a new release and a wrong ConfigMap. Once the fix has corrected that ConfigMap, the step may no
  // longer change it, so that effect is not required. The release must still happen.
  const isDispensable = ({ type, object, step }: StepEffect): boolean =>
    type === 'changes' && corrected.includes(object) && writes.some((other) => other.step === step && startsPods(other))
  return [...writes.filter((one) => !isDispensable(one)), ...(ofSuspects ?? disruptions)]
}

/** The required effects that this run did not have. */
function missingEffectsIn({ effects }: TrialRun, required: readonly StepEffect[]): readonly StepEffect[] {
  // A rollout or a new number of replicas is a change too.
  const kept = new Set(effects.flatMap((effect) => [effectKey(effect), effectKey({ ...effect, type: 'changes' })]))
  return required.filter((effect) => !kept.has(effectKey(effect)))
}

/**
 * Runs the trial of a fix, and returns `untested` if it passes without one of the required effects.
 *
 * Only a disruption depends on where the scheduler has put the Pods. So if nothing else is missing, further seeds are
 * tried until each disruption has occurred in a run that passes.
 * @param runWith Makes the run with the fix. Its argument is added to the seed.
 */
export function fairTrial(required: () => readonly StepEffect[], runWith: (offset: number) => TrialRun): TrialResult {
  const first = runWith(0)
  if (first.type === 'failed') return { type: 'failed' }
  let missing = missingEffectsIn(first, required())
  if (first.type === 'unknown' && missing.every(isDisruption)) return { type: 'unknown' }
  const mayOccurWithOtherSeed = (): boolean => missing.length > 0 && missing.every(isDisruption)
  for (let offset = 1; offset < MAX_SEEDS && mayOccurWithOtherSeed(); offset++) {
    const run = runWith(offset)
    const stillMissing = missingEffectsIn(run, missing)
    const hasNewDisruption = stillMissing.length < missing.length
    if (run.type === 'failed' && hasNewDisruption) return { type: 'failed' }
    if (run.type === 'passed') missing = stillMissing
  }
  return missing[0] ? { type: 'untested', lost: missing[0] } : { type: 'passed' }
}

/** Completes "With the fix, …". */
export function lostEffectText({ type, object, step, fault }: StepEffect): string {
  if (step === undefined) return `${fault ? `the ${fault} no longer hits` : 'no step hits'} a Pod of ${object}`
  return `step ${step} no longer ${type} ${type === 'creates' || type === 'deletes' ? 'any ' : ''}${object}`
}
