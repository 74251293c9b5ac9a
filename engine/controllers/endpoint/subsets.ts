/**
 * Builds the subsets of an Endpoints object: sorted ready and not-ready addresses, grouped by their ports.
 *
 * Upstream: pkg/controller/endpoint/endpoints_controller.go, pkg/api/v1/endpoints/util.go
 * Left out: upstream's order of subsets, which is by hash.
 */

import type { View } from '../../client/controller.ts'
import { following } from '../../client/following.ts'
import { isPodReady, type Pod } from '../../kinds/core/pod/pod-state.ts'
import { remembered } from '../../std/remembered.ts'
import type { Sorted } from '../../std/sorted.ts'
import {
  addressesOf,
  belongs,
  changesEndpoint,
  hostnameOf,
  portsOf,
  referenceTo,
  type Writable,
} from '../endpointslice/endpoint.ts'
import { type EndpointPort, isHeadless, type Service } from '../endpointslice/endpointslice.ts'
import { placeOf } from '../endpointslice/port-order.ts'
import { podsFoundBy, selectsPod } from '../endpointslice/selection.ts'
import type { PodChange } from '../endpointslice/trigger-time.ts'
import { truncate } from './truncate.ts'

export interface EndpointAddress {
  readonly ip: string
  readonly hostname?: string
  readonly nodeName?: string
  readonly targetRef: {
    readonly kind: string
    readonly namespace?: string
    readonly name: string
    readonly uid: string
  }
}

export interface Port {
  readonly name?: string
  readonly port: number
  readonly protocol: string
  readonly appProtocol?: string
}

export interface Subset {
  readonly addresses?: readonly EndpointAddress[]
  readonly notReadyAddresses?: readonly EndpointAddress[]
  readonly ports?: readonly Port[]
}

const CAPACITY = 1000

function addressOf(pod: Pod, service: Service): EndpointAddress | undefined {
  const [ip] = addressesOf(pod, service.spec.ipFamilies?.[0] ?? 'IPv4')
  if (ip === undefined) return undefined
  const hostname = hostnameOf(pod, service)
  const { nodeName } = pod.spec
  const targetRef = referenceTo(pod.metadata)
  if (!hostname) return nodeName ? { ip, nodeName, targetRef } : { ip, targetRef }
  return nodeName ? { ip, hostname, nodeName, targetRef } : { ip, hostname, targetRef }
}

const portOf = ({ name, ...port }: EndpointPort): Port => ({ ...(name && { name }), ...port })

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

const byAddress = (a: EndpointAddress, b: EndpointAddress): number =>
  compareText(a.ip, b.ip) || compareText(a.targetRef.uid, b.targetRef.uid)

/** Ports are sorted by hash, as in EndpointSlices, but the hashed Go type differs. */
const printed = ({ name = '', port, protocol, appProtocol }: Port): string =>
  `(v1.EndpointPort){Name:(string)${name} Port:(int32)${port} Protocol:(v1.Protocol)${protocol} ` +
  `AppProtocol:(*string)${appProtocol ?? '<nil>'}}`

export const byPort = (a: Port, b: Port): number => (placeOf(printed(a)) < placeOf(printed(b)) ? -1 : 1)

/** Sorted ports, with a key that is equal for equal lists. */
interface Ports {
  readonly list: readonly Port[]
  readonly id: string
}

const listed = remembered((ports: readonly EndpointPort[]): Ports => {
  const list = ports.map(portOf).sort(byPort)
  return { list, id: JSON.stringify(list) }
})

const NO_PORTS: Ports = { list: [], id: '' }

/** A Pod's entry in the Endpoints. */
interface Listed {
  readonly address: EndpointAddress
  readonly ready: boolean
  readonly ports: Ports
}

function listing(service: Service, pod: Pod): Listed | undefined {
  const everyone = Boolean(service.spec.publishNotReadyAddresses)
  const address = belongs(pod, everyone) ? addressOf(pod, service) : undefined
  if (!address) return undefined
  const named = (service.spec.ports ?? []).length > 0
  const ports = named ? listed(portsOf(service, pod)) : NO_PORTS
  if (named ? ports.list.length === 0 : !isHeadless(service)) return undefined
  return { address, ready: everyone || isPodReady(pod), ports }
}

