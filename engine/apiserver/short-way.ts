/**
 * Fast path for frequent writes by built-in components. If the writer's copy is still current, decoding, defaulting and
 * admission are skipped. Other requests take the full pipeline, which gives the same result.
 *
 * Upstream: none
 */
import { type Entries, type Manager, managedAfterUpdate } from '../api/apply/managed-fields.ts'
import {
  afterMaker,
  afterOnlyWriter,
  type StatusFields,
  spelledOut,
  statusShape,
  type WithStatus,
} from '../api/apply/only-writer.ts'
import type { Shape } from '../api/apply/shape.ts'
import { equalJson } from '../api/equal.ts'
import type { AnyStrategy } from '../api/kind.ts'
import { type KubeObject, keyFor, type ObjectMeta, type ResourceName } from '../api/object.ts'
import { getObject, nextVersion, put } from '../etcd/store.ts'
import { timestamp } from '../std/time.ts'
import { bindAtOnce } from './bound-pod.ts'
import { indexRules } from './indexes.ts'
import type { Foreseen, Request, Response } from './request.ts'
import { type Resource, shapeOf } from './resources.ts'
import { type ApiServer, type AtServer, withStore } from './server.ts'
import { mayDoItsWork } from './stages/authorize.ts'
import { AS_WRITTEN, managerOfWrite } from './stages/own.ts'
import { changesNothing } from './stages/persist.ts'
import { hear, isSaid } from './subresources/saying.ts'
import { withAllFields } from './versions.ts'

/** A stored object that has managedFields. */
type Stored = WithStatus & { readonly metadata: { readonly managedFields: Entries }; readonly spec?: unknown }

interface Writing {
  readonly who: Manager
  readonly time: string
  readonly shape: Shape
  readonly resourceVersion: string
  readonly strategy: AnyStrategy
}

/** The general case, where other managers also own fields. */
function afterSeveral(old: Stored, now: Stored, { who, time, shape }: Writing): Entries {
  const versions = { old: withAllFields(old), now: withAllFields(now), shape }
  const entries = spelledOut(old.metadata.managedFields, versions.old, shape)
  return managedAfterUpdate(entries, versions, who, time, undefined)
}

/** The managedFields after a status-only change. */
function afterStatus(old: Stored, status: StatusFields, writing: Writing): Entries {
  const { who, time, shape } = writing
  const versions = { old: old.status!, now: status, shape: statusShape(shape) }
  return (
    afterOnlyWriter(old.metadata.managedFields, versions, who, time) ?? afterSeveral(old, { ...old, status }, writing)
  )
}

/** Uses a kubelet's precomputed patch result if the stored status is unchanged. */
function asForeseen(old: Stored, { uid, of, status }: Foreseen, writing: Writing): KubeObject | undefined {
  if (uid !== old.metadata.uid || !equalJson(of, old.status)) return undefined
  const { apiVersion, kind, spec } = old
  const managedFields = afterStatus(old, status as StatusFields, writing)
  const metadata = { ...old.metadata, managedFields, resourceVersion: writing.resourceVersion }
  // Listing the fields in one literal keeps them in-object in V8.
  return { apiVersion, kind, metadata, spec, status } as Stored
}

/** A controller's status update of the current object. */
function asTold(old: Stored, now: Stored, writing: Writing): KubeObject | undefined {
  if (now.metadata !== old.metadata || now.spec !== old.spec || !now.status || equalJson(now.status, old.status))
    return undefined
  const managedFields = afterStatus(old, now.status, writing)
  return { ...now, metadata: { ...old.metadata, managedFields, resourceVersion: writing.resourceVersion } }
}

/** Whether the uid and resourceVersion match or are unset, and the object is not terminating. */
const isNext = ({ uid, resourceVersion }: Partial<ObjectMeta>, old: ObjectMeta): boolean =>
  (!uid || uid === old.uid) &&
  (!resourceVersion || resourceVersion === old.resourceVersion) &&
  old.deletionTimestamp === undefined

/** A controller's update of an object whose only manager it is. */
function asMade(old: Stored, now: Stored, writing: Writing): KubeObject | undefined {
  const { who, time, shape, resourceVersion, strategy } = writing
  const managedFields = afterMaker(old.metadata.managedFields, { old, now, shape }, who, time)
  if (!managedFields || !isNext(now.metadata, old.metadata)) return undefined
  const { uid, creationTimestamp, generation = 0 } = old.metadata
  const count = strategy.bumpsGeneration?.(now as never, old as never)
  const metadata = { ...now.metadata, managedFields, resourceVersion, uid, creationTimestamp }
  if (count !== undefined) metadata.generation = count ? generation + 1 : generation
  const next = { ...now, metadata }
  return changesNothing(next, old) ? undefined : next
}

/** Resources whose status is stored without changes by the server. */
const TOLD_OF: readonly ResourceName[] = ['pods', 'deployments.apps', 'replicasets.apps']

/** The updated object, or undefined if the full pipeline is needed. */
function nextOf(old: Stored, { foreseen, resource, subresource, body }: Request, writing: Writing) {
  if (foreseen) return asForeseen(old, foreseen, writing)
  const now = body as unknown as Stored
  if (subresource === 'status') return TOLD_OF.includes(resource) ? asTold(old, now, writing) : undefined
  return AS_WRITTEN.includes(resource) ? asMade(old, now, writing) : undefined
}

function goOn(server: ApiServer, request: Request, resource: Resource, { now }: AtServer): Answered {
  const { store } = server
  const key = keyFor(request.namespace, request.name!)
  const old = getObject(store, resource.name, key) as Stored | undefined
  if (!old?.metadata.managedFields) return undefined
  const next = nextOf(old, request, {
    who: managerOfWrite(request, resource.stored),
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
type Answered = readonly [ApiServer, Response] | undefined

export function shortWay(server: ApiServer, request: Request, resource: Resource, at: AtServer): Answered {
  const isBinding = request.subresource === 'binding'
  const isSaying = isSaid(request)
  const isShort = isBinding || isSaying || request.foreseen || request.isComplete
  if (!isShort || !mayDoItsWork(request, server.store)) return undefined
  if (isSaying) return hear(server, request)
  return isBinding ? bindAtOnce(server, request, resource, at) : goOn(server, request, resource, at)
}
