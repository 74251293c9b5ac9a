/**
 * Objects that own each other in a circle would wait for each other for ever when one is deleted in the foreground: one of them blocks its
 * owners no longer.
 *
 * Upstream: pkg/controller/garbagecollector/garbagecollector.go (attemptToDeleteItem)
 */
import type { KubeObject, ResourceName } from '../../api/object.ts'
import type { Command } from '../../client/controller.ts'
import { patch } from '../ask.ts'
import { waitsForDependents } from './controller.ts'

export function breakCircle(
  resource: ResourceName,
  object: KubeObject,
  dependents: Iterable<readonly [ResourceName, KubeObject]>,
): readonly Command[] {
  const { uid, ownerReferences = [] } = object.metadata
  const blocking = ownerReferences.filter(({ blockOwnerDeletion }) => blockOwnerDeletion)
  if (blocking.length === 0 || ![...dependents].some(([, dependent]) => waitsForDependents(dependent))) return []
  const released = blocking.map((owner) => ({ uid: owner.uid, blockOwnerDeletion: false }))
  return [patch(resource, object, 'strategic', { metadata: { uid, ownerReferences: released } })]
}
