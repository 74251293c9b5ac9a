/**
 * Builds a Pod's topology spread constraints, explicit or default: the Pods that each one counts, and the nodes that it
 * considers.
 *
 * Upstream: pkg/scheduler/framework/plugins/podtopologyspread/common.go, plugins/helper/spread.go
 */

import { type Key, type KubeObject, keyFor, type OwnerReference } from '../api/object.ts'
import {
  type LabelSelector,
  type Labels,
  matchesLabels,
  type Selector,
  selectorOf,
  selectorOfLabels,
  selectorText,
} from '../api/selector.ts'
import type { Pod, TopologySpreadConstraint } from '../api/types.generated.ts'
import { HOSTNAME_LABEL, ZONE_LABEL } from '../api/well-known-names.ts'
import type { View } from '../client/controller.ts'
import { boundedWeakCache, cacheSlot, memoizeWithDependency } from '../std/cache.ts'
import { getOwn } from '../std/own.ts'
import type { NodeInfo } from './cache/node-info.ts'
import { EVERY_NODE, type NodeMatcher, type PodMatcher } from './cache/pod-counts.ts'
import { representativeOf } from './equivalence.ts'
import { matchesRequiredNodeAffinity, nodeAffinityKey } from './node-selector.ts'
import type { Handle } from './plugin.ts'
import { type Services, serviceSelector } from './services.ts'
import { hasUntolerated } from './tolerations.ts'

export interface Constraint {
  readonly maxSkew: number
  readonly minDomains: number
  readonly topologyKey: string
  readonly podMatcher: PodMatcher
  /** Whether the Pod being scheduled matches the constraint's selector. */
  readonly countsItself: boolean
  readonly nodeMatcher: NodeMatcher
}

export type Mode = 'DoNotSchedule' | 'ScheduleAnyway'

/** The system default constraints. */
export const SYSTEM_DEFAULTS: readonly TopologySpreadConstraint[] = [
  { maxSkew: 3, topologyKey: HOSTNAME_LABEL, whenUnsatisfiable: 'ScheduleAnyway' },
  { maxSkew: 5, topologyKey: ZONE_LABEL, whenUnsatisfiable: 'ScheduleAnyway' },
]

const NO_LABELS: Labels = {}

const labelsOf = ({ metadata }: Pod): Labels => metadata.labels ?? NO_LABELS

const NO_PODS: PodMatcher = { text: 'spread;none', matches: () => false }

/** An empty selector matches no Pods, as upstream. */
function podMatcherFor(namespace: string, selector: Selector | undefined): PodMatcher {
  if (selector === undefined || selector.length === 0) return NO_PODS
  const exact = selector.findLast(({ operator }) => operator === '=')
  return {
    text: `spread;${namespace};${selectorText(selector)}`,
    matches: (attributes) =>
      !attributes.isTerminating && attributes.namespace === namespace && matchesLabels(selector, attributes.labels),
    ...(exact && { label: `${exact.key}=${exact.values[0]}` }),
  }
}

function nodeMatcherFor(pod: Pod, rule: TopologySpreadConstraint, needed: readonly string[]): NodeMatcher {
  const honorsAffinity = rule.nodeAffinityPolicy !== 'Ignore' && nodeAffinityKey(pod) !== ''
  const honorsTaints = rule.nodeTaintsPolicy === 'Honor'
  const affinityKey = honorsAffinity ? nodeAffinityKey(pod) : ''
  const taints = honorsTaints ? JSON.stringify(pod.spec.tolerations ?? []) : ''
  if (!honorsAffinity && !honorsTaints && needed.length === 0) return EVERY_NODE
  return {
    text: `${needed.join()};${affinityKey};${taints}`,
    has: (node) =>
      needed.every((label) => getOwn(node.labels, label) !== undefined) &&
      (!honorsAffinity || matchesRequiredNodeAffinity(pod, node)) &&
      !(honorsTaints && hasUntolerated(node.taints, pod.spec.tolerations)),
  }
}

function constraintOf(
  pod: Pod,
  rule: TopologySpreadConstraint,
  selector: Selector | undefined,
  needed: readonly string[],
): Constraint {
  return {
    maxSkew: rule.maxSkew,
    minDomains: rule.minDomains ?? 1,
    topologyKey: rule.topologyKey,
    podMatcher: podMatcherFor(pod.metadata.namespace ?? '', selector),
    countsItself: selector !== undefined && matchesLabels(selector, labelsOf(pod)),
    nodeMatcher: nodeMatcherFor(pod, rule, needed),
  }
}

/** The constraint's selector, narrowed by `matchLabelKeys`. */
function ownSelector(pod: Pod, { labelSelector, matchLabelKeys }: TopologySpreadConstraint): Selector | undefined {
  const selector = selectorOf(labelSelector)
  const labels = labelsOf(pod)
  const keys = (matchLabelKeys ?? []).filter((key) => getOwn(labels, key) !== undefined)
  if (!selector || keys.length === 0) return selector
  return [...selector, ...selectorOfLabels(Object.fromEntries(keys.map((key) => [key, labels[key]!])))]
}

type Workload = KubeObject & { readonly spec?: { readonly selector?: LabelSelector | Labels } }

