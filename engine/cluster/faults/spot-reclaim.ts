/**
 * Reclaims a spot node. During the notice, a termination handler cordons the node and evicts its Pods. Then the machine
 * is removed, whatever still runs on it, and its pool starts another.
 *
 * Left out: the kubelet's graceful node shutdown; a replacement that is started during the notice.
 */

import { deleteSorted, emptySorted, getSorted, hasSorted, setSorted, sortedEntries } from '../../std/sorted.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { evictPods, needsEviction } from '../evict-pods.ts'
import { launchReplacement } from '../node-pools/instances.ts'
import {
  hasJoined,
  patchNodeSpec,
  providerIdentity,
  requestEviction,
  unfinishedPodsOn,
} from '../node-pools/requests.ts'
import { type Reclaim, scheduleFact, type World } from '../world.ts'
import type { ReclaimFact } from './lazy-fault-facts.ts'
import { cancelScheduledFacts, isRemoved } from './machine-faults.ts'

const HANDLER = providerIdentity('node-termination-handler')

/** That of `kubectl drain`. */
const EVICTION_RETRY: Millis = seconds(5)

const JOIN_POLL_INTERVAL: Millis = seconds(1)
const JOIN_TIMEOUT: Millis = minutes(5)

function withReclaim(world: World, node: string, reclaim: Reclaim | undefined): World {
  const { reclaims: before = emptySorted<Reclaim>(), ...others } = world.faults
  const reclaims = reclaim ? setSorted(before, node, reclaim) : deleteSorted(before, node)
  return { ...world, faults: reclaims.size > 0 ? { ...others, reclaims } : others }
}

const scheduleNextStep = (world: World, machine: string, delay: Millis): World =>
  scheduleFact(world, delay, { type: 'machine/reclaimDue', machine })

function drainDuringNotice(start: World, node: string, { removedAt }: Reclaim): World {
  const cordoned = patchNodeSpec(start, HANDLER, node, { unschedulable: true })
  const pods = unfinishedPodsOn(cordoned, node).filter(needsEviction)
  const { world } = evictPods(cordoned, pods, (current, pod) =>
    requestEviction(current, HANDLER, pod, Number.POSITIVE_INFINITY),
  )
  return scheduleNextStep(world, node, Math.min(EVICTION_RETRY, removedAt - world.now))
}

function removeAndReplace(world: World, node: string, reclaim: Reclaim): World {
  const removed = scheduleFact(world, 0, { type: 'machine/removed', machine: node })
  const isScalingDown = world.autoscaler !== undefined && hasSorted(world.autoscaler.removals, node)
  if (isScalingDown || world.nodeUpgrade?.node === node) return withReclaim(removed, node, undefined)
  const startup = reclaim.replacedAt - world.now
  const [launched, replacement] = launchReplacement(removed, node, startup)
  return scheduleNextStep(withReclaim(launched, node, { ...reclaim, replacement }), node, startup)
}

/** Until the new machine has joined the Pod network, the entry keeps it from counting as a client of traffic. */
function awaitReplacement(world: World, node: string, replacement: string, startedAt: Millis): World {
  const isOver = hasJoined(world, replacement) || world.now > startedAt + JOIN_TIMEOUT
  return isOver ? withReclaim(world, node, undefined) : scheduleNextStep(world, node, JOIN_POLL_INTERVAL)
}

function continueReclaim(world: World, node: string, reclaim: Reclaim): World {
  if (reclaim.replacement) return awaitReplacement(world, node, reclaim.replacement, reclaim.replacedAt)
  // A scale-down or an upgrade may have removed the node during its notice.
  if (isRemoved(world, node)) return withReclaim(world, node, undefined)
  return world.now < reclaim.removedAt
    ? drainDuringNotice(world, node, reclaim)
    : removeAndReplace(world, node, reclaim)
}

export function onReclaimFact(world: World, fact: ReclaimFact): World {
  const node = fact.machine
  const ongoing = world.faults.reclaims && getSorted(world.faults.reclaims, node)
  if (fact.type === 'machine/reclaimDue') return ongoing ? continueReclaim(world, node, ongoing) : world
  if (ongoing) return world
  const removedAt = world.now + fact.notice
  const reclaim = { removedAt, replacedAt: removedAt + fact.replacedAfter }
  return continueReclaim(withReclaim(world, node, reclaim), node, reclaim)
}

/** A node that still has notice is kept and uncordoned. A replacement starts at once. */
function endReclaim(world: World, [node, reclaim]: readonly [string, Reclaim]): World {
  const { replacement: machine, replacedAt } = reclaim
  if (!machine) return patchNodeSpec(withReclaim(world, node, undefined), HANDLER, node, { unschedulable: null })
  if (replacedAt <= world.now) return world
  const started = scheduleFact(cancelScheduledFacts(world, machine), 0, { type: 'kubelet/started', machine })
  return scheduleNextStep(withReclaim(started, node, { ...reclaim, replacedAt: world.now }), node, 0)
}

export const endReclaims = (world: World): World =>
  sortedEntries(world.faults.reclaims ?? emptySorted<Reclaim>()).reduce(endReclaim, world)
