/**
 * Validation of ResourceQuotas: resource names, scopes and scope selectors.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateResourceQuota), pkg/apis/core/helper/helpers.go
 */
import type { Problem } from '../../../api/problem.ts'
import type { ResourceQuota, ResourceQuotaSpec } from '../../../api/types.generated.ts'
import { FINE } from '../../../api/validate/check.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { invalid, required } from '../../../api/validate/problems.ts'
import { isHugePages, resourceName, resourceQuantity } from '../../../api/validate/resource-names.ts'

type Amounts = Readonly<Record<string, string>>

const words = (text: string): readonly string[] => text.split(' ')

const OF_PODS = words('pods cpu memory requests.cpu requests.memory limits.cpu limits.memory')

const COUNTED: ReadonlySet<string> = new Set([
  ...OF_PODS,
  ...words('ephemeral-storage requests.storage requests.ephemeral-storage limits.ephemeral-storage resourcequotas'),
  ...words('services replicationcontrollers secrets persistentvolumeclaims configmaps services.nodeports'),
  'services.loadbalancers',
])

const isCounted = (name: string): boolean => COUNTED.has(name) || isHugePages(name.replace(/^requests\./, ''))

const countedName = (name: string, path: string): readonly Problem[] => [
  ...resourceName(name, path),
  ...(name.includes('/') || isCounted(name) ? FINE : [invalid(path, name, 'must be a standard resource for quota')]),
]

const amounts = (map: Amounts = {}, path: string): readonly Problem[] =>
  Object.entries(map).flatMap(([name, amount]) => {
    const at = `${path}[${name}]`
    return [...countedName(name, at), ...resourceQuantity(name)(amount, at)]
  })

/** The standard resources that each scope can apply to. */
const SCOPES: Readonly<Record<string, readonly string[]>> = {
  Terminating: OF_PODS,
  NotTerminating: OF_PODS,
  NotBestEffort: OF_PODS,
  PriorityClass: OF_PODS,
  CrossNamespacePodAffinity: OF_PODS,
  BestEffort: ['pods'],
  VolumeAttributesClass: ['persistentvolumeclaims', 'requests.storage'],
}

const misapplied = ({ hard = {} }: ResourceQuotaSpec, scope: string): number =>
  Object.keys(hard).filter((name) => isCounted(name) && SCOPES[scope] && !SCOPES[scope].includes(name)).length

const CONFLICTS = [
  ['BestEffort', 'NotBestEffort'],
  ['Terminating', 'NotTerminating'],
]

const conflicts = (scopes: readonly string[]): number =>
  CONFLICTS.filter((pair) => pair.every((scope) => scopes.includes(scope))).length

const times = (count: number, problem: () => Problem): readonly Problem[] => Array.from({ length: count }, problem)

const MISAPPLIED = 'unsupported scope applied to resource'

function scopes(spec: ResourceQuotaSpec): readonly Problem[] {
  const { scopes: list = [] } = spec
  const wrong = (detail: string) => () => invalid('spec.scopes', list, detail)
  return [
    ...list.flatMap((scope) => [
      ...times(scope in SCOPES ? 0 : 1, wrong('unsupported scope')),
      ...times(misapplied(spec, scope), wrong(MISAPPLIED)),
    ]),
    ...times(conflicts(list), wrong('conflicting scopes')),
  ]
}

type Requirement = NonNullable<NonNullable<ResourceQuotaSpec['scopeSelector']>['matchExpressions']>[number]

const FIELD = 'spec.scopeSelector.matchExpressions'

const ONLY_EXISTS =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, " +
  'ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity'

const WITH_VALUES = ['PriorityClass', 'VolumeAttributesClass']

function values({ operator = '' as never, values: list = [] }: Requirement): readonly Problem[] {
  if (operator === 'In' || operator === 'NotIn') {
    const said = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
    return list.length > 0 ? FINE : [required(`${FIELD}.values`, said)]
  }
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    const said = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
    return list.length === 0 ? FINE : [invalid(`${FIELD}.values`, list, said)]
  }
  return [invalid(`${FIELD}.operator`, operator, 'not a valid selector operator')]
}

function scopeSelector(spec: ResourceQuotaSpec): readonly Problem[] {
  const { scopeSelector: selector } = spec
  if (!selector) return FINE
  const list = selector.matchExpressions ?? []
  const wrong = (detail: string) => () => invalid(FIELD, internalForm('ScopeSelector', selector), detail)
  const found = list.flatMap((requirement) => {
    const scope: string = requirement.scopeName ?? ''
    const mustExist = scope in SCOPES && !WITH_VALUES.includes(scope) && requirement.operator !== 'Exists'
    return [
      ...(scope in SCOPES ? FINE : [invalid(`${FIELD}.scopeName`, scope, 'unsupported scope')]),
      ...times(misapplied(spec, scope), wrong(MISAPPLIED)),
      ...(mustExist ? [invalid(`${FIELD}.operator`, requirement.operator ?? '', ONLY_EXISTS)] : FINE),
      ...values(requirement),
    ]
  })
  return [...found, ...times(conflicts(list.map(({ scopeName }) => scopeName)), wrong('conflicting scopes'))]
}

const status = ({ status: seen = {} }: ResourceQuota): readonly Problem[] => [
  ...amounts(seen.hard, 'status.hard'),
  ...amounts(seen.used, 'status.used'),
]

export function validateQuota(quota: ResourceQuota): readonly Problem[] {
  const { spec = {} } = quota
  return [...amounts(spec.hard, 'spec.hard'), ...scopes(spec), ...scopeSelector(spec), ...status(quota)]
}

const asSet = (list: readonly string[] | undefined): string => [...new Set(list)].sort().join()

export function validateQuotaUpdate(quota: ResourceQuota, old: ResourceQuota, subresource: string): readonly Problem[] {
  if (subresource === 'status') return status(quota)
  const list = quota.spec?.scopes
  const isSame = asSet(list) === asSet(old.spec?.scopes)
  return [...validateQuota(quota), ...(isSame ? FINE : [invalid('spec.scopes', list, 'field is immutable')])]
}
