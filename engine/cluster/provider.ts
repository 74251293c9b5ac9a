/**
 * The simulated cloud provider. Controllers write to its API, and users and faults create, stop and delete its
 * instances. Stopping an instance powers off its machine.
 */

import { failure, type Status } from '../api/status.ts'
import type { Response } from '../apiserver/request.ts'
import type { Ask } from '../client/controller.ts'
import { type Cloud, mended, type RentedMachine, rented, writeCloud } from '../controllers/cloud/cloud.ts'
import { missing } from '../controllers/cloud/lost-nodes.ts'
import { DISKS } from '../controllers/csi/disks.ts'
import { UNINITIALIZED } from '../kinds/core/node/node.ts'
import type { MachineSpecification } from '../node/slice.ts'
import { newMachine } from '../node/slice.ts'
import { deleteSorted, firstSorted, getSorted, setSorted } from '../std/sorted.ts'
import { seconds } from '../std/time.ts'
import { later } from './control.ts'
import type { CloudDeed } from './fact.ts'
import { boot, crash, withFaults } from './faults/machine-faults.ts'
import { keepDisk } from './kept-disks.ts'
import { nodes } from './presets/cluster.ts'
import { atOf, type World } from './world.ts'

/** A cloud node registers with the `uninitialized` taint, which the cloud-controller-manager removes. */
export const inCloud = (machine: MachineSpecification): MachineSpecification => ({
  ...machine,
  taints: [...(machine.taints ?? []), { key: UNINITIALIZED, value: 'true', effect: 'NoSchedule' }],
})

const DONE: Status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success' }

export function askProvider(world: World, ask: Ask): readonly [World, Response] {
  const { cloud } = world
  if (ask.resource === DISKS)
    return [keepDisk(world, ask.verb === 'delete', ask.body as never), { code: 200, body: DONE }]
  if (cloud?.failure === undefined)
    return [
      { ...world, cloud: writeCloud(cloud!, ask, world.now) },
      { code: 200, body: DONE },
    ]
  return [world, { code: 503, body: failure(503, 'ServiceUnavailable', cloud.failure) }]
}

const STARTING = seconds(20)

function rent(world: World, cloud: Cloud): World {
  const count = world.machines.size
  const specification = nodes(count + 1)[count]!
  const { name, address } = specification
  const at = atOf(world)
  const { mirror = [], imageSettings } = firstSorted(world.machines)?.[1] ?? {}
  const machine = {
    ...newMachine({ ...inCloud(specification), mirror }, at.draw),
    ...(imageSettings && { imageSettings }),
  }
  const machines = setSorted(cloud.machines, name, rented(name, address, count, at.draw))
  const added = { ...world, machines: setSorted(world.machines, name, machine), cloud: { ...cloud, machines } }
  return later(added, STARTING, { type: 'kubelet/started', machine: name })
}

/** Requeues the node in the cloud node lifecycle controller. */
const noticed = (world: World, machine: string): World =>
  later(world, 0, { type: 'key/due', client: 'cloud-controller-manager', key: `${missing.name} ${machine}` })

const withMachine = (cloud: Cloud, name: string, machine: RentedMachine): Cloud => ({
  ...cloud,
  machines: setSorted(cloud.machines, name, machine),
})

function turn(world: World, cloud: Cloud, name: string, isOff: boolean): World {
  const machine = getSorted(cloud.machines, name)
  if (!machine || machine.isOff === isOff) return world
  const powered = isOff ? crash(world, name) : boot(world, name)
  return noticed({ ...powered, cloud: withMachine(cloud, name, { ...machine, isOff }) }, name)
}

function giveBack(world: World, cloud: Cloud, name: string): World {
  if (!getSorted(cloud.machines, name)) return world
  const dark = crash(world, name)
  const gone = withFaults(dark, { down: setSorted(dark.faults.down, name, 'for good' as const) })
  return noticed({ ...gone, cloud: { ...cloud, machines: deleteSorted(cloud.machines, name) } }, name)
}

/** Does nothing without a cloud provider or for an unknown instance. */
export function touch(world: World, deed: CloudDeed): World {
  const { cloud } = world
  if (!cloud) return world
  switch (deed.do) {
    case 'rent':
      return rent(world, cloud)
    case 'stop':
    case 'start':
      return turn(world, cloud, deed.machine, deed.do === 'stop')
    case 'giveBack':
      return giveBack(world, cloud, deed.machine)
    case 'fail':
      return { ...world, cloud: { ...cloud, failure: deed.saying } }
    case 'slowDown':
      return { ...world, cloud: { ...cloud, slowness: deed.to } }
    case 'mend':
      return { ...world, cloud: mended(cloud) }
  }
}
