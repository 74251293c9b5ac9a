/**
 * Field and label selectors in access reviews. RBAC ignores them, but they are validated, and unparsable ones are
 * reported in evaluationError.
 *
 * Upstream: pkg/apis/authorization/validation, pkg/registry/authorization/util/helpers.go
 */

import type { FieldError } from '../../api/field-error.ts'
import { parseFieldSelector } from '../../api/field-selector.ts'
import { isSelectorError, parseSelector } from '../../api/selector-parser.ts'
import type { ResourceAttributes } from '../../api/types.generated.ts'
import { NO_ERRORS } from '../../api/validate/check.ts'
import { forbidden, invalid, required } from '../../api/validate/field-errors.ts'
import { labelKey, labelText } from '../../api/validate/selectors.ts'

type SelectorKind = 'fieldSelector' | 'labelSelector'
type SelectorAttributes = NonNullable<ResourceAttributes[SelectorKind]>
type Requirement = NonNullable<SelectorAttributes['requirements']>[number]

const WITH_VALUES = ['In', 'NotIn']
const WITHOUT_VALUES = ['Exists', 'DoesNotExist']

/** Unknown operators are accepted for forward compatibility. */
function validateValues({ operator, values }: Requirement, path: string): readonly FieldError[] {
  const count = values?.length ?? 0
  if (WITH_VALUES.includes(operator) && count === 0)
    return [required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'")]
  return WITHOUT_VALUES.includes(operator) && count > 0
    ? [forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")]
    : NO_ERRORS
}

const requirement: Readonly<Record<SelectorKind, (item: Requirement, path: string) => readonly FieldError[]>> = {
  fieldSelector: (item, path) => [
    ...(item.key ? NO_ERRORS : [required(`${path}.key`, 'must be specified')]),
    ...validateValues(item, path),
  ],
  labelSelector: (item, path) => [
    ...validateValues(item, path),
    ...labelKey(item.key ?? '', `${path}.key`),
    ...(item.values ?? []).flatMap((value, index) => labelText(value, `${path}.values[${index}]`)),
  ],
}

function validateSelector(kind: SelectorKind, selector: SelectorAttributes | undefined): readonly FieldError[] {
  if (!selector) return NO_ERRORS
  const path = `spec.resourceAttributes.${kind}`
  const { rawSelector = '', requirements = [] } = selector
  const isNothing = rawSelector === '' && requirements.length === 0
  const isBoth = rawSelector !== '' && requirements.length > 0
  return [
    ...(isBoth
      ? [invalid(`${path}.rawSelector`, rawSelector, 'may not specified at the same time as requirements')]
      : NO_ERRORS),
    ...(isNothing
      ? [required(`${path}.requirements`, `when ${path} is specified, requirements or rawSelector is required`)]
      : NO_ERRORS),
    ...requirements.flatMap((item, index) => requirement[kind](item, `${path}.requirements[${index}]`)),
  ]
}

export const validateReviewSelectors = ({
  fieldSelector,
  labelSelector,
}: ResourceAttributes = {}): readonly FieldError[] => [
  ...validateSelector('fieldSelector', fieldSelector),
  ...validateSelector('labelSelector', labelSelector),
]

const KNOWN = [...WITH_VALUES, ...WITHOUT_VALUES]

const IS_PARSABLE: Readonly<Record<SelectorKind, (item: Requirement) => boolean>> = {
  /** A field requirement must have exactly one value. */
  fieldSelector: ({ operator, values }) => WITH_VALUES.includes(operator) && values?.length === 1,
  labelSelector: ({ operator }) => KNOWN.includes(operator),
}

const IS_RAW_PARSABLE: Readonly<Record<SelectorKind, (text: string) => boolean>> = {
  fieldSelector: (text) => !('error' in parseFieldSelector(text)),
  labelSelector: (text) => !isSelectorError(parseSelector(text)),
}

function ignoredSelectorMessage(kind: SelectorKind, selector: SelectorAttributes | undefined): string | undefined {
  if (!selector) return undefined
  const { rawSelector, requirements = [] } = selector
  const read = rawSelector ? [IS_RAW_PARSABLE[kind](rawSelector)] : requirements.map(IS_PARSABLE[kind])
  if (!read.includes(false)) return undefined
  return `spec.resourceAttributes.${kind} ${read.includes(true) ? 'partially ' : ''}ignored due to parse error`
}

/** The evaluationError for an ignored selector. */
export const selectorEvaluationError = ({
  fieldSelector,
  labelSelector,
}: ResourceAttributes = {}): string | undefined =>
  ignoredSelectorMessage('fieldSelector', fieldSelector) ?? ignoredSelectorMessage('labelSelector', labelSelector)
