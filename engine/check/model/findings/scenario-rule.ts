/** The names of the rules that belong to scenarios. */

const SCENARIO_PREFIX = 'scenario-'

/** `scenario-drain` for the scenario `drain`. */
export const scenarioRuleName = (scenario: string): string => SCENARIO_PREFIX + scenario

export const isScenarioRule = (rule: string): boolean => rule.startsWith(SCENARIO_PREFIX)

/** `drain` for the rule `scenario-drain`. */
export const scenarioOfRule = (rule: string): string => rule.slice(SCENARIO_PREFIX.length)
