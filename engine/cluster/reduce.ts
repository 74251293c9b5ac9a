/**
 * The simulation's reducer: takes the state (the World) and an input event (a fact), and returns the next state. After every fact, it
 * dispatches watch events for the writes that the fact caused.
 */

import { lazyPart } from '../std/part.ts'
import { hasSorted } from '../std/sorted.ts'
import { describesServer } from '../traffic/paths.ts'
import { addMachine } from './add-machine.ts'
import { onMachineFact, onRequestArrived, onSchedulerFact, onSharedInformerDelivery } from './components.ts'
import { configureImages } from './configure-images.ts'
import { onControllerFact } from './controller-runner.ts'
import type { Fact } from './fact.ts'
import { isFaultFact, onFault } from './faults/faults.ts'
import { changedNetworks } from './network-changes.ts'
import { dispatchWatchEvents } from './watch-dispatch.ts'
import { isObserved, type World, withoutExpired } from './world.ts'

const network = lazyPart<typeof import('./network-part.ts')>('network')
const controlPlane = lazyPart<typeof import('./control-plane/control-plane.ts')>('control-plane')
const nodePools = lazyPart<typeof import('./node-pools/node-pools.ts')>('control-plane')
const leaseRenewals = lazyPart<typeof import('./lease-renewals.ts')>('control-plane')
const userInput = lazyPart<typeof import('./terminal/user-input.ts')>('terminal')

function applyFact(world: World, fact: Exclude<Fact, { type: 'webhook/answered' }>): World {
  switch (fact.type) {
    case 'changes/delivered':
      return hasSorted(world.sharedInformers, fact.client)
        ? onSharedInformerDelivery(world, fact.client)
        : onControllerFact(world, fact)
    case 'key/taken':
    case 'key/due':
    case 'request/arrived':
    case 'informer/stalled':
    case 'informer/resumed':
    case 'cache/rewound':
      return onControllerFact(world, fact)
    case 'component/requested':
      return onRequestArrived(world, fact)
    case 'control-plane/event':
      return controlPlane().onControlPlaneEvent(world, fact.event)
    case 'images/configured': {
      const configured = configureImages(world, fact.settings)
      const { rules, assumed = [] } = fact.settings
      return [...rules, ...assumed].some(describesServer) ? network().enableTraffic(configured) : configured
    }
    case 'traffic/started':
    case 'traffic/rateChanged':
    case 'traffic/due':
      return network().onTrafficFact(world, fact)
    case 'probe/due':
      return onMachineFact(world.traffic ? network().beforeProbe(world, fact) : world, fact.machine, fact)
    case 'webhooks/assumed':
      return { ...world, assumedWebhooks: fact.backends }
    case 'leases/due':
      return leaseRenewals().onLeaseRenewalsDue(world)
    case 'machine/added':
      return addMachine(world, fact.specification)
    case 'autoscaler/configured':
    case 'autoscaler/scaleDownEnabled':
    case 'autoscaler/scanDue':
    case 'autoscaler/drainDue':
    case 'nodeUpgrade/requested':
    case 'nodeUpgrade/due':
      return nodePools().onNodePoolFact(world, fact)
    case 'http/arrived':
      return network().onHttpFact(world, fact)
    case 'dns/answered':
      return network().onDnsAnswered(world, fact)
    case 'line/entered':
    case 'key/pressed':
    case 'file/saved':
    case 'files/imported':
    case 'search/ended':
    case 'url/fetched':
    case 'terminal/timerFired':
      return userInput().onUserFact(world, fact)
    default:
      if (isFaultFact(fact)) return onFault(world, fact)
      return 'machine' in fact ? onMachineFact(world, fact.machine, fact) : onSchedulerFact(world, fact)
  }
}

export function reduce(before: World, fact: Fact): World {
  // Nothing runs in an observed world but the user's terminals.
  if (isObserved(before) && !('terminal' in fact)) return before
  const world = withoutExpired(before)
  if (fact.type === 'webhook/answered') return network().resumeAfterWebhooks(network().ROUTES, world, fact, reduce)
  const applied = applyFact(world, fact)
  // The fact needs a response from a webhook outside the simulation, so its result is discarded and it is retried.
  if (applied.hostWebhooks?.attempt && !world.hostWebhooks?.attempt) return network().holdFact(world, fact, reduce)
  const changed = changedNetworks(world, applied, fact)
  const synced = changed ? network().syncReachability(applied, changed) : applied
  const after = synced.controlPlane ? controlPlane().syncControlPlane(world, synced) : synced
  const dispatched = dispatchWatchEvents(
    world,
    { ...after, factCount: world.factCount + 1 },
    'client' in fact ? fact.client : undefined,
  )
  return dispatched.traffic && fact.type !== 'traffic/due' ? network().syncTraffic(world, dispatched) : dispatched
}
