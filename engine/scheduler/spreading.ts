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
import type { View } from '../client/controller.ts'
import { forgetful, rememberedWhile } from '../std/remembered.ts'
import { familyOf } from './alike.ts'
import type { NodeFacts } from './cache/node-facts.ts'
import { type Choice, type Description, EVERY_NODE } from './cache/tally.ts'
import { nodeWishText, wantsNode } from './node-selecting.ts'
import type { Pod, TopologySpreadConstraint } from './objects.ts'
import type { Surroundings } from './plugin.ts'
import { type Services, serviceSelector } from './services.ts'
import { hasUntolerated } from './tolerating.ts'

export const HOSTNAME = 'kubernetes.io/hostname'

export interface Constraint {
  readonly maxSkew: number
  readonly minDomains: number
  readonly label: string
  readonly counted: Description
  readonly countsItself: boolean
  readonly choice: Choice
}

export type Mode = 'DoNotSchedule' | 'ScheduleAnyway'

/** The system default constraints. */
export const SYSTEM_DEFAULTS: readonly TopologySpreadConstraint[] = [
  { maxSkew: 3, topologyKey: HOSTNAME, whenUnsatisfiable: 'ScheduleAnyway' },
  { maxSkew: 5, topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway' },
]

const NO_LABELS: Labels = {}

const labelsOf = ({ metadata }: Pod): Labels => metadata.labels ?? NO_LABELS

const NOBODY: Description = { text: 'spread;nobody', fits: () => false }

/** An empty selector matches no Pods, as upstream. */
function description(namespace: string, selector: Selector | undefined): Description {
  if (selector === undefined || selector.length === 0) return NOBODY
  const exact = selector.findLast(({ operator }) => operator === '=')
  return {
    text: `spread;${namespace};${selectorText(selector)}`,
    fits: (looks) => !looks.leaving && looks.namespace === namespace && matchesLabels(selector, looks.labels),
    ...(exact && { label: `${exact.key}=${exact.values[0]}` }),
  }
}

function choiceOf(pod: Pod, rule: TopologySpreadConstraint, needed: readonly string[]): Choice {
  const byWish = rule.nodeAffinityPolicy !== 'Ignore' && nodeWishText(pod) !== ''
  const byTaints = rule.nodeTaintsPolicy === 'Honor'
  const wish = byWish ? nodeWishText(pod) : ''
  const taints = byTaints ? JSON.stringify(pod.spec.tolerations ?? []) : ''
  if (!byWish && !byTaints && needed.length === 0) return EVERY_NODE
  return {
    text: `${needed.join()};${wish};${taints}`,
    has: (node) =>
      needed.every((label) => node.labels[label] !== undefined) &&
      (!byWish || wantsNode(pod, node)) &&
      !(byTaints && hasUntolerated(node.taints, pod.spec.tolerations)),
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
    label: rule.topologyKey,
    counted: description(pod.metadata.namespace ?? '', selector),
    countsItself: selector !== undefined && matchesLabels(selector, labelsOf(pod)),
    choice: choiceOf(pod, rule, needed),
  }
}

/** The constraint's selector, narrowed by `matchLabelKeys`. */
function ownSelector(pod: Pod, { labelSelector, matchLabelKeys }: TopologySpreadConstraint): Selector | undefined {
  const selector = selectorOf(labelSelector)
  const labels = labelsOf(pod)
  const keys = (matchLabelKeys ?? []).filter((key) => labels[key] !== undefined)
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

type Written = LabelSelector | Labels | undefined

const isOld = (pod: Pod): boolean => ownerOf(pod)?.resource === 'replicationcontrollers'

function workloadSelector(pod: Pod, written: Written): Selector {
  if (!written) return []
  return isOld(pod) ? selectorOfLabels(written as Labels) : (selectorOf(written) ?? [])
}

interface Owner {
  readonly resource: string
  readonly key: Key
}

/** All Pods of a workload share one `ownerReferences` array. */
const ownerAmong = rememberedWhile(
  (owners: readonly OwnerReference[], namespace: string | undefined): Owner | undefined => {
    const owner = owners.find(({ controller }) => controller)
    const resource = owner && WORKLOADS[`${owner.apiVersion}/${owner.kind}`]
    return resource ? { resource, key: keyFor(namespace, owner.name) } : undefined
  },
)

const ownerOf = ({ metadata: { ownerReferences, namespace } }: Pod): Owner | undefined =>
  ownerReferences && ownerAmong(ownerReferences, namespace)

const writtenBy = (owner: Owner | undefined, view: View): Written =>
  owner && view.get<Workload>(owner.resource, owner.key)?.spec?.selector

/** The owner's selector, used as a cache key. */
export function workloadBasis(pod: Pod, view: View): unknown {
  const owner = ownerOf(pod)
  return owner && (writtenBy(owner, view) ?? null)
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
interface Standing {
  readonly family: object
  readonly rules: readonly TopologySpreadConstraint[]
  readonly services: Services
  readonly owner: Owner | undefined
  /** The version number of the owner's collection at the last check. */
  look: number
  readonly written: Written
  readonly constraints: readonly Constraint[]
}

const standings = forgetful<object, Standing>()

let lastLook: { readonly version: object | undefined; readonly ordinal: number } = { version: undefined, ordinal: 0 }

/** Maps a collection version to a number, because retaining the version would keep all of its objects alive. */
function lookAt(version: object | undefined): number {
  if (lastLook.version !== version) lastLook = { version, ordinal: lastLook.ordinal + 1 }
  return lastLook.ordinal
}

/** Whether the owner's selector is unchanged. The lookup is skipped if its whole collection is unchanged. */
function isStanding(standing: Standing, view: View): boolean {
  const { owner, look, written } = standing
  const version = owner && view.version?.(owner.resource)
  standing.look = lookAt(version)
  if (version && standing.look === look) return true
  return writtenBy(owner, view) === written
}

/** Applies the profile's default constraints. Returns none if no Service or owner selects the Pod. */
export function defaultConstraints(
  pod: Pod,
  rules: readonly TopologySpreadConstraint[],
  everyLabelNeeded: boolean,
  { services, view }: Surroundings,
): readonly Constraint[] {
  if (rules.length === 0) return NO_CONSTRAINTS
  const labels = labelsOf(pod)
  const template = pod.metadata.ownerReferences ?? labels
  const last = standings.get(template)
  const family = familyOf(pod)
  const isSame = last?.rules === rules && last.services === services && last.family === family
  if (isSame && isStanding(last, view)) return last.constraints
  const owner = ownerOf(pod)
  const written = writtenBy(owner, view)
  const selector = [
    ...serviceSelector(services, pod.metadata.namespace ?? '', labels),
    ...workloadSelector(pod, written),
  ]
  const needed = everyLabelNeeded ? labelsNeeded(rules) : []
  const constraints =
    selector.length > 0 ? rules.map((rule) => constraintOf(pod, rule, selector, needed)) : NO_CONSTRAINTS
  standings.set(template, { family, rules, services, owner, look: 0, written, constraints })
  return constraints
}

export const hasLabels = (node: NodeFacts, constraints: readonly Constraint[]): boolean =>
  constraints.every(({ label }) => node.labels[label] !== undefined)
