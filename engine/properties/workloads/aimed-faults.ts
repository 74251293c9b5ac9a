/**
 * Aims faults of the random fault search at the writes of controllers. A fault at a random time mostly hits an idle controller or a common
 * write, such as a status update. An aimed fault comes with a command that is known to cause a certain write, and every kind of write is
 * chosen about equally often, however rarely random actions reach it.
 */
import fc from 'fast-check'
import type { Fact } from '../../cluster/fact.ts'
import type { Millis } from '../../std/time.ts'
import { MAX_RESTART_DELAY } from '../arbitraries.ts'
import type { AimedFault } from '../random-plans.ts'
import type { SampleWorkload } from './workload.ts'
import table from './write-points.generated.json' with { type: 'json' }

/** A write that a controller makes after a command, on a cluster that runs one workload and has no faults. */
export interface WritePoint {
  readonly client: string
  /** The verb and the resource. */
  readonly write: string
  /** The next write of the same reconcile. */
  readonly next?: string
  /** Its position among the controller's writes since the command, from 1. */
  readonly number: number
  /** The time from the command to the controller's previous write, or 0. */
  readonly since: Millis
  /** The time from the command to this write. */
  readonly at: Millis
  /** The command. */
  readonly line: string
}

/** By the name of the workload. pilot.ts generates it. */
export const WRITE_POINTS: Readonly<Record<string, readonly WritePoint[]>> = table

export const kindOfPoint = ({ client, write, next = 'nothing' }: WritePoint): string =>
  `${client}: ${write}, then ${next}`

const POINTS_BY_KIND = Object.values(WRITE_POINTS)
  .flat()
  .map(kindOfPoint)
  .reduce((counts, kind) => counts.set(kind, (counts.get(kind) ?? 0) + 1), new Map<string, number>())

const WEIGHT_OF_KIND = 100
/** A write in the middle of a reconcile leaves work half done, so it is the likelier place for a bug. */
const MID_RECONCILE_FACTOR = 3

/** The workloads that have a kind of write share its weight. */
const weightOf = (point: WritePoint): number =>
  Math.ceil((WEIGHT_OF_KIND * (point.next ? MID_RECONCILE_FACTOR : 1)) / POINTS_BY_KIND.get(kindOfPoint(point))!)

export type AimedFaultType = 'crash' | 'lostRequest' | 'lostResponse' | 'relist'

export function faultsAt(point: WritePoint, terminal: string): Record<AimedFaultType, fc.Arbitrary<AimedFault>> {
  const { client, number, since, at, line } = point
  const command: Fact = { type: 'line/entered', terminal, line }
  const halfway = Math.floor((since + at) / 2)
  const crash = (restartAfter: Millis): AimedFault => ({
    plan: [
      { after: 0, fact: { type: 'component/crashed', client, restartAfter, afterWrites: number } },
      { after: 0, fact: command },
    ],
    firesAfter: at,
  })
  /** The fault begins between the controller's previous write and this one. */
  const beforeWrite = (fact: Fact): AimedFault => ({
    plan: [
      { after: 0, fact: command },
      { after: halfway, fact },
    ],
    firesAfter: at - halfway,
  })
  const loss = { type: 'requests/lost', client, count: 1 } as const
  /** The controller misses the changes that cause this write, and learns of them from a list. */
  const relist: AimedFault = {
    plan: [
      { after: 0, fact: command },
      { after: since, fact: { type: 'watch/stalled', client } },
      { after: at - since, fact: { type: 'watch/dropped', client } },
      { after: 0, fact: { type: 'watch/resumed', client } },
    ],
    firesAfter: 0,
  }
  return {
    crash: fc.nat(MAX_RESTART_DELAY).map(crash),
    lostRequest: fc.constant(beforeWrite(loss)),
    lostResponse: fc.constant(beforeWrite({ ...loss, responseOnly: true })),
    relist: fc.constant(relist),
  }
}

function anyFaultAt(point: WritePoint, terminal: string): fc.Arbitrary<AimedFault> {
  const { crash, lostRequest, lostResponse, relist } = faultsAt(point, terminal)
  return fc.oneof(
    { weight: point.next ? 8 : 1, arbitrary: crash },
    { weight: 2, arbitrary: lostRequest },
    { weight: 2, arbitrary: lostResponse },
    { weight: 1, arbitrary: relist },
  )
}

/** Undefined if no controller writes for these workloads. */
export function aimedFaults(
  workloads: readonly SampleWorkload[],
  terminal: string,
): fc.Arbitrary<AimedFault> | undefined {
  const points = workloads.flatMap(({ name }) => WRITE_POINTS[name] ?? [])
  if (points.length === 0) return undefined
  return fc
    .oneof(...points.map((point) => ({ weight: weightOf(point), arbitrary: fc.constant(point) })))
    .chain((point) => anyFaultAt(point, terminal))
}
