/** Reads from the stages of an incident how much a workload was asked to do. */

import type { Demand } from '../../../diagnosis/causes/outages/treatment.ts'
import type { Spread } from '../../findings/checks/failure-spread.ts'

/** A server that runs at its capacity still queues requests. */
const HEADROOM = 1.25

export function demandOf(workload: string, { stages }: Pick<Spread, 'stages'>): Demand {
  const loads = stages.flatMap(
    (stage) => (stage.type === 'requests' && stage.cause.subject === workload && stage.load) || [],
  )
  const needs = loads
    .filter(({ capacity }) => capacity > 0)
    .map(({ pods, rate, capacity }) => (HEADROOM * rate * pods) / capacity)
  return { pods: Math.ceil(Math.max(0, ...needs)), waits: loads.some(({ awaited }) => awaited) }
}
