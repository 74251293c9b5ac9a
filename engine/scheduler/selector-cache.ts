/**
 * Caches `pick`, the function that selects the best node in a single pass, for the Pods of one template. PreFilter and
 * PreScore are then skipped while their inputs are unchanged. In this file, a selector is such a function, not a label
 * selector.
 */

import type { Pod } from '../api/types.generated.ts'
import { boundedWeakCache, type Cache, cacheSlot } from '../std/cache.ts'
import type { CycleState } from './cycle-state.ts'
import type { NodeEvaluator } from './framework.ts'
import type { AnyPlugin } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'

interface CacheEntry {
  readonly pod: Pod
  readonly pick: NodeEvaluator['pick'] & object
  /** The extra inputs that plugins declared. */
  readonly cacheKeys: readonly { readonly plugin: AnyPlugin; readonly cacheKey: unknown }[]
}

/** The cached selectors, with the inputs whose change invalidates all of them. */
interface Selectors
  extends Pick<CycleState, 'profile' | 'services'>,
    Pick<CycleState['snapshot'], 'nodeInfos' | 'podsWithAffinity'> {
  /** Keyed by the spec object that Pods of a template share. */
  readonly bySpec: Cache<Pod['spec'], CacheEntry>
}

const latestSelectors = cacheSlot<Selectors>()

function validSelectors({ profile, services, snapshot }: CycleState): Selectors | undefined {
  const last = latestSelectors.get()
  const isValid =
    last?.nodeInfos === snapshot.nodeInfos &&
    last.services === services &&
    last.podsWithAffinity === snapshot.podsWithAffinity &&
    last.profile === profile
  return isValid ? last : undefined
}

/** Assumes that both Pods have the same spec. */
const haveSameTemplate = ({ spec, metadata: a }: Pod, { metadata: b }: Pod): boolean =>
  spec.nodeName === undefined &&
  a.labels === b.labels &&
  a.ownerReferences === b.ownerReferences &&
  a.namespace === b.namespace &&
  a.deletionTimestamp === b.deletionTimestamp

/** Returns the selector cached for the Pod's template, if it is still valid. */
export function getCachedSelector(state: CycleState, podInfo: PodInfo): CacheEntry['pick'] | undefined {
  const { pod } = podInfo
  if (pod.status?.nominatedNodeName) return undefined
  const cached = validSelectors(state)?.bySpec.get(pod.spec)
  if (!cached || !haveSameTemplate(cached.pod, pod)) return undefined
  for (const { plugin, cacheKey } of cached.cacheKeys)
    if (plugin.cacheKey!(podInfo, state) !== cacheKey) return undefined
  return cached.pick
}

export function cacheSelector(state: CycleState, podInfo: PodInfo, pick: CacheEntry['pick']): void {
  const { profile, services, snapshot } = state
  const { bySpec } =
    validSelectors(state) ??
    latestSelectors.set({
      profile,
      services,
      nodeInfos: snapshot.nodeInfos,
      podsWithAffinity: snapshot.podsWithAffinity,
      bySpec: boundedWeakCache(),
    })
  const { pod } = podInfo
  const cacheKeys = profile.all.flatMap((plugin) => {
    const cacheKey = plugin.cacheKey?.(podInfo, state)
    return cacheKey === undefined ? [] : { plugin, cacheKey }
  })
  bySpec.set(pod.spec, { pod, pick, cacheKeys })
}
