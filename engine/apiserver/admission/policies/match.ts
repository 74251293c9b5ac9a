/**
 * Matches a request against the rules, namespaceSelector and objectSelector of an admission policy or webhook.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/predicates
 */
import type { ServedKind } from '../../../api/schema.ts'
import { type LabelSelector, type Labels, matchesSelector } from '../../../api/selector.ts'
import type { MatchResources, RuleWithOperations } from '../../../api/types.generated.ts'
import { getObject } from '../../../etcd/store.ts'
import { type AdmissionAttributes, requestNameOf } from './attributes.ts'

type Rule = RuleWithOperations & { readonly resourceNames?: readonly string[] }

export type MatchCriteria = Pick<MatchResources, 'matchPolicy' | 'namespaceSelector' | 'objectSelector'> & {
  readonly rules?: readonly Rule[]
  readonly excluded?: readonly Rule[]
}

const includesOrWildcard = (list: readonly string[] | undefined, value: string): boolean =>
  list?.includes('*') === true || list?.includes(value) === true

/** `pods` does not match `pods/status`, but `pods/*` matches both. Either side of the slash may be a wildcard. */
function matchesResource(patterns: readonly string[] | undefined, resource: string, subresource: string): boolean {
  return (patterns ?? []).some((pattern) => {
    const [patternResource, patternSubresource = ''] = pattern.split('/')
    return (
      (patternResource === '*' || patternResource === resource) &&
      (patternSubresource === subresource || patternSubresource === '*')
    )
  })
}

function matchesScope(scope: string | undefined, { ctx }: AdmissionAttributes): boolean {
  if (scope === undefined || scope === '*') return true
  return (scope === 'Namespaced') === ctx.resource.namespaced
}

const matchesRule = (rule: Rule, attrs: AdmissionAttributes, { group, version, plural }: ServedKind): boolean =>
  includesOrWildcard(rule.operations, attrs.operation) &&
  includesOrWildcard(rule.apiGroups, group) &&
  includesOrWildcard(rule.apiVersions, version) &&
  matchesResource(rule.resources, plural, attrs.subresource) &&
  matchesScope(rule.scope, attrs) &&
  (!rule.resourceNames?.length || rule.resourceNames.includes(requestNameOf(attrs)))

/** The version that a rule matches: the requested one, or any served version if matchPolicy is Equivalent. */
function findMatchingVersion(
  rules: readonly Rule[],
  attrs: AdmissionAttributes,
  matchPolicy = 'Equivalent',
): ServedKind | undefined {
  const { served, resource } = attrs.ctx
  const versions = matchPolicy === 'Exact' ? [served] : [served, ...resource.versions]
  return versions.find((version) => rules.some((rule) => matchesRule(rule, attrs, version)))
}

interface Labelled {
  readonly metadata?: { readonly labels?: Labels }
}

const labelsOf = (object: unknown): Labels | undefined => (object as Labelled | undefined)?.metadata?.labels

const isEmptySelector = (selector: LabelSelector | undefined): boolean =>
  !selector || (Object.keys(selector.matchLabels ?? {}).length === 0 && !selector.matchExpressions?.length)

/** A Namespace is matched by its own labels. Other cluster-scoped objects always match. */
function matchesNamespaceSelector(
  selector: LabelSelector | undefined,
  { ctx, object, old }: AdmissionAttributes,
): boolean {
  if (isEmptySelector(selector)) return true
  const { request, resource, store } = ctx
  if (resource.name === 'namespaces') return matchesSelector(selector, labelsOf(object ?? old))
  if (!request.namespace) return true
  return matchesSelector(selector, labelsOf(getObject(store, 'namespaces', request.namespace)))
}

const matchesObjectSelector = (selector: LabelSelector | undefined, { object, old }: AdmissionAttributes): boolean =>
  isEmptySelector(selector) ||
  [object, old].some(
    (one) => one !== undefined && one.metadata !== undefined && matchesSelector(selector, labelsOf(one)),
  )

/** Admission configuration is exempt, so that a broken policy or webhook can always be removed. */
const isExempt = ({ ctx }: AdmissionAttributes): boolean => ctx.resource.group === 'admissionregistration.k8s.io'

/** The API version in which the request matches, or undefined. Absent rules match every request. */
export function matchedVersion(criteria: MatchCriteria, attrs: AdmissionAttributes): ServedKind | undefined {
  const { rules, excluded = [], matchPolicy, namespaceSelector, objectSelector } = criteria
  if (
    isExempt(attrs) ||
    !matchesNamespaceSelector(namespaceSelector, attrs) ||
    !matchesObjectSelector(objectSelector, attrs)
  )
    return undefined
  if (findMatchingVersion(excluded, attrs, matchPolicy)) return undefined
  return rules ? findMatchingVersion(rules, attrs, matchPolicy) : attrs.ctx.served
}

/** For policies and bindings, an empty rule list means no restriction. */
export const matchCriteriaOf = ({ resourceRules, excludeResourceRules, ...rest }: MatchResources): MatchCriteria => ({
  ...rest,
  ...(resourceRules?.length && { rules: resourceRules }),
  ...(excludeResourceRules && { excluded: excludeResourceRules }),
})
