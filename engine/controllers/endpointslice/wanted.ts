/** Computes a Service's desired endpoints: one per Pod with an IP address, grouped by ports. */

import type { View } from '../../client/controller.ts'
import { type Places, placesOf } from '../../kinds/core/node/places.ts'
import type { Pod } from '../../kinds/core/pod/pod-state.ts'
import { sortedFrom } from '../../std/sorted.ts'
import { belongs, endpointOf, portsOf } from './endpoint.ts'
import type { Service } from './endpointslice.ts'
import { type PortGroup, portsId } from './slices.ts'

export interface Wanted {
  /** By address type, then by ports. */
  readonly groups: ReadonlyMap<string, Map<string, PortGroup>>
  /** Pods whose Node does not exist. */
  readonly lost: Pod[]
}

/** Falls back to listing the nodes if the view has no collection versions. */
export const placesIn = (view: View): Places =>
  placesOf(view.version?.('nodes') ?? sortedFrom(view.list('nodes').map((node) => [node.metadata.name, node])))

function put({ ofNodes }: Places, service: Service, { groups, lost }: Wanted, pod: Pod): void {
  if (!belongs(pod, true)) return
  const { name } = pod.metadata
  const place = ofNodes.get(pod.spec.nodeName ?? '')
  if (!place && !service.spec.publishNotReadyAddresses) {
    lost.push(pod)
    return
  }
  const ports = portsOf(service, pod)
  const id = portsId(ports)
  for (const [addressType, ofType] of groups) {
    const endpoint = endpointOf(pod, place?.zone, service, addressType)
    if (!endpoint) continue
    let group = ofType.get(id)
    if (!group) ofType.set(id, (group = { ports, endpoints: new Map() }))
    group.endpoints.set(name, endpoint)
  }
}

const IPV4 = ['IPv4']

export function wantedOf(view: View, service: Service, pods: readonly Pod[]): Wanted {
  const types = service.spec.ipFamilies ?? IPV4
  const groups = new Map<string, Map<string, PortGroup>>()
  for (const type of types) groups.set(type, new Map())
  const wanted: Wanted = { groups, lost: [] }
  const places = placesIn(view)
  for (const pod of pods) put(places, service, wanted, pod)
  return wanted
}
