/**
 * Starts and ends the faults that carry their own duration: hung containers, network delays, and outages of DNS and
 * registries. Each is an entry in `world.faults` until `faults/expired` removes it, so faults that overlap do not end
 * each other.
 */
import { hangContainer, resumeContainer } from '../../node/kubelet/kuberuntime/hang-container.ts'
import type { PodRecord } from '../../node/kubelet/pod-record.ts'
import { resumeProbes } from '../../node/kubelet/prober/schedule.ts'
import { newNodeContext } from '../../node/new-context.ts'
import { type NodeContext, recordOf, storeRecord } from '../../node/node-context.ts'
import { getSorted, hasSorted } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { applyEffects, machineEnvironment } from '../effects.ts'
import { LAZY_ROUTES } from '../lazy-routes.ts'
import { newClusterContext } from '../routes.ts'
import { scheduleFact, type World, withMachine } from '../world.ts'
import type { TimedFaultFact } from './lazy-fault-facts.ts'
import { withFaults } from './machine-faults.ts'

/** Nothing happens if the machine is off or no longer has the Pod. */
function updatePodRecord(
  world: World,
  node: string,
  pod: string,
  update: (ctx: NodeContext, record: PodRecord) => PodRecord,
): World {
  const machine = getSorted(world.machines, node)
  if (!machine || hasSorted(world.faults.down, node)) return world
  const cluster = newClusterContext(LAZY_ROUTES, world)
  const ctx = newNodeContext(machine, machineEnvironment(cluster))
  const record = recordOf(ctx, pod)
  if (!record) return world
  storeRecord(ctx, update(ctx, record))
  return applyEffects(LAZY_ROUTES, withMachine(cluster.world, node, ctx.machine), node, ctx.effects)
}

/** Ends the faults that last until `time` at most. */
export function endTimedFaults(world: World, time: Millis): World {
  const { hangs = [], networkDelays = [], registryOutages = [], dnsDownUntil = 0, ...others } = world.faults
  const goesOn = ({ until }: { readonly until: Millis }): boolean => until > time
  const faults = {
    ...others,
    ...(hangs.some(goesOn) && { hangs: hangs.filter(goesOn) }),
    ...(networkDelays.some(goesOn) && { networkDelays: networkDelays.filter(goesOn) }),
    ...(registryOutages.some(goesOn) && { registryOutages: registryOutages.filter(goesOn) }),
    ...(dnsDownUntil > time && { dnsDownUntil }),
  }
  let next: World = { ...world, faults }
  for (const { node, pod, container } of hangs.filter((hang) => !goesOn(hang)))
    next = updatePodRecord(next, node, pod, (ctx, record) => resumeContainer(ctx, record, container, time))
  return next
}

function startTimedFault(world: World, fact: Exclude<TimedFaultFact, { type: 'faults/expired' }>): World {
  const { hangs = [], networkDelays = [], registryOutages = [], dnsDownUntil = 0 } = world.faults
  const until = world.now + fact.duration
  switch (fact.type) {
    case 'container/hung': {
      const { machine: node, pod, container } = fact
      const started = withFaults(world, { hangs: [...hangs, { node, pod, container, until }] })
      return updatePodRecord(started, node, pod, (ctx, record) => hangContainer(ctx, record, container, until))
    }
    case 'network/delayed': {
      const { machine: node, pod, delay } = fact
      const started = withFaults(world, {
        networkDelays: [...networkDelays, { node, ...(pod && { pod }), delay, until }],
      })
      return pod ? updatePodRecord(started, node, pod, resumeProbes) : started
    }
    case 'dns/failed':
      return withFaults(world, { dnsDownUntil: Math.max(dnsDownUntil, until) })
    case 'registry/failed': {
      const { registry } = fact
      return withFaults(world, { registryOutages: [...registryOutages, { ...(registry && { registry }), until }] })
    }
  }
}

export function onTimedFault(world: World, fact: TimedFaultFact): World {
  if (fact.type === 'faults/expired') return endTimedFaults(world, world.now)
  return scheduleFact(startTimedFault(world, fact), fact.duration, { type: 'faults/expired' })
}
