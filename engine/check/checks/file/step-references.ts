/**
 * Validates the steps that conditions name in `at(step, expression)`.
 *
 * That function gives the value which an expression had just before a step. The step must exist, and an `eventually` or
 * a `sometimes` must not start to apply before it.
 */
import { stepsNamedIn } from '../../../conditions/functions/at-step.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { unique } from '../../../std/lists.ts'
import { conditionsOf, type Expectation, START_POINTS } from './check-file.ts'
import { addFieldError, type ProblemCollector } from './field-problems.ts'

interface NamedStep {
  readonly name?: string | undefined
  readonly wait?: unknown
}

/**
 * Whether an expectation that needs to be met only once applies before the step `name` begins. Until then, `at` gives
 * the present value, so a comparison with it could be met at once and would test nothing.
 */
function mayBeMetBefore(expectation: Expectation, steps: readonly NamedStep[], name: string): boolean {
  const { is, appliesFrom } = expectation
  if ((is !== 'eventually' && is !== 'sometimes') || appliesFrom === START_POINTS.end) return false
  const start = steps.findLastIndex((step) =>
    appliesFrom === START_POINTS.lastFault ? 'fault' in step : step.name === appliesFrom || step.wait === expectation,
  )
  return start < steps.findIndex((step) => step.name === name)
}

/** `steps` are in the order in which they start. */
export function validateStepReferences(
  collector: ProblemCollector,
  expectations: readonly Expectation[],
  steps: readonly NamedStep[],
): void {
  const names = steps.flatMap(({ name }) => name ?? [])
  for (const expectation of expectations) {
    const { path } = expectation
    const named = conditionsOf(expectation).flatMap(({ source }) => ('root' in source ? stepsNamedIn(source.root) : []))
    for (const name of unique(named)) {
      if (name === undefined || !names.includes(name))
        addFieldError(collector, path, {
          type: 'unknown-step-in-at',
          name,
          suggestion: name && closestName(name, names),
        })
      else if (mayBeMetBefore(expectation, steps, name))
        addFieldError(collector, path, { type: 'step-not-begun', name })
    }
  }
}
