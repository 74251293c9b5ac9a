/**
 * Validation of the `requestPolicy` of a shared device capacity: its default, valid values or valid range must fit the
 * capacity.
 *
 * Upstream: pkg/apis/resource/validation/validation.go (validateRequestPolicy)
 */

import type { FieldError } from '../../api/field-error.ts'
import {
  addAmounts,
  compareAmounts,
  isMultipleOfAmount,
  type QuantityString,
  subtractAmounts,
} from '../../api/quantity-strings.ts'
import type { CapacityRequestPolicy, CapacityRequestPolicyRange } from '../../api/types.generated.ts'
import { NO_ERRORS } from '../../api/validate/check.ts'
import { duplicate, invalid, required } from '../../api/validate/field-errors.ts'
import { quantityOf, quantityText, valueOfQuantity } from '../../std/quantity.ts'

const canonical = (amount: QuantityString | null | undefined): QuantityString =>
  quantityText(quantityOf(String(amount ?? '0')))

const integerOf = (amount: QuantityString): number => valueOfQuantity(quantityOf(amount))

/** Values must ascend, and be unique after rounding up to integers. */
const validateAscending = (values: readonly QuantityString[], path: string): readonly FieldError[] =>
  values.flatMap((value, index) => {
    const childPath = `${path}[${index}]`
    const isLess = index > 0 && compareAmounts(value, values[index - 1]!) < 0
    const isDuplicate = values.findIndex((one) => integerOf(one) === integerOf(value)) < index
    return [
      ...(isLess ? [invalid(childPath, value, 'values must be sorted in ascending order')] : NO_ERRORS),
      ...(isDuplicate ? [duplicate(childPath, String(integerOf(value)))] : NO_ERRORS),
    ]
  })

function validateValues(
  values: readonly QuantityString[],
  defaultValue: QuantityString,
  capacity: QuantityString,
  path: string,
): readonly FieldError[] {
  const tooLarge = `option is larger than capacity value: ${capacity}`
  const isKnown = values.some((value) => compareAmounts(value, defaultValue) === 0)
  return [
    ...validateAscending(values, path),
    ...values.flatMap((value, index) =>
      compareAmounts(value, capacity) > 0 ? [invalid(`${path}[${index}]`, value, tooLarge)] : NO_ERRORS,
    ),
    ...(isKnown
      ? NO_ERRORS
      : [invalid(path, defaultValue, 'default value is not valid according to the requestPolicy')]),
  ]
}

type Rule = readonly [isBroken: boolean, field: string, value: QuantityString, detail: string]

const errorsOf = (rules: readonly Rule[], path: string): readonly FieldError[] =>
  rules.flatMap(([isBroken, field, value, detail]) =>
    isBroken ? [invalid(`${path}.${field}`, value, detail)] : NO_ERRORS,
  )

const isGreater = (one: QuantityString, other: QuantityString): boolean => compareAmounts(one, other) > 0

function validateRange(
  range: CapacityRequestPolicyRange,
  defaultValue: QuantityString,
  capacity: QuantityString,
  path: string,
) {
  if (!range.min) return [required(`${path}.min`, 'required when validRange is defined')]
  const min = canonical(range.min)
  const max = range.max && canonical(range.max)
  const step = range.step && canonical(range.step)
  const rules: Rule[] = [
    [isGreater(min, capacity), 'min', min, `min is larger than capacity value: ${capacity}`],
    [isGreater(min, defaultValue), 'default', defaultValue, `default is less than min: ${min}`],
  ]
  if (max)
    rules.push(
      [isGreater(min, max), 'max', min, `min is larger than max: ${max}`],
      [isGreater(max, capacity), 'max', max, `max is larger than capacity value: ${capacity}`],
      [isGreater(defaultValue, max), 'default', defaultValue, `default is more than max: ${max}`],
    )
  if (step && !isGreater(step, '0')) rules.push([true, 'step', step, 'must be greater than zero'])
  else if (step) {
    const one = addAmounts(min, step)
    const offStep = `value is not a multiple of a given step (${step}) from (${min})`
    const isOffStep = (value: QuantityString): boolean => !isMultipleOfAmount(subtractAmounts(value, min), step)
    rules.push([isGreater(one, capacity), 'step', step, `one step ${one} is larger than capacity value: ${capacity}`])
    for (const value of max ? [defaultValue, max] : [defaultValue])
      rules.push([isOffStep(value), 'step', value, offStep])
  }
  return errorsOf(rules, path)
}

export function validateCapacityRequestPolicy(
  policy: CapacityRequestPolicy,
  total: QuantityString,
  path: string,
): readonly FieldError[] {
  const { validValues = [], validRange } = policy
  const form = validRange ? 'validRange' : validValues.length > 0 ? 'validValues' : undefined
  if (!form) return NO_ERRORS
  if (!policy.default) return [required(`${path}.default`, `required when ${form} is defined`)]
  const defaultValue = canonical(policy.default)
  const capacity = canonical(total)
  return validRange
    ? validateRange(validRange, defaultValue, capacity, `${path}.${form}`)
    : validateValues(validValues.map(canonical), defaultValue, capacity, `${path}.${form}`)
}
