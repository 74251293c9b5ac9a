/**
 * The slow path for requests from built-in components. It is used when admission webhooks may be called, which can
 * change the state of their Pods, or when the API server runs in a Pod and may be unavailable.
 */

import { applyAuditAndEncryption } from '../apiserver/audit-and-encryption.ts'
import { handle } from '../apiserver/handle.ts'
import type { Request, Response } from '../apiserver/request.ts'
import { newRequestTimer, withDelay } from '../apiserver/request-timer.ts'
import { part } from '../std/part.ts'
import { isEgressCall, performEgressCall } from './apiserver-egress.ts'
import type { Routes } from './routes.ts'
import { atOf, type World } from './world.ts'

const controlPlane = part<typeof import('./control-plane/index.ts')>('control-plane')

export function sendGuarded(routes: Routes, world: World, request: Request): readonly [World, Response] {
  const failure = world.controlPlane && controlPlane().unavailableResponse(world, request)
  if (failure) return [world, failure]
  const ctx = { world }
  const call = (service: string, query: unknown): unknown =>
    isEgressCall(service) ? performEgressCall(routes, ctx, service, query) : undefined
  const at = { ...atOf(world), call, timer: newRequestTimer() }
  const [server, response] = applyAuditAndEncryption(world.server, handle(world.server, request, at), request, at)
  return [server === ctx.world.server ? ctx.world : { ...ctx.world, server }, withDelay(response, at.timer)]
}
