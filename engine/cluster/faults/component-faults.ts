/**
 * Faults in cluster components: crashes, stalled or dropped watches and lost requests, and recovery from all of them.
 *
 * Upstream: no counterpart; these are the failures that its components are designed to tolerate.
 */
import { behindSince, restarted } from '../../client/informed.ts'
import { calmed } from '../../controllers/cloud/cloud.ts'
import { emptyStore } from '../../etcd/store.ts'
import { newScheduler } from '../../scheduler/scheduler.ts'
import { part } from '../../std/part.ts'
import { deleteSorted, getSorted, hasSorted, setSorted, sortedKeys } from '../../std/sorted.ts'
import { sendNews } from '../announce.ts'
import { onMachineFact } from '../components.ts'
import { later } from '../control.ts'
import type { FaultFact } from '../fact.ts'
import { touch } from '../provider.ts'
import { cohortOf, machineOf, NO_FAULTS, storeOf, type World, withCohort, withController } from '../world.ts'
import { boot, forgetPlans, spared, withFaults } from './machine-faults.ts'

const controlPlane = part<typeof import('../control-plane/index.ts')>('control-plane')

type Crash = Extract<FaultFact, { type: 'component/crashed' }>

function crashComponent(world: World, { client, restartAfter, afterWrites }: Crash): World {
  if (afterWrites !== undefined)
    return withFaults(world, {
      doomed: setSorted(world.faults.doomed, client, { writes: afterWrites - 1, restartAfter }),
    })
  const stopped = hasSorted(world.machines, client) ? killKubelet(world, client) : kill(world, client)
  return later(spared(stopped, client), restartAfter, { type: 'component/started', client })
}

export const kill = (world: World, client: string): World =>
  withFaults(forgetPlans(world, client), { down: setSorted(world.faults.down, client, true as const) })

/** The containers keep running without the kubelet. */
const killKubelet = (world: World, name: string): World =>
  machineOf(world, name).kubelet.running ? onMachineFact(world, name, { type: 'kubelet/stopped' }) : world

export function startComponent(world: World, client: string): World {
  if (hasSorted(world.machines, client)) return startKubelet(world, client)
  if (!hasSorted(world.faults.down, client) || (world.controlPlane && !controlPlane().mayRun(world, client)))
    return world
  const running = withFaults(world, { down: deleteSorted(world.faults.down, client) })
  if (getSorted(world.controllers, client)) return sendNews(withController(running, client, restarted()), client)
  const fresh = withCohort(running, client, { seen: emptyStore(), delivering: false })
  if (client !== 'kube-scheduler') return sendNews(fresh, client)
  return sendNews(
    world.controlPlane ? controlPlane().schedulerBegan(fresh) : { ...fresh, scheduler: newScheduler() },
    client,
  )
}

const startKubelet = (world: World, name: string): World =>
  machineOf(world, name).kubelet.running ? world : onMachineFact(world, name, { type: 'kubelet/started' })

/** Freezes a client's informer cache. */
function stall(world: World, client: string): World {
  const stalled = withFaults(world, { stalled: setSorted(world.faults.stalled, client, true as const) })
  const informed = getSorted(world.controllers, client)
  if (!informed || informed.behind) return stalled
  return withController(stalled, client, { ...informed, behind: behindSince(storeOf(world)) })
}

const resume = (world: World, client: string): World =>
  sendNews(withFaults(world, { stalled: deleteSorted(world.faults.stalled, client) }), client)

/** A revision that no watch can resume from, which forces a relist. */
const NOWHERE = -1

function dropWatch(world: World, client: string): World {
  const controller = getSorted(world.controllers, client)
  if (controller) {
    const behind = controller.behind ?? behindSince(storeOf(world))
    const lost = { ...behind, seen: { ...behind.seen, revision: NOWHERE } }
    return sendNews(withController(world, client, { ...controller, behind: lost }), client)
  }
  const cohort = cohortOf(world, client)
  return sendNews(withCohort(world, client, { ...cohort, seen: { ...cohort.seen, revision: NOWHERE } }), client)
}

/** Clears all faults. A check does this before it tests that the cluster recovers. */
function calm(world: World): World {
  const { down, stalled } = world.faults
  let next = withFaults(world.cloud ? { ...world, cloud: calmed(world.cloud) } : world, { ...NO_FAULTS, down })
  for (const name of sortedKeys(stalled)) next = sendNews(next, name)
  for (const name of sortedKeys(down))
    next = getSorted(world.machines, name) ? boot(next, name) : startComponent(next, name)
  return next
}

type MachineFault = Extract<FaultFact, { type: `machine/${string}` | `link/${string}` }>

export function onComponentFault(world: World, fact: Exclude<FaultFact, MachineFault>): World {
  switch (fact.type) {
    case 'component/crashed':
      return crashComponent(world, fact)
    case 'component/started':
      return startComponent(world, fact.client)
    case 'watch/stalled':
      return stall(world, fact.client)
    case 'watch/resumed':
      return resume(world, fact.client)
    case 'watch/dropped':
      return dropWatch(world, fact.client)
    case 'requests/lost': {
      const lost = { count: fact.count, answer: fact.answer === true }
      return withFaults(world, { losing: setSorted(world.faults.losing, fact.client, lost) })
    }
    case 'cloud/touched':
      return touch(world, fact.deed)
    case 'calm/restored':
      return calm(world)
  }
}
