/**
 * The slow path for requests from built-in components. It is used when admission webhooks may be called, which can
 * change the state of their Pods, or when the API server runs in a Pod and may be unavailable.
 */
import { handle } from '../apiserver/handle.ts'
import type { Request, Response } from '../apiserver/request.ts'
import { mindful } from '../apiserver/told.ts'
import { part } from '../std/part.ts'
import { askOthers, isForOthers } from './proxied-request.ts'
import { atOf, type World } from './world.ts'

const controlPlane = part<typeof import('./control-plane/index.ts')>('control-plane')

export function sendGuarded(world: World, request: Request): readonly [World, Response] {
  const problem = world.controlPlane && controlPlane().problemFor(world, request)
  if (problem) return [world, problem]
  const desk = { world }
  const call = (service: string, question: unknown): unknown =>
    isForOthers(service) ? askOthers(desk, service, question) : undefined
  const at = { ...atOf(world), call }
  const [server, response] = mindful(world.server, handle(world.server, request, at), request, at)
  return [server === desk.world.server ? desk.world : { ...desk.world, server }, response]
}
