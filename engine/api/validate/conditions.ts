/**
 * Validation of metav1.Condition lists.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go (ValidateConditions)
 */
import type { Condition } from '../types.generated.ts'
import { type Check, FINE, notNegative, oneOf } from './check.ts'
import { patternText } from './formats.ts'
import { duplicate, invalid, required, tooLong } from './problems.ts'
import { labelKey } from './selectors.ts'

const REASON = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?'
const WHOLE_REASON = new RegExp(`^${REASON}$`)
const REASON_TEXT = patternText(
  "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'",
  REASON,
  ['my_name', 'MY_NAME', 'MyName', 'ReasonA,ReasonB', 'ReasonA:ReasonB'],
)
const LONGEST_REASON = 1024
const LONGEST_MESSAGE = 32 * 1024

const reasonGiven: Check<string> = (reason, path) => {
  if (reason === '') return [required(path)]
  if (reason.length > LONGEST_REASON) return [tooLong(path, LONGEST_REASON)]
  return WHOLE_REASON.test(reason) ? FINE : [invalid(path, reason, REASON_TEXT)]
}

const condition: Check<Partial<Condition>> = (value, path) => [
  ...labelKey(value.type ?? '', `${path}.type`),
  ...oneOf('False', 'True', 'Unknown')(value.status ?? '', `${path}.status`),
  ...notNegative(value.observedGeneration ?? 0, `${path}.observedGeneration`),
  ...(value.lastTransitionTime ? FINE : [required(`${path}.lastTransitionTime`)]),
  ...reasonGiven(value.reason ?? '', `${path}.reason`),
  ...((value.message ?? '').length > LONGEST_MESSAGE ? [tooLong(`${path}.message`, LONGEST_MESSAGE)] : FINE),
]

export const conditions: Check<readonly Partial<Condition>[]> = (list, path) =>
  list.flatMap((one, index) => {
    const at = `${path}[${index}]`
    const isAgain = list.findIndex(({ type }) => type === one.type) < index
    return [...(isAgain ? [duplicate(`${at}.type`, one.type ?? '')] : FINE), ...condition(one, at)]
  })
