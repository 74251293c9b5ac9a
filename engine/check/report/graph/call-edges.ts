/**
 * Finds the edges of the graph from a workload to the Services whose addresses are in its configuration. Unlike other edges, they depend
 * on the other objects of the cluster.
 */

import { addressEdge } from '../../../links/addresses/hosts.ts'
import { calledService, type PredictedConnection, predictConnections } from '../../deploy/calls/attempts.ts'
import type { Inventories } from '../../deploy/calls/inventories.ts'
import { predictOutcome } from '../../deploy/calls/outcome.ts'
import { dnsDenialOf } from '../../deploy/calls/policies.ts'
import type { ReferenceByName } from '../../load/references/edge.ts'
import type { Workload } from '../../model/objects/workload.ts'

/**
 * Whether NetworkPolicies block the call or its DNS lookup, both among the objects that are `certain` to share the cluster and
 * among all that may (`possible`).
 */
const isBlocked = ({ call, outcome }: PredictedConnection, certain: Inventories, possible: Inventories): boolean =>
  (outcome.type === 'blocked' && predictOutcome(call, possible).type === 'blocked') ||
  [certain, possible].every((inventories) => dnsDenialOf(call.from, inventories))

/**
 * The `path` of an address in a ConfigMap or a Secret is that of the Pod's spec.
 * @param possible Also what may share the cluster. Its policies may allow a call.
 */
export const callEdgesOf = (
  workload: Workload,
  inventories: Inventories,
  possible = inventories,
): readonly ReferenceByName[] =>
  predictConnections(workload, inventories).flatMap((attempt): readonly ReferenceByName[] => {
    const service = calledService(attempt)
    const { configValue } = attempt.call
    if (!service) return []
    const path = configValue.manifest === workload.manifest ? configValue.path : workload.specPath
    return [
      {
        from: workload.manifest,
        ...addressEdge(service, path),
        ...(isBlocked(attempt, inventories, possible) && { isBlocked: true }),
      },
    ]
  })
