/**
 * Topology hints. With `trafficDistribution`, each endpoint is hinted for its own zone or node. With the older
 * topology-mode annotation, endpoints are allocated to zones in proportion to CPU, or hints are disabled with an Event.
 *
 * Upstream: staging/src/k8s.io/endpointslice/{topologycache,trafficdist}
 * Left out: removing a Service's hints when the zones' CPU changes. That happens only at its next endpoint change.
 */

import { TOPOLOGY_HINTS_ANNOTATION, TOPOLOGY_MODE_ANNOTATION } from '../../api/well-known-names.ts'
import type { View } from '../../client/controller.ts'
import { applyHints, type HintEvent, type HintFunction, type HintResult, isReady, noHints } from './apply-hints.ts'
import type { Service } from './endpointslice.ts'
import type { SliceChanges } from './reconciler.ts'
import { addProportionalHints } from './zone-hints.ts'

const LOCAL_DISTRIBUTIONS: ReadonlySet<string> = new Set(['PreferClose', 'PreferSameZone', 'PreferSameNode'])

/** Whether the annotation enables Topology Aware Routing. */
function isAutomatic({ metadata }: Service): boolean {
  const mode = metadata.annotations?.[TOPOLOGY_HINTS_ANNOTATION] ?? metadata.annotations?.[TOPOLOGY_MODE_ANNOTATION]
  return mode === 'Auto' || mode === 'auto'
}

const NO_EVENTS: readonly HintEvent[] = []

/** Hints each ready endpoint for its own zone, and optionally its own node. */
const localHints =
  (perNode: boolean): HintFunction =>
  (endpoint) => {
    const { zone, nodeName } = endpoint
    const forNode = perNode && nodeName !== undefined
    if (!isReady(endpoint) || (zone === undefined && !forNode)) return undefined
    return {
      ...(zone !== undefined && { forZones: [{ name: zone }] }),
      ...(forNode && { forNodes: [{ name: nodeName }] }),
    }
  }

/** Applies the Service's hint policy. `isClean` means that no slice has stale hints. */
export function reconcileHints(
  changeSet: SliceChanges,
  service: Service,
  view: View,
  addressType: string,
  wasEnabled: boolean,
  isClean: boolean,
): HintResult {
  if (isAutomatic(service)) return addProportionalHints(changeSet, view, addressType, wasEnabled)
  const { trafficDistribution } = service.spec
  const prefersLocal = trafficDistribution !== undefined && LOCAL_DISTRIBUTIONS.has(trafficDistribution)
  if (!prefersLocal && !wasEnabled && isClean) return { changes: changeSet, events: NO_EVENTS, enabled: false }
  const hintsFor = prefersLocal ? localHints(trafficDistribution === 'PreferSameNode') : noHints
  const message = `Topology Aware Hints has been disabled, addressType: ${addressType}`
  return {
    changes: applyHints(changeSet, hintsFor),
    events: wasEnabled ? [{ type: 'Warning', reason: 'TopologyAwareHintsDisabled', message }] : [],
    enabled: false,
  }
}
