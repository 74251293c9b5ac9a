/** All that is written in the language of rules: rules of custom resources, selectors of devices, policies and conditions of admission. */

export { isFailed, valueOfJson } from '../../lang/cel/values.ts'
export { unfitRules } from '../custom/budget.ts'
export { ruleProblems } from '../custom/rules.ts'
export { quantityOfText, versionOfText } from './amounts.ts'
export { typeWarnings } from './check-types.ts'
export { selectorMistake, selects } from './device.ts'
export { conditionsOf, readPolicy } from './policy.ts'
