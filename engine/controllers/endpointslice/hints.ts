/**
 * Hints say which zone or node an endpoint is meant for. With `trafficDistribution` each endpoint is meant for where it stands; with the
 * older annotation endpoints are lent to other zones in proportion to their CPUs, or nobody gets a hint and an Event says
 * why.
 *
 * Upstream: staging/src/k8s.io/endpointslice/{topologycache,trafficdist}
 * Left out: hints are not taken away from a Service because the CPUs of the zones have changed, until its endpoints change.
 */
import { equalJson } from '../../api/equal.ts'
import type { View } from '../../client/controller.ts'
import { part } from '../../std/part.ts'
import { remembered } from '../../std/remembered.ts'
import type { Endpoint, EndpointSlice, Hints, Service } from './endpointslice.ts'
import type { Division, Drafted } from './slices.ts'

const CLOSE: ReadonlySet<string> = new Set(['PreferClose', 'PreferSameZone', 'PreferSameNode'])

const MODE = 'service.kubernetes.io/topology-mode'
const OLD_MODE = 'service.kubernetes.io/topology-aware-hints'

/** Whether the annotation asks for hints. */
function isAutomatic({ metadata }: Service): boolean {
  const mode = metadata.annotations?.[OLD_MODE] ?? metadata.annotations?.[MODE]
  return mode === 'Auto' || mode === 'auto'
}

export interface Hinted {
  readonly division: Division
  readonly events: readonly HintEvent[]
  /** Whether hints are given now; kept from look to look. */
  readonly enabled: boolean
}

export interface HintEvent {
  readonly type: 'Normal' | 'Warning'
  readonly reason: 'TopologyAwareHintsEnabled' | 'TopologyAwareHintsDisabled'
  readonly message: string
}

const NO_EVENTS: readonly HintEvent[] = []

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

/** New hints everywhere; an unchanged slice that has to change for it is updated too. */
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

/** Each ready endpoint is meant for its own zone, and for its own node where that is asked for. */
const staying =
  (perNode: boolean): Rehint =>
  (endpoint) => {
    const { zone, nodeName } = endpoint
    const forNode = perNode && nodeName !== undefined
    if (!isReady(endpoint) || (zone === undefined && !forNode)) return undefined
    return {
      ...(zone !== undefined && { forZones: [{ name: zone }] }),
      ...(forNode && { forNodes: [{ name: nodeName }] }),
    }
  }

export const nowhere: Rehint = () => undefined

const late = part<typeof import('./zone-hints.ts')>('zone-hints')

/** The division with the hints that the Service asks for. `isTidy`: no slice has hints which it does not ask for. */
export function hint(
  division: Division,
  service: Service,
  view: View,
  addressType: string,
  wasEnabled: boolean,
  isTidy: boolean,
): Hinted {
  if (isAutomatic(service)) return late().proportional(division, view, addressType, wasEnabled)
  const { trafficDistribution } = service.spec
  const close = trafficDistribution !== undefined && CLOSE.has(trafficDistribution)
  if (!close && !wasEnabled && isTidy) return { division, events: NO_EVENTS, enabled: false }
  const rehint = close ? staying(trafficDistribution === 'PreferSameNode') : nowhere
  const message = `Topology Aware Hints has been disabled, addressType: ${addressType}`
  return {
    division: rehinted(division, rehint),
    events: wasEnabled ? [{ type: 'Warning', reason: 'TopologyAwareHintsDisabled', message }] : [],
    enabled: false,
  }
}
