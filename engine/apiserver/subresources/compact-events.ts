/**
 * Handles the Events that built-in components write. They are authorized and admitted as usual, but are stored as small
 * records (compact Events), from which the Event object is built only when it is read.
 *
 * Upstream: pkg/registry/core/event/storage
 */

import type { KubeObject } from '../../api/object.ts'
import { isStatus, type Status } from '../../api/status.ts'
import { EVENTS } from '../../etcd/event-store.ts'
import { expandEvent, involvedObjectOf } from '../../etcd/event-store-reader.ts'
import { collectionOf, type Store, storeEvent } from '../../etcd/store.ts'
import type { CompactEvent } from '../../kinds/core/event/compact.ts'
import { isNamespaceActive } from '../admission/namespace-lifecycle.ts'
import type { Request, Response, User } from '../request.ts'
import type { Stage } from '../request-context.ts'
import { type ApiServer, withStore } from '../server.ts'
import { admit, admitValidating } from '../stages/admit.ts'
import { authorize, skipsAuthorization } from '../stages/authorize.ts'
import type { SubresourceHandler } from './handler.ts'

type CompactEventBody = {
  readonly involvedObject: KubeObject
  readonly event: CompactEvent
  /** The earlier Event that this one repeats, if there is one. */
  readonly before: CompactEvent | undefined
}

const bodyOf = ({ body }: Request): CompactEventBody => body as CompactEventBody

const hasQuotas = (store: Store): boolean => collectionOf(store, 'resourcequotas').objects.size > 0

/** Only quotas and dynamic admission need the full Event. Changes to it are not stored. */
const admitEvent: Stage = (ctx, server, env) => {
  if (!server.hasDynamicAdmission && !hasQuotas(ctx.store)) return admit(ctx, server, env)
  const { event, involvedObject } = bodyOf(ctx.request)
  const expanded = { ...ctx, object: expandEvent(event, involvedObjectOf(involvedObject)) }
  const admitted = admit(expanded, server, env)
  return isStatus(admitted) || admitted.rejection ? admitted : admitValidating(admitted, server, env)
}

const DONE: Status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 }

const RESPONSE: Response = { code: 201, body: DONE }

const persistEvent: Stage = (ctx) => {
  const { involvedObject, before, event } = bodyOf(ctx.request)
  return { ...ctx, store: storeEvent(ctx.store, involvedObject, before, event), response: RESPONSE }
}

/**
 * Fast path, which needs no request. Returns undefined if authorization or admission might reject the Event. The server
 * must have no dynamic admission.
 * `tests/world/optimizations.long.test.ts` compares both paths.
 */
export function storeEventDirectly(server: ApiServer, user: User, body: CompactEventBody): ApiServer | undefined {
  const { store } = server
  const { involvedObject, before, event } = body
  const { namespace = 'default' } = involvedObject.metadata
  if (!skipsAuthorization({ user, resource: EVENTS, verb: before ? 'patch' : 'create', trusted: true }, store))
    return undefined
  if (!before && (hasQuotas(store) || !isNamespaceActive(store, namespace))) return undefined
  return withStore(server, storeEvent(store, involvedObject, before, event))
}

/** The same fast path for an Event that arrives as a request. */
export function recordEvent(server: ApiServer, request: Request): readonly [ApiServer, Response] | undefined {
  const next = storeEventDirectly(server, request.user, bodyOf(request))
  return next && [next, RESPONSE]
}

export const compactEventHandler: SubresourceHandler = {
  resources: ['events'],
  isTrustedOnly: true,
  pipelines: { create: [authorize, admitEvent, persistEvent], patch: [authorize, persistEvent] },
}

/** Whether the request writes an Event, as opposed to reading or deleting one. */
export const isEventWriteRequest = ({ resource, verb }: Request): boolean =>
  resource === EVENTS && compactEventHandler.pipelines[verb] !== undefined
