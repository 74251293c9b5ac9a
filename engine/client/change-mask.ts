/**
 * A bit mask of the fields that a change touched. Controllers declare predicates over it to skip irrelevant watch
 * events, such as most Pod status updates.
 */
import type { KubeObject } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import { conditionOf } from '../kinds/core/pod/pod-state.ts'
import type { Change } from './controller.ts'

/** The object was created, deleted or replaced by one with the same name. */
export const EXISTENCE = 1
export const LABELS = 2
export const ANNOTATIONS = 4
export const OWNERS = 8
/** The deletionTimestamp or the finalizers changed. */
export const DELETION = 16
export const SPEC = 32
/** A Pod's readiness or its transition time changed. */
export const READINESS = 64
/** A Pod's Ready condition was added or removed. */
export const READY_CONDITION_PRESENCE = 128
export const PHASE = 256
export const ADDRESSES = 512
const OTHER_FIELDS = 1024

export const ANY_CHANGE = 2 * OTHER_FIELDS - 1

type WithSpec = KubeObject & { readonly spec?: unknown; readonly status?: unknown }

function metadataChangeMask({ metadata: old }: KubeObject, { metadata: current }: KubeObject): number {
  if (old.uid !== current.uid) return ANY_CHANGE
  return (
    (old.labels === current.labels ? 0 : LABELS) |
    (old.annotations === current.annotations ? 0 : ANNOTATIONS) |
    (old.ownerReferences === current.ownerReferences ? 0 : OWNERS) |
    (old.deletionTimestamp === current.deletionTimestamp && old.finalizers === current.finalizers ? 0 : DELETION)
  )
}

function readinessChangeMask(before: Pod, after: Pod): number {
  const old = conditionOf(before, 'Ready')
  const current = conditionOf(after, 'Ready')
  if (old === current) return 0
  const isReady = current?.status === 'True'
  const isUnchanged =
    (old?.status === 'True') === isReady && (!isReady || old!.lastTransitionTime === current!.lastTransitionTime)
  return (isUnchanged ? 0 : READINESS) | (old && current ? 0 : READY_CONDITION_PRESENCE)
}

function podStatusChangeMask(before: Pod, after: Pod): number {
  const old = before.status
  const current = after.status
  return (
    readinessChangeMask(before, after) |
    (old?.phase === current?.phase ? 0 : PHASE) |
    (old?.podIP === current?.podIP && old?.podIPs === current?.podIPs ? 0 : ADDRESSES)
  )
}

export function changeMaskOf({ resource, before, after }: Change): number {
  if (!before || !after) return ANY_CHANGE
  const old: WithSpec = before
  const current: WithSpec = after
  const status =
    resource === 'pods' && old.status !== current.status ? podStatusChangeMask(before as Pod, after as Pod) : 0
  return metadataChangeMask(before, after) | (old.spec === current.spec ? 0 : SPEC) | status | OTHER_FIELDS
}
