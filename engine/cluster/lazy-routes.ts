/** The routes for code outside the lazy part "network". The part is needed only once a route is used. */
import { part } from '../std/part.ts'
import type { Routes } from './routes.ts'
import { send } from './send.ts'

export const networkPart = part<typeof import('./traffic.ts')>('network')

export const LAZY_ROUTES: Routes = {
  send,
  serveProgramRequest: (world, request) => networkPart().ROUTES.serveProgramRequest(world, request),
  serveEndpoint: (world, to, request) => networkPart().ROUTES.serveEndpoint(world, to, request),
  serveForApiServer: (world, request) => networkPart().ROUTES.serveForApiServer(world, request),
  networkOf: (ctx) => networkPart().ROUTES.networkOf(ctx),
}
