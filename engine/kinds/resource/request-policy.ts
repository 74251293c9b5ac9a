/**
 * Validation of the `requestPolicy` of a shared device capacity: its default, valid values or valid range must fit the
 * capacity.
 *
 * Upstream: pkg/apis/resource/validation/validation.go (validateRequestPolicy)
 */
import { type Amount, addAmounts, compareAmounts, isMultipleOfAmount, subtractAmounts } from '../../api/amounts.ts'
import type { Problem } from '../../api/problem.ts'
import type { CapacityRequestPolicy, CapacityRequestPolicyRange } from '../../api/types.generated.ts'
import { FINE } from '../../api/validate/check.ts'
import { duplicate, invalid, required } from '../../api/validate/problems.ts'
import { quantityOf, quantityText, valueOfQuantity } from '../../std/quantity.ts'

const text = (amount: Amount | null | undefined): Amount => quantityText(quantityOf(String(amount ?? '0')))

const wholeOf = (amount: Amount): number => valueOfQuantity(quantityOf(amount))

/** Values must ascend, and be unique after rounding up to integers. */
const inOrder = (values: readonly Amount[], path: string): readonly Problem[] =>
  values.flatMap((value, index) => {
    const at = `${path}[${index}]`
    const isLess = index > 0 && compareAmounts(value, values[index - 1]!) < 0
    const isAgain = values.findIndex((one) => wholeOf(one) === wholeOf(value)) < index
    return [
      ...(isLess ? [invalid(at, value, 'values must be sorted in ascending order')] : FINE),
      ...(isAgain ? [duplicate(at, value)] : FINE),
    ]
  })

function valueProblems(values: readonly Amount[], usual: Amount, capacity: Amount, path: string): readonly Problem[] {
  const tooLarge = `option is larger than capacity value: ${capacity}`
  const isKnown = values.some((value) => compareAmounts(value, usual) === 0)
  return [
    ...inOrder(values, path),
    ...values.flatMap((value, index) =>
      compareAmounts(value, capacity) > 0 ? [invalid(`${path}[${index}]`, value, tooLarge)] : FINE,
    ),
    ...(isKnown ? FINE : [invalid(path, usual, 'default value is not valid according to the requestPolicy')]),
  ]
}

type Rule = readonly [isBroken: boolean, field: string, value: Amount, detail: string]

const broken = (rules: readonly Rule[], path: string): readonly Problem[] =>
  rules.flatMap(([isBroken, field, value, detail]) => (isBroken ? [invalid(`${path}.${field}`, value, detail)] : FINE))

const isOver = (one: Amount, other: Amount): boolean => compareAmounts(one, other) > 0

function rangeProblems(range: CapacityRequestPolicyRange, usual: Amount, capacity: Amount, path: string) {
  if (!range.min) return [required(`${path}.min`, 'required when validRange is defined')]
  const [min, max, step] = [text(range.min), range.max && text(range.max), range.step && text(range.step)]
  const rules: Rule[] = [
    [isOver(min, capacity), 'min', min, `min is larger than capacity value: ${capacity}`],
    [isOver(min, usual), 'min', usual, `default is less than min: ${min}`],
  ]
  if (max)
    rules.push(
      [isOver(min, max), 'max', min, `min is larger than max: ${max}`],
      [isOver(max, capacity), 'max', max, `max is larger than capacity value: ${capacity}`],
      [isOver(usual, max), 'max', usual, `default is more than max: ${max}`],
    )
  if (step) {
    const [one, between] = [addAmounts(min, step), `value is not a multiple of a given step (${step}) from (${min})`]
    const isBetween = (value: Amount): boolean => !isMultipleOfAmount(subtractAmounts(value, min), step)
    rules.push([isOver(one, capacity), 'step', step, `one step ${one} is larger than capacity value: ${capacity}`])
    for (const value of max ? [usual, max] : [usual]) rules.push([isBetween(value), 'step', value, between])
  }
  return broken(rules, path)
}

export function requestPolicy(policy: CapacityRequestPolicy, whole: Amount, path: string): readonly Problem[] {
  const { validValues = [], validRange } = policy
  const form = validRange ? 'validRange' : validValues.length > 0 ? 'validValues' : undefined
  if (!form) return FINE
  if (!policy.default) return [required(`${path}.default`, `required when ${form} is defined`)]
  const [usual, capacity] = [text(policy.default), text(whole)]
  return validRange
    ? rangeProblems(validRange, usual, capacity, `${path}.${form}`)
    : valueProblems(validValues.map(text), usual, capacity, `${path}.${form}`)
}
