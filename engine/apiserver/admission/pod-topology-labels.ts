/**
 * The PodTopologyLabels plugin copies the node's zone and region labels to a Pod.
 *
 * Upstream: plugin/pkg/admission/podtopologylabels
 */

import type { Labels } from '../../api/selector.ts'
import type { Pod } from '../../api/types.generated.ts'
import { REGION_LABEL, ZONE_LABEL } from '../../api/well-known-names.ts'
import { collectionOf, type Store } from '../../etcd/store.ts'
import { clusterTopologyOf } from '../../kinds/core/node/topology.ts'
import type { Stage } from '../request-context.ts'
import type { AdmissionPlugin } from './admission.ts'

/** Returns the same reference if the node has no topology labels. */
export function withTopologyLabels(store: Store, node: string, labels: Labels | undefined): Labels | undefined {
  const { zone, region } = clusterTopologyOf(collectionOf(store, 'nodes').objects).ofNodes.get(node) ?? {}
  const zoned = zone === undefined ? labels : { ...labels, [ZONE_LABEL]: zone }
  return region === undefined ? zoned : { ...zoned, [REGION_LABEL]: region }
}

const mutate: Stage = (ctx) => {
  const { metadata, spec } = ctx.object as Pod
  const labels = spec?.nodeName && withTopologyLabels(ctx.store, spec.nodeName, metadata.labels)
  return labels ? { ...ctx, object: { ...ctx.object!, metadata: { ...metadata, labels } } } : ctx
}

export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  operations: ['create'],
  resources: ['pods'],
  reads: (pod) => ((pod as Pod).spec?.nodeName ? ['nodes'] : []),
  mutate,
}
