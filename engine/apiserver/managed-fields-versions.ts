/**
 * Field ownership across API versions. A write is compared in each other manager's version to find the fields that
 * manager loses. Entries for unserved versions are dropped. If the object has fields unknown to one of the versions,
 * all ownership is dropped, as upstream does.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/versionconverter.go
 */

import { changedSet, removedSet } from '../api/apply/compare.ts'
import { difference } from '../api/apply/field-set.ts'
import { type Entries, setOfEntry, withSet } from '../api/apply/managed-fields.ts'
import { hasUnknownFields as hasStrangeFields } from '../api/custom/custom-resources.ts'
import type { KubeObject, ManagedFieldsEntry } from '../api/object.ts'
import type { ServedKind } from '../api/schema.ts'
import type { RequestContext } from './request-context.ts'
import { apiVersionOf, type Resource, shapeOf } from './resources.ts'
import { asServed, withAllFields } from './versions.ts'

const versionOf = ({ versions }: Resource, { apiVersion }: ManagedFieldsEntry): ServedKind | undefined =>
  versions.find((served) => apiVersionOf(served) === apiVersion)

function inVersion(resource: Resource, served: ServedKind, object: KubeObject): KubeObject {
  const { toStored } = resource.strategy
  return asServed(resource, served, toStored ? toStored(object) : object)
}

function afterWrite(
  { resource, old, object }: RequestContext,
  entry: ManagedFieldsEntry,
): ManagedFieldsEntry | undefined {
  const served = versionOf(resource, entry)
  if (!served) return undefined
  const [before, after] = [old!, object!].map((one) => withAllFields(inVersion(resource, served, one)))
  const shape = shapeOf(served)
  const remaining = difference(setOfEntry(entry), changedSet(before, after, shape))
  return withSet(entry, difference(remaining, removedSet(before, after, shape)))
}

function hasUnknownFields({ resource, old, object }: RequestContext, entry: ManagedFieldsEntry): boolean {
  const kind = versionOf(resource, entry)?.custom
  if (!kind) return false
  return [old!, object!].some((one) => hasStrangeFields(kind, one))
}

/** Removes the fields that this write changed from managers that use other versions. */
export function updateOtherVersionManagers(ctx: RequestContext, entries: Entries): Entries | undefined {
  const own = apiVersionOf(ctx.served)
  if (entries.every(({ apiVersion }) => apiVersion === own)) return entries
  if (entries.some((entry) => hasUnknownFields(ctx, entry))) return undefined
  return entries.flatMap((entry) => (entry.apiVersion === own ? [entry] : (afterWrite(ctx, entry) ?? [])))
}

/** Drops entries whose version is not served. */
export const dropUnservedVersions = ({ resource }: RequestContext, entries: Entries): Entries =>
  entries.every((entry) => versionOf(resource, entry)) ? entries : entries.filter((entry) => versionOf(resource, entry))
