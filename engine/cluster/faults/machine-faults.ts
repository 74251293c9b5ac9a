/** Crashes and boots machines, and cancels the scheduled facts of a crashed machine or component. */

import { bootMachine, crashMachine } from '../../node/boot.ts'
import { leaseRenewTime } from '../../node/heartbeat.ts'
import { leasePatch } from '../../node/node-registration.ts'
import { withoutItems } from '../../std/agenda.ts'
import { deleteSorted, getSorted, hasSorted, setSorted } from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { kubeletIdentity } from '../effects.ts'
import type { Fact } from '../fact.ts'
import { sendAs } from '../send.ts'
import { type Faults, machineOf, scheduleFact, simulationContextOf, type World, withMachine } from '../world.ts'

export const withFaults = (world: World, faults: Partial<Faults>): World => ({
  ...world,
  faults: { ...world.faults, ...faults },
})

const belongsTo =
  (name: string) =>
  (fact: Fact): boolean =>
    ('client' in fact && fact.client === name) ||
    ('machine' in fact && fact.machine === name && !fact.type.startsWith('machine/')) ||
    ('from' in fact && fact.from === name)

/** Removes the scheduled facts of a client or machine. */
export const cancelScheduledFacts = (world: World, name: string): World => ({
  ...world,
  agenda: withoutItems(world.agenda, belongsTo(name)),
})

export const cancelPendingCrash = (world: World, client: string): World =>
  hasSorted(world.faults.pendingCrashes, client)
    ? withFaults(world, { pendingCrashes: deleteSorted(world.faults.pendingCrashes, client) })
    : world

export function crash(world: World, name: string): World {
  if (hasSorted(world.faults.down, name)) return world
  const stopped = cancelPendingCrash(cancelScheduledFacts(world, name), name)
  const withLastRenewal = sendAs(
    stopped,
    kubeletIdentity(name),
    leasePatch(name, leaseRenewTime(machineOf(world, name), world.now)),
  )[0]
  const poweredOff = withMachine(
    withLastRenewal,
    name,
    crashMachine(machineOf(world, name), simulationContextOf(world)),
  )
  return withFaults(poweredOff, { down: setSorted(world.faults.down, name, true as const) })
}

export const isRemoved = (world: World, name: string): boolean => getSorted(world.faults.down, name) === 'permanent'

/** Powers a machine off for good. */
export function destroy(world: World, name: string): World {
  if (isRemoved(world, name)) return world
  const crashed = crash(world, name)
  return withFaults(crashed, { down: setSorted(crashed.faults.down, name, 'permanent' as const) })
}

/** The time from power-on until the kubelet starts. */
export const BOOT_TIME: Millis = seconds(15)

/** Does nothing for a machine that is already running or whose instance was deleted. */
export function boot(world: World, name: string): World {
  if (getSorted(world.faults.down, name) !== true) return world
  const powered = withFaults(world, { down: deleteSorted(world.faults.down, name) })
  const contextAfterBoot = { ...simulationContextOf(world), now: world.now + BOOT_TIME }
  const booted = withMachine(powered, name, bootMachine(machineOf(world, name), contextAfterBoot))
  return scheduleFact(booted, BOOT_TIME, { type: 'kubelet/started', machine: name })
}
