/**
 * Validation of Roles and ClusterRoles. A rule covers either resources or non-resource URLs.
 *
 * Upstream: pkg/apis/rbac/validation/validation.go
 */
import type { Problem } from '../../../api/problem.ts'
import type { AggregationRule, ClusterRole, PolicyRule, Role } from '../../../api/types.generated.ts'
import { at, type Check, each, FINE, itemsOf } from '../../../api/validate/check.ts'
import { invalid, required } from '../../../api/validate/problems.ts'
import { labelSelector } from '../../../api/validate/selectors.ts'

const MIXED = 'rules cannot apply to both regular resources and non-resource URLs'

const isNamed = ({ apiGroups, resources, resourceNames }: PolicyRule): boolean =>
  [apiGroups, resources, resourceNames].some((list) => itemsOf(list).length > 0)

const ofPaths = (rule: PolicyRule, paths: readonly string[], path: string, namespaced: boolean): readonly Problem[] => [
  ...(namespaced ? [invalid(path, paths, 'namespaced rules cannot apply to non-resource URLs')] : FINE),
  ...(isNamed(rule) ? [invalid(path, paths, MIXED)] : FINE),
]

const ofResources = ({ apiGroups, resources }: PolicyRule, path: string): readonly Problem[] => [
  ...(itemsOf(apiGroups).length > 0
    ? FINE
    : [required(`${path}.apiGroups`, 'resource rules must supply at least one api group')]),
  ...(itemsOf(resources).length > 0
    ? FINE
    : [required(`${path}.resources`, 'resource rules must supply at least one resource')]),
]

const policyRule =
  (namespaced: boolean): Check<PolicyRule> =>
  (rule, path) => {
    const paths = itemsOf(rule.nonResourceURLs)
    return [
      ...(itemsOf(rule.verbs).length > 0 ? FINE : [required(`${path}.verbs`, 'verbs must contain at least one value')]),
      ...(paths.length > 0 ? ofPaths(rule, paths, `${path}.nonResourceURLs`, namespaced) : ofResources(rule, path)),
    ]
  }

const aggregation: Check<AggregationRule> = ({ clusterRoleSelectors: selectors = [] }, path) => {
  const field = `${path}.clusterRoleSelectors`
  if (selectors.length === 0)
    return [required(field, 'at least one clusterRoleSelector required if aggregationRule is non-nil')]
  return each<(typeof selectors)[number]>((selector, at) => {
    const problems = labelSelector(selector, at)
    return problems.length === 0 ? FINE : [...problems, invalid(at, null, 'invalid label selector.')]
  })(selectors, field)
}

export const validateRole = ({ rules }: Role): readonly Problem[] => each(policyRule(true))(itemsOf(rules), 'rules')

const aggregated = at<ClusterRole, 'aggregationRule'>('aggregationRule', aggregation)

export const validateClusterRole = (role: ClusterRole): readonly Problem[] => [
  ...each(policyRule(false))(itemsOf(role.rules), 'rules'),
  ...aggregated(role, ''),
]
