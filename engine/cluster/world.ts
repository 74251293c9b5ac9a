/**
 * The world: everything there is, as plain data. It can be written down as JSON and read back at any instant, and two worlds with the
 * same seed to which the same things were done are equal to the last byte. Each room has its slice, and only this floor
 * knows that there is more than one.
 */
import type { ApiServer } from '../apiserver/server.ts'
import type { Informed } from '../client/informed.ts'
import type { ControllerSettings } from '../client/rate-limit.ts'
import type { Cloud } from '../controllers/cloud/cloud.ts'
import type { Store } from '../etcd/store.ts'
import type { Files } from '../images/file-tree.ts'
import type { Machine } from '../node/machine.ts'
import type { OwnImage } from '../node/podman/own-image.ts'
import type { Scheduler } from '../scheduler/scheduler.ts'
import type { Agenda } from '../std/agenda.ts'
import type { At } from '../std/at.ts'
import { drawing } from '../std/draw.ts'
import { emptySorted, getNamed, getSorted, type Sorted, setSorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import type { ControlPlane } from './control-plane/slice.ts'
import type { Fact } from './fact.ts'
import type { Page } from './internet.ts'
import type { Terminal } from './terminal/terminal.ts'

/** What several clients of the same kind have seen. They share one cursor until a fault tells one of them apart. */
export interface Cohort {
  readonly seen: Store
  readonly delivering: boolean
  /** When it hears of the next news at the earliest: the proxies rest between two rewrites of their rules. */
  readonly restsUntil?: Millis
}

export interface Lost {
  readonly count: number
  /** The request gets through; only the answer is lost. */
  readonly answer: boolean
}

/** A client that is to be killed right after one of its writes. */
export interface Doomed {
  /** How many it survives; below zero it is dying. */
  readonly writes: number
  readonly restartAfter: Millis
}

export interface Faults {
  /** Machines without power, and programs that do not run. What is gone `for good` was given back to its provider. */
  readonly down: Sorted<true | 'for good'>
  readonly stalled: Sorted<true>
  readonly losing: Sorted<Lost>
  readonly doomed: Sorted<Doomed>
  /** Links that are cut, by `linkName`. */
  readonly cut: Sorted<true>
}

export interface World {
  readonly seed: number
  readonly now: Millis
  /** How many facts have happened. */
  readonly happened: number
  readonly agenda: Agenda<Fact>
  readonly server: ApiServer
  readonly controllers: Sorted<Informed>
  readonly controllerSettings: ControllerSettings
  /** The scheduler, the kubelets, the proxies: `kube-scheduler`, `kubelets`, `kube-proxies`. */
  readonly cohorts: Sorted<Cohort>
  readonly scheduler: Scheduler
  readonly machines: Sorted<Machine>
  readonly terminals: Sorted<Terminal>
  readonly faults: Faults
  /** Whoever rents out the machines, where the cluster is in a cloud. */
  readonly cloud?: Cloud
  /** Absent where the control plane runs beside the machines. */
  readonly controlPlane?: ControlPlane
  /** Images that were built or fetched on the learner's own computer. */
  readonly ownImages?: readonly OwnImage[]
  /** What is on disks that no machine has yet, where machines would have it. */
  readonly disks?: Files
  /** Of the internet, by their addresses: fetched for somebody who has not read them yet. */
  readonly pages?: Readonly<Record<string, Page>>
}

export const NO_FAULTS: Faults = {
  down: emptySorted(),
  stalled: emptySorted(),
  losing: emptySorted(),
  doomed: emptySorted(),
  cut: emptySorted(),
}

export const linkName = ([one, other]: readonly [string, string]): string =>
  one < other ? `${one} ${other}` : `${other} ${one}`

export const atOf = (world: World): At => ({ now: world.now, draw: drawing(world.seed) })

export const storeOf = (world: World): Store => world.server.store

export const cohortOf = (world: World, name: string): Cohort => {
  const cohort = getNamed(world.cohorts, name)
  if (!cohort) throw new Error(`unknown client: ${name}`)
  return cohort
}

export const withCohort = (world: World, name: string, cohort: Cohort): World => ({
  ...world,
  cohorts: setSorted(world.cohorts, name, cohort),
})

export const controllerOfWorld = (world: World, name: string): Informed => {
  const controller = getNamed(world.controllers, name)
  if (!controller) throw new Error(`unknown controller: ${name}`)
  return controller
}

export const withController = (world: World, name: string, controller: Informed): World => ({
  ...world,
  controllers: setSorted(world.controllers, name, controller),
})

export const machineOf = (world: World, name: string): Machine => {
  const machine = getSorted(world.machines, name)
  if (!machine) throw new Error(`there is no machine called ${name}`)
  return machine
}

export const withMachine = (world: World, name: string, machine: Machine): World => ({
  ...world,
  machines: setSorted(world.machines, name, machine),
})

export const terminalOf = (world: World, name: string): Terminal => {
  const terminal = getSorted(world.terminals, name)
  if (!terminal) throw new Error(`there is no terminal called ${name}`)
  return terminal
}

export const withTerminal = (world: World, name: string, terminal: Terminal): World => ({
  ...world,
  terminals: setSorted(world.terminals, name, terminal),
})
