/**
 * The cloud provider's side of a node pool: it starts instances, and replaces those that are deleted or reclaimed.
 * A removed machine stays in the world, switched off, so that its name is not used again.
 */
import { HOSTNAME_LABEL, ZONE_LABEL } from '../../api/well-known-names.ts'
import { newInstance } from '../../controllers/cloud/provider.ts'
import { UNINITIALIZED } from '../../kinds/core/node/node.ts'
import { unique } from '../../std/lists.ts'
import { deleteSorted, getSorted, hasSorted, setSorted, sortedEntries, sortedValues } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { addMachine } from '../add-machine.ts'
import { withUninitializedTaint } from '../cloud-provider.ts'
import { isRemoved } from '../faults/machine-faults.ts'
import { nodeAddress } from '../presets/cluster.ts'
import { machineOf, simulationContextOf, type World } from '../world.ts'
import { withDecision } from './decisions.ts'
import type { AutoscaledPool, Autoscaler, MachineTemplate, PoolMember } from './state.ts'

export const withAutoscaler = (world: World, change: Partial<Autoscaler>): World => ({
  ...world,
  autoscaler: { ...world.autoscaler!, ...change },
})

export const poolOfMember = ({ pools, members }: Autoscaler, node: string): AutoscaledPool =>
  pools[getSorted(members, node)!.pool]!

export const membersOfPool = ({ members }: Autoscaler, pool: number): readonly PoolMember[] =>
  sortedValues(members).filter((member) => member.pool === pool)

/** Nodes that are being scaled down do not count. */
export function isAboveMinimum({ members, removals, pools }: Autoscaler, pool: number): boolean {
  const staying = sortedEntries(members).filter(([name, member]) => member.pool === pool && !hasSorted(removals, name))
  return staying.length > pools[pool]!.min
}

/** The simulated cloud provider chooses the zones of the first instances, whatever their pool says. */
export function inZonesOfCloud({ cloud }: World, pool: AutoscaledPool): AutoscaledPool {
  const zones = cloud ? unique(pool.initialMachines.flatMap((name) => getSorted(cloud.machines, name)?.zone ?? [])) : []
  const template = pool.templates[0]!
  const templates = zones.map((zone) => ({ ...template, labels: { ...template.labels, [ZONE_LABEL]: zone } }))
  return zones.length > 0 ? { ...pool, templates } : pool
}

/** Starts a machine with an unused name and address, and returns its name. */
function launchInstance(world: World, template: MachineTemplate, startup: Millis): readonly [World, string] {
  const addresses = new Set(sortedValues(world.machines).map(({ identity }) => identity.address))
  let index = world.machines.size
  while (hasSorted(world.machines, `node-${index + 1}`) || addresses.has(nodeAddress(index))) index++
  const name = `node-${index + 1}`
  const specification = { ...template, name, address: nodeAddress(index) }
  if (!world.cloud) return [addMachine(world, specification, startup), name]
  const instance = newInstance(name, specification.address, index, simulationContextOf(world).draw)
  const machines = setSorted(world.cloud.machines, name, {
    ...instance,
    zone: template.labels?.[ZONE_LABEL] ?? instance.zone,
  })
  return [
    addMachine({ ...world, cloud: { ...world.cloud, machines } }, withUninitializedTaint(specification), startup),
    name,
  ]
}

export function launchMember(world: World, { pool, template }: PoolMember, startup?: Millis): readonly [World, string] {
  const { pools, members } = world.autoscaler!
  const [launched, name] = launchInstance(world, pools[pool]!.templates[template]!, startup ?? pools[pool]!.startup)
  return [
    withAutoscaler(launched, { members: setSorted(members, name, { pool, template, requestedAt: world.now }) }),
    name,
  ]
}

export function withoutMember(world: World, node: string): World {
  const { members, removals, unneededSince } = world.autoscaler!
  return withAutoscaler(world, {
    members: deleteSorted(members, node),
    removals: deleteSorted(removals, node),
    unneededSince: deleteSorted(unneededSince, node),
  })
}

/** What was added to the Node or to its disk after it had started is lost. */
function templateOfMachine(world: World, name: string): MachineTemplate {
  const { capacity, labels, taints, mirror, runtime, isStandIn, hasKnownSize } = machineOf(world, name)
  const { extended, ...size } = capacity
  const { [HOSTNAME_LABEL]: _hostname, ...sharedLabels } = labels
  const zone = world.cloud && getSorted(world.cloud.machines, name)?.zone
  return {
    ...size,
    labels: { ...sharedLabels, ...(zone && { [ZONE_LABEL]: zone }) },
    taints: taints.filter(({ key }) => key !== UNINITIALIZED),
    mirror,
    ...(extended && { extendedResources: extended }),
    ...(runtime && { runtime }),
    ...(isStandIn && { isStandIn }),
    ...(hasKnownSize && { hasKnownSize }),
  }
}

/** Starts a machine like `node`. It takes the place of that in an autoscaled pool, and as the new node of an upgrade. */
export function launchReplacement(world: World, node: string, startup: Millis): readonly [World, string] {
  const member = world.autoscaler && getSorted(world.autoscaler.members, node)
  const [launched, name] = member
    ? launchMember(withoutMember(world, node), member, startup)
    : launchInstance(world, templateOfMachine(world, node), startup)
  const upgrade = launched.nodeUpgrade
  if (upgrade?.surge !== node) return [launched, name]
  return [{ ...launched, nodeUpgrade: { ...upgrade, surge: name, deadline: upgrade.deadline + startup } }, name]
}

export function replaceLostInstances(start: World): World {
  const { members, removals, pools } = start.autoscaler!
  let world = start
  for (const [lost, member] of sortedEntries(members)) {
    if (!isRemoved(world, lost) || hasSorted(removals, lost)) continue
    const pool = pools[member.pool]!
    const [launched, name] = launchReplacement(world, lost, pool.startup)
    world = withDecision(launched, `${pool.name} starts ${name}, because the instance of ${lost} is gone`)
  }
  return world
}
