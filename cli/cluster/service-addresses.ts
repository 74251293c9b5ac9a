/** Reads the node ports and cluster IPs of all Services of a real cluster. Nothing else of a Service is kept, apart from its name. */
import type { Service } from '../../engine/api/types.generated.ts'
import { addressesOf } from '../../engine/check/load/snapshot/held-addresses.ts'
import type { ClusterSnapshot } from '../../engine/check/model/applications/cluster-snapshot.ts'
import { type ClusterReader, readFailureOf } from './reader.ts'
import type { Discovery } from './resources.ts'

type ReadAddresses = Pick<ClusterSnapshot, 'serviceAddresses' | 'unread'>

export async function readServiceAddresses(reader: ClusterReader, discovery: Discovery): Promise<ReadAddresses> {
  const { items, failure } = await reader.read({ resource: discovery.find('Service', '')! })
  if (failure) return { unread: [{ kind: 'Service', failure: readFailureOf(failure) }] }
  const all = (items as readonly unknown[] as readonly Service[]).map(addressesOf)
  return {
    serviceAddresses: all.filter(({ nodePorts, clusterIPs }) => nodePorts.length + clusterIPs.length > 0),
    unread: [],
  }
}
