/**
 * Field and label selectors in access reviews. RBAC ignores them, but they are validated, and unparsable ones are
 * reported in evaluationError.
 *
 * Upstream: pkg/apis/authorization/validation, pkg/registry/authorization/util/helpers.go
 */
import { parseFieldSelector } from '../../api/field-selector.ts'
import type { Problem } from '../../api/problem.ts'
import { isMistake, parseSelector } from '../../api/selector-text.ts'
import type { ResourceAttributes } from '../../api/types.generated.ts'
import { FINE } from '../../api/validate/check.ts'
import { forbidden, invalid, required } from '../../api/validate/problems.ts'
import { labelKey, labelText } from '../../api/validate/selectors.ts'

type Which = 'fieldSelector' | 'labelSelector'
type Asked = NonNullable<ResourceAttributes[Which]>
type Requirement = NonNullable<Asked['requirements']>[number]

const WITH_VALUES = ['In', 'NotIn']
const WITHOUT_VALUES = ['Exists', 'DoesNotExist']

/** Unknown operators are accepted for forward compatibility. */
function valuesFor({ operator, values }: Requirement, path: string): readonly Problem[] {
  const count = values?.length ?? 0
  if (WITH_VALUES.includes(operator) && count === 0)
    return [required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'")]
  return WITHOUT_VALUES.includes(operator) && count > 0
    ? [forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")]
    : FINE
}

const requirement: Readonly<Record<Which, (one: Requirement, path: string) => readonly Problem[]>> = {
  fieldSelector: (one, path) => [
    ...(one.key ? FINE : [required(`${path}.key`, 'must be specified')]),
    ...valuesFor(one, path),
  ],
  labelSelector: (one, path) => [
    ...valuesFor(one, path),
    ...labelKey(one.key ?? '', `${path}.key`),
    ...(one.values ?? []).flatMap((value, index) => labelText(value, `${path}.values[${index}]`)),
  ],
}

function problemsOf(which: Which, asked: Asked | undefined): readonly Problem[] {
  if (!asked) return FINE
  const path = `spec.resourceAttributes.${which}`
  const { rawSelector = '', requirements = [] } = asked
  const isNothing = rawSelector === '' && requirements.length === 0
  const isBoth = rawSelector !== '' && requirements.length > 0
  return [
    ...(isBoth
      ? [invalid(`${path}.rawSelector`, rawSelector, 'may not specified at the same time as requirements')]
      : FINE),
    ...(isNothing
      ? [required(`${path}.requirements`, `when ${path} is specified, requirements or rawSelector is required`)]
      : FINE),
    ...requirements.flatMap((one, index) => requirement[which](one, `${path}.requirements[${index}]`)),
  ]
}

export const selectorProblems = ({ fieldSelector, labelSelector }: ResourceAttributes = {}): readonly Problem[] => [
  ...problemsOf('fieldSelector', fieldSelector),
  ...problemsOf('labelSelector', labelSelector),
]

const KNOWN = [...WITH_VALUES, ...WITHOUT_VALUES]

const IS_READ: Readonly<Record<Which, (one: Requirement) => boolean>> = {
  /** A field requirement must have exactly one value. */
  fieldSelector: ({ operator, values }) => WITH_VALUES.includes(operator) && values?.length === 1,
  labelSelector: ({ operator }) => KNOWN.includes(operator),
}

const IS_TEXT_READ: Readonly<Record<Which, (text: string) => boolean>> = {
  fieldSelector: (text) => !('mistake' in parseFieldSelector(text)),
  labelSelector: (text) => !isMistake(parseSelector(text)),
}

function ignored(which: Which, asked: Asked | undefined): string | undefined {
  if (!asked) return undefined
  const { rawSelector, requirements = [] } = asked
  const read = rawSelector ? [IS_TEXT_READ[which](rawSelector)] : requirements.map(IS_READ[which])
  if (!read.includes(false)) return undefined
  return `spec.resourceAttributes.${which} ${read.includes(true) ? 'partially ' : ''}ignored due to parse error`
}

/** The evaluationError for an ignored selector. */
export const passedOver = ({ fieldSelector, labelSelector }: ResourceAttributes = {}): string | undefined =>
  ignored('fieldSelector', fieldSelector) ?? ignored('labelSelector', labelSelector)
