/**
 * Converts between an object's compact stored form and the full form that clients see. The compact form omits derivable
 * data: managedFields and per-Pod generated names.
 */

import { equalJson } from '../api/equal.ts'
import type { KubeObject } from '../api/object.ts'
import type { ServedKind } from '../api/schema.ts'
import type { Pod } from '../api/types.generated.ts'
import { getObject } from '../etcd/store.ts'
import { withOwnNames, withoutOwnNames } from '../kinds/core/pod/own-names.ts'
import type { Exchange } from './exchange.ts'
import type { Resource } from './resources.ts'
import { storedName } from './resources.ts'
import { asServed, inStoredForm, isPod, withOwnersSpelledOut } from './versions.ts'

export const spelledOut = <T extends KubeObject>(object: T): T =>
  isPod(object) ? (withOwnNames(object as KubeObject as Pod) as KubeObject as T) : object

/** A stored object as a client sees it. */
export const asSeen = <T extends KubeObject>(resource: Resource, served: ServedKind, object: T): T =>
  withOwnersSpelledOut(served, spelledOut(asServed(resource, served, object)))

/** Reuses unchanged top-level fields by reference, so that they are not treated as changes. */
function sharingWith(before: KubeObject | undefined, object: KubeObject): KubeObject {
  if (!before) return object
  const shared: Record<string, unknown> = { ...object }
  for (const name in shared) {
    const known = before[name as keyof KubeObject]
    if (equalJson(shared[name], known)) shared[name] = known
  }
  return shared as unknown as KubeObject
}

/** Compacts a client's object for storage. */
export const inFewWords = (object: KubeObject, before: KubeObject | undefined): KubeObject =>
  isPod(object) ? sharingWith(before, withoutOwnNames(object as Pod) as KubeObject) : object

/** A stored object as the requester sees it. */
export const asAnswered = <T extends KubeObject>({ request, resource, served }: Exchange, object: T): T =>
  (request.trusted ? asServed : asSeen)(resource, served, object)

/** Only objects from external clients need compacting. */
export function asStored({ resource, request, store, key }: Exchange, object: KubeObject): KubeObject {
  const stored = inStoredForm(resource, object)
  return request.trusted ? stored : inFewWords(stored, getObject(store, storedName(resource.name), key!))
}
