/**
 * Injects faults into cluster components (crashes, stalled or dropped watches, lost requests), and recovers from them. A `client` is the
 * name of a controller, the scheduler, a shared informer, or the machine of a kubelet.
 *
 * Upstream: no counterpart; these are the failures that its components are designed to tolerate.
 */
import { restartedControllerState, staleCacheAt } from '../../client/informer.ts'
import { withoutCloudFaults } from '../../controllers/cloud/provider.ts'
import { emptyStore } from '../../etcd/store.ts'
import { newScheduler } from '../../scheduler/scheduler.ts'
import { lazyPart } from '../../std/part.ts'
import { deleteSorted, getSorted, hasSorted, setSorted, sortedKeys } from '../../std/sorted.ts'
import { applyCloudOperation } from '../cloud-provider.ts'
import { onMachineFact } from '../components.ts'
import type { FaultFact } from '../fact.ts'
import { sendWatchEvents } from '../watch-dispatch.ts'
import {
  machineOf,
  NO_FAULTS,
  scheduleFact,
  sharedInformerOf,
  storeOf,
  type World,
  withController,
  withSharedInformer,
} from '../world.ts'
import type { LazyFaultFact } from './lazy-fault-facts.ts'
import { boot, cancelPendingCrash, cancelScheduledFacts, withFaults } from './machine-faults.ts'

const controlPlane = lazyPart<typeof import('../control-plane/index.ts')>('control-plane')
const configuredSchedulerModule = lazyPart<typeof import('../control-plane/configured-scheduler.ts')>('control-plane')
const staleApiServer = lazyPart<typeof import('../control-plane/stale-api-server.ts')>('control-plane')

type Crash = Extract<FaultFact, { type: 'component/crashed' }>

function crashComponent(world: World, { client, restartAfter, afterWrites }: Crash): World {
  if (getSorted(world.faults.down, client) === 'permanent') return world
  if (afterWrites !== undefined)
    return withFaults(world, {
      pendingCrashes: setSorted(world.faults.pendingCrashes, client, { writes: afterWrites - 1, restartAfter }),
    })
  const stopped = hasSorted(world.machines, client) ? killKubelet(world, client) : killComponent(world, client)
  return scheduleFact(cancelPendingCrash(stopped, client), restartAfter, { type: 'component/started', client })
}

export const killComponent = (world: World, client: string): World =>
  withFaults(cancelScheduledFacts(world, client), { down: setSorted(world.faults.down, client, true as const) })

/** The containers keep running without the kubelet. */
const killKubelet = (world: World, name: string): World =>
  machineOf(world, name).kubelet.running ? onMachineFact(world, name, { type: 'kubelet/stopped' }) : world

export function startComponent(world: World, client: string): World {
  if (hasSorted(world.machines, client)) return startKubelet(world, client)
  if (getSorted(world.faults.down, client) !== true || (world.controlPlane && !controlPlane().mayRun(world, client)))
    return world
  const running = withFaults(world, { down: deleteSorted(world.faults.down, client) })
  if (getSorted(world.controllers, client))
    return sendWatchEvents(withController(running, client, restartedControllerState()), client)
  const fresh = withSharedInformer(running, client, { seen: emptyStore(), delivering: false })
  if (client !== 'kube-scheduler') return sendWatchEvents(fresh, client)
  return sendWatchEvents(
    world.controlPlane
      ? configuredSchedulerModule().onSchedulerStarted(fresh)
      : { ...fresh, scheduler: newScheduler() },
    client,
  )
}

const startKubelet = (world: World, name: string): World =>
  machineOf(world, name).kubelet.running ? world : onMachineFact(world, name, { type: 'kubelet/started' })

/** Freezes a client's informer cache. */
function stallWatch(world: World, client: string): World {
  const stalled = withFaults(world, { stalledWatches: setSorted(world.faults.stalledWatches, client, true as const) })
  const state = getSorted(world.controllers, client)
  if (!state || state.staleCache) return stalled
  return withController(stalled, client, { ...state, staleCache: staleCacheAt(storeOf(world)) })
}

const resumeWatch = (world: World, client: string): World =>
  sendWatchEvents(withFaults(world, { stalledWatches: deleteSorted(world.faults.stalledWatches, client) }), client)

/** A revision that no watch can resume from, which forces a relist. */
const EXPIRED_REVISION = -1

function dropWatch(world: World, client: string): World {
  const controller = getSorted(world.controllers, client)
  if (controller) {
    const stale = controller.staleCache ?? staleCacheAt(storeOf(world))
    const lost = { ...stale, store: { ...stale.store, revision: EXPIRED_REVISION } }
    return sendWatchEvents(withController(world, client, { ...controller, staleCache: lost }), client)
  }
  const informer = sharedInformerOf(world, client)
  return sendWatchEvents(
    withSharedInformer(world, client, { ...informer, seen: { ...informer.seen, revision: EXPIRED_REVISION } }),
    client,
  )
}

/** Clears all faults. `kubefold check` does this before it tests that the cluster recovers. */
function healAllFaults(world: World): World {
  const { down, stalledWatches } = world.faults
  let next = withFaults(world.cloud ? { ...world, cloud: withoutCloudFaults(world.cloud) } : world, {
    ...NO_FAULTS,
    down,
  })
  for (const name of sortedKeys(stalledWatches)) next = sendWatchEvents(next, name)
  for (const name of sortedKeys(down))
    next = getSorted(world.machines, name) ? boot(next, name) : startComponent(next, name)
  return next
}

type MachineFault = Extract<FaultFact, { type: `machine/${string}` | `link/${string}` }>

export function onComponentFault(world: World, fact: Exclude<FaultFact, MachineFault | LazyFaultFact>): World {
  switch (fact.type) {
    case 'component/crashed':
      return crashComponent(world, fact)
    case 'component/started':
      return startComponent(world, fact.client)
    case 'watch/stalled':
      return stallWatch(world, fact.client)
    case 'watch/resumed':
      return resumeWatch(world, fact.client)
    case 'watch/dropped':
      return dropWatch(world, fact.client)
    case 'requests/lost': {
      const lost = { count: fact.count, responseOnly: fact.responseOnly === true }
      return withFaults(world, { pendingLosses: setSorted(world.faults.pendingLosses, fact.client, lost) })
    }
    case 'cloud/changed':
      return applyCloudOperation(world, fact.operation)
    case 'apiserver/stalled':
    case 'apiserver/listed':
    case 'apiserver/resumed':
      return staleApiServer().onStaleApiServer(world, fact)
    case 'faults/healed':
      return healAllFaults(world)
  }
}
