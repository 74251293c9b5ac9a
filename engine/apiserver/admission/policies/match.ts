/**
 * Matches a request against the rules, namespaceSelector and objectSelector of an admission policy or webhook.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/predicates
 */
import type { ServedKind } from '../../../api/schema.ts'
import { type LabelSelector, type Labels, matchesSelector } from '../../../api/selector.ts'
import type { MatchResources, RuleWithOperations } from '../../../api/types.generated.ts'
import { getObject } from '../../../etcd/store.ts'
import { nameIn, type Told } from './told.ts'

type Rule = RuleWithOperations & { readonly resourceNames?: readonly string[] }

export type Matching = Pick<MatchResources, 'matchPolicy' | 'namespaceSelector' | 'objectSelector'> & {
  readonly rules?: readonly Rule[]
  readonly excluded?: readonly Rule[]
}

const holds = (list: readonly string[] | undefined, value: string): boolean =>
  list?.includes('*') === true || list?.includes(value) === true

/** `pods` does not match `pods/status`. Either side of the slash may be a wildcard. */
function namesResource(patterns: readonly string[] | undefined, resource: string, subresource: string): boolean {
  return (patterns ?? []).some((pattern) => {
    const [wanted, part = ''] = pattern.split('/')
    return (wanted === '*' || wanted === resource) && (part === subresource || (part === '*' && subresource !== ''))
  })
}

function isOfScope(scope: string | undefined, { exchange }: Told): boolean {
  if (scope === undefined || scope === '*') return true
  return (scope === 'Namespaced') === exchange.resource.namespaced
}

const isMeant = (rule: Rule, told: Told, { group, version, plural }: ServedKind): boolean =>
  holds(rule.operations, told.operation) &&
  holds(rule.apiGroups, group) &&
  holds(rule.apiVersions, version) &&
  namesResource(rule.resources, plural, told.subresource) &&
  isOfScope(rule.scope, told) &&
  (!rule.resourceNames?.length || rule.resourceNames.includes(nameIn(told)))

/** The version that a rule matches: the requested one, or any served version if matchPolicy is Equivalent. */
function versionMeant(rules: readonly Rule[], told: Told, matchPolicy = 'Equivalent'): ServedKind | undefined {
  const { served, resource } = told.exchange
  const versions = matchPolicy === 'Exact' ? [served] : [served, ...resource.versions]
  return versions.find((version) => rules.some((rule) => isMeant(rule, told, version)))
}

interface Labelled {
  readonly metadata?: { readonly labels?: Labels }
}

const labelsOf = (object: unknown): Labels | undefined => (object as Labelled | undefined)?.metadata?.labels

const isOpen = (selector: LabelSelector | undefined): boolean =>
  !selector || (Object.keys(selector.matchLabels ?? {}).length === 0 && !selector.matchExpressions?.length)

/** A Namespace is matched by its own labels. Other cluster-scoped objects always match. */
function isInNamespace(selector: LabelSelector | undefined, { exchange, object, old }: Told): boolean {
  if (isOpen(selector)) return true
  const { request, resource, store } = exchange
  if (resource.name === 'namespaces') return matchesSelector(selector, labelsOf(object ?? old))
  if (!request.namespace) return true
  return matchesSelector(selector, labelsOf(getObject(store, 'namespaces', request.namespace)))
}

const isLabelled = (selector: LabelSelector | undefined, { object, old }: Told): boolean =>
  isOpen(selector) ||
  [object, old].some(
    (one) => one !== undefined && one.metadata !== undefined && matchesSelector(selector, labelsOf(one)),
  )

/** Admission configuration is exempt, so that a broken policy or webhook can always be removed. */
const isExempt = ({ exchange }: Told): boolean => exchange.resource.group === 'admissionregistration.k8s.io'

/** The API version in which the request matches, or undefined. Absent rules match every request. */
export function matchedVersion(matching: Matching, told: Told): ServedKind | undefined {
  const { rules, excluded = [], matchPolicy, namespaceSelector, objectSelector } = matching
  if (isExempt(told) || !isInNamespace(namespaceSelector, told) || !isLabelled(objectSelector, told)) return undefined
  if (versionMeant(excluded, told, matchPolicy)) return undefined
  return rules ? versionMeant(rules, told, matchPolicy) : told.exchange.served
}

/** For policies and bindings, an empty rule list means no restriction. */
export const matchingOf = ({ resourceRules, excludeResourceRules, ...rest }: MatchResources): Matching => ({
  ...rest,
  ...(resourceRules?.length && { rules: resourceRules }),
  ...(excludeResourceRules && { excluded: excludeResourceRules }),
})
