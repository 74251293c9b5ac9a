/** Says what a fault does by definition. No manifest prevents it, so it is stated in the table, and is no risk. */
import type { FaultKind } from '../../../search/faults/kinds.ts'
import { type Millis, seconds } from '../../../std/time.ts'

export interface InjectedFault {
  readonly kind: FaultKind
  readonly at: Millis
  readonly duration: Millis
  /** Its step hits all Pods or nodes that match. */
  readonly hitsAll: boolean
  /** The titles of the workloads with a Pod that it hits, or with a Pod on the node that it hits. */
  readonly workloads: readonly string[]
}

export interface Period {
  readonly from: Millis
  /** Absent if it had not ended when the run did. */
  until?: Millis
}

/** A period in which requests may fail. */
export interface Allowance extends Required<Period> {
  /** The workloads that may also be down. */
  readonly interrupted: readonly string[]
  readonly clause: string
}

/** A node is marked NotReady after 50 seconds, and a DNS record may be cached for another 30. Default probes are quicker. */
export const TIME_TO_NOTICE: Millis = seconds(90)

export const interruptionOf = (interrupted: readonly string[], from: Millis): Allowance => ({
  from,
  until: Infinity,
  interrupted,
  clause: 'the fault itself interrupts the service',
})

export function allowancesOf({ kind, at, duration, hitsAll, workloads }: InjectedFault): readonly Allowance[] {
  const requests = (length: Millis, clause: string) => [{ from: at, until: at + length, interrupted: [], clause }]
  if (hitsAll && ['ContainerCrash', 'ContainerHang', 'PodDeletion'].includes(kind))
    return [interruptionOf(workloads, at)]
  const untilNoticed = 'requests to the failed Pod are lost until Kubernetes notices'
  switch (kind) {
    case 'NodeCrash':
    case 'ContainerCrash':
      return requests(TIME_TO_NOTICE, untilNoticed)
    case 'SpotReclaim':
      return requests(duration + TIME_TO_NOTICE, untilNoticed)
    case 'ContainerHang':
      // Requests that fail for as long as the hang lasts show that nothing has noticed it.
      return requests(Math.min(TIME_TO_NOTICE, 0.75 * duration), untilNoticed)
    case 'NetworkDelay':
      return requests(duration + TIME_TO_NOTICE, 'the delay itself makes requests time out')
    case 'DnsOutage':
      return requests(duration + TIME_TO_NOTICE, 'lookups fail while the DNS is down')
    default:
      return []
  }
}

/** Whether the covers leave no gap in the period. Only a cover that has not ended covers a period that has not. */
export function isCovered({ from, until }: Period, covers: readonly Period[]): boolean {
  let reached = from
  for (const cover of covers.toSorted((one, other) => one.from - other.from)) {
    if (cover.from > reached) return false
    if (cover.until === undefined || (until !== undefined && cover.until >= until)) return true
    reached = Math.max(reached, cover.until)
  }
  return false
}

/** The fault at whose end the period was still going on, and soon after which it ended. A drain does its harm before it ends. */
export const faultThatEnds = (
  { from, until = Infinity }: Period,
  faults: readonly InjectedFault[],
): FaultKind | undefined =>
  faults.find(({ kind, at, duration }) => {
    const end = at + duration
    return kind !== 'NodeDrain' && duration > 0 && from < end && end <= until && until <= end + TIME_TO_NOTICE
  })?.kind
