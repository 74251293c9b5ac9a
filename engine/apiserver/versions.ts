/**
 * A resource is stored in one version and served in several. What is read from the store is turned into the version that was asked
 * for, and back before it is written; everything between sees that version only.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/runtime/serializer/versioning
 */
import { spelledOut } from '../api/apply/only-writer.ts'
import type { KubeObject } from '../api/object.ts'
import type { ServedKind } from '../api/schema.ts'
import type { Pod } from '../api/types.generated.ts'
import { withLists } from '../kinds/core/pod/own-names.ts'
import type { Exchange } from './exchange.ts'
import { apiVersionOf, type Resource, shapeOf } from './resources.ts'

/** A stored object as it is served; the very same one where it is stored like that. */
export function asServed<T extends KubeObject>({ strategy }: Resource, served: ServedKind, object: T): T {
  const { fromStored } = strategy
  return fromStored ? (fromStored(object as never, apiVersionOf(served)) as T) : object
}

export const isPod = ({ kind, apiVersion }: KubeObject): boolean => kind === 'Pod' && apiVersion === 'v1'

/** With fields that the store leaves out, for somebody owns them too. */
export const withAllFields = <T extends KubeObject>(object: T): T =>
  isPod(object) ? (withLists(object as KubeObject as Pod) as KubeObject as T) : object

/**
 * With its owners spelled out: for people, and before the server itself writes something into a status, which then belongs to nobody.
 */
export function withOwnersSpelledOut<T extends KubeObject>(served: ServedKind, object: T): T {
  const { managedFields } = object.metadata
  const entries = managedFields && spelledOut(managedFields, object, shapeOf(served))
  return entries === managedFields ? object : { ...object, metadata: { ...object.metadata, managedFields: entries } }
}

export const inStoredForm = ({ strategy }: Resource, object: KubeObject): KubeObject =>
  strategy.toStored ? strategy.toStored(object as never) : object

/** What a dry run answers: the object as it would have come back from the store. */
export const asIfStored = ({ resource, served }: Exchange, object: KubeObject): KubeObject =>
  asServed(resource, served, inStoredForm(resource, object))
