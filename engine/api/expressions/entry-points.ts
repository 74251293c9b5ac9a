/** Everything that compiles or runs CEL. The browser loads it on demand, through lazy.ts. */
export { validateCelRules } from '../custom/cel-cost.ts'
export { evaluateCelRules } from '../custom/cel-rules.ts'
export { typeWarnings } from './check-types.ts'
export { deviceSelectorError, evaluateDeviceSelector, isSelectorTooComplex } from './device.ts'
export { compileMatchConditions, compilePolicy } from './policy.ts'
export { quantityOfText, versionOfText } from './quantity-semver.ts'
