/**
 * The entry point for all uses of CEL: CRD validation rules, device selectors, admission policies and match conditions.
 */

export { isFailed, valueOfJson } from '../../lang/cel/values.ts'
export { unfitRules } from '../custom/budget.ts'
export { ruleProblems } from '../custom/rules.ts'
export { quantityOfText, versionOfText } from './amounts.ts'
export { typeWarnings } from './check-types.ts'
export { selectorMistake, selects } from './device.ts'
export { conditionsOf, readPolicy } from './policy.ts'
