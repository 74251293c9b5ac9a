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
  readonly by: Map<string, AddressState>
}

const idOfAddress = ({ ip, targetRef }: EndpointAddress): string => `${ip} ${targetRef?.uid ?? ''}`

function addAddress(by: Map<string, AddressState>, address: EndpointAddress, ready: boolean): void {
  const id = idOfAddress(address)
  const existing = by.get(id)
  if (!existing || existing.ready) by.set(id, { address: existing?.address ?? address, ready })
}

function mapAddressesByPort(subsets: readonly Subset[]): readonly PortAddresses[] {
  const offered = new Map<string, PortAddresses>()
  for (const { ports = [], addresses = [], notReadyAddresses = [] } of subsets)
    for (const port of ports.length > 0 ? ports : [undefined]) {
      const id = JSON.stringify([port?.name, port?.port, port?.protocol, port?.appProtocol])
      const entry = offered.get(id) ?? { port, by: new Map() }
      offered.set(id, entry)
      for (const address of addresses) addAddress(entry.by, address, true)
      for (const address of notReadyAddresses) addAddress(entry.by, address, false)
    }
  return [...offered.values()]
}

const idOfOffers = (by: PortAddresses['by']): string =>
  [...by]
    .map(([id, { ready }]) => `${id} ${ready}`)
    .sort()
    .join()

const addressesIn = (by: PortAddresses['by'], isReady: boolean): readonly EndpointAddress[] =>
  [...by.values()].filter(({ ready }) => ready === isReady).map(({ address }) => address)

export function repackSubsets(subsets: readonly Subset[]): readonly Subset[] {
  const groups = new Map<string, readonly PortAddresses[]>()
  for (const offered of mapAddressesByPort(subsets)) {
    const id = idOfOffers(offered.by)
    groups.set(id, [...(groups.get(id) ?? []), offered])
  }
  return [...groups.values()].map((group) => ({
    addresses: addressesIn(group[0]!.by, true),
    notReadyAddresses: addressesIn(group[0]!.by, false),
    ports: group.flatMap(({ port }) => port ?? []).sort(byPort),
  }))
}
