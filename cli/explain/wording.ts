/** The sentences about a rule that `kubefold explain` and the reference page share. */

import { checkNotRunRule } from '../../engine/check/findings/checks/check-not-run.ts'
import { checkTimeBudgetRule } from '../../engine/check/findings/checks/check-time-budget.ts'
import { assumptionRule } from '../../engine/check/findings/cluster/assumption.ts'
import type { Requirement } from '../../engine/check/findings/rule.ts'
import { isRiskRule } from '../../engine/check/model/findings/risk-rule.ts'
import { isScenarioRule, scenarioOfRule } from '../../engine/check/model/findings/scenario-rule.ts'
import type { RegisteredRule } from '../../engine/check/rules/registry.ts'

const REQUIREMENTS: Readonly<Record<Requirement, string>> = {
  simulation: 'Skipped by `--static`.',
  base: 'Runs only with `--base`.',
  'search-values': 'Runs only with `--search-values`.',
  'fetch-images': 'Runs only with `--fetch-images`.',
  'check-file': 'Runs only for a Check.',
}

/** One sentence for each condition. */
export function whenItRuns({ name, requires, isOptional, isAdvice, lint }: RegisteredRule): string {
  const conditions = [
    isOptional && `Off by default: turn it on with \`--lint ${name}\`.`,
    isScenarioRule(name) && `Runs only with \`--scenarios ${scenarioOfRule(name)}\`.`,
    isRiskRule(name) && 'Runs only in `kubefold risks`.',
    name === assumptionRule.name && 'Runs only with `--no-assumptions`.',
    name === checkNotRunRule.name && 'Runs only with `--static`.',
    name === checkTimeBudgetRule.name && 'Runs only with `--time`.',
    lint?.onlyIn === 'static' && 'Runs only with `--static`, because a simulation reports the problem as an error.',
    ...requires.map((requirement) => REQUIREMENTS[requirement]),
  ]
  const when = conditions.filter(Boolean).join(' ') || 'Runs in every check.'
  const flag = lint ? `--lint ${name}` : '--verbose'
  return isAdvice && !isOptional ? `${when} Its warnings are advice: \`${flag}\` shows them in full.` : when
}
