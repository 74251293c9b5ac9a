/**
 * Generates bursts, which are short runs of the random fault search: a few commands on one workload, while some of its components
 * have the same type of fault.
 */
import fc from 'fast-check'
import type { Fact } from '../../cluster/fact.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import type { ActionTargets } from '../arbitraries.ts'
import type { Plan, PlannedAction, ShortRuns } from '../random-plans.ts'
import { itemInTurn } from '../run-order.ts'
import { commandsFrom } from './commands.ts'
import type { SampleWorkload } from './workload.ts'
import { worldSeed } from './worlds.ts'

/** The actions that begin and end the faults of a burst. `faults/healed` ends the rest. */
interface FaultWindow {
  readonly begin: readonly Fact[]
  readonly end?: readonly Fact[]
  /** How long the faults last after the last command, at least. */
  readonly minDuration?: Millis
}

interface Victims {
  readonly clients: readonly string[]
  /** One, unless the cluster has none. */
  readonly machines: readonly string[]
  /** A number of requests. */
  readonly count: number
}

const UNTIL_HEALED = minutes(2)
const UNTIL_NOT_READY = minutes(1)

const FAULT_WINDOWS: readonly ((victims: Victims) => FaultWindow)[] = [
  ({ clients }) => ({
    begin: clients.map((client) => ({ type: 'component/crashed', client, restartAfter: UNTIL_HEALED })),
  }),
  ({ clients, machines, count }) => ({
    begin: [...clients, ...machines].map((client) => ({
      type: 'component/crashed',
      client,
      restartAfter: seconds(5),
      afterWrites: count,
    })),
  }),
  ({ clients, machines, count }) => ({
    begin: [...clients, ...machines].map((client) => ({ type: 'requests/lost', client, count })),
  }),
  ({ clients, machines, count }) => ({
    begin: [...clients, ...machines].map((client) => ({ type: 'requests/lost', client, count, responseOnly: true })),
  }),
  ({ clients }) => ({ begin: clients.map((client) => ({ type: 'watch/stalled', client })) }),
  ({ clients }) => ({
    begin: clients.map((client) => ({ type: 'watch/stalled', client })),
    end: clients.map((client) => ({ type: 'watch/dropped', client })),
  }),
  ({ machines }) => ({
    begin: machines.map((machine) => ({ type: 'machine/crashed', machine })),
    minDuration: UNTIL_NOT_READY,
  }),
]

/** Longer bursts find fewer bugs in the same time. */
const MAX_COMMANDS = 3
const MIN_COMMANDS = 2
const MAX_FAULT_COUNT = 3

/** A command may race with a reconcile, with the start of a Pod or with a rollout, so each of their time scales is equally likely. */
const DELAYS: fc.Arbitrary<Millis> = fc.oneof(fc.nat(50), fc.nat(seconds(2)), fc.nat(seconds(30)))

const atOnce = (facts: readonly Fact[], after: Millis): Plan =>
  facts.map((fact, index): PlannedAction => ({ after: index === 0 ? after : 0, fact }))

/** Some end by applying the manifest again, which reverts the changes and reuses the names of deleted objects. */
function commandSequences({ name, commands }: SampleWorkload, targets: ActionTargets): fc.Arbitrary<Plan> {
  const command = fc.record({ after: DELAYS, fact: commandsFrom([...new Set(commands)], targets) })
  const revert = fc.record({ after: DELAYS, fact: commandsFrom([() => `kubectl apply -f ${name}.yaml`], targets) })
  return fc.oneof(
    { weight: 2, arbitrary: fc.array(command, { minLength: MIN_COMMANDS, maxLength: MAX_COMMANDS }) },
    { weight: 1, arbitrary: fc.tuple(command, command, revert) },
  )
}

function burstOn(
  workload: SampleWorkload,
  windowOf: (victims: Victims) => FaultWindow,
  targets: ActionTargets,
): fc.Arbitrary<Plan> {
  const components = [...workload.controllers, 'kube-scheduler', 'generic-garbage-collector']
  const machineCount = Math.min(targets.machines.length, 1)
  return fc
    .record({
      commands: commandSequences(workload, targets),
      clients: fc.subarray(components),
      machines: fc.subarray([...targets.machines], { minLength: machineCount, maxLength: machineCount }),
      count: fc.integer({ min: 1, max: MAX_FAULT_COUNT }),
      position: fc.nat(),
      duration: fc.nat(seconds(30)),
    })
    .map(({ commands, position, duration, ...victims }) => {
      const { begin, end = [], minDuration = 0 } = windowOf(victims)
      return [
        ...commands.toSpliced(position % commands.length, 0, ...atOnce(begin, 0)),
        ...atOnce([...end, { type: 'faults/healed' }], minDuration + duration),
      ]
    })
}

/** Takes the workloads and the types of fault in turn. */
export function bursts(workloads: readonly SampleWorkload[], targets: ActionTargets): ShortRuns {
  return (seed, turn) => {
    const workload = itemInTurn(workloads, seed, 'burst workload', turn)
    const round = Math.floor(turn / workloads.length)
    const windowOf = itemInTurn(FAULT_WINDOWS, seed, `burst fault of ${workload.name}`, round)
    return { world: worldSeed(0, [workload]), plans: burstOn(workload, windowOf, targets) }
  }
}
