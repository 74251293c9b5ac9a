/** Computes a Service's desired endpoints: one per Pod with an IP address, grouped by ports. */

import type { Pod } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { type ClusterTopology, clusterTopologyOf } from '../../kinds/core/node/topology.ts'
import { sortedFrom } from '../../std/sorted.ts'
import { podToEndpoint, portsOf, shouldPodBeInEndpoints } from './endpoint.ts'
import type { Service } from './endpointslice.ts'
import { type PortGroup, portsId } from './reconciler.ts'

export interface DesiredEndpoints {
  /** By address type, then by ports. */
  readonly groups: ReadonlyMap<string, Map<string, PortGroup>>
  /** Pods whose Node does not exist. */
  readonly podsWithoutNode: Pod[]
}

/** Falls back to listing the nodes if the view has no collection versions. */
export const nodeTopologyIn = (view: View): ClusterTopology =>
  clusterTopologyOf(
    view.snapshot?.('nodes') ?? sortedFrom(view.list('nodes').map((node) => [node.metadata.name, node])),
  )

function addEndpoint(
  { ofNodes }: ClusterTopology,
  service: Service,
  { groups, podsWithoutNode }: DesiredEndpoints,
  pod: Pod,
): void {
  if (!shouldPodBeInEndpoints(pod, true)) return
  const { name } = pod.metadata
  const location = ofNodes.get(pod.spec.nodeName ?? '')
  if (!location && !service.spec.publishNotReadyAddresses) {
    podsWithoutNode.push(pod)
    return
  }
  const ports = portsOf(service, pod)
  const id = portsId(ports)
  for (const [addressType, ofType] of groups) {
    const endpoint = podToEndpoint(pod, location?.zone, service, addressType)
    if (!endpoint) continue
    let group = ofType.get(id)
    if (!group) ofType.set(id, (group = { ports, endpoints: new Map() }))
    group.endpoints.set(name, endpoint)
  }
}

const IPV4 = ['IPv4']

export function desiredEndpointsOf(view: View, service: Service, pods: readonly Pod[]): DesiredEndpoints {
  const types = service.spec.ipFamilies ?? IPV4
  const groups = new Map<string, Map<string, PortGroup>>()
  for (const type of types) groups.set(type, new Map())
  const desired: DesiredEndpoints = { groups, podsWithoutNode: [] }
  const topology = nodeTopologyIn(view)
  for (const pod of pods) addEndpoint(topology, service, desired, pod)
  return desired
}
