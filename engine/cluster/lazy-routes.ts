/** The routes for code outside the lazy part "network". The part is needed only once a route is used. */
import { part } from '../std/part.ts'
import type { Routes } from './routes.ts'
import { send } from './send.ts'

const network = part<typeof import('./traffic.ts')>('network')

export const LAZY_ROUTES: Routes = {
  send,
  serveProgramRequest: (world, request) => network().ROUTES.serveProgramRequest(world, request),
  serveEndpoint: (world, to, request) => network().ROUTES.serveEndpoint(world, to, request),
  serveForApiServer: (world, request) => network().ROUTES.serveForApiServer(world, request),
  networkOf: (ctx) => network().ROUTES.networkOf(ctx),
}
