/**
 * Validation of labels and label selectors in specs.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go
 */
import { sortedTree } from '../../std/tree.ts'
import { labelProblems } from '../meta-validation.ts'
import type { Problem } from '../problem.ts'
import type { LabelSelector, LabelSelectorRequirement } from '../types.generated.ts'
import { all, at, type Check, each, FINE, like } from './check.ts'
import { labelValue, qualifiedName } from './formats.ts'
import { forbidden, invalid, required } from './problems.ts'

export const labels: Check<Readonly<Record<string, string>>> = labelProblems
export const labelKey = like(qualifiedName)
export const labelText = like(labelValue)

const valuesFitOperator: Check<LabelSelectorRequirement> = ({ operator, values = [] }, path) => {
  if (operator === 'In' || operator === 'NotIn') {
    return values.length > 0
      ? FINE
      : [required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'")]
  }
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    return values.length === 0
      ? FINE
      : [forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")]
  }
  return [invalid(`${path}.operator`, operator ?? '', 'not a valid selector operator')]
}

/** A missing key is validated as the empty string. */
const keyed: Check<{ readonly key?: string }> = ({ key = '' }, path) => labelKey(key, `${path}.key`)

const requirement = all<LabelSelectorRequirement>(valuesFitOperator, keyed, at('values', each(labelText)))

export const labelSelector = all<LabelSelector>(at('matchLabels', labels), at('matchExpressions', each(requirement)))

/** The error for a selector that does not match its Pod template. */
export const unselected = (template: string, labels: Readonly<Record<string, string>> | undefined): Problem =>
  invalid(`${template}.metadata.labels`, sortedTree(labels ?? null), '`selector` does not match template `labels`')
