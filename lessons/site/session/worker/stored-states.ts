/** Keeps the last state of each stored session in IndexedDB, because a saved world is too large for localStorage. */
import { createStore, delMany, get, keys, set, type UseStore } from 'idb-keyval'
import type { History, ReplayRecording } from '#engine/cluster/history.ts'
import type { World } from '#engine/cluster/world.ts'
import { type LastState, lastStateOf, lastStateStore, openStored } from './last-state.ts'

export type SessionOpener = (session: ReplayRecording, initial: World) => History | 'edited'

const STATES: UseStore = createStore(lastStateStore.key, 'last-states')

/** A browser may never answer, for example while another tab blocks the database. */
const READ_LIMIT_MILLIS = 3000

const UNREAD: unique symbol = Symbol('unread')

/** The number of actions of a session that had to open without its last state. */
let actionsWhenUnread: number | undefined

export async function openerFor(name: string): Promise<SessionOpener> {
  const stored = await new Promise<unknown>((resolve, reject) => {
    setTimeout(resolve, READ_LIMIT_MILLIS, UNREAD)
    get(name, STATES).then(resolve, reject)
  }).catch(() => UNREAD)
  return (session, initial) => {
    actionsWhenUnread = stored === UNREAD ? session.actions.length : undefined
    return openStored(session, initial, stored)
  }
}

async function write(name: string, state: LastState | undefined, all: readonly string[]): Promise<void> {
  const withoutSession = (await keys<string>(STATES)).filter((key) => !all.includes(key))
  await delMany(withoutSession, STATES)
  if (state) await set(name, state, STATES)
}

/**
 * Not `async`, so that the caller learns at once if the simulation needs a part that is not loaded.
 * @param all The names of all stored sessions. The states of others are deleted.
 */
export function keepLastState(name: string, history: History, all: readonly string[]): Promise<void> {
  // Until the learner acts on the replayed cluster, a reload can still open the state that was not read.
  if (history.actions.length === actionsWhenUnread) return Promise.resolve()
  actionsWhenUnread = undefined
  return write(name, all.includes(name) ? lastStateOf(history) : undefined, all)
}
