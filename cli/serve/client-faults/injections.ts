/**
 * Starts, lists and ends the faults that `kubefold ctl` and `listen` inject into clients. Durations are simulated time.
 *
 * A fault at a write hits one write, so two failures need two faults. It never hits a dry run or a review, such as a
 * TokenReview. A restore removes all faults. `ControllerCrash` and `StaleControllerRestart` cut the client's
 * connections, but the server cannot restart the process, which the user must do while the fault lasts.
 */
import { storedName } from '../../../engine/apiserver/resources.ts'
import { compactedTo, objectChangesSince, type Store, storeAt } from '../../../engine/etcd/store.ts'
import { fail, valueText } from '../../../engine/library/arguments.ts'
import type { ClientFault, ClientFaults, InjectedFault } from '../../../engine/library/client-fault-types.ts'
import type { ClientFaultKind } from '../../../engine/search/faults/client-faults.ts'
import type { LiveWorld } from '../../simulation/live-world.ts'
import type { ServerClients } from './clients.ts'
import { type ResolvedFault, readFault, selects } from './read-fault.ts'
import type { WriteDecision, WriteFailure } from './types.ts'

interface Injection {
  readonly live: LiveWorld
  readonly clients: ServerClients
  readonly written: ClientFault
  readonly fault: ResolvedFault
  state: InjectedFault['state']
  matches: number
  isCleared?: true
  /** Undoes what the current state has set up. */
  undo: () => void
}

function finish(injection: Injection): void {
  const { undo } = injection
  injection.state = 'done'
  injection.undo = () => {}
  undo()
}

function lastUntilDue(injection: Injection, end: () => unknown): void {
  const { live, fault } = injection
  const due = live.now().now + fault.duration
  const unsubscribe = live.listen(() => live.now().now >= due && finish(injection))
  injection.state = 'active'
  injection.undo = () => {
    unsubscribe()
    end()
  }
  if (fault.duration === 0) finish(injection)
}

function awaitWrite(injection: Injection, decision: WriteDecision): void {
  const { clients, fault } = injection
  injection.undo = clients.intercept(fault.user, (write) => {
    if (!selects(fault, write) || ++injection.matches < (fault.occurrence ?? 1)) return undefined
    finish(injection)
    return decision
  })
}

/** The revision before the latest creation or deletion of an object of `resources`, or of any resource if there are none. */
function revisionBeforeLatest(store: Store, resources: readonly string[]): number {
  const stored = resources.map(storedName)
  const latest = objectChangesSince(store, compactedTo(store))?.findLast(
    ({ resource, before, after }) => !(before && after) && (stored.length === 0 || stored.includes(resource)),
  )
  return latest ? latest.revision - 1 : store.revision
}

function restartStale(injection: Injection): void {
  const { live, clients, fault } = injection
  const { user, resource: only } = fault
  const { store } = live.now().server
  const revision = revisionBeforeLatest(store, only ? [only] : clients.watchedBy(user))
  const storeOf = (resource: string): Store | undefined =>
    (only ?? resource) === resource ? storeAt(store, storedName(resource), revision) : undefined
  clients.disconnect(user)
  const end = clients.serveStaleStores(user, storeOf, only)
  const stopCounting = clients.onRequest((event) => {
    if (event.phase === 'end' && event.isStale && event.request.user === user) injection.matches++
  })
  lastUntilDue(injection, () => {
    stopCounting()
    end()
  })
}

function holdWatches(injection: Injection): void {
  const { fault, user, resource, merge = false } = injection.fault
  const release = injection.clients.holdEvents(user, resource)
  lastUntilDue(injection, () => release(fault === 'WatchDrop' ? { expire: true } : { merge }))
}

/** The fault may be cleared while its write waits for a webhook. */
function crash(injection: Injection): boolean {
  if (injection.isCleared) return false
  lastUntilDue(injection, injection.clients.cutOff(injection.fault.user))
  return true
}

const failWrite = (failure: WriteFailure) => (injection: Injection) => awaitWrite(injection, failure)

const START: Readonly<Record<ClientFaultKind, (injection: Injection) => void>> = {
  WriteConflict: failWrite('conflict'),
  ServerError: failWrite('server-error'),
  RequestLoss: failWrite('lose-request'),
  ResponseLoss: failWrite('lose-response'),
  ControllerCrash: (injection) => awaitWrite(injection, { after: () => crash(injection) }),
  WatchDelay: holdWatches,
  WatchDrop: holdWatches,
  StaleControllerRestart: restartStale,
}

export function newClientFaults(live: LiveWorld, clients: ServerClients): ClientFaults {
  const injections = new Map<number, Injection>()
  let lastId = 0
  return {
    injectFault(written) {
      const fault = readFault('injectFault', live.now(), written)
      const injection: Injection = {
        live,
        clients,
        written: { ...written },
        fault,
        state: 'waiting',
        matches: 0,
        undo: () => {},
      }
      START[fault.fault](injection)
      injections.set(++lastId, injection)
      return lastId
    },
    listFaults: () => [...injections].map(([id, { written, state, matches }]) => ({ id, ...written, state, matches })),
    clearFaults(only) {
      if (only !== undefined && !injections.has(only))
        fail(`clearFaults: no fault has the id ${valueText(only)}. List the faults to see their ids.`)
      for (const [id, injection] of injections) {
        if (only !== undefined && id !== only) continue
        injection.isCleared = true
        finish(injection)
        injections.delete(id)
      }
    },
  }
}
