/**
 * A bit mask of the fields that a change touched. Controllers declare predicates over it to skip irrelevant watch
 * events, such as most Pod status updates.
 */
import type { KubeObject } from '../api/object.ts'
import { conditionOf, type Pod } from '../kinds/core/pod/pod-state.ts'
import type { Change } from './controller.ts'

/** The object was created, deleted or replaced by one with the same name. */
export const EXISTENCE = 1
export const LABELS = 2
export const ANNOTATIONS = 4
export const OWNERS = 8
/** The deletionTimestamp or the finalizers changed. */
export const ENDING = 16
export const SPEC = 32
/** A Pod's readiness or its transition time changed. */
export const READINESS = 64
/** A Pod's Ready condition was added or removed. */
export const TOLD = 128
export const PHASE = 256
export const ADDRESSES = 512
const REST = 1024

export const ANYTHING = 2 * REST - 1

type WithSpec = KubeObject & { readonly spec?: unknown; readonly status?: unknown }

function aspectsOfMetadata({ metadata: old }: KubeObject, { metadata: now }: KubeObject): number {
  if (old.uid !== now.uid) return ANYTHING
  return (
    (old.labels === now.labels ? 0 : LABELS) |
    (old.annotations === now.annotations ? 0 : ANNOTATIONS) |
    (old.ownerReferences === now.ownerReferences ? 0 : OWNERS) |
    (old.deletionTimestamp === now.deletionTimestamp && old.finalizers === now.finalizers ? 0 : ENDING)
  )
}

function aspectsOfReadiness(before: Pod, after: Pod): number {
  const old = conditionOf(before, 'Ready')
  const now = conditionOf(after, 'Ready')
  if (old === now) return 0
  const isReady = now?.status === 'True'
  const isAlike =
    (old?.status === 'True') === isReady && (!isReady || old!.lastTransitionTime === now!.lastTransitionTime)
  return (isAlike ? 0 : READINESS) | (old && now ? 0 : TOLD)
}

function aspectsOfPodStatus(before: Pod, after: Pod): number {
  const old = before.status
  const now = after.status
  return (
    aspectsOfReadiness(before, after) |
    (old?.phase === now?.phase ? 0 : PHASE) |
    (old?.podIP === now?.podIP && old?.podIPs === now?.podIPs ? 0 : ADDRESSES)
  )
}

export function aspectsOf({ resource, before, after }: Change): number {
  if (!before || !after) return ANYTHING
  const old: WithSpec = before
  const now: WithSpec = after
  const status = resource === 'pods' && old.status !== now.status ? aspectsOfPodStatus(before as Pod, after as Pod) : 0
  return aspectsOfMetadata(before, after) | (old.spec === now.spec ? 0 : SPEC) | status | REST
}
