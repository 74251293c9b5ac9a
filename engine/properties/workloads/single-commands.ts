/**
 * Generates the shortest runs of the random fault search: one command, while some of the components that react to it lose a request.
 * No restart or later command makes a controller look again, so these runs show an event that it ignores or a write that it does not retry.
 */
import fc from 'fast-check'
import { seconds } from '../../std/time.ts'
import type { Plan, ShortRuns } from '../random-plans.ts'
import { itemInTurn } from '../run-order.ts'
import table from './single-commands.generated.json' with { type: 'json' }
import type { SampleWorkload } from './workload.ts'
import { worldSeed } from './worlds.ts'

export interface SingleCommand {
  /** The name of the workload. */
  readonly workload: string
  readonly line: string
  /** The components that write after it. */
  readonly clients: readonly string[]
  readonly weight: number
}

/** command-cover.ts generates it. */
export const SINGLE_COMMANDS: readonly SingleCommand[] = table

/** Jobs and CronJobs change with time alone, so the command comes at a random time. */
const MAX_START = seconds(30)
const FAULT_DURATION = seconds(10)

function plansOf({ line, clients }: SingleCommand, terminal: string): fc.Arbitrary<Plan> {
  return fc
    .tuple(fc.subarray([...clients]), fc.nat(MAX_START))
    .map(
      ([losing, start]): Plan => [
        { after: start, fact: { type: 'line/entered', terminal, line } },
        ...losing.map((client) => ({ after: 0, fact: { type: 'requests/lost', client, count: 1 } as const })),
        { after: FAULT_DURATION, fact: { type: 'faults/healed' } },
      ],
    )
}

export function singleCommands(workloads: readonly SampleWorkload[], terminal: string): ShortRuns {
  const worlds = new Map(workloads.map((workload) => [workload.name, worldSeed(0, [workload])]))
  const commands = SINGLE_COMMANDS.filter(({ workload }) => worlds.has(workload))
  return (seed, turn) => {
    const command = itemInTurn(commands, seed, 'single command', turn, ({ weight }) => weight)
    return { world: worlds.get(command.workload)!, plans: plansOf(command, terminal) }
  }
}
