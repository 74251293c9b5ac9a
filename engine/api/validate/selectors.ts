/**
 * Validation of labels and label selectors in specs.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go
 */
import { withSortedKeys } from '../../std/json-value.ts'
import type { FieldError } from '../field-error.ts'
import { validateLabels } from '../meta-validation.ts'
import type { LabelSelector, LabelSelectorRequirement } from '../types.generated.ts'
import { all, type Check, each, ifSet, matchesFormat, NO_ERRORS } from './check.ts'
import { forbidden, invalid, required } from './field-errors.ts'
import { labelValue, qualifiedName } from './formats.ts'

export const labels: Check<Readonly<Record<string, string>>> = validateLabels
export const labelKey = matchesFormat(qualifiedName)
export const labelText = matchesFormat(labelValue)

const valuesFitOperator: Check<LabelSelectorRequirement> = ({ operator, values = [] }, path) => {
  if (operator === 'In' || operator === 'NotIn') {
    return values.length > 0
      ? NO_ERRORS
      : [required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'")]
  }
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    return values.length === 0
      ? NO_ERRORS
      : [forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")]
  }
  return [invalid(`${path}.operator`, operator ?? '', 'not a valid selector operator')]
}

/** A missing key is validated as the empty string. */
const requirementKey: Check<{ readonly key?: string }> = ({ key = '' }, path) => labelKey(key, `${path}.key`)

const requirement = all<LabelSelectorRequirement>(valuesFitOperator, requirementKey, ifSet('values', each(labelText)))

export const labelSelector = all<LabelSelector>(
  ifSet('matchLabels', labels),
  ifSet('matchExpressions', each(requirement)),
)

/** The error for a selector that does not match its Pod template. */
export const selectorMismatchError = (
  template: string,
  labels: Readonly<Record<string, string>> | undefined,
): FieldError =>
  invalid(`${template}.metadata.labels`, withSortedKeys(labels ?? null), '`selector` does not match template `labels`')
