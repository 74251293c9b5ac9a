/** The rule names that kubefold.yaml, ignore annotations and baseline files may use. */
import { checkTimeBudgetRule } from '../findings/checks/check-time-budget.ts'
import type { Requirement } from '../findings/rule.ts'
import type { Finding } from '../model/findings/finding.ts'
import { isScenarioRule } from '../model/findings/scenario-rule.ts'
import { canonicalRule, RULES, ruleNamed } from './registry.ts'

/** Names that no finding has any more, with what they needed to run. Files that use them stay valid. */
const RETIRED_RULES: ReadonlyMap<string, readonly Requirement[]> = new Map([
  ['check', ['check-file']],
  ['dropped-field', []],
  ['manifest', []],
])

/** Whether only a run that meets the requirement can report the rule. */
export function ruleRequires(name: string, requirement: Requirement): boolean {
  const requirements = ruleNamed(name)?.requires ?? RETIRED_RULES.get(name) ?? []
  return requirements.includes(requirement)
}

/** The note about `--time` is added after findings have been accepted, so naming its rule would have no effect. */
const ACCEPTABLE_RULES = RULES.filter(({ name }) => name !== checkTimeBudgetRule.name)

/** Of several names that are equally near, a suggestion takes the first. Rules that need less to run come first. */
function suggestionRank(name: string): number {
  if (ruleRequires(name, 'check-file')) return 2
  return ruleRequires(name, 'simulation') ? 1 : 0
}

function namesInSuggestionOrder(): readonly string[] {
  const lints = ACCEPTABLE_RULES.filter(({ lint }) => lint).map(({ name }) => name)
  const others = ACCEPTABLE_RULES.filter(({ lint }) => !lint).map(({ name }) => name)
  const general = [...others.filter((name) => !isScenarioRule(name)), ...RETIRED_RULES.keys()]
    .sort()
    .sort((one, other) => suggestionRank(one) - suggestionRank(other))
  return [...general, ...others.filter(isScenarioRule), ...lints]
}

export const RULE_NAMES: readonly string[] = namesInSuggestionOrder()

export const isKnownRule = (name: string): boolean => RULE_NAMES.includes(canonicalRule(name))

/** The names under which a finding can be ignored: its rule, then the lints that warn of the same problem without a simulation. */
export const rulesCovering = ({ rule, predictedBy = [] }: Pick<Finding, 'rule' | 'predictedBy'>): readonly string[] => [
  rule,
  ...predictedBy,
]
