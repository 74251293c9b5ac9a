/**
 * Makes a verdict conditional if kubefold has warned of a mistake behind it that the runs could not show. For example,
 * a stand-in passes the preStop hook `command: ["sleep 10"]`, and so its release loses no request, but the lint
 * `shell-syntax` knows that the real hook fails.
 *
 * A warning may be wrong, so the verdict is not `broken`. An `ignore` for the warning accepts the condition too.
 */
import type { World } from '../../cluster/world.ts'
import { unique } from '../../std/lists.ts'
import { checkConditionalRule } from '../findings/checks/check-conditional.ts'
import { warningClause } from '../findings/checks/warning-wording.ts'
import { createFinding } from '../findings/rule.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { CheckOutcome } from '../model/results/check-result.ts'
import type { SearchedCheck } from './deployed-programs.ts'
import type { Expectation } from './file/check-file.ts'
import { initialStateOf } from './initial-state.ts'
import { manifestsInSteps } from './inputs/inputs.ts'
import { lintChoicesOf, lintInputOf } from './lint-input.ts'
import type { ReleasedVersions } from './programs/calls/released-versions.ts'
import { dependsOnStartedPods } from './run/unknown-effects.ts'
import { laterWarningsOf } from './warnings/later-warnings.ts'
import { objectsBehind } from './warnings/objects-behind.ts'
import { UNSIMULATED_RULES } from './warnings/unsimulated-rules.ts'

/**
 * Returns the warnings about mistakes that the commands of the steps have introduced.
 * @param states The states of the cluster in which the versions that the steps release can be seen.
 */
function warningsOfSteps(searched: SearchedCheck, states: readonly World[]): readonly Finding[] {
  const { check, inputs, options, locate } = searched
  if (!check.steps.some((step) => 'run' in step)) return []
  const ofSteps = manifestsInSteps(check, inputs, options.manifest.place.file, locate)
  return laterWarningsOf(lintInputOf(searched), ofSteps, states, lintChoicesOf(searched))
}

function conditionalFinding(warning: Finding, expectations: readonly Expectation[], isAfterSteps: boolean): Finding {
  const { rule, place, object, message, fix } = warning
  const finding = createFinding(
    checkConditionalRule,
    { place, object },
    {
      type: 'depends-on-warning',
      expectationTexts: expectations.map(({ text }) => text),
      warning: { rule, message, fix },
      isAfterSteps,
    },
  )
  return { ...finding, predictedBy: [rule] }
}

/**
 * Adds "only if the warning … is harmless" to each verdict `held` that depends on an object with such a warning. Each
 * of those warnings also gets a finding that names the expectations.
 */
export function withWarnedVerdicts(
  outcome: CheckOutcome,
  searched: SearchedCheck,
  versions: ReleasedVersions,
): CheckOutcome {
  const afterSteps = versions.latest()
  const { check, options, deployed } = searched
  const held = check.expect.filter(
    (expectation, index) => outcome.expectations[index]!.verdict === 'held' && dependsOnStartedPods(expectation),
  )
  if (held.length === 0 || options.isVerdictsOnly) return outcome
  const ofManifests = outcome.findings.filter(({ rule }) => UNSIMULATED_RULES.includes(rule))
  const warnings = [...ofManifests, ...warningsOfSteps(searched, [...versions.earlier(), afterSteps])]
  if (warnings.length === 0) return outcome

  const initial = initialStateOf(deployed)
  const behind = new Map(held.map((one) => [one, objectsBehind(one, initial, afterSteps)]))
  const concerns = ({ object = '' }: Finding, expectation: Expectation): boolean =>
    behind.get(expectation)?.has(object) === true
  const findings = warnings.flatMap((warning) => {
    const concerned = held.filter((expectation) => concerns(warning, expectation))
    return concerned.length > 0 ? conditionalFinding(warning, concerned, !ofManifests.includes(warning)) : []
  })
  const expectations = outcome.expectations.map((result, index) => {
    const clauses = warnings.filter((warning) => concerns(warning, check.expect[index]!)).map(warningClause)
    return clauses.length > 0 ? { ...result, onlyIf: unique([...(result.onlyIf ?? []), ...clauses]) } : result
  })
  return { ...outcome, expectations, findings: [...outcome.findings, ...findings] }
}
