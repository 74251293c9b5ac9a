/**
 * Replaces nodes one after another, like the surge upgrade of a managed cluster with maxSurge 1 and maxUnavailable 0: it
 * starts a new node, waits until that is Ready, and drains and deletes the old one. It does not wait for the evicted Pods'
 * replacements, unless a PodDisruptionBudget makes it.
 *
 * Left out: a change of the kubelet's version; deleting Pods by force when their evictions are refused.
 */

import { keyOf } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { unique } from '../../std/lists.ts'
import { emptySorted, getSorted, hasSorted, setSorted } from '../../std/sorted.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { evictPods, needsEviction } from '../evict-pods.ts'
import { isRemoved } from '../faults/machine-faults.ts'
import { removeMachine } from '../faults/remove-machine.ts'
import { sendAs } from '../send.ts'
import { scheduleFact, type World } from '../world.ts'
import { withDecision } from './decisions.ts'
import { launchReplacement } from './instances.ts'
import { hasJoined, patchNodeSpec, requestEviction, UPGRADER, unfinishedPodsOn } from './requests.ts'
import { AUTOSCALE_DEFAULTS, type NodeUpgrade, poolStartupOf } from './state.ts'

const POLL_INTERVAL = seconds(5)
const MAX_GRACE_SECONDS = 3600
/** How long an upgrade may make no progress. */
export const UPGRADE_TIMEOUT: Millis = minutes(15)

export const isUpgrading = ({ nodeUpgrade }: World): boolean => nodeUpgrade !== undefined && !nodeUpgrade.failure

const continueWith = (world: World, nodeUpgrade: NodeUpgrade): World =>
  scheduleFact({ ...world, nodeUpgrade }, POLL_INTERVAL, { type: 'nodeUpgrade/due' })

const failUpgrade = (world: World, upgrade: NodeUpgrade, failure: string): World =>
  withDecision({ ...world, nodeUpgrade: { ...upgrade, failure } }, `stops, because ${failure}`)

const startupOf = ({ autoscaler }: World, node: string): Millis =>
  poolStartupOf(autoscaler, node) ?? AUTOSCALE_DEFAULTS.startup

function surgeNextNode({ nodeUpgrade: _previous, ...world }: World, nodes: readonly string[]): World {
  const { autoscaler } = world
  const [node, ...remaining] = nodes.filter(
    (name) => !isRemoved(world, name) && !(autoscaler && hasSorted(autoscaler.removals, name)),
  )
  if (node === undefined) return withDecision(world, 'has finished')
  const startup = startupOf(world, node)
  // The new node takes the place of the old one in its pool at once, so the surge does not count against `max`.
  const [launched, surge] = launchReplacement(world, node, startup)
  const deadline = world.now + startup + UPGRADE_TIMEOUT
  return continueWith(launched, { node, surge, remaining, phase: 'surging', deadline, refusals: emptySorted() })
}

function awaitSurgeNode(world: World, upgrade: NodeUpgrade): World {
  const { node, surge, deadline } = upgrade
  if (isRemoved(world, surge)) {
    const [launched] = launchReplacement(world, surge, startupOf(world, surge))
    return continueWith(launched, launched.nodeUpgrade!)
  }
  if (!hasJoined(world, surge))
    return world.now < deadline
      ? continueWith(world, upgrade)
      : failUpgrade(world, upgrade, `the new node ${surge} is not Ready`)
  const cordoned = patchNodeSpec(world, UPGRADER, node, { unschedulable: true })
  const decided = withDecision(cordoned, `drains ${node}, because its replacement ${surge} is Ready`)
  return continueWith(decided, {
    ...upgrade,
    phase: 'draining',
    deadline: world.now + UPGRADE_TIMEOUT,
    pods: podsToEvict(world, node).map(({ metadata }) => metadata.uid),
  })
}

const podsToEvict = (world: World, node: string): readonly Pod[] => unfinishedPodsOn(world, node).filter(needsEviction)

function drainOldNode(start: World, upgrade: NodeUpgrade): World {
  const { node } = upgrade
  const pods = podsToEvict(start, node).filter(({ metadata }) => upgrade.pods?.includes(metadata.uid))
  if (pods.length === 0) {
    const [deleted] = sendAs(start, UPGRADER, { verb: 'delete', resource: 'nodes', name: node })
    return continueWith(deleted, { ...upgrade, phase: 'deleting' })
  }
  const { world, evicted, refused } = evictPods(start, pods, (current, pod) =>
    requestEviction(current, UPGRADER, pod, MAX_GRACE_SECONDS),
  )
  const gracePeriods = evicted.map(({ spec }) =>
    seconds(Math.min(spec.terminationGracePeriodSeconds ?? 30, MAX_GRACE_SECONDS)),
  )
  const deadline = Math.max(upgrade.deadline, ...gracePeriods.map((period) => world.now + period + UPGRADE_TIMEOUT))
  let refusals: NodeUpgrade['refusals'] = emptySorted()
  for (const [pod, reason] of refused) refusals = setSorted(refusals, keyOf(pod), reason)
  const updated = { ...upgrade, deadline, refusals }
  if (world.now < deadline) return continueWith(world, updated)
  const stuck = keyOf(pods[0]!)
  return failUpgrade(
    world,
    updated,
    `Pod ${stuck} does not leave ${node}: ${getSorted(refusals, stuck) ?? 'it is still terminating.'}`,
  )
}

/** The node at which the upgrade has failed already has a replacement, and must not get a second one. */
function resumeUpgrade(world: World, { node, surge }: NodeUpgrade, nodes: readonly string[]): World {
  const remaining = unique(nodes).filter((name) => name !== node && name !== surge)
  const deadline = world.now + UPGRADE_TIMEOUT
  const nodeUpgrade: NodeUpgrade = { node, surge, remaining, phase: 'surging', deadline, refusals: emptySorted() }
  return awaitSurgeNode({ ...world, nodeUpgrade }, nodeUpgrade)
}

/** During an upgrade, the nodes join its queue. */
export function requestUpgrade(world: World, nodes: readonly string[]): World {
  if (world.nodeUpgrade?.failure && nodes.includes(world.nodeUpgrade.node))
    return resumeUpgrade(world, world.nodeUpgrade, nodes)
  if (!isUpgrading(world)) return surgeNextNode(world, unique(nodes))
  const upgrade = world.nodeUpgrade!
  const remaining = unique([...upgrade.remaining, ...nodes]).filter((name) => name !== upgrade.node)
  return { ...world, nodeUpgrade: { ...upgrade, remaining } }
}

export function continueUpgrade(world: World): World {
  if (!isUpgrading(world)) return world
  const upgrade = world.nodeUpgrade!
  switch (upgrade.phase) {
    case 'surging':
      return awaitSurgeNode(world, upgrade)
    case 'draining':
      return drainOldNode(world, upgrade)
    case 'deleting':
      return surgeNextNode(removeMachine(world, upgrade.node), upgrade.remaining)
  }
}
