/** Writes topology hints into the endpoints of EndpointSlices. */

import { equalJson } from '../../api/equal.ts'
import { memoize } from '../../std/cache.ts'
import type { Endpoint, EndpointSlice, Hints } from './endpointslice.ts'
import type { SliceChanges, SliceDraft } from './reconciler.ts'

export interface HintResult {
  readonly division: SliceChanges
  readonly events: readonly HintEvent[]
  /** Whether hints are enabled. Kept between syncs. */
  readonly enabled: boolean
}

export interface HintEvent {
  readonly type: 'Normal' | 'Warning'
  readonly reason: 'TopologyAwareHintsEnabled' | 'TopologyAwareHintsDisabled'
  readonly message: string
}

export type HintFunction = (endpoint: Endpoint) => Hints | undefined

export const hasHints = memoize((endpoints: readonly Endpoint[]): boolean => endpoints.some(({ hints }) => hints))

export function withHints<T extends SliceDraft | EndpointSlice>(slice: T, rehint: HintFunction): T {
  if (rehint === noHints && !(slice.endpoints && hasHints(slice.endpoints))) return slice
  const endpoints = (slice.endpoints ?? []).map(({ hints: _, ...endpoint }) => {
    const hints = rehint(endpoint)
    return hints ? { ...endpoint, hints } : endpoint
  })
  return equalJson(endpoints, slice.endpoints ?? []) ? slice : { ...slice, endpoints }
}

/** Recomputes all hints. An unchanged slice whose hints differ is updated too. */
export function applyHints(division: SliceChanges, rehint: HintFunction): SliceChanges {
  const stale = division.unchanged.filter((slice) => withHints(slice, rehint) !== slice)
  return {
    ...division,
    create: division.create.map((slice) => withHints(slice, rehint)),
    update: [...division.update, ...stale].map((slice) => withHints(slice, rehint)),
    unchanged: division.unchanged.filter((slice) => !stale.includes(slice)),
  }
}

export const isReady = ({ conditions }: Endpoint): boolean => conditions.ready === true

export const noHints: HintFunction = () => undefined
