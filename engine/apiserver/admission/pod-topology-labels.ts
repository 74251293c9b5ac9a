/**
 * The PodTopologyLabels plugin copies the node's zone and region labels to a Pod.
 *
 * Upstream: plugin/pkg/admission/podtopologylabels
 */
import type { Labels } from '../../api/selector.ts'
import type { Pod } from '../../api/types.generated.ts'
import { collectionOf, type Store } from '../../etcd/store.ts'
import { placesOf, REGION, ZONE } from '../../kinds/core/node/places.ts'
import type { Stage } from '../exchange.ts'
import type { Admission } from './admission.ts'

/** Returns the same reference if the node has no topology labels. */
export function labelsOn(store: Store, node: string, labels: Labels | undefined): Labels | undefined {
  const { zone, region } = placesOf(collectionOf(store, 'nodes').objects).ofNodes.get(node) ?? {}
  const zoned = zone === undefined ? labels : { ...labels, [ZONE]: zone }
  return region === undefined ? zoned : { ...zoned, [REGION]: region }
}

const mutate: Stage = (exchange) => {
  const { metadata, spec } = exchange.object as Pod
  const labels = spec?.nodeName && labelsOn(exchange.store, spec.nodeName, metadata.labels)
  return labels ? { ...exchange, object: { ...exchange.object!, metadata: { ...metadata, labels } } } : exchange
}

export const podTopologyLabels: Admission = {
  name: 'PodTopologyLabels',
  operations: ['create'],
  resources: ['pods'],
  mutate,
}
