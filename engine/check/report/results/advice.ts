/**
 * Decides which warnings are advice: those about general good practice, or about something that is usually deliberate.
 */

import type { Config, LintSelection } from '../../model/applications/config.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import { awaitsAnswer } from '../../model/findings/grade.ts'
import { LINTS, settingOf } from '../../rules/lints/lints.ts'
import { canonicalRule, ruleNamed } from '../../rules/registry.ts'

/** The rules that the user has turned on, or has given a severity. */
export function requestedRules(flag: LintSelection, { lints, severity = [] }: Config): readonly string[] {
  const turnedOn = LINTS.filter((named) => settingOf(named, [flag, lints]) === true)
  return [...turnedOn.map(({ name }) => name), ...severity.map(({ rule }) => canonicalRule(rule))]
}

/** An optional lint and a search of values run only on request, so their findings are never shortened. */
export function mayBeShortened(finding: Finding, requested: readonly string[]): boolean {
  const rule = ruleNamed(finding.rule)
  if (!rule || levelOf(finding) !== 'warning' || awaitsAnswer(finding)) return false
  return !(rule.isOptional || finding.trigger || requested.includes(rule.name))
}

/** @param requested The `requestedRules`, whose findings are ordinary warnings. */
export const countsAsAdvice = (finding: Finding, requested: readonly string[]): boolean =>
  mayBeShortened(finding, requested) && (finding.isAdvice ?? ruleNamed(finding.rule)?.isAdvice === true)
