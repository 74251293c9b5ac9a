/**
 * How the formats that programs read spell the rule of a finding. They keep the spellings with which they were released, such as
 * `scenario/drain` and the former name of a lint.
 */

import type { Finding } from '../model/findings/finding.ts'
import { isScenarioRule } from '../model/findings/scenario-rule.ts'
import { lintNamed } from './lints/lints.ts'

export interface OutputNames {
  /** The name of the lint that found it, if one did. For a renamed lint this is the former name, and `rule` is the current one. */
  readonly lint?: string
  /** The kind of problem, if no lint found it: `invalid-manifest`, `not-ready`, `scenario/drain`. */
  readonly rule?: string
}

/** The rules that are spelt with a slash, apart from those of scenarios. */
const RULES_WITH_SLASH = [
  'check-broken',
  'check-inconclusive',
  'check-not-started',
  'check-step-failed',
  'check-time-budget',
]

/** The rules given to findings without one, in the shard files of earlier versions. JSON has no rule for them. */
const FALLBACK_RULES = ['check', 'manifest']

/** The fields `lint` and `rule` of a finding in JSON. */
export function outputNamesOf({ rule, isLint }: Finding): OutputNames {
  if (isLint) {
    const formerName = lintNamed(rule)?.lint.formerName
    return formerName ? { lint: formerName, rule } : { lint: rule }
  }
  if (FALLBACK_RULES.includes(rule)) return {}
  const hasSlash = isScenarioRule(rule) || RULES_WITH_SLASH.includes(rule)
  return { rule: hasSlash ? rule.replace('-', '/') : rule }
}

/** The id of the rule in SARIF and in GitHub's annotations. */
export function ruleIdOf(finding: Finding): string {
  const { lint, rule } = outputNamesOf(finding)
  return lint ?? rule ?? finding.rule
}
