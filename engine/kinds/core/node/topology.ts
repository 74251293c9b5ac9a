/**
 * A cache of each node's zone and region, which are copied to Pods and endpoints. They are read for every Pod and
 * rarely change, so the cache is updated incrementally.
 *
 * Upstream: no counterpart; it looks up the Node.
 */

import type { KubeObject } from '../../../api/object.ts'
import { REGION_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { cacheSlot } from '../../../std/cache.ts'
import { emptySorted, type Sorted } from '../../../std/sorted.ts'
import { visitDifferences } from '../../../std/sorted-differences.ts'

export interface NodeTopology {
  readonly zone: string | undefined
  readonly region: string | undefined
}

const NO_TOPOLOGY: NodeTopology = { zone: undefined, region: undefined }

function topologyOfNode({ metadata: { labels } }: KubeObject): NodeTopology {
  const topology = { zone: labels?.[ZONE_LABEL], region: labels?.[REGION_LABEL] }
  return isSame(topology, NO_TOPOLOGY) ? NO_TOPOLOGY : topology
}

const isSame = (one: NodeTopology, other: NodeTopology | undefined): boolean =>
  other !== undefined && one.zone === other.zone && one.region === other.region

export interface ClusterTopology {
  /** By node name. */
  readonly ofNodes: ReadonlyMap<string, NodeTopology>
}

interface Indexed {
  readonly nodes: Sorted<KubeObject>
  readonly topology: ClusterTopology
}

const NO_NODES: Indexed = { nodes: emptySorted(), topology: { ofNodes: new Map() } }

const lastIndexed = cacheSlot<Indexed>()

/** Copies the index on the first change, so that earlier results stay valid. */
function updatedTopology({ nodes: before, topology }: Indexed, nodes: Sorted<KubeObject>): ClusterTopology {
  let changed: Map<string, NodeTopology> | undefined
  visitDifferences(before, nodes, (name, _, node) => {
    const location = node && topologyOfNode(node)
    if (location && isSame(location, topology.ofNodes.get(name))) return
    changed ??= new Map(topology.ofNodes)
    if (location) changed.set(name, location)
    else changed.delete(name)
  })
  return changed ? { ofNodes: changed } : topology
}

/** With caching on, returns the same reference until a node is added, removed or changes its topology. */
export function clusterTopologyOf(nodes: Sorted<KubeObject>): ClusterTopology {
  const last = lastIndexed.get() ?? NO_NODES
  return last.nodes === nodes
    ? last.topology
    : lastIndexed.set({ nodes, topology: updatedTopology(last, nodes) }).topology
}
