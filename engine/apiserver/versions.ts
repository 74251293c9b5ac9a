/**
 * Converts between a resource's storage version and the requested version. Pipeline stages see only the requested version.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/runtime/serializer/versioning
 */
import { expandManagedFields } from '../api/apply/compact-managed-fields.ts'
import type { KubeObject } from '../api/object.ts'
import type { ServedKind } from '../api/schema.ts'
import type { Pod } from '../api/types.generated.ts'
import { expandIpLists } from '../kinds/core/pod/derived-names.ts'
import type { RequestContext } from './request-context.ts'
import { apiVersionOf, type Resource, shapeOf } from './resources.ts'

/** Converts a stored object to the requested version. Returns the same reference if no conversion is needed. */
export function asServed<T extends KubeObject>({ strategy }: Resource, served: ServedKind, object: T): T {
  const { fromStored } = strategy
  return fromStored ? (fromStored(object, apiVersionOf(served)) as T) : object
}

export const isPod = ({ kind, apiVersion }: KubeObject): boolean => kind === 'Pod' && apiVersion === 'v1'

/** Restores the IP lists that a stored Pod omits, because field managers can own them. */
export const withAllFields = <T extends KubeObject>(object: T): T =>
  isPod(object) ? (expandIpLists(object as KubeObject as Pod) as KubeObject as T) : object

/**
 * Expands compact managedFields. Needed for external clients, and before the server writes status fields that must have
 * no owner.
 */
export function withExpandedManagedFields<T extends KubeObject>(served: ServedKind, object: T): T {
  const { managedFields } = object.metadata
  const entries = managedFields && expandManagedFields(managedFields, object, shapeOf(served))
  return entries === managedFields ? object : { ...object, metadata: { ...object.metadata, managedFields: entries } }
}

export const inStoredForm = ({ strategy }: Resource, object: KubeObject): KubeObject =>
  strategy.toStored ? strategy.toStored(object) : object

/** The dry run result: the object after a round trip through the storage version. */
export const asIfStored = ({ resource, served }: RequestContext, object: KubeObject): KubeObject =>
  asServed(resource, served, inStoredForm(resource, object))
