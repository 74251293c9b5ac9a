/** Takes the steps of a user's plan, for `verify` and for the cluster faults of `explore`. */
import { injectionFacts, scheduleRecovery, totalDurationOf } from '../../search/faults/catalogue.ts'
import { timedFrom } from '../../search/plan.ts'
import { advance, followPlan, perform, type Run } from '../../search/runner.ts'
import { BOOLEAN, millisOf, NAME, OBJECT, optional, requireFields, requireType } from '../arguments.ts'
import { resolveTrafficStep } from '../traffic/methods.ts'
import type { FaultKind, VerifyStep } from './fault-types.ts'
import { faultText, resolveFaults } from './inject.ts'

/** Only the run of a Check can wait for a condition. */
export type TimedStep = Exclude<VerifyStep, { readonly wait: unknown }>

/**
 * Advances the run through the steps, and on to the end of the last fault or ramp.
 * @param callOf Names a step in error messages.
 * @param onStep Receives the description of each step, and the kind of a fault, just before it is taken.
 */
export function followSteps(
  run: Run,
  steps: readonly TimedStep[],
  callOf: (position: number) => string,
  onStep: (text: string, fault?: FaultKind) => void,
): void {
  const plan = steps.map((step, position) => {
    const call = callOf(position)
    requireType(call, step, OBJECT)
    const { after = 0, name, mayFail, ...action } = step
    requireFields(call, 'field', { name, mayFail }, { name: optional(NAME), mayFail: optional(BOOLEAN) })
    return { call, action, mayFail, after: millisOf(`${call}: field "after"`, after) }
  })
  let faultsEnd = run.world.now
  followPlan(run, timedFrom(run.world.now, plan), ({ call, action, mayFail }) => {
    if ('run' in action) {
      requireFields(call, 'field', action, { run: NAME })
      onStep(`$ ${action.run}`)
      const line = mayFail ? `{ ${action.run}\n} || true` : action.run
      return perform(run, { type: 'line/entered', terminal: 'main', line })
    }
    if ('traffic' in action || 'image' in action) {
      const { fact, text, duration } = resolveTrafficStep(call, run.world, action)
      onStep(text)
      faultsEnd = Math.max(faultsEnd, run.world.now + duration)
      return perform(run, fact)
    }
    for (const fault of resolveFaults(call, run.world, action, mayFail)) {
      onStep(faultText(fault), fault.fault)
      for (const fact of injectionFacts(run.world, fault)) perform(run, fact)
      run.world = scheduleRecovery(run.world, fault)
      faultsEnd = Math.max(faultsEnd, run.world.now + totalDurationOf(fault))
    }
  })
  advance(run, Math.max(faultsEnd, run.world.now))
}
