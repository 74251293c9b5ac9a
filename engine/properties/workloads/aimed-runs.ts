/**
 * Generates aimed runs, which are short runs of the random fault search: one command, and a fault at one write that it causes. They try
 * every type of fault at every kind of write once before they repeat one, the likeliest first.
 */
import { groupBy } from '../../std/group-by.ts'
import { seconds } from '../../std/time.ts'
import type { Plan, ShortRuns } from '../random-plans.ts'
import { itemInTurn } from '../run-order.ts'
import { type AimedFaultType, faultsAt, kindOfPoint, WRITE_POINTS, type WritePoint } from './aimed-faults.ts'
import type { SampleWorkload } from './workload.ts'
import { worldSeed } from './worlds.ts'

interface Variant {
  readonly fault: AimedFaultType
  /** Whether the workload is deleted afterwards. What a fault has leaked may show only when it blocks a deletion. */
  readonly tearsDown?: true
  /** The weight at a write that leaves a reconcile half done. At its last write, each variant has the weight 1. */
  readonly weight: number
}

const VARIANTS: readonly Variant[] = [
  { fault: 'crash', weight: 100 },
  { fault: 'lostRequest', weight: 50 },
  { fault: 'crash', tearsDown: true, weight: 20 },
  { fault: 'lostResponse', weight: 10 },
  { fault: 'relist', weight: 10 },
]

/** The time from the fault to the end of the plan. */
const FAULT_DURATION = seconds(5)

interface Site {
  readonly workload: SampleWorkload
  readonly point: WritePoint
}

/** A variant at one kind of write, which several workloads may have. */
interface Candidate extends Variant {
  readonly sites: readonly Site[]
}

function candidatesOf(workloads: readonly SampleWorkload[]): readonly Candidate[] {
  const all = workloads.flatMap((workload) => (WRITE_POINTS[workload.name] ?? []).map((point) => ({ workload, point })))
  const kinds = [...groupBy(all, ({ point }) => kindOfPoint(point)).values()]
  const points = kinds.map((sites) => sites[0]!.point)
  return kinds.flatMap((sites) => {
    const { client, next } = sites[0]!.point
    // The writes of one controller share much of their code, so each of many weighs less.
    const similar = points.filter((other) => other.client === client && Boolean(other.next) === Boolean(next))
    return VARIANTS.map((variant) => ({
      ...variant,
      sites,
      weight: (next ? variant.weight : 1) / Math.sqrt(similar.length),
    }))
  })
}

export function aimedRuns(workloads: readonly SampleWorkload[], terminal: string): ShortRuns {
  const candidates = candidatesOf(workloads)
  return (seed, turn) => {
    const { sites, fault, tearsDown } = itemInTurn(candidates, seed, 'aimed fault', turn, ({ weight }) => weight)
    const { workload, point } = itemInTurn(sites, seed, 'aimed workload', turn)
    const line = `kubectl delete -f ${workload.name}.yaml --wait=false`
    const last = tearsDown ? ({ type: 'line/entered', terminal, line } as const) : ({ type: 'faults/healed' } as const)
    const faults = faultsAt(point, terminal)[fault]
    return {
      world: worldSeed(0, [workload]),
      plans: faults.map(({ plan, firesAfter }): Plan => [...plan, { after: firesAfter + FAULT_DURATION, fact: last }]),
    }
  }
}
