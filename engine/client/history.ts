/** Reads earlier versions of an object from the watch history, for clients that act on outdated state. */
import { type KubeObject, keyOf, type ResourceName } from '../api/object.ts'
import { changesSince } from '../etcd/store.ts'
import type { View } from './controller.ts'
import { storeOf } from './view.ts'

/** The version that `object` replaced. Undefined if it is the first, or if the history has been compacted. */
export function previousVersionOf<T extends KubeObject>(view: View, resource: ResourceName, object: T): T | undefined {
  const revision = Number(object.metadata.resourceVersion)
  const [change] = changesSince(storeOf(view), revision - 1, resource) ?? []
  return change?.revision === revision && change.key === keyOf(object) ? (change.before as T | undefined) : undefined
}
