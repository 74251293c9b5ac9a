/**
 * The short way of what the cluster's own parts write all day. Who has an object in his hands says what comes in its place, and where it is
 * still the one that is stored, there is nothing to read, to fill in or to admit, and who owns what follows from who writes. All else
 * takes the long way, on which the same comes out.
 *
 * Upstream: nothing; there every request takes the long way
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

/** What is stored, of which somebody owns something. */
type Stored = WithStatus & { readonly metadata: { readonly managedFields: Entries }; readonly spec?: unknown }

/** Who writes, when, and what objects of the kind look like. */
interface Writing {
  readonly who: Manager
  readonly time: string
  readonly shape: Shape
  readonly resourceVersion: string
  readonly strategy: AnyStrategy
}

/** Others have written there too. */
function afterSeveral(old: Stored, now: Stored, { who, time, shape }: Writing): Entries {
  const versions = { old: withAllFields(old), now: withAllFields(now), shape }
  const entries = spelledOut(old.metadata.managedFields, versions.old, shape)
  return managedAfterUpdate(entries, versions, who, time, undefined)
}

/** Who owns what of an object that gets another status, and is otherwise as it was. */
function afterStatus(old: Stored, status: StatusFields, writing: Writing): Entries {
  const { who, time, shape } = writing
  const versions = { old: old.status!, now: status, shape: statusShape(shape) }
  return (
    afterOnlyWriter(old.metadata.managedFields, versions, who, time) ?? afterSeveral(old, { ...old, status }, writing)
  )
}

/** A kubelet says beside its patch what that comes to, where the status is still the one that it knows. */
function asForeseen(old: Stored, { uid, of, status }: Foreseen, writing: Writing): KubeObject | undefined {
  if (uid !== old.metadata.uid || !equalJson(of, old.status)) return undefined
  const { apiVersion, kind, spec } = old
  const managedFields = afterStatus(old, status as StatusFields, writing)
  const metadata = { ...old.metadata, managedFields, resourceVersion: writing.resourceVersion }
  // Named one by one, the fields of an object lie in one piece.
  return { apiVersion, kind, metadata, spec, status } as Stored
}

/** A controller puts a status into what it has seen. */
function asTold(old: Stored, now: Stored, writing: Writing): KubeObject | undefined {
  if (now.metadata !== old.metadata || now.spec !== old.spec || !now.status || equalJson(now.status, old.status))
    return undefined
  const managedFields = afterStatus(old, now.status, writing)
  return { ...now, metadata: { ...old.metadata, managedFields, resourceVersion: writing.resourceVersion } }
}

/** Whether an object can take the place of the one that is stored: it says nothing of its identity, or the truth. */
const isNext = ({ uid, resourceVersion }: Partial<ObjectMeta>, old: ObjectMeta): boolean =>
  (!uid || uid === old.uid) &&
  (!resourceVersion || resourceVersion === old.resourceVersion) &&
  old.deletionTimestamp === undefined

/** A controller writes an object anew that is all its own. */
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

/** Their status is stored as it is written: the server adds nothing to it. */
const TOLD_OF: readonly ResourceName[] = ['pods', 'deployments.apps', 'replicasets.apps']

/** What comes in the place of an object; undefined where there is more to be looked at. */
function nextOf(old: Stored, { foreseen, resource, subresource, body }: Request, writing: Writing) {
  if (foreseen) return asForeseen(old, foreseen, writing)
  const now = body as unknown as Stored
  if (subresource === 'status') return TOLD_OF.includes(resource) ? asTold(old, now, writing) : undefined
  return AS_WRITTEN.includes(resource) ? asMade(old, now, writing) : undefined
}

/** Puts what comes next in the place of what is stored. */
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

/** Undefined: it has to go the long way. */
type Answered = readonly [ApiServer, Response] | undefined

export function shortWay(server: ApiServer, request: Request, resource: Resource, at: AtServer): Answered {
  const isBinding = request.subresource === 'binding'
  const isSaying = isSaid(request)
  const isShort = isBinding || isSaying || request.foreseen || request.isComplete
  if (!isShort || !mayDoItsWork(request, server.store)) return undefined
  if (isSaying) return hear(server, request)
  return isBinding ? bindAtOnce(server, request, resource, at) : goOn(server, request, resource, at)
}
