/**
 * The entry point for all uses of CEL: CRD validation rules, device selectors, admission policies and match conditions.
 */

export { isErrorValue, valueOfJson } from '../../lang/cel/values.ts'
export { validateCelRules } from '../custom/cel-cost.ts'
export { evaluateCelRules } from '../custom/cel-rules.ts'
export { typeWarnings } from './check-types.ts'
export { deviceSelectorError, evaluateDeviceSelector } from './device.ts'
export { compileMatchConditions, compilePolicy } from './policy.ts'
export { quantityOfText, versionOfText } from './quantity-semver.ts'
