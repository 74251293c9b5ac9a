/**
 * The TTL controller annotates each Node with how long its kubelet may cache ConfigMaps and Secrets. Larger clusters
 * get longer TTLs, to reduce API server load.
 *
 * Upstream: pkg/controller/ttl/ttl_controller.go
 * Left out: upstream's hysteresis when the cluster shrinks.
 */
import type { Key } from '../../api/object.ts'
import { ANNOTATIONS, EXISTENCE } from '../../client/change-mask.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import type { Node } from '../../kinds/core/node/node.ts'
import { patch } from '../requests.ts'

const TTL_ANNOTATION = 'node.alpha.kubernetes.io/ttl'

/** The TTL for each maximum cluster size. */
const TTL_BOUNDARIES: readonly (readonly [nodes: number, seconds: number])[] = [
  [100, 0],
  [500, 15],
  [1000, 30],
  [2000, 60],
  [10_000, 300],
  [Number.POSITIVE_INFINITY, 600],
]

const secondsFor = (count: number): number => TTL_BOUNDARIES.find(([nodes]) => count <= nodes)![1]

const countNodes = (view: View): number => view.snapshot?.('nodes').size ?? view.list('nodes').length

function reconcile(view: View, key: Key): readonly Command[] {
  const node = view.get<Node>('nodes', key)
  if (!node) return []
  const ttl = String(secondsFor(countNodes(view)))
  if (node.metadata.annotations?.[TTL_ANNOTATION] === ttl) return []
  return [patch('nodes', node, 'strategic', { metadata: { annotations: { [TTL_ANNOTATION]: ttl } } })]
}

export const ttlController: Controller = {
  name: 'ttl-controller',
  workers: 5,
  predicates: { nodes: EXISTENCE | ANNOTATIONS },
  watches: { nodes: ({ key, after }) => (after ? [key] : []) },
  reconcile,
}
