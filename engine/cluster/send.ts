/** Sends requests from built-in components to the API server under a client identity. */
import { handle } from '../apiserver/handle.ts'
import type { Request, Response, User } from '../apiserver/request.ts'
import type { ApiRequest, EventSpec } from '../client/controller.ts'
import { buildEventWrite } from '../client/event-recorder.ts'
import { requestOf } from '../client/informer.ts'
import type { EventSource } from '../kinds/core/event/compact.ts'
import { part } from '../std/part.ts'
import { atOf, storeOf, type World } from './world.ts'

/** A client's identity. The user agent becomes the field manager. */
export interface ClientIdentity {
  readonly user: User
  readonly userAgent: string
  readonly source: EventSource
}

const network = part<typeof import('./traffic.ts')>('network')

export function send(world: World, request: Request): readonly [World, Response] {
  if (world.server.isGuarded || world.controlPlane) return network().sendGuarded(world, request)
  const [server, response] = handle(world.server, request, atOf(world))
  return [server === world.server ? world : { ...world, server }, response]
}

/** Sends a request as a built-in component. */
export const sendAs = (world: World, identity: ClientIdentity, request: ApiRequest): readonly [World, Response] =>
  send(world, requestOf(request, identity.user, identity.userAgent))

/** Records an Event, unless the spam filter drops it. */
export function recordEvent(world: World, { user, userAgent, source }: ClientIdentity, event: EventSpec): World {
  const recording = buildEventWrite(storeOf(world), event, event.source ?? source, world)
  if (!recording) return world
  const { namespace = 'default', name } = event.about.metadata
  const verb = recording.before ? 'patch' : 'create'
  const request: ApiRequest = { verb, resource: 'events', namespace, name, body: recording as never }
  return send(world, requestOf(request, user, userAgent))[0]
}
