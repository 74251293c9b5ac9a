/** Sends requests from built-in components to the API server under a client identity. */
import { handle } from '../apiserver/handle.ts'
import type { Request, Response, User } from '../apiserver/request.ts'
import type { Ask, EventNote } from '../client/controller.ts'
import { recordingOf } from '../client/events.ts'
import { requestOf } from '../client/informed.ts'
import type { EventSource } from '../kinds/core/event/brief.ts'
import { part } from '../std/part.ts'
import { atOf, storeOf, type World } from './world.ts'

/** A client's identity. The user agent becomes the field manager. */
export interface Speaker {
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
export const ask = (world: World, speaker: Speaker, wanted: Ask): readonly [World, Response] =>
  send(world, requestOf(wanted, speaker.user, speaker.userAgent))

/** Records an Event, unless the spam filter drops it. */
export function record(world: World, { user, userAgent, source }: Speaker, note: EventNote): World {
  const recording = recordingOf(storeOf(world), note, note.source ?? source, world)
  if (!recording) return world
  const { namespace = 'default', name } = note.about.metadata
  const verb = recording.before ? 'patch' : 'create'
  const wanted: Ask = { verb, resource: 'events', namespace, name, body: recording as never }
  return send(world, requestOf(wanted, user, userAgent))[0]
}
