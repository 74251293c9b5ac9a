/**
 * Hints say which zone or node an endpoint is meant for. With `trafficDistribution` each endpoint is meant for where it stands; with the
 * older annotation endpoints are lent to other zones in proportion to their CPUs, or nobody gets a hint and an Event says
 * why.
 *
 * Upstream: staging/src/k8s.io/endpointslice/{topologycache,trafficdist}
 * Left out: hints are not taken away from a Service because the CPUs of the zones have changed, until its endpoints change.
 */

import type { View } from '../../client/controller.ts'
import { type HintEvent, type Hinted, isReady, nowhere, type Rehint, rehinted } from './apply-hints.ts'
import type { Service } from './endpointslice.ts'
import type { Division } from './slices.ts'
import { proportional } from './zone-hints.ts'

const CLOSE: ReadonlySet<string> = new Set(['PreferClose', 'PreferSameZone', 'PreferSameNode'])

const MODE = 'service.kubernetes.io/topology-mode'
const OLD_MODE = 'service.kubernetes.io/topology-aware-hints'

/** Whether the annotation asks for hints. */
function isAutomatic({ metadata }: Service): boolean {
  const mode = metadata.annotations?.[OLD_MODE] ?? metadata.annotations?.[MODE]
  return mode === 'Auto' || mode === 'auto'
}

const NO_EVENTS: readonly HintEvent[] = []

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

/** The division with the hints that the Service asks for. `isTidy`: no slice has hints which it does not ask for. */
export function hint(
  division: Division,
  service: Service,
  view: View,
  addressType: string,
  wasEnabled: boolean,
  isTidy: boolean,
): Hinted {
  if (isAutomatic(service)) return proportional(division, view, addressType, wasEnabled)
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
