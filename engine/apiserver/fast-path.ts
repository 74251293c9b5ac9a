/**
 * A fast path for frequent writes by built-in components (trusted requests): Events, bindings, status updates and
 * endpoint updates. If the writer's copy is still current, decoding, defaulting and admission are skipped; other
 * requests take the full pipeline, which gives the same result. Compact managedFields are entries whose field sets are
 * computed only when needed.
 * `tests/world/optimizations.long.test.ts` compares both paths.
 *
 * Upstream: none
 */

import {
  compactAfterCreatorUpdate,
  compactAfterStatusChange,
  expandManagedFields,
  type StatusFields,
  statusShape,
  type WithStatus,
} from '../api/apply/compact-managed-fields.ts'
import { type Entries, type Manager, managedAfterUpdate } from '../api/apply/managed-fields.ts'
import type { Shape } from '../api/apply/shape.ts'
import type { AnyStrategy } from '../api/kind.ts'
import { type KubeObject, keyFor, type ObjectMeta, type ResourceName } from '../api/object.ts'
import { getObject, nextVersion, put } from '../etcd/store.ts'
import { jsonEquals } from '../std/json-value.ts'
import { timestamp } from '../std/time.ts'
import { bindFastPath } from './bind-pod.ts'
import { indexRules } from './indexes.ts'
import type { PrecomputedStatus, Request, Response } from './request.ts'
import { type Resource, shapeOf } from './resources.ts'
import { type ApiServer, type ServerContext, withStore } from './server.ts'
import { skipsAuthorization } from './stages/authorize.ts'
import { managerOfWrite, STORED_VERBATIM } from './stages/field-manager.ts'
import { isNoOpUpdate } from './stages/persist.ts'
import { isEventWriteRequest, recordEvent } from './subresources/compact-events.ts'
import { withAllFields } from './versions.ts'

/** A stored object that has managedFields. */
type Stored = WithStatus & { readonly metadata: { readonly managedFields: Entries }; readonly spec?: unknown }

interface WriteContext {
  readonly manager: Manager
  readonly time: string
  readonly shape: Shape
  readonly resourceVersion: string
  readonly strategy: AnyStrategy
}

/** The general case, where other managers also own fields. */
function managedFieldsWithOthers(old: Stored, updated: Stored, { manager, time, shape }: WriteContext): Entries {
  const versions = { old: withAllFields(old), updated: withAllFields(updated), shape }
  const entries = expandManagedFields(old.metadata.managedFields, versions.old, shape)
  return managedAfterUpdate(entries, versions, manager, time, undefined)
}

/** The managedFields after a status-only change. */
function managedFieldsAfterStatus(old: Stored, status: StatusFields, write: WriteContext): Entries {
  const { manager, time, shape } = write
  const versions = { old: old.status!, updated: status, shape: statusShape(shape) }
  return (
    compactAfterStatusChange(old.metadata.managedFields, versions, manager, time) ??
    managedFieldsWithOthers(old, { ...old, status }, write)
  )
}

/** Uses a kubelet's precomputed patch result if the stored status is unchanged. A no-op is left to the full pipeline. */
function applyPrecomputedStatus(
  old: Stored,
  { uid, baseStatus, status }: PrecomputedStatus,
  write: WriteContext,
): KubeObject | undefined {
  if (uid !== old.metadata.uid || !jsonEquals(baseStatus, old.status) || jsonEquals(status, old.status))
    return undefined
  const { apiVersion, kind, spec } = old
  const managedFields = managedFieldsAfterStatus(old, status as StatusFields, write)
  const metadata = { ...old.metadata, managedFields, resourceVersion: write.resourceVersion }
  // Listing the fields in one literal keeps them in-object in V8.
  return { apiVersion, kind, metadata, spec, status } as Stored
}

/** A controller's status update of the current object. */
function applyStatusUpdate(old: Stored, updated: Stored, write: WriteContext): KubeObject | undefined {
  if (
    updated.metadata !== old.metadata ||
    updated.spec !== old.spec ||
    !updated.status ||
    jsonEquals(updated.status, old.status)
  )
    return undefined
  const managedFields = managedFieldsAfterStatus(old, updated.status, write)
  return { ...updated, metadata: { ...old.metadata, managedFields, resourceVersion: write.resourceVersion } }
}

/** Whether the uid and resourceVersion match or are unset, and the object is not terminating. */
const meetsPreconditions = ({ uid, resourceVersion }: Partial<ObjectMeta>, old: ObjectMeta): boolean =>
  (!uid || uid === old.uid) &&
  (!resourceVersion || resourceVersion === old.resourceVersion) &&
  old.deletionTimestamp === undefined

/** A controller's update of an object whose only manager it is. */
function applySoleManagerUpdate(old: Stored, updated: Stored, write: WriteContext): KubeObject | undefined {
  const { manager, time, shape, resourceVersion, strategy } = write
  const managedFields = compactAfterCreatorUpdate(old.metadata.managedFields, { old, updated, shape }, manager, time)
  if (!managedFields || !meetsPreconditions(updated.metadata, old.metadata)) return undefined
  const { uid, creationTimestamp, generation = 0 } = old.metadata
  const bumpsGeneration = strategy.bumpsGeneration?.(updated, old)
  const metadata = { ...updated.metadata, managedFields, resourceVersion, uid, creationTimestamp }
  if (bumpsGeneration !== undefined) metadata.generation = bumpsGeneration ? generation + 1 : generation
  const next = { ...updated, metadata }
  return isNoOpUpdate(next, old) ? undefined : next
}

/** Resources whose status is stored without changes by the server. */
const PLAIN_STATUS_RESOURCES: readonly ResourceName[] = ['pods', 'deployments.apps', 'replicasets.apps']

/** The updated object, or undefined if the full pipeline is needed. */
function updatedObjectOf(
  old: Stored,
  { precomputedStatus, resource, subresource, body }: Request,
  write: WriteContext,
) {
  if (precomputedStatus) return applyPrecomputedStatus(old, precomputedStatus, write)
  const updated = body as Stored
  if (subresource === 'status')
    return PLAIN_STATUS_RESOURCES.includes(resource) ? applyStatusUpdate(old, updated, write) : undefined
  return STORED_VERBATIM.includes(resource) ? applySoleManagerUpdate(old, updated, write) : undefined
}

function updateFastPath(
  server: ApiServer,
  request: Request,
  resource: Resource,
  { now }: ServerContext,
): FastPathResult {
  const { store } = server
  const key = keyFor(request.namespace, request.name!)
  const old = getObject(store, resource.name, key) as Stored | undefined
  if (!old?.metadata.managedFields) return undefined
  const next = updatedObjectOf(old, request, {
    manager: managerOfWrite(request, resource.stored),
    time: timestamp(now),
    shape: shapeOf(resource.stored),
    resourceVersion: nextVersion(store),
    strategy: resource.strategy,
  })
  if (!next) return undefined
  const [after, body] = put(store, indexRules, resource.name, key, next)
  return [withStore(server, after), { code: 200, body }]
}

/** Undefined if the full pipeline is needed. */
type FastPathResult = readonly [ApiServer, Response] | undefined

export function tryFastPath(
  server: ApiServer,
  request: Request,
  resource: Resource,
  env: ServerContext,
): FastPathResult {
  if (isEventWriteRequest(request)) return recordEvent(server, request)
  const isBinding = request.subresource === 'binding'
  const isEligible = isBinding || request.precomputedStatus || request.isNormalized
  if (!isEligible || !skipsAuthorization(request, server.store)) return undefined
  return isBinding ? bindFastPath(server, request, resource, env) : updateFastPath(server, request, resource, env)
}
