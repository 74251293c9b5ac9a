/** The names of the rules that belong to `kubefold risks`. */

const RISK_PREFIX = 'risk-'

/** `risk-single-replica` for the kind of cause `single-replica`. */
export const riskRuleName = (type: string): string => RISK_PREFIX + type

export const isRiskRule = (rule: string): boolean => rule.startsWith(RISK_PREFIX)

/** It reports a workload whose risks are unknown. */
export const NOT_TESTED_RULE = riskRuleName('not-tested')
