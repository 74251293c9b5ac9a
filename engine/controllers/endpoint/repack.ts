/**
 * Canonicalizes user-written subsets: addresses with the same ports are grouped and deduplicated. An address that is
 * not ready anywhere counts as not ready.
 *
 * Upstream: pkg/api/v1/endpoints/util.go (RepackSubsets)
 */
import { byPort, type EndpointAddress, type Port, type Subset } from './subsets.ts'

interface AddressState {
  readonly address: EndpointAddress
  readonly ready: boolean
}

/** The addresses that serve a port. `port` is undefined for a subset without ports. */
interface PortAddresses {
  readonly port: Port | undefined
  readonly addresses: Map<string, AddressState>
}

const idOfAddress = ({ ip, targetRef }: EndpointAddress): string => `${ip} ${targetRef?.uid ?? ''}`

function addAddress(addresses: Map<string, AddressState>, address: EndpointAddress, ready: boolean): void {
  const id = idOfAddress(address)
  const existing = addresses.get(id)
  if (!existing || existing.ready) addresses.set(id, { address: existing?.address ?? address, ready })
}

function mapAddressesByPort(subsets: readonly Subset[]): readonly PortAddresses[] {
  const byPortId = new Map<string, PortAddresses>()
  for (const { ports = [], addresses = [], notReadyAddresses = [] } of subsets)
    for (const port of ports.length > 0 ? ports : [undefined]) {
      const id = JSON.stringify([port?.name, port?.port, port?.protocol, port?.appProtocol])
      const entry = byPortId.get(id) ?? { port, addresses: new Map() }
      byPortId.set(id, entry)
      for (const address of addresses) addAddress(entry.addresses, address, true)
      for (const address of notReadyAddresses) addAddress(entry.addresses, address, false)
    }
  return [...byPortId.values()]
}

const idOfAddresses = (addresses: PortAddresses['addresses']): string =>
  [...addresses]
    .map(([id, { ready }]) => `${id} ${ready}`)
    .sort()
    .join()

const addressesIn = (addresses: PortAddresses['addresses'], isReady: boolean): readonly EndpointAddress[] =>
  [...addresses.values()].filter(({ ready }) => ready === isReady).map(({ address }) => address)

export function repackSubsets(subsets: readonly Subset[]): readonly Subset[] {
  const groups = new Map<string, readonly PortAddresses[]>()
  for (const entry of mapAddressesByPort(subsets)) {
    const id = idOfAddresses(entry.addresses)
    groups.set(id, [...(groups.get(id) ?? []), entry])
  }
  return [...groups.values()].map((group) => ({
    addresses: addressesIn(group[0]!.addresses, true),
    notReadyAddresses: addressesIn(group[0]!.addresses, false),
    ports: group.flatMap(({ port }) => port ?? []).sort(byPort),
  }))
}