/** The owner kinds whose selector is used for default spreading. */
const WORKLOADS: Readonly<Record<string, string>> = {
  'v1/ReplicationController': 'replicationcontrollers',
  'apps/v1/ReplicaSet': 'replicasets.apps',
  'apps/v1/StatefulSet': 'statefulsets.apps',
}

type OwnerSelector = LabelSelector | Labels | undefined

const isOwnedByReplicationController = (pod: Pod): boolean => ownerOf(pod)?.resource === 'replicationcontrollers'

function workloadSelector(pod: Pod, ownerSelector: OwnerSelector): Selector {
  if (!ownerSelector) return []
  return isOwnedByReplicationController(pod)
    ? selectorOfLabels(ownerSelector as Labels)
    : (selectorOf(ownerSelector) ?? [])
}

interface Owner {
  readonly resource: string
  readonly key: Key
}

/** All Pods of a workload share one `ownerReferences` array. */
const ownerAmong = memoizeWithDependency(
  (owners: readonly OwnerReference[], namespace: string | undefined): Owner | undefined => {
    const owner = owners.find(({ controller }) => controller)
    const resource = owner && WORKLOADS[`${owner.apiVersion}/${owner.kind}`]
    return resource ? { resource, key: keyFor(namespace, owner.name) } : undefined
  },
)

const ownerOf = ({ metadata: { ownerReferences, namespace } }: Pod): Owner | undefined =>
  ownerReferences && ownerAmong(ownerReferences, namespace)

const ownerSelectorOf = (owner: Owner | undefined, view: View): OwnerSelector =>
  owner && view.get<Workload>(owner.resource, owner.key)?.spec?.selector

/** The owner's selector, used as a cache key. */
export function workloadBasis(pod: Pod, view: View): unknown {
  const owner = ownerOf(pod)
  return owner && (ownerSelectorOf(owner, view) ?? null)
}

const labelsNeeded = (rules: readonly TopologySpreadConstraint[]): readonly string[] =>
  rules.map(({ topologyKey }) => topologyKey)

/** The Pod's explicit constraints of one mode. Undefined if it has none of either mode. */
export function ownConstraints(pod: Pod, mode: Mode): readonly Constraint[] | undefined {
  const all = pod.spec.topologySpreadConstraints ?? []
  if (all.length === 0) return undefined
  const rules = all.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === mode)
  return rules.map((rule) => constraintOf(pod, rule, ownSelector(pod, rule), labelsNeeded(rules)))
}

const NO_CONSTRAINTS: readonly Constraint[] = []

/** Cached default constraints for a Pod template, with their inputs. */
interface CacheEntry {
  readonly representative: Pod
  readonly rules: readonly TopologySpreadConstraint[]
  readonly services: Services
  readonly owner: Owner | undefined
  /** The token of the owner's collection at the last check. */
  checkedVersion: symbol | undefined
  readonly ownerSelector: OwnerSelector
  readonly constraints: readonly Constraint[]
}

const cache = boundedWeakCache<object, CacheEntry>()

const latestVersion = cacheSlot<{ readonly version: object; readonly token: symbol }>()

/** Equal tokens imply equal collection versions. Retaining the version itself would keep all of its objects alive. */
function tokenOf(version: object): symbol {
  const last = latestVersion.get()
  return (last?.version === version ? last : latestVersion.set({ version, token: Symbol() })).token
}

/** Whether the owner's selector is unchanged. The lookup is skipped if its whole collection is unchanged. */
function isStillValid(entry: CacheEntry, view: View): boolean {
  const { owner, checkedVersion, ownerSelector } = entry
  const version = owner && view.snapshot?.(owner.resource)
  entry.checkedVersion = version && tokenOf(version)
  if (version && entry.checkedVersion === checkedVersion) return true
  return ownerSelectorOf(owner, view) === ownerSelector
}

/** Applies the profile's default constraints. Returns none if no Service or owner selects the Pod. */
export function defaultConstraints(
  pod: Pod,
  rules: readonly TopologySpreadConstraint[],
  everyLabelNeeded: boolean,
  { services, view }: Handle,
): readonly Constraint[] {
  if (rules.length === 0) return NO_CONSTRAINTS
  const labels = labelsOf(pod)
  const template = pod.metadata.ownerReferences ?? labels
  const last = cache.get(template)
  const representative = representativeOf(pod)
  const isSame = last?.rules === rules && last.services === services && last.representative === representative
  if (isSame && isStillValid(last, view)) return last.constraints
  const owner = ownerOf(pod)
  const ownerSelector = ownerSelectorOf(owner, view)
  const selector = [
    ...serviceSelector(services, pod.metadata.namespace ?? '', labels),
    ...workloadSelector(pod, ownerSelector),
  ]
  const needed = everyLabelNeeded ? labelsNeeded(rules) : []
  const constraints =
    selector.length > 0 ? rules.map((rule) => constraintOf(pod, rule, selector, needed)) : NO_CONSTRAINTS
  cache.set(template, { representative, rules, services, owner, checkedVersion: undefined, ownerSelector, constraints })
  return constraints
}

export const hasLabels = (node: NodeInfo, constraints: readonly Constraint[]): boolean =>
  constraints.every(({ topologyKey }) => getOwn(node.labels, topologyKey) !== undefined)