/** Keyed by port list. */
type Subsets = Map<string, Subset>

const NOBODY: readonly EndpointAddress[] = []

function subsetOf(
  addresses: readonly EndpointAddress[],
  notReadyAddresses: readonly EndpointAddress[],
  ports: readonly Port[],
): Subset {
  const subset: Writable<Subset> = {}
  if (addresses.length > 0) subset.addresses = addresses
  if (notReadyAddresses.length > 0) subset.notReadyAddresses = notReadyAddresses
  if (ports.length > 0) subset.ports = ports
  return subset
}

const inAddressOrder = (members: readonly Listed[]): readonly EndpointAddress[] =>
  members.map(({ address }) => address).sort(byAddress)

const subsetWith = (members: readonly Listed[]): Subset =>
  subsetOf(
    inAddressOrder(members.filter(({ ready }) => ready)),
    inAddressOrder(members.filter(({ ready }) => !ready)),
    members[0]!.ports.list,
  )

/** Binary search for the address or its insertion point. */
function placeIn(list: readonly EndpointAddress[], address: EndpointAddress): number {
  let [low, high] = [0, list.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (byAddress(list[middle]!, address) < 0) low = middle + 1
    else high = middle
  }
  return low
}

function without(list: readonly EndpointAddress[], address: EndpointAddress): readonly EndpointAddress[] {
  const place = placeIn(list, address)
  return place < list.length && byAddress(list[place]!, address) === 0 ? list.toSpliced(place, 1) : list
}

const withOne = (list: readonly EndpointAddress[], address: EndpointAddress): readonly EndpointAddress[] =>
  list.toSpliced(placeIn(list, address), 0, address)

/** Inserts or removes one Pod's address. */
function edit(subsets: Subsets, { ready, ports, address }: Listed, change: typeof withOne): void {
  const { addresses = NOBODY, notReadyAddresses = NOBODY } = subsets.get(ports.id) ?? {}
  const after = ready
    ? subsetOf(change(addresses, address), notReadyAddresses, ports.list)
    : subsetOf(addresses, change(notReadyAddresses, address), ports.list)
  if (after.addresses || after.notReadyAddresses) subsets.set(ports.id, after)
  else subsets.delete(ports.id)
}

function subsetsOfAll(service: Service, pods: readonly Pod[]): Subsets {
  const byPorts = new Map<string, Listed[]>()
  for (const pod of pods) {
    const one = listing(service, pod)
    if (!one) continue
    const members = byPorts.get(one.ports.id)
    if (members) members.push(one)
    else byPorts.set(one.ports.id, [one])
  }
  return new Map([...byPorts].map(([id, members]) => [id, subsetWith(members)]))
}

/** The desired subsets of a Service, maintained incrementally. */
export interface Addressed {
  readonly service: Service
  readonly subsets: Subsets
  /** Pod changes since the last sync. `times` holds the trigger times seen then. */
  changes: PodChange[]
  times: Sorted<string> | undefined
}

function change(_: View, addressed: Addressed, before: Pod | undefined, after: Pod | undefined): void {
  const { service, subsets, changes } = addressed
  changes.push({ before, after })
  if (before && after && !changesEndpoint(before, after)) return
  const [old, now] = [before && listing(service, before), after && listing(service, after)]
  if (old) edit(subsets, old, without)
  if (now) edit(subsets, now, withOne)
}

export const addressedBy = following<Service, Pod, Addressed>({
  resource: 'pods',
  found: podsFoundBy,
  isAbout: selectsPod,
  begin: (_, service, pods) => ({ service, subsets: subsetsOfAll(service, pods), changes: [], times: undefined }),
  change,
})

export const subsetsIn = ({ subsets }: Addressed): readonly Subset[] =>
  subsets.size < 2 ? [...subsets.values()] : [...subsets.keys()].sort().map((id) => subsets.get(id)!)

const sizeOf = ({ addresses = NOBODY, notReadyAddresses = NOBODY }: Subset): number =>
  addresses.length + notReadyAddresses.length

/** Truncates to the capacity of an Endpoints object. Returns the same array if it fits. */
export const truncated = (subsets: readonly Subset[]): readonly Subset[] =>
  subsets.reduce((sum, subset) => sum + sizeOf(subset), 0) <= CAPACITY ? subsets : truncate(subsets, CAPACITY)
