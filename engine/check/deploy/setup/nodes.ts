/**
 * Builds the nodes of the simulated cluster from node pools, which the user describes or kubefold infers from the manifests. `isStandIn`
 * marks a node that is assumed to provide whatever host features Pods need.
 */

import { byteQuantity, cpuQuantity } from '../../../api/quantity-units.ts'
import type { Node } from '../../../api/types.generated.ts'
import { BETA_ZONE_LABEL, HOSTNAME_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { nodes as numberedMachines } from '../../../cluster/presets/cluster.ts'
import type { MachineSpecification } from '../../../node/machine-state.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import { DEFAULT_POOL, type InferredPool } from './infer-nodes.ts'
import { poolOfFreeNode } from './live-cluster.ts'
import { resourceAmount } from './placement.ts'

const NODE_CONDITION_TAINT = 'node.kubernetes.io/'

/** A pool of one Node from `kubectl get nodes -o yaml`. Taints for passing conditions, such as not-ready, are left out. */
function poolOfNode({ name, object }: DecodedManifest<Node>): InferredPool {
  const { cpu, memory, pods, 'ephemeral-storage': disk, ...others } = object.status?.allocatable ?? {}
  const labels = object.metadata.labels ?? {}
  return {
    count: 1,
    names: [name],
    milliCpu: cpu ? resourceAmount('cpu', cpu) : DEFAULT_POOL.milliCpu,
    memoryBytes: memory ? resourceAmount('memory', memory) : DEFAULT_POOL.memoryBytes,
    ...(disk && { ephemeralBytes: resourceAmount('ephemeral-storage', disk) }),
    ...(pods && { pods: resourceAmount('pods', pods) }),
    zones: [],
    labels,
    taints: (object.spec?.taints ?? []).filter(({ key }) => !key.startsWith(NODE_CONDITION_TAINT)),
    resources: Object.fromEntries(Object.entries(others).map(([resource, amount]) => [resource, String(amount)])),
  }
}

export const withKnownSize = (pools: readonly InferredPool[]): readonly InferredPool[] =>
  pools.map((pool) => ({ ...pool, hasKnownSize: true }))

/** Undefined if the user has not described the nodes. */
export function describedPools({
  config,
  existing,
  nodeCount,
  liveCluster,
}: Environment): readonly InferredPool[] | undefined {
  if (nodeCount !== undefined) return [{ ...DEFAULT_POOL, count: nodeCount }]
  if (liveCluster?.nodes.length) return liveCluster.nodes.map(poolOfFreeNode)
  const dumped = indexManifests(existing).all<Node>('Node').map(poolOfNode)
  const pools = config.nodes ?? (dumped.length > 0 ? dumped : undefined)
  return pools && withKnownSize(pools)
}

function nodeLabelsInPool({ zones, labels, spread = {}, names }: InferredPool, index: number): Record<string, string> {
  const zone = zones[index % zones.length]
  const spreadLabels = Object.entries(spread).map(([key, values]) => [key, values[index % values.length]!])
  return {
    ...(zone !== undefined && { [ZONE_LABEL]: zone, [BETA_ZONE_LABEL]: zone }),
    ...(names && { [HOSTNAME_LABEL]: names[index]! }),
    ...Object.fromEntries(spreadLabels),
    ...labels,
  }
}

/** Nodes are called node-1, node-2, and so on, unless their pool names them. */
export function machinesOf(pools: readonly InferredPool[]): readonly MachineSpecification[] {
  const slots = pools.flatMap((pool) => Array.from({ length: pool.count }, (_item, index) => ({ pool, index })))
  const machines = numberedMachines(slots.length).map(({ name, address }, position): MachineSpecification => {
    const { pool, index } = slots[position]!
    const { milliCpu, memoryBytes, ephemeralBytes, pods, taints, resources } = pool
    return {
      name: pool.names?.[index]?.toLowerCase() ?? name,
      address,
      milliCpu,
      memoryBytes,
      ...(ephemeralBytes !== undefined && { ephemeralBytes }),
      ...(pods !== undefined && { pods }),
      labels: nodeLabelsInPool(pool, index),
      taints,
      ...(Object.keys(resources).length > 0 && { extendedResources: resources }),
      isStandIn: true,
      ...(pool.hasKnownSize && { hasKnownSize: true }),
    }
  })
  // Of several machines with one name, the last is kept.
  return [...new Map(machines.map((machine) => [machine.name, machine])).values()]
}

/** `3 nodes with 8 CPUs and 16Gi in 3 zones, labelled pool=batch` */
export function poolText(pool: InferredPool): string {
  const { count, milliCpu, memoryBytes, zones, labels, resources, names, spread = {} } = pool
  const extended = Object.entries(resources).map(([name, amount]) => `, ${amount} ${name}`)
  const keys = [...Object.entries(labels).map((label) => label.join('=')), ...Object.keys(spread)]
  const used = zones.slice(0, count)
  const subject = names ? `node ${names.join(', ')}` : `${count} nodes`
  const size = `${cpuQuantity(milliCpu)} CPUs${extended.join('')} and ${byteQuantity(memoryBytes)}`
  const location = used.length === 1 ? `zone ${used[0]}` : `${used.length} zones`
  const labelled = keys.length > 0 ? `, labelled ${keys.join(', ')}` : ''
  return `${subject} with ${size} in ${location}${labelled}`
}

const INFERRED_NODES_ASSUMPTION =
  'The nodes were inferred so that the manifests fit. Describe yours under cluster.nodes in kubefold.yaml.'

/** Reports the inferred nodes as assumptions. The default pool is reported only if a result depends on the nodes. */
export function nodeAssumptions(
  pools: readonly InferredPool[],
  place: Place,
  dependsOnNodes: boolean,
): readonly Assumption[] {
  const subjects = pools.map(poolText)
  if (!dependsOnNodes && subjects.join() === poolText(DEFAULT_POOL)) return []
  return subjects.map((subject) => ({
    type: 'inferred-nodes',
    topic: 'nodes',
    subject,
    message: INFERRED_NODES_ASSUMPTION,
    place,
  }))
}
