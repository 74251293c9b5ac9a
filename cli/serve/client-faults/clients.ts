/** Observes the real clients of a server and injects faults into them. While neither is asked for, requests bypass this module. */
import type { Socket } from 'node:net'
import type { HttpRequest } from '../../../engine/apiserver/http/message.ts'
import type { User } from '../../../engine/apiserver/request.ts'
import type { LiveWorld } from '../../simulation/live-world.ts'
import type { DispatchResult } from '../handler.ts'
import type { Webhooks } from '../webhooks.ts'
import { disconnect, noteConnection, noteUser, predatesDisconnect } from './connections.ts'
import { userOf } from './describe-request.ts'
import { type Exchange, serveRequest } from './serve-request.ts'
import { type ClientState, newClientState, ofUser, register, type StaleCache } from './state.ts'
import type { Clients } from './types.ts'
import { gateFor, holdEvents, type OpenGate } from './watch-gate.ts'

/** `Clients`, and the calls that the server itself makes. */
export interface ServerClients extends Clients {
  /** Like `serveStale`, with a store for each resource. It holds the events of `resource`, or of all resources. */
  readonly serveStaleStores: (user: string, storeOf: StaleCache['storeOf'], resource?: string) => () => number
  readonly noteConnection: (socket: Socket) => void
  /** Whether a request on this connection must go through `serve`. */
  readonly isInvolved: (socket: Socket) => boolean
  readonly serve: (exchange: Exchange) => Promise<DispatchResult>
  /** Records the user of a long-running request, so that a later fault finds it. Returns the gate of a watch. */
  readonly noteStream: (
    socket: Socket,
    request: HttpRequest,
    user: User | undefined,
    result: DispatchResult,
  ) => OpenGate | undefined
}

const isActive = ({ listeners, interceptors, outages, staleCaches }: ClientState): boolean =>
  listeners.size + interceptors.size + outages.size + staleCaches.size > 0

export function newClients(live: LiveWorld, webhooks: Webhooks): ServerClients {
  const state = newClientState(live)
  const serveStaleStores: ServerClients['serveStaleStores'] = (user, storeOf, resource) => {
    const cache = { user, storeOf, answers: 0 }
    const remove = register(state.staleCaches, cache)
    const release = holdEvents(state, user, resource)
    return () => {
      remove()
      release()
      return cache.answers
    }
  }
  return {
    onRequest: (listener) => register(state.listeners, listener),
    intercept: (user, decide) => register(state.interceptors, { user, decide }),
    disconnect: (user) => disconnect(state, user),
    cutOff(user) {
      disconnect(state, user)
      return register(state.outages, { user })
    },
    holdEvents: (user, resource) => holdEvents(state, user, resource),
    serveStale: (user, world) => serveStaleStores(user, () => world.server.store),
    serveStaleStores,
    pending: webhooks.pending,
    watchedBy: (user) => [...new Set(ofUser(state.watches, user).map(({ resource }) => resource))],
    openWatches: (user) => ofUser(state.watches, user).map(({ resource }) => resource),
    noteConnection: (socket) => noteConnection(state, socket),
    isInvolved: (socket) => isActive(state) || predatesDisconnect(state, socket),
    serve: (exchange) => serveRequest(state, exchange),
    noteStream(socket, request, known, { response, staleStore }) {
      const user = userOf(live.now(), request, known)?.name
      if (user === undefined) return undefined
      noteUser(state, socket, user)
      return response.watch && gateFor(state, user, response.watch.watch.resource, staleStore)
    },
  }
}
