/**
 * Validation of a Job's `podFailurePolicy` and `successPolicy`.
 *
 * Upstream: pkg/apis/batch/validation/validation.go (validatePodFailurePolicy, validateSuccessPolicy)
 */
import type {
  JobSpec,
  PodFailurePolicy,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyOnPodConditionsPattern,
  PodFailurePolicyRule,
  SuccessPolicy,
  SuccessPolicyRule,
} from '../../../api/types.generated.ts'
import { type Check, each, FINE, fewItems, itemsOf, like, notNegative } from '../../../api/validate/check.ts'
import { qualifiedName } from '../../../api/validate/formats.ts'
import { duplicate, invalid, notSupported, refused, required, tooLong } from '../../../api/validate/problems.ts'
import { goQuote } from '../../../std/go-text.ts'

const MOST_RULES = 20
const MOST_CODES = 255
const MOST_CONDITIONS = 20
const MOST_INDEX_BYTES = 64 * 1024

const chosen =
  (...supported: readonly string[]): Check<string> =>
  (value, path) => {
    if (value === '') return [required(path, `valid values: [${supported.map(goQuote).join(' ')}]`)]
    return supported.includes(value) ? FINE : [notSupported(path, value, supported)]
  }

const inOrder = (codes: readonly number[]): boolean =>
  codes.every((code, index) => index === 0 || codes[index - 1]! <= code)

const codes = (list: readonly number[] | null, operator: string, path: string) => {
  const values = itemsOf(list)
  if (values.length === 0) return [invalid(path, list, 'at least one value is required')]
  return [
    ...fewItems(MOST_CODES)(values, path),
    ...values.flatMap((code, index) => [
      ...(operator === 'In' && code === 0
        ? [invalid(`${path}[${index}]`, code, 'must not be 0 for the In operator')]
        : FINE),
      ...(values.indexOf(code) < index ? [duplicate(`${path}[${index}]`, code)] : FINE),
    ]),
    ...(inOrder(values) ? FINE : [invalid(path, values, 'must be ordered')]),
  ]
}

const exitCodes =
  (containers: readonly string[]): Check<PodFailurePolicyOnExitCodesRequirement> =>
  ({ operator = '', containerName, values }, path) => {
    const said = 'must be one of the container or initContainer names in the pod template'
    return [
      ...chosen('In', 'NotIn')(operator, `${path}.operator`),
      ...(containerName === undefined || containers.includes(containerName)
        ? FINE
        : [invalid(`${path}.containerName`, containerName, said)]),
      ...codes(values as readonly number[] | null, operator, `${path}.values`),
    ]
  }

const condition: Check<PodFailurePolicyOnPodConditionsPattern> = ({ type, status }, path) => [
  ...like(qualifiedName)(type ?? '', `${path}.type`),
  ...chosen('False', 'True', 'Unknown')(status ?? '', `${path}.status`),
]

const action = (spec: JobSpec): Check<string> => {
  const known = chosen('Count', 'FailIndex', 'FailJob', 'Ignore')
  return (value, path) =>
    value === 'FailIndex' && spec.backoffLimitPerIndex === undefined
      ? [invalid(path, value, 'requires the backoffLimitPerIndex to be set')]
      : known(value, path)
}

const oneReason: Check<PodFailurePolicyRule> = ({ onExitCodes, onPodConditions }, path) => {
  const conditions = itemsOf(onPodConditions).length > 0
  if (onExitCodes && conditions)
    return [refused(path, 'specifying both OnExitCodes and OnPodConditions is not supported')]
  return onExitCodes || conditions
    ? FINE
    : [refused(path, 'specifying one of OnExitCodes and OnPodConditions is required')]
}

export function podFailurePolicy(spec: JobSpec): Check<PodFailurePolicy> {
  const { containers, initContainers } = spec.template?.spec ?? {}
  const names = [...itemsOf(containers), ...itemsOf(initContainers)].map(({ name }) => name)
  const rule: Check<PodFailurePolicyRule> = (value, path) => [
    ...action(spec)(value.action ?? '', `${path}.action`),
    ...(value.onExitCodes ? exitCodes(names)(value.onExitCodes, `${path}.onExitCodes`) : FINE),
    ...fewItems(MOST_CONDITIONS)(itemsOf(value.onPodConditions), `${path}.onPodConditions`),
    ...each(condition)(itemsOf(value.onPodConditions), `${path}.onPodConditions`),
    ...oneReason(value, path),
  ]
  return ({ rules }, path) => {
    const list = itemsOf(rules)
    return [...fewItems(MOST_RULES)(list, `${path}.rules`), ...each(rule)(list, `${path}.rules`)]
  }
}

const notIncreasing = (previous: number, current: number): string =>
  `non-increasing order, previous: ${previous}, current: ${current}`

function indexIn(text: string, completions: number): number | string {
  if (!/^[+-]?\d+$/.test(text)) return `cannot convert string to integer for index: ${goQuote(text)}`
  return Number(text) >= completions ? `too large index: ${goQuote(text)}` : Number(text)
}

/** Counts the indexes in a string such as `1,3-5`, or returns a parse error. */
export function countIndexes(text: string, completions: number): number | string {
  let last = -1
  let count = 0
  for (const interval of text === '' ? [] : text.split(',')) {
    const [first, end, ...more] = interval.split('-')
    if (more.length > 0)
      return `the fragment ${goQuote(interval)} violates the requirement that an index interval can have at most two parts separated by '-'`
    const from = indexIn(first!, completions)
    const to = end === undefined ? from : indexIn(end, completions)
    if (typeof from === 'string') return from
    if (typeof to === 'string') return to
    if (end !== undefined && from >= to) return notIncreasing(from, to)
    if (last >= from) return notIncreasing(last, from)
    last = to
    count += to - from + 1
  }
  return count
}

const enough = (count: number, most: number, what: string, path: string) =>
  count > most ? [invalid(path, count, `must be less than or equal to ${most} (the number of ${what})`)] : FINE

const successRule =
  (completions: number): Check<SuccessPolicyRule> =>
  ({ succeededCount: count, succeededIndexes: indexes }, path) => {
    if (count === undefined && indexes === undefined)
      return [required(path, 'at least one of succeededCount or succeededIndexes must be specified')]
    const total = indexes === undefined ? completions : countIndexes(indexes, completions)
    const field = `${path}.succeededCount`
    const named = 'indexes in the specified succeededIndexes field'
    return [
      ...((indexes?.length ?? 0) > MOST_INDEX_BYTES ? [tooLong(`${path}.succeededIndexes`, MOST_INDEX_BYTES)] : FINE),
      ...(typeof total === 'string'
        ? [invalid(`${path}.succeededIndexes`, indexes, `error parsing succeededIndexes: ${total}`)]
        : FINE),
      ...(count === undefined ? FINE : notNegative(count, field)),
      ...enough(count ?? 0, completions, 'specified completions', field),
      ...(indexes === undefined ? FINE : enough(count ?? 0, typeof total === 'string' ? 0 : total, named, field)),
    ]
  }

export const successPolicy =
  (completions: number): Check<SuccessPolicy> =>
  ({ rules }, path) => {
    const list = itemsOf(rules)
    const field = `${path}.rules`
    if (list.length === 0)
      return [required(field, 'at least one rules must be specified when the successPolicy is specified')]
    return [...fewItems(MOST_RULES)(list, field), ...each(successRule(completions))(list, field)]
  }
