/**
 * Handles compact Event writes from built-in components. They are authorized and admitted as usual, but no Event object
 * is built until it is read.
 *
 * Upstream: pkg/registry/core/event/storage
 */

import type { KubeObject } from '../../api/object.ts'
import type { Status } from '../../api/status.ts'
import { EVENTS } from '../../etcd/diary.ts'
import { eventAtLength, subjectOf } from '../../etcd/read-diary.ts'
import { collectionOf, type Store, say } from '../../etcd/store.ts'
import type { BriefEvent } from '../../kinds/core/event/brief.ts'
import { isOpen } from '../admission/namespace-lifecycle.ts'
import type { Stage } from '../exchange.ts'
import type { Request, Response } from '../request.ts'
import { type ApiServer, withStore } from '../server.ts'
import { admit, admitValidating } from '../stages/admit.ts'
import { authorize } from '../stages/authorize.ts'
import type { Door } from './door.ts'

interface SaidBody {
  readonly about: KubeObject
  readonly brief: BriefEvent
  readonly before: BriefEvent | undefined
}

const bodyOf = ({ body }: Request): SaidBody => body as unknown as SaidBody

const hasQuotas = (store: Store): boolean => collectionOf(store, 'resourcequotas').objects.size > 0

/** Only quota admission needs the full Event. */
const charge: Stage = (exchange, server, at) => {
  if (!hasQuotas(exchange.store)) return exchange
  const { brief, about } = bodyOf(exchange.request)
  return admitValidating({ ...exchange, object: eventAtLength(brief, subjectOf(about)) }, server, at)
}

const DONE: Status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 }

const RESPONSE: Response = { code: 201, body: DONE }

const keep: Stage = (exchange) => {
  const { about, before, brief } = bodyOf(exchange.request)
  return { ...exchange, store: say(exchange.store, about, before, brief), response: RESPONSE }
}

/** Fast path. Returns undefined if admission might reject the Event. */
export function hear(server: ApiServer, request: Request): readonly [ApiServer, Response] | undefined {
  const { store } = server
  const { about, before, brief } = bodyOf(request)
  if (!before && (hasQuotas(store) || !isOpen(store, request.namespace!))) return undefined
  return [withStore(server, say(store, about, before, brief)), RESPONSE]
}

export const saying: Door = {
  resources: ['events'],
  isOwn: true,
  plans: { create: [authorize, admit, charge, keep], patch: [authorize, keep] },
}

/** Whether the request writes an Event, as opposed to reading or deleting one. */
export const isSaid = ({ resource, verb }: Request): boolean => resource === EVENTS && saying.plans[verb] !== undefined
