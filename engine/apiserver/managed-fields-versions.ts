/**
 * Field ownership across API versions. A write is compared in each other manager's version to find the fields that
 * manager loses. If a custom resource does not fit one of those versions, an apply fails and an update drops all
 * ownership, as upstream does.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/versionconverter.go
 */

import { typeErrorOf } from '../api/apply/check-typed.ts'
import { difference } from '../api/apply/field-set.ts'
import { type Entries, setOfEntry, withSet } from '../api/apply/managed-fields.ts'
import { isMap, type Json } from '../api/apply/shape.ts'
import { type Converter, changesByVersion, isConversionFailure, reconcileWithSchema } from '../api/apply/versions.ts'
import { shapeOf as customShapeOf, ownedShapeOf } from '../api/custom/custom-resources.ts'
import type { KubeObject } from '../api/object.ts'
import type { ServedKind } from '../api/schema.ts'
import { zeroValueOf } from '../api/zero-value.ts'
import type { RequestContext } from './request-context.ts'
import { apiVersionOf, type Resource, shapeOf, wholeShapeOf } from './resources.ts'
import { asServed, inStoredForm } from './versions.ts'

const versionOf = ({ versions }: Resource, apiVersion: string | undefined): ServedKind | undefined =>
  versions.find((served) => apiVersionOf(served) === apiVersion)

/** Pruning leaves null in place of an empty struct. */
function withoutNulls(value: Json): Json {
  if (!isMap(value)) return value
  const fields = Object.entries(value).filter(([, inner]) => inner !== null)
  return Object.fromEntries(fields.map(([name, inner]) => [name, withoutNulls(inner)]))
}

function convertBuiltIn(resource: Resource, object: KubeObject, from: ServedKind, to: ServedKind): KubeObject {
  const complete = { ...zeroValueOf(from.type), ...(withoutNulls(object) as KubeObject) }
  return asServed(resource, to, inStoredForm(resource, complete))
}

/** Converts objects for comparison. Custom resources are not pruned or defaulted, and may use a version that is not served. */
export function converterOf({ resource, served }: RequestContext): Converter {
  const requested = apiVersionOf(served)
  return (value, apiVersion) => {
    const object = value as KubeObject
    const current = object.apiVersion || requested
    const target = versionOf(resource, apiVersion)
    if (target && (current === apiVersion || !target.custom)) {
      const from = versionOf(resource, current) ?? served
      const converted = from === target ? value : convertBuiltIn(resource, object, from, target)
      return { value: converted, shape: wholeShapeOf(target), ownedShape: shapeOf(target) }
    }
    const found = resource.strategy.inDefinedVersion?.(object, apiVersion)
    if (!found) return { notConverted: `request to convert CR to an invalid group/version: ${apiVersion}` }
    const shape = customShapeOf(found.version)
    const error = typeErrorOf(found.object, shape)
    return error ? { notConverted: error } : { value: found.object, shape, ownedShape: ownedShapeOf(found.version) }
  }
}

/** Drops the entries of versions that a built-in resource does not have. */
export function dropUnknownVersions({ resource, served }: RequestContext, entries: Entries): Entries {
  const isKnown = ({ apiVersion }: Entries[number]) => versionOf(resource, apiVersion) !== undefined
  return served.custom || entries.every(isKnown) ? entries : entries.filter(isKnown)
}

/** Adapts an entry to the current schema of the CRD, which may have changed since the entry was written. */
function reconciled({ resource }: RequestContext, entry: Entries[number]): Entries[number] {
  const served = versionOf(resource, entry.apiVersion)
  return (served?.custom && withSet(entry, reconcileWithSchema(setOfEntry(entry), wholeShapeOf(served)))) ?? entry
}

/** Removes the fields that an update changed from managers that use other versions. Undefined if conversion fails. */
export function updateOtherVersionManagers(ctx: RequestContext, stored: Entries): Entries | undefined {
  const entries = ctx.served.custom ? stored.map((entry) => reconciled(ctx, entry)) : stored
  const own = apiVersionOf(ctx.served)
  if (entries.every(({ apiVersion }) => apiVersion === own)) return entries
  const known = dropUnknownVersions(ctx, entries)
  const others = known.map(({ apiVersion = '' }) => apiVersion).filter((apiVersion) => apiVersion !== own)
  const changes = changesByVersion(others, { old: ctx.old, updated: ctx.object, ignored: undefined }, converterOf(ctx))
  if (isConversionFailure(changes)) return undefined
  return known.flatMap((entry) => {
    const { changed, removed } = changes.get(entry.apiVersion ?? '') ?? {}
    return changed || removed
      ? (withSet(entry, difference(difference(setOfEntry(entry), changed), removed)) ?? [])
      : entry
  })
}
