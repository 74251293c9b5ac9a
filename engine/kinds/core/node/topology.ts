/**
 * A cache of each node's zone and region, which are copied to Pods and endpoints. They are read for every Pod and
 * rarely change, so the cache is updated incrementally.
 *
 * Upstream: no counterpart; it looks up the Node.
 */
import type { KubeObject } from '../../../api/object.ts'
import { emptySorted, type Sorted } from '../../../std/sorted.ts'
import { visitDifferences } from '../../../std/sorted-differences.ts'

export const ZONE = 'topology.kubernetes.io/zone'
export const REGION = 'topology.kubernetes.io/region'

export interface NodeTopology {
  readonly zone: string | undefined
  readonly region: string | undefined
}

const NO_TOPOLOGY: NodeTopology = { zone: undefined, region: undefined }

function topologyOfNode({ metadata: { labels } }: KubeObject): NodeTopology {
  const topology = { zone: labels?.[ZONE], region: labels?.[REGION] }
  return isSame(topology, NO_TOPOLOGY) ? NO_TOPOLOGY : topology
}

const isSame = (one: NodeTopology, other: NodeTopology | undefined): boolean =>
  other !== undefined && one.zone === other.zone && one.region === other.region

export interface ClusterTopology {
  /** By node name. */
  readonly ofNodes: ReadonlyMap<string, NodeTopology>
}

const ofNodes = new Map<string, NodeTopology>()
let current: ClusterTopology = { ofNodes }
let lastNodes = emptySorted<KubeObject>()

function updateNode(name: string, _: unknown, node: KubeObject | undefined): void {
  const topology = node && topologyOfNode(node)
  if (topology && isSame(topology, ofNodes.get(name))) return
  if (topology) ofNodes.set(name, topology)
  else ofNodes.delete(name)
  current = { ofNodes }
}

/**
 * Returns the same reference until a node is added, removed or changes its topology. The result is valid until the next
 * call.
 */
export function clusterTopologyOf(nodes: Sorted<KubeObject>): ClusterTopology {
  visitDifferences(lastNodes, nodes, updateNode)
  lastNodes = nodes
  return current
}
