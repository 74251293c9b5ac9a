/**
 * Selects the commands that the random fault search tries alone. A reaction is a write of a component together with the change by the
 * user that led to it. As a fuzzer minimises its corpus, this keeps a few cheap commands that together cause every reaction.
 * `node scripts/write-points.ts` stores them, and the search only reads them.
 */
import type { Fact } from '../../cluster/fact.ts'
import { storeOf } from '../../cluster/world.ts'
import { type LoggedChange, objectChangesSince } from '../../etcd/store.ts'
import { groupBy } from '../../std/group-by.ts'
import { linesOf, observeCommand } from './pilot.ts'
import type { SingleCommand } from './single-commands.ts'
import type { SampleWorkload } from './workload.ts'

/** What parsing the command and judging the end state cost, in facts. */
const FIXED_COST = 60

interface Trace {
  /** What the command itself changes. */
  readonly cause: string
  /** Each begins with the name of its component and a space. */
  readonly writes: readonly string[]
  readonly facts: number
}

interface Candidate extends Omit<SingleCommand, 'weight'> {
  readonly reactions: readonly string[]
  readonly cost: number
}

const clientOf = (write: string): string => write.split(' ')[0]!

function describeChange({ resource, before, after }: LoggedChange): string {
  if (!before) return `create ${resource}`
  if (!after) return `remove ${resource}`
  return `${after.metadata.deletionTimestamp === before.metadata.deletionTimestamp ? 'update' : 'terminate'} ${resource}`
}

/** The controller or the scheduler that writes in this fact. */
function writerOf(fact: Fact): string | undefined {
  if (fact.type === 'request/arrived') return fact.client
  return fact.type === 'component/requested' && fact.from === 'kube-scheduler' ? fact.from : undefined
}

function traceOf(workload: SampleWorkload, line: string): Trace {
  const writes: string[] = []
  let cause = ''
  let facts = 0
  observeCommand(workload, line, (before, after, fact) => {
    facts++
    const changes = (objectChangesSince(storeOf(after), storeOf(before).revision) ?? []).map(describeChange)
    const client = writerOf(fact)
    if (client) writes.push(...changes.map((change) => `${client} ${change}`))
    else cause ||= [...new Set(changes)].join(', ')
  })
  return { cause, writes, facts }
}

function candidatesOf(workload: SampleWorkload): readonly Candidate[] {
  const idle = traceOf(workload, 'true')
  const countIn = ({ writes }: Trace, write: string): number => writes.filter((one) => one === write).length
  return linesOf(workload).map((line) => {
    const trace = traceOf(workload, line)
    // A running Job, for example, causes writes without any command.
    const caused = [...new Set(trace.writes)].filter((write) => countIn(trace, write) > countIn(idle, write))
    return {
      workload: workload.name,
      line,
      clients: [...new Set(caused.map(clientOf))].sort(),
      reactions: caused.map((write) => `${write} after ${trace.cause}`),
      cost: FIXED_COST + trace.facts,
    }
  })
}

/** Makes the weights integers. */
const WEIGHT_SCALE = 100_000

/** A workload whose reactions others cover still needs a command, because a search can be limited to it. */
function fallbackCommand(candidates: readonly Candidate[]): SingleCommand {
  const yieldOf = ({ reactions, cost }: Candidate): number => reactions.length / cost
  const { workload, line, clients } = candidates.reduce((one, other) => (yieldOf(other) > yieldOf(one) ? other : one))
  return { workload, line, clients, weight: 1 }
}

/** A greedy set cover. A command's weight is what it adds for its cost. All reactions of one component are together worth 1. */
export function coveringCommands(workloads: readonly SampleWorkload[]): readonly SingleCommand[] {
  const candidates = workloads.flatMap(candidatesOf)
  const missing = new Set(candidates.flatMap(({ reactions }) => reactions))
  const byClient = groupBy([...missing], clientOf)
  const worthOf = (reaction: string): number =>
    missing.has(reaction) ? 1 / byClient.get(clientOf(reaction))!.length : 0
  const gainOf = ({ reactions, cost }: Candidate): number =>
    reactions.reduce((sum, one) => sum + worthOf(one), 0) / cost
  const selected: SingleCommand[] = []
  while (missing.size > 0) {
    const best = candidates.reduce((one, other) => (gainOf(other) > gainOf(one) ? other : one))
    const { workload, line, clients, reactions } = best
    selected.push({ workload, line, clients, weight: Math.ceil(WEIGHT_SCALE * gainOf(best)) })
    for (const reaction of reactions) missing.delete(reaction)
  }
  const unselected = candidates.filter(({ workload }) => !selected.some((command) => command.workload === workload))
  return [...selected, ...[...groupBy(unselected, ({ workload }) => workload).values()].map(fallbackCommand)]
}
