/** Writes topology hints into the endpoints of EndpointSlices. */

import { equalJson } from '../../api/equal.ts'
import { remembered } from '../../std/remembered.ts'
import type { Endpoint, EndpointSlice, Hints } from './endpointslice.ts'
import type { Division, Drafted } from './slices.ts'

export interface Hinted {
  readonly division: Division
  readonly events: readonly HintEvent[]
  /** Whether hints are enabled. Kept between syncs. */
  readonly enabled: boolean
}

export interface HintEvent {
  readonly type: 'Normal' | 'Warning'
  readonly reason: 'TopologyAwareHintsEnabled' | 'TopologyAwareHintsDisabled'
  readonly message: string
}

export type Rehint = (endpoint: Endpoint) => Hints | undefined

export const hasHints = remembered((endpoints: readonly Endpoint[]): boolean => endpoints.some(({ hints }) => hints))

export function withHints<T extends Drafted | EndpointSlice>(slice: T, rehint: Rehint): T {
  if (rehint === nowhere && !(slice.endpoints && hasHints(slice.endpoints))) return slice
  const endpoints = (slice.endpoints ?? []).map(({ hints: _, ...endpoint }) => {
    const hints = rehint(endpoint)
    return hints ? { ...endpoint, hints } : endpoint
  })
  return equalJson(endpoints, slice.endpoints ?? []) ? slice : { ...slice, endpoints }
}

/** Recomputes all hints. An unchanged slice whose hints differ is updated too. */
export function rehinted(division: Division, rehint: Rehint): Division {
  const stale = division.unchanged.filter((slice) => withHints(slice, rehint) !== slice)
  return {
    ...division,
    create: division.create.map((slice) => withHints(slice, rehint)),
    update: [...division.update, ...stale].map((slice) => withHints(slice, rehint)),
    unchanged: division.unchanged.filter((slice) => !stale.includes(slice)),
  }
}

export const isReady = ({ conditions }: Endpoint): boolean => conditions.ready === true

export const nowhere: Rehint = () => undefined
