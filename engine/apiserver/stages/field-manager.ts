/**
 * The field manager stage updates managedFields, before admission and the strategy run, so fields that the server adds have no owner.
 * Writes from built-in components (trusted requests) may store compact entries, whose field sets are computed only when needed.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/managedfieldsupdater.go
 */

import {
  compactAfterCreatorUpdate,
  compactAfterStatusUpdate,
  compactCreatorEntries,
  expandManagedFields,
  hasOneOwner,
} from '../../api/apply/compact-managed-fields.ts'
import type { FieldSet } from '../../api/apply/field-set.ts'
import { LEAF } from '../../api/apply/field-set.ts'
import { type Entries, type Manager, managedAfterUpdate } from '../../api/apply/managed-fields.ts'
import type { KubeObject, ManagedFieldsEntry, ResourceName } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { zeroValueOf } from '../../api/zero-value.ts'
import { memoize, memoizeByString, optimizationsEnabled } from '../../std/cache.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import { updateOtherVersionManagers } from '../managed-fields-versions.ts'
import type { Request } from '../request.ts'
import { objectOf, type RequestContext, type Stage } from '../request-context.ts'
import { apiVersionOf, type Resource, shapeOf } from '../resources.ts'
import { withAllFields } from '../versions.ts'
import { withMetadata } from '../with-metadata.ts'

const STATUS: FieldSet = { 'f:status': LEAF }
const SPEC: FieldSet = { 'f:spec': LEAF }
const ALL_BUT_METADATA: FieldSet = { 'f:spec': LEAF, 'f:status': LEAF }
const ALL_BUT_STATUS: FieldSet = { 'f:metadata': LEAF, 'f:spec': LEAF }

/** The reset fields: paths that a write to this resource or subresource cannot change. */
export const ignoredFields = (resource: Resource, subresource: string | undefined): FieldSet => {
  if (!resource.hasStatus) return undefined
  const { stored, strategy } = resource
  if (subresource === 'status') return stored.custom || strategy.isStatusOnly ? ALL_BUT_STATUS : SPEC
  // A CertificateSigningRequest's spec has no owner.
  return subresource ? undefined : resource.group === 'certificates.k8s.io' ? ALL_BUT_METADATA : STATUS
}

/** The manager defaults to the User-Agent prefix: `kubectl` for `kubectl/v1.36 (linux/amd64)`. */
export const managerOf = ({ options, userAgent }: Request): string =>
  options?.fieldManager || userAgentPrefix(userAgent ?? '')

const userAgentPrefix = memoizeByString((userAgent) => userAgent.split('/', 1)[0]!.slice(0, 128) || 'unknown')

const NO_ENTRIES: readonly ManagedFieldsEntry[] = []

/** The entries to start from: the stored ones, unless the client sent valid ones or reset them with a single empty entry. */
function entriesBefore({ old, object, request }: RequestContext): readonly ManagedFieldsEntry[] {
  const current = old?.metadata.managedFields ?? NO_ENTRIES
  const sent = object!.metadata.managedFields
  if (!sent || sent.length === 0 || sent === current || request.subresource) return current
  if (isReset(sent)) return NO_ENTRIES
  return sent.every(isWellFormed) ? sent : current
}

const isReset = ([first, ...others]: readonly ManagedFieldsEntry[]): boolean =>
  others.length === 0 && first !== undefined && Object.keys(first).length === 0

const isWellFormed = ({ operation, apiVersion, fieldsType, fieldsV1, since }: ManagedFieldsEntry): boolean =>
  (operation === 'Apply' || operation === 'Update') &&
  apiVersion !== undefined &&
  ((fieldsType === 'FieldsV1' && fieldsV1 !== undefined) || since !== undefined)

export function withManagedFields(object: KubeObject, entries: readonly ManagedFieldsEntry[]): KubeObject {
  if (object.metadata.managedFields === entries) return object
  if (entries.length === 0) return withMetadata(object, { managedFields: undefined })
  return { ...object, metadata: { ...object.metadata, managedFields: entries } }
}

/** Entries written through `scale` have no time. */
const timeFor = ({ request }: RequestContext, now: Millis): string | undefined =>
  request.subresource === 'scale' ? undefined : timestamp(now)

/** Memoized to avoid string concatenation. */
const versionText = memoize((served: ServedKind): string => apiVersionOf(served))

export const managerOfWrite = (request: Request, served: ServedKind): Manager => ({
  manager: managerOf(request),
  operation: 'Update',
  apiVersion: versionText(served),
  subresource: request.subresource,
})

/** Resources that are stored exactly as their controllers write them. */
export const STORED_VERBATIM: readonly ResourceName[] = ['endpoints', 'endpointslices.discovery.k8s.io']

/** The strategy adds status fields that have no owner, but a compact entry would claim them. */
const SERVER_WRITES_STATUS: readonly ResourceName[] = ['persistentvolumes']

/** Fast path for a sole writer, which needs no diff. Undefined if it does not apply. */
function entriesOfOnlyWriter(ctx: RequestContext, entries: Entries, now: Millis): Entries | undefined {
  const { request, resource, served, old, object } = ctx
  if (!optimizationsEnabled() || !request.trusted || !object || (old && entries.length === 0)) return undefined
  const manager = managerOfWrite(request, served)
  const time = timestamp(now)
  const versions = old && { old, updated: object, shape: shapeOf(served) }
  if (request.subresource === 'status' && !served.custom && !SERVER_WRITES_STATUS.includes(resource.name))
    return compactAfterStatusUpdate(entries, versions!, manager, time)
  if (request.subresource || !STORED_VERBATIM.includes(resource.name)) return undefined
  return versions
    ? compactAfterCreatorUpdate(entries, versions, manager, time)
    : compactCreatorEntries(zeroValueOf(served.type), manager, time)
}

function entriesAfter(ctx: RequestContext, now: Millis): Entries {
  const { request, resource, served, old, object } = ctx
  const entries = entriesBefore(ctx)
  const fastResult = entriesOfOnlyWriter(ctx, entries, now)
  if (fastResult) return fastResult
  const manager = managerOfWrite(request, served)
  const time = timeFor(ctx, now)
  const shape = shapeOf(served)
  const ignored = ignoredFields(resource, request.subresource)
  if (!old)
    return managedAfterUpdate(
      entries,
      { old: zeroValueOf(served.type), updated: object, shape },
      manager,
      time,
      ignored,
    )
  if (entries.length === 0) return entries
  const versions = { old: withAllFields(old), updated: request.trusted ? withAllFields(object!) : object!, shape }
  const current =
    request.subresource || hasOneOwner(entries) ? expandManagedFields(entries, versions.old, shape) : entries
  const crossVersion = request.trusted ? current : updateOtherVersionManagers(ctx, current)
  return crossVersion ? managedAfterUpdate(crossVersion, versions, manager, time, ignored) : NO_ENTRIES
}

/** For an object without managedFields, only an apply starts tracking. */
export const updateManagedFields: Stage = (ctx, _server, env) => {
  const entries = ctx.managedFields ?? entriesAfter(ctx, env.now)
  return { ...ctx, object: withManagedFields(objectOf(ctx), entries) }
}
