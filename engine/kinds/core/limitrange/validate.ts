/**
 * Validation of LimitRanges: min <= defaultRequest <= default <= max, and a consistent ratio.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateLimitRange)
 */
import { compareAmounts } from '../../../api/amounts.ts'
import type { Problem } from '../../../api/problem.ts'
import type { LimitRange, LimitRangeItem } from '../../../api/types.generated.ts'
import { type Check, FINE, first, like, must } from '../../../api/validate/check.ts'
import { qualifiedName } from '../../../api/validate/formats.ts'
import { duplicate, forbidden, invalid, required } from '../../../api/validate/problems.ts'
import { containerResourceName, mayOvercommit, resourceName } from '../../../api/validate/resource-names.ts'
import { milliValueOfQuantity, quantityOf } from '../../../std/quantity.ts'

type Amounts = Readonly<Record<string, string>>
type Part = 'max' | 'min' | 'default' | 'defaultRequest' | 'maxLimitRequestRatio'

const TYPES = ['Pod', 'Container', 'PersistentVolumeClaim']

const typeName: Check<string> = first(
  like(qualifiedName),
  must((name) => name.includes('/') || TYPES.includes(name), 'must be a standard limit type or fully qualified'),
)

const amountsOf = (item: LimitRangeItem, part: Part): Amounts => (item[part] ?? {}) as Amounts

function names(item: LimitRangeItem, part: Part, path: string): readonly Problem[] {
  const check = item.type === 'Pod' || item.type === 'Container' ? containerResourceName : resourceName
  return Object.keys(amountsOf(item, part)).flatMap((name) => check(name, `${path}.${part}[${name}]`))
}

const NOT_OF_PODS = "may not be specified when `type` is 'Pod'"

const givenByItself = (item: LimitRangeItem, path: string): readonly Problem[] =>
  (['default', 'defaultRequest'] as const).flatMap((part) => {
    if (item.type !== 'Pod') return names(item, part, path)
    return Object.keys(amountsOf(item, part)).length > 0 ? [forbidden(`${path}.${part}`, NOT_OF_PODS)] : FINE
  })

const NO_STORAGE = 'either minimum or maximum storage value is required, but neither was provided'

const storage = ({ type, min = {}, max = {} }: LimitRangeItem, path: string): readonly Problem[] =>
  type === 'PersistentVolumeClaim' && !('storage' in min) && !('storage' in max)
    ? [required(`${path}.limits`, NO_STORAGE)]
    : FINE

interface Rule {
  readonly less: Part
  readonly more: Part
  /** The field that the error is reported on, and the one whose value it quotes. */
  readonly at: Part
  readonly quoted: Part
}

/** In each rule, `less` must not exceed `more`. */
const ORDER: readonly Rule[] = [
  { less: 'min', more: 'max', at: 'min', quoted: 'min' },
  { less: 'min', more: 'defaultRequest', at: 'defaultRequest', quoted: 'defaultRequest' },
  { less: 'defaultRequest', more: 'max', at: 'defaultRequest', quoted: 'defaultRequest' },
  { less: 'defaultRequest', more: 'default', at: 'defaultRequest', quoted: 'defaultRequest' },
  { less: 'min', more: 'default', at: 'default', quoted: 'min' },
  { less: 'default', more: 'max', at: 'default', quoted: 'max' },
]

const CALLED: Readonly<Record<Part, string>> = {
  min: 'min value',
  max: 'max value',
  default: 'default value',
  defaultRequest: 'default request value',
  maxLimitRequestRatio: 'ratio',
}

const calledAbove = ({ less, more }: Rule): string =>
  less === 'defaultRequest' && more === 'default' ? 'default limit value' : CALLED[more]

function order(item: LimitRangeItem, name: string, path: string): readonly Problem[] {
  return ORDER.flatMap((rule) => {
    const [less, more] = [amountsOf(item, rule.less)[name], amountsOf(item, rule.more)[name]]
    if (less === undefined || more === undefined || compareAmounts(less, more) <= 0) return FINE
    const said = `${CALLED[rule.less]} ${less} is greater than ${calledAbove(rule)} ${more}`
    return [invalid(`${path}.${rule.at}[${name}]`, rule.quoted === rule.less ? less : more, said)]
  })
}

const milli = (amount: string): number => milliValueOfQuantity(quantityOf(amount))

/** `maxLimitRequestRatio` must be between 1 and max/min. */
function ratio(item: LimitRangeItem, name: string, path: string): readonly Problem[] {
  const [wanted, least, most] = (['maxLimitRequestRatio', 'min', 'max'] as const).map(
    (part) => amountsOf(item, part)[name],
  )
  if (wanted === undefined) return FINE
  const field = `${path}.maxLimitRequestRatio[${name}]`
  const small = compareAmounts(wanted, '1') < 0 ? [invalid(field, wanted, `ratio ${wanted} is less than 1`)] : FINE
  if (least === undefined || most === undefined) return small
  const limit = milli(most) / milli(least)
  const above = milli(wanted) / 1000 > limit
  return [
    ...small,
    ...(above ? [invalid(field, wanted, `ratio ${wanted} is greater than max/min = ${limit.toFixed(6)}`)] : FINE),
  ]
}

function exact(item: LimitRangeItem, name: string, path: string): readonly Problem[] {
  const [limit, request] = [amountsOf(item, 'default')[name], amountsOf(item, 'defaultRequest')[name]]
  if (mayOvercommit(name) || limit === undefined || request === undefined || limit === request) return FINE
  const said = `default value ${limit} must equal to defaultRequest value ${request} in ${name}`
  return [invalid(`${path}.defaultRequest[${name}]`, request, said)]
}

const PARTS: readonly Part[] = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio']

const namesIn = (item: LimitRangeItem): readonly string[] =>
  [...new Set(PARTS.flatMap((part) => Object.keys(amountsOf(item, part))))].sort()

const limit = (item: LimitRangeItem, path: string): readonly Problem[] => [
  ...names(item, 'max', path),
  ...names(item, 'min', path),
  ...givenByItself(item, path),
  ...storage(item, path),
  ...names(item, 'maxLimitRequestRatio', path),
  ...namesIn(item).flatMap((name) => [
    ...order(item, name, path),
    ...ratio(item, name, path),
    ...exact(item, name, path),
  ]),
]

export function validateLimitRange({ spec }: LimitRange): readonly Problem[] {
  const limits = spec?.limits ?? []
  return limits.flatMap((item, index) => {
    const path = `spec.limits[${index}]`
    const type = item.type ?? ''
    const isAgain = limits.findIndex((other) => (other.type ?? '') === type) < index
    return [
      ...typeName(type, `${path}.type`),
      ...(isAgain ? [duplicate(`${path}.type`, type)] : FINE),
      ...limit(item, path),
    ]
  })
}
