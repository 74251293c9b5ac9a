/** The verified fixes in the JSON report. */
import type { Disruption, Fix, FixEffect, FixSearch } from '../../model/results/fix-result.ts'

const disruptionJson = ({ staysAvailable, finishes, outage, isOutageOngoing }: Disruption) => ({
  staysAvailable: staysAvailable ?? null,
  finishes: finishes ?? null,
  outageSeconds: outage / 1000,
  ...(isOutageOngoing && { outageOngoing: true }),
})

function effectJson(effect: FixEffect) {
  if (effect.type === 'expectation') return effect
  const { type, scenario, workload, before, after } = effect
  return { type, scenario, workload, before: disruptionJson(before), after: disruptionJson(after) }
}

const fixJson = ({ patches, effects, isMinimal, assumptions, ...fix }: Fix) => ({
  ...fix,
  /**
   * The `type` is `files` for a diff of the user's files, `values` for the Helm values of `chart`, or `rendered` for a
   * change that the user must make by hand, for the given `reason`.
   */
  patches: patches.map(({ lines, ...patch }) => ({ ...patch, text: `${lines.join('\n')}\n` })),
  /** The result before and after the fix, of one workload in one scenario or of one expectation of a Check. */
  effects: effects.map(effectJson),
  /** Whether simulations showed that every remedy is needed. A different set of changes may pass too. */
  minimal: isMinimal,
  assumptions: assumptions.map(({ topic, subject, message }) => ({ topic, subject, message })),
})

export const fixSearchJson = ({ fixes, ...search }: FixSearch) => ({ fixes: fixes.map(fixJson), ...search })
