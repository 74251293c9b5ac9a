/**
 * Validation of scheduling constraints: node selectors, affinity, tolerations and topology spread.
 *
 * Upstream: pkg/apis/core/validation/validation.go (validateAffinity, ValidateTolerations,
 * validateTopologySpreadConstraints)
 */
import type { FieldError } from '../../../api/field-error.ts'
import type {
  Affinity,
  LabelSelector,
  NodeAffinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PodAffinity,
  PodAffinityTerm,
  PodAntiAffinity,
  PreferredSchedulingTerm,
  Taint,
  Toleration,
  TopologySpreadConstraint,
  WeightedPodAffinityTerm,
} from '../../../api/types.generated.ts'
import { all, type Check, each, ifSet, matchesFormat, must, NO_ERRORS, oneOf } from '../../../api/validate/check.ts'
import { duplicate, forbidden, invalid, notSupported, required } from '../../../api/validate/field-errors.ts'
import { dnsLabel, dnsSubdomain, labelValue } from '../../../api/validate/formats.ts'
import { labelKey, labelSelector, labelText } from '../../../api/validate/selectors.ts'

const VALUES_FOR: Readonly<Record<string, (count: number, path: string) => readonly FieldError[]>> = (() => {
  const some = (count: number, path: string) =>
    count > 0 ? NO_ERRORS : [required(path, "must be specified when `operator` is 'In' or 'NotIn'")]
  const none = (count: number, path: string) =>
    count === 0 ? NO_ERRORS : [forbidden(path, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")]
  const one = (count: number, path: string) =>
    count === 1 ? NO_ERRORS : [required(path, "must be specified single value when `operator` is 'Lt' or 'Gt'")]
  return { In: some, NotIn: some, Exists: none, DoesNotExist: none, Gt: one, Lt: one }
})()

const unknownOperator = (operator: string | undefined, path: string): FieldError =>
  invalid(`${path}.operator`, operator ?? '', 'not a valid selector operator')

/** Invalid label values are allowed in preferred terms. */
const validateLabelRequirement =
  (strict: boolean): Check<NodeSelectorRequirement> =>
  ({ key = '', operator, values = [] }, path) => [
    ...(VALUES_FOR[operator]?.(values.length, `${path}.values`) ?? [unknownOperator(operator, path)]),
    ...labelKey(key, `${path}.key`),
    ...(strict ? each(labelText)(values, `${path}.values`) : NO_ERRORS),
  ]

/** `metadata.name` is the only selectable node field. */
const validateFieldRequirement: Check<NodeSelectorRequirement> = ({ key = '', operator, values = [] }, path) => {
  const single = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
  const count = operator === 'In' || operator === 'NotIn'
  return [
    ...(count
      ? values.length === 1
        ? NO_ERRORS
        : [required(`${path}.values`, single)]
      : [unknownOperator(operator, path)]),
    ...(key === 'metadata.name'
      ? each(matchesFormat(dnsSubdomain))(values, `${path}.values`)
      : [invalid(`${path}.key`, key, 'not a valid field selector key')]),
  ]
}

const validateNodeTerm = (strict: boolean): Check<NodeSelectorTerm> =>
  all<NodeSelectorTerm>(
    ifSet('matchExpressions', each(validateLabelRequirement(strict))),
    ifSet('matchFields', each(validateFieldRequirement)),
  )

const validateStrictTerm = validateNodeTerm(true)
const validateLenientTerm = validateNodeTerm(false)

export const validateNodeSelector: Check<NodeSelector> = ({ nodeSelectorTerms: terms }, path) =>
  terms?.length > 0
    ? each(validateStrictTerm)(terms, `${path}.nodeSelectorTerms`)
    : [required(`${path}.nodeSelectorTerms`, 'must have at least one node selector term')]

const validateWeight: Check<number> = must((value) => value > 0 && value <= 100, 'must be in the range 1-100')

const validatePreferredNode: Check<PreferredSchedulingTerm> = (term, path) => [
  ...validateWeight(term.weight ?? 0, `${path}.weight`),
  ...validateLenientTerm(term.preference ?? {}, `${path}.preference`),
]

const validateNodeAffinity = all<NodeAffinity>(
  ifSet('requiredDuringSchedulingIgnoredDuringExecution', validateNodeSelector),
  ifSet('preferredDuringSchedulingIgnoredDuringExecution', each(validatePreferredNode)),
)

function validateLabelKeys(
  keys: readonly string[],
  selector: LabelSelector | undefined,
  path: string,
): readonly FieldError[] {
  if (keys.length === 0) return NO_ERRORS
  return selector
    ? each(labelKey)(keys, path)
    : [forbidden(path, 'must not be specified when labelSelector is not set')]
}

/**
 * `matchLabelKeys` were already merged into the selector, so a repeated key means that the user specified it in both.
 */
const validateNoKeyInBoth: Check<Pick<PodAffinityTerm, 'labelSelector' | 'matchLabelKeys'>> = (term, path) => {
  const { labelSelector: selector, matchLabelKeys = [] } = term
  const seen = new Set(Object.keys(selector?.matchLabels ?? {}))
  return (selector?.matchExpressions ?? []).flatMap(({ key }) => {
    const index = matchLabelKeys.lastIndexOf(key)
    const isDuplicate = index >= 0 && seen.has(key)
    seen.add(key)
    return isDuplicate
      ? [invalid(`${path}[${index}]`, key, 'exists in both matchLabelKeys and labelSelector')]
      : NO_ERRORS
  })
}

const validateMatchKeys: Check<PodAffinityTerm> = (term, path) => {
  const { labelSelector: selector, matchLabelKeys = [], mismatchLabelKeys = [] } = term
  return [
    ...validateLabelKeys(matchLabelKeys, selector, `${path}.matchLabelKeys`),
    ...validateLabelKeys(mismatchLabelKeys, selector, `${path}.mismatchLabelKeys`),
    ...validateNoKeyInBoth(term, path),
    ...matchLabelKeys.flatMap((key, index) =>
      mismatchLabelKeys.includes(key)
        ? [invalid(`${path}.matchLabelKeys[${index}]`, key, 'exists in both matchLabelKeys and mismatchLabelKeys')]
        : NO_ERRORS,
    ),
  ]
}

const validateTopologyKey: Check<{ readonly topologyKey?: string }> = ({ topologyKey: key = '' }, path) => [
  ...(key === '' ? [required(`${path}.topologyKey`, 'can not be empty')] : NO_ERRORS),
  ...labelKey(key, `${path}.topologyKey`),
]

const validatePodTerm = all<PodAffinityTerm>(
  ifSet('labelSelector', labelSelector),
  ifSet('namespaceSelector', labelSelector),
  ({ namespaces = [] }, path) => namespaces.flatMap((name) => matchesFormat(dnsLabel)(name, `${path}.namespace`)),
  validateMatchKeys,
  validateTopologyKey,
)

const validateWeightedPodTerm: Check<WeightedPodAffinityTerm> = (term, path) => [
  ...validateWeight(term.weight ?? 0, `${path}.weight`),
  ...validatePodTerm(term.podAffinityTerm ?? {}, `${path}.podAffinityTerm`),
]

const validatePodAffinity = all<PodAffinity & PodAntiAffinity>(
  ifSet('requiredDuringSchedulingIgnoredDuringExecution', each(validatePodTerm)),
  ifSet('preferredDuringSchedulingIgnoredDuringExecution', each(validateWeightedPodTerm)),
)

export const validateAffinityFields = all<Affinity>(
  ifSet('nodeAffinity', validateNodeAffinity),
  ifSet('podAffinity', validatePodAffinity),
  ifSet('podAntiAffinity', validatePodAffinity),
)

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

const EMPTY_KEY_ERROR = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'

/** Upstream reports a wrong value under the operator. */
function validateTolerationValue(operator: string, value: string, path: string): readonly FieldError[] {
  const field = `${path}.operator`
  if (operator === 'Exists') {
    return value === '' ? NO_ERRORS : [invalid(field, value, "value must be empty when `operator` is 'Exists'")]
  }
  if (operator === 'Lt' || operator === 'Gt') return [notSupported(field, operator, ['Equal', 'Exists', 'Lt', 'Gt'])]
  if (operator !== '' && operator !== 'Equal') return [notSupported(field, operator, ['Equal', 'Exists'])]
  const details = labelValue(value)
  return details.length === 0 ? NO_ERRORS : [invalid(field, value, details.join(';'))]
}

const validateToleration: Check<Toleration> = (value, path) => {
  const { key = '', effect = '', tolerationSeconds } = value
  const operator: string = value.operator ?? ''
  return [
    ...(key === '' ? NO_ERRORS : labelKey(key, `${path}.key`)),
    ...(key === '' && operator !== 'Exists' ? [invalid(`${path}.operator`, operator, EMPTY_KEY_ERROR)] : NO_ERRORS),
    ...(tolerationSeconds !== undefined && effect !== 'NoExecute'
      ? [invalid(`${path}.effect`, effect, "effect must be 'NoExecute' when `tolerationSeconds` is set")]
      : NO_ERRORS),
    ...validateTolerationValue(operator, value.value ?? '', path),
    ...(effect === '' ? NO_ERRORS : oneOf(...EFFECTS)(effect, `${path}.effect`)),
  ]
}

export const validateTolerations = each(validateToleration)

/** Validates one taint; the caller checks for duplicates. */
export const validateTaint: Check<Taint> = ({ key = '', value = '', effect = '' }, path) => {
  const details = labelValue(value)
  return [
    ...labelKey(key, `${path}.key`),
    ...(details.length === 0 ? NO_ERRORS : [invalid(`${path}.value`, value, details.join(';'))]),
    ...(effect === '' ? [required(`${path}.effect`)] : oneOf(...EFFECTS)(effect, `${path}.effect`)),
  ]
}

const validatePositive: Check<number> = must((value) => value > 0, 'must be greater than zero')

function validateMinDomains({ minDomains: count, whenUnsatisfiable: action }: TopologySpreadConstraint, path: string) {
  if (count === undefined) return NO_ERRORS
  const detail = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action ?? ''}`
  return [
    ...validatePositive(count, path),
    ...(action === 'DoNotSchedule' ? NO_ERRORS : [invalid(path, count, detail)]),
  ]
}

function validateSpreadKeys({ matchLabelKeys = [], labelSelector: selector }: TopologySpreadConstraint, path: string) {
  if (matchLabelKeys.length === 0) return NO_ERRORS
  if (!selector) return [forbidden(path, 'must not be specified when labelSelector is not set')]
  return each(labelKey)(matchLabelKeys, path)
}

const validateNodeInclusionPolicy = oneOf('Honor', 'Ignore')

const validateSpreadSkewAndKey = all<TopologySpreadConstraint>(
  (value, path) => validatePositive(value.maxSkew ?? 0, `${path}.maxSkew`),
  (value, path) => (value.topologyKey ? NO_ERRORS : [required(`${path}.topologyKey`, 'can not be empty')]),
  (value, path) => oneOf('DoNotSchedule', 'ScheduleAnyway')(value.whenUnsatisfiable ?? '', `${path}.whenUnsatisfiable`),
)

const validateSpreadOptions = all<TopologySpreadConstraint>(
  (value, path) => validateMinDomains(value, `${path}.minDomains`),
  ifSet('nodeAffinityPolicy', validateNodeInclusionPolicy),
  ifSet('nodeTaintsPolicy', validateNodeInclusionPolicy),
  (value, path) => validateSpreadKeys(value, `${path}.matchLabelKeys`),
  validateNoKeyInBoth,
  ifSet('labelSelector', labelSelector),
)

/** Constraints must be unique by `topologyKey` and `whenUnsatisfiable`. The earlier duplicate is reported. */
export const validateSpreadConstraints: Check<readonly TopologySpreadConstraint[]> = (list, path) =>
  list.flatMap((constraint, index) => {
    const childPath = `${path}[${index}]`
    const { topologyKey: key = '', whenUnsatisfiable: action = '' } = constraint as Partial<TopologySpreadConstraint>
    const isRepeated = list
      .slice(index + 1)
      .some((other) => (other.topologyKey ?? '') === key && (other.whenUnsatisfiable ?? '') === action)
    return [
      ...validateSpreadSkewAndKey(constraint, childPath),
      ...(isRepeated ? [duplicate(`${childPath}.{topologyKey, whenUnsatisfiable}`, `{${key}, ${action}}`)] : NO_ERRORS),
      ...validateSpreadOptions(constraint, childPath),
    ]
  })
