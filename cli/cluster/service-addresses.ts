/** Reads the node ports and cluster IPs of all Services of a real cluster. Nothing else of a Service is kept, apart from its name. */
import type { Service } from '../../engine/api/types.generated.ts'
import { addressesOf } from '../../engine/check/load/snapshot/held-addresses.ts'
import type { ClusterSnapshot, ServiceAddresses } from '../../engine/check/model/cluster-snapshot.ts'
import type { ClusterClient } from './kubectl.ts'
import { readPages } from './reader.ts'
import type { Discovery } from './resources.ts'

type ReadAddresses = Pick<ClusterSnapshot, 'serviceAddresses' | 'unread'>

export async function readServiceAddresses(client: ClusterClient, discovery: Discovery): Promise<ReadAddresses> {
  const serviceAddresses: ServiceAddresses[] = []
  const onPage = (items: readonly unknown[]): boolean => {
    const all = (items as readonly Service[]).map(addressesOf)
    serviceAddresses.push(...all.filter(({ nodePorts, clusterIPs }) => nodePorts.length + clusterIPs.length > 0))
    return true
  }
  const failure = await readPages(client, { resource: discovery.find('Service', '')!, onPage })
  if (!failure) return { serviceAddresses, unread: [] }
  return { unread: [{ kind: 'Service', failure: failure === 'not-found' ? 'failed' : failure }] }
}
