/** What a server knows about its real clients: their connections and watches, and the faults that are in effect. */
import type { Socket } from 'node:net'
import type { Store } from '../../../engine/etcd/store.ts'
import type { LiveWorld } from '../../simulation/live-world.ts'
import type { ClientRequest, ReleaseOptions, RequestEvent, WriteDecision } from './types.ts'

export interface Interceptor {
  readonly user: string
  readonly decide: (request: ClientRequest) => WriteDecision | undefined
}

/** Keeps the watch events of a resource from a user. An undefined resource means all. */
export interface Hold {
  readonly user: string
  readonly resource: string | undefined
}

/** Answers a user's reads from an earlier state of the store. `answers` counts them. */
export interface StaleCache {
  readonly user: string
  /** Undefined for a resource that is not stale. */
  readonly storeOf: (resource: string) => Store | undefined
  answers: number
}

export interface OpenWatch {
  readonly user: string
  readonly resource: string
  /** Sends the events that are due, unless they are held. */
  readonly flush: () => void
  /** How the next events are sent, after a hold. */
  release?: ReleaseOptions | undefined
}

export interface ClientState {
  readonly live: LiveWorld
  readonly listeners: Set<(event: RequestEvent) => void>
  readonly interceptors: Set<Interceptor>
  readonly outages: Set<{ readonly user: string }>
  readonly holds: Set<Hold>
  readonly staleCaches: Set<StaleCache>
  readonly watches: Set<OpenWatch>
  /** The peer address of each open TCP connection. */
  readonly peers: Set<string>
  /** The users that were disconnected while a connection was open. It may hold a request of theirs that is not read yet. */
  readonly disconnected: Map<string, Set<string>>
  /** The users that are known to use each connection. */
  readonly users: Map<Socket, Set<string>>
}

export const newClientState = (live: LiveWorld): ClientState => ({
  live,
  listeners: new Set(),
  interceptors: new Set(),
  outages: new Set(),
  holds: new Set(),
  staleCaches: new Set(),
  watches: new Set(),
  peers: new Set(),
  disconnected: new Map(),
  users: new Map(),
})

/** Adds an item until the returned function is called. */
export function register<Item>(items: Set<Item>, item: Item): () => void {
  items.add(item)
  return () => void items.delete(item)
}

export const ofUser = <Item extends { readonly user: string }>(items: ReadonlySet<Item>, user: string): Item[] =>
  [...items].filter((item) => item.user === user)
