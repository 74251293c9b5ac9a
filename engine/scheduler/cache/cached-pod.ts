/**
 * The scheduler cache's view of a Pod: its resource usage, labels, affinity and priority. Pods from one template share
 * one record, so a node stores only a key and a pointer per Pod. Topology spread and affinity count groups of identical
 * Pods instead of individual Pods.
 */
import type { Labels } from '../../api/selector.ts'
import type { Affinity, Pod } from '../../api/types.generated.ts'
import { memoizeByEquivalence } from '../equivalence.ts'
import { type PodUsage, podUsageOf } from './pod-usage.ts'

/** The fields of a Pod that other Pods' constraints match against. */
export interface PodAttributes {
  readonly namespace: string
  readonly labels: Labels
  /** The Pod is terminating, so topology spread ignores it. */
  readonly isTerminating: boolean
  readonly podAffinity?: Affinity['podAffinity']
  readonly podAntiAffinity?: Affinity['podAntiAffinity']
}

/** Equal for Pods with equal attributes. */
export type GroupKey = string

export interface CachedPod {
  readonly usage: PodUsage
  readonly groupKey: GroupKey
  readonly attributes: PodAttributes
  readonly priority: number
}

const NO_LABELS: Labels = {}

function formatLabels(labels: Labels): string {
  let text = ''
  for (const name in labels) text += `${name}=${labels[name]},`
  return text
}

/** Marks terminating Pods in a group key. Saved clusters contain this text, so it must not change. */
const TERMINATING_MARK = 'leaving'

function groupKeyOf({ namespace, labels, isTerminating, podAffinity, podAntiAffinity }: PodAttributes): GroupKey {
  const terms = podAffinity || podAntiAffinity ? JSON.stringify([podAffinity ?? null, podAntiAffinity ?? null]) : ''
  return `${namespace};${formatLabels(labels)};${isTerminating ? TERMINATING_MARK : ''};${terms}`
}

function attributesOf({ metadata, spec }: Pod): PodAttributes {
  const { podAffinity, podAntiAffinity } = spec.affinity ?? {}
  return {
    namespace: metadata.namespace ?? '',
    labels: metadata.labels ?? NO_LABELS,
    isTerminating: metadata.deletionTimestamp !== undefined,
    ...(podAffinity && { podAffinity }),
    ...(podAntiAffinity && { podAntiAffinity }),
  }
}

export const cachedPodOf = memoizeByEquivalence((pod): CachedPod => {
  const attributes = attributesOf(pod)
  return { usage: podUsageOf(pod), groupKey: groupKeyOf(attributes), attributes, priority: pod.spec.priority ?? 0 }
})

export const hasPodAffinity = ({ attributes }: CachedPod): boolean =>
  attributes.podAffinity !== undefined || attributes.podAntiAffinity !== undefined

const sameJson = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

export const sameCachedPod = (a: CachedPod, b: CachedPod): boolean =>
  a === b || (a.groupKey === b.groupKey && sameJson(a.usage, b.usage))
