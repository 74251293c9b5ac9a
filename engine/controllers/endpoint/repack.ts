/**
 * Canonicalizes user-written subsets: addresses with the same ports are grouped and deduplicated. An address that is
 * not ready anywhere counts as not ready.
 *
 * Upstream: pkg/api/v1/endpoints/util.go (RepackSubsets)
 */
import { byPort, type EndpointAddress, type Port, type Subset } from './subsets.ts'

interface Offer {
  readonly address: EndpointAddress
  readonly ready: boolean
}

/** The addresses that serve a port. `port` is undefined for a subset without ports. */
interface Offered {
  readonly port: Port | undefined
  readonly by: Map<string, Offer>
}

const idOfAddress = ({ ip, targetRef }: EndpointAddress): string => `${ip} ${targetRef?.uid ?? ''}`

function offer(by: Map<string, Offer>, address: EndpointAddress, ready: boolean): void {
  const id = idOfAddress(address)
  const known = by.get(id)
  if (!known || known.ready) by.set(id, { address: known?.address ?? address, ready })
}

function offersOf(subsets: readonly Subset[]): readonly Offered[] {
  const offered = new Map<string, Offered>()
  for (const { ports = [], addresses = [], notReadyAddresses = [] } of subsets)
    for (const port of ports.length > 0 ? ports : [undefined]) {
      const id = JSON.stringify([port?.name, port?.port, port?.protocol, port?.appProtocol])
      const one = offered.get(id) ?? { port, by: new Map() }
      offered.set(id, one)
      for (const address of addresses) offer(one.by, address, true)
      for (const address of notReadyAddresses) offer(one.by, address, false)
    }
  return [...offered.values()]
}

const idOfOffers = (by: Offered['by']): string =>
  [...by]
    .map(([id, { ready }]) => `${id} ${ready}`)
    .sort()
    .join()

const addressesIn = (by: Offered['by'], wanted: boolean): readonly EndpointAddress[] =>
  [...by.values()].filter(({ ready }) => ready === wanted).map(({ address }) => address)

export function repack(subsets: readonly Subset[]): readonly Subset[] {
  const groups = new Map<string, readonly Offered[]>()
  for (const offered of offersOf(subsets)) {
    const id = idOfOffers(offered.by)
    groups.set(id, [...(groups.get(id) ?? []), offered])
  }
  return [...groups.values()].map((group) => ({
    addresses: addressesIn(group[0]!.by, true),
    notReadyAddresses: addressesIn(group[0]!.by, false),
    ports: group.flatMap(({ port }) => port ?? []).sort(byPort),
  }))
}
