/**
 * Reuses the fast-path node selector across Pods of one template, skipping PreFilter and PreScore while their inputs
 * are unchanged. A property test checks that the results are identical.
 */
import { boundedWeakCache } from '../std/cache.ts'
import type { NodeEvaluator } from './framework.ts'
import type { Pod } from './objects.ts'
import type { AnyPlugin } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'
import type { CycleState } from './schedule-pod.ts'

/** The inputs that invalidate the whole cache. */
type CacheInputs = Pick<CycleState, 'profile' | 'services'> & Pick<CycleState['snapshot'], 'facts' | 'choosy'>

interface CacheEntry {
  readonly pod: Pod
  readonly pick: NodeEvaluator['pick'] & object
  /** The extra inputs that plugins declared. */
  readonly bases: readonly { readonly plugin: AnyPlugin; readonly basis: unknown }[]
}

let inputs: CacheInputs | undefined

/** Keyed by the spec object that Pods of a template share. */
let cache = boundedWeakCache<Pod['spec'], CacheEntry>()

const hasSameInputs = ({ profile, services, snapshot }: CycleState): boolean =>
  inputs?.facts === snapshot.facts &&
  inputs.services === services &&
  inputs.choosy === snapshot.choosy &&
  inputs.profile === profile

/** Assumes that both Pods have the same spec. */
const haveSameTemplate = ({ spec, metadata: a }: Pod, { metadata: b }: Pod): boolean =>
  spec.nodeName === undefined &&
  a.labels === b.labels &&
  a.ownerReferences === b.ownerReferences &&
  a.namespace === b.namespace &&
  a.deletionTimestamp === b.deletionTimestamp

/** Returns the selector cached for the Pod's template, if it is still valid. */
export function getCachedSelector(state: CycleState, podInfo: PodInfo): CacheEntry['pick'] | undefined {
  if (!hasSameInputs(state)) return undefined
  const { pod } = podInfo
  if (pod.status?.nominatedNodeName) return undefined
  const cached = cache.get(pod.spec)
  if (!cached || !haveSameTemplate(cached.pod, pod)) return undefined
  for (const { plugin, basis } of cached.bases) if (plugin.predicates!(podInfo, state) !== basis) return undefined
  return cached.pick
}

export function cacheSelector(state: CycleState, podInfo: PodInfo, pick: CacheEntry['pick']): void {
  const { profile, services, snapshot } = state
  if (!hasSameInputs(state)) {
    inputs = { profile, services, facts: snapshot.facts, choosy: snapshot.choosy }
    cache = boundedWeakCache()
  }
  const { pod } = podInfo
  const bases = profile.all.flatMap((plugin) => {
    const basis = plugin.predicates?.(podInfo, state)
    return basis === undefined ? [] : { plugin, basis }
  })
  cache.set(pod.spec, { pod, pick, bases })
}
