/** Requests from built-in components for which the API server calls nothing else. */
import { handle } from '../apiserver/handle.ts'
import type { Request, Response } from '../apiserver/request.ts'
import { atOf, type World } from './world.ts'

/** Whether requests must go through guarded-request.ts. */
export const isGuarded = (world: World): boolean => Boolean(world.server.hasDynamicAdmission || world.controlPlane)

export function sendUnguarded(world: World, request: Request): readonly [World, Response] {
  const [server, response] = handle(world.server, request, atOf(world))
  return [server === world.server ? world : { ...world, server }, response]
}
