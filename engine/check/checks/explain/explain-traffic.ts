/**
 * Says where a connection of `answers` or `reaches` ended, for the last line of a timeline. For example, it may have been sent to a Pod
 * "which has shut down but is still an endpoint". `../causes/` finds the setting behind that.
 */

import { matchesSelector } from '../../../api/selector.ts'
import type { Pod, Service } from '../../../api/types.generated.ts'
import { serviceNamed } from '../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../cluster/world.ts'
import {
  type ConnectionResults,
  type FailedConnection,
  isUrl,
  parseDestination,
} from '../../../conditions/connections/connections.ts'
import { shortTitle } from '../../../conditions/functions/objects.ts'
import { whyAllowed } from '../../../conditions/problems/ways-around-bans.ts'
import { podWithAddress } from '../../../diagnosis/requests/pods.ts'
import { connectionIn } from '../../../diagnosis/requests/policies/in-cluster.ts'
import { listObjects } from '../../../etcd/store.ts'
import { podAt } from '../../../node/network/machine-network.ts'
import { joinWords } from '../../../std/sentences.ts'
import { getSorted, hasSorted, sortedValues } from '../../../std/sorted.ts'
import { causeClause } from '../../findings/checks/failure-spread.ts'
import type { ViolationExplanation } from './explanation.ts'

const storedPodsAt = (world: World, address: string): readonly Pod[] =>
  (listObjects(world.server.store, 'pods') as readonly Pod[]).filter(({ status }) => status?.podIP === address)

export const serviceOf = (world: World, destination: string, client: Pod | undefined): Service | undefined =>
  serviceNamed(world, client?.metadata.namespace ?? 'default', parseDestination(destination).host)?.service

/**
 * Finds the Pod that has the address, or had it last. Several Pods with `hostNetwork` share the address of their node, so of those, only
 * one behind the Service counts.
 */
export function serverAt(world: World, address: string, service: Service | undefined): Pod | undefined {
  const stored = storedPodsAt(world, address)
  // A node may still run a Pod that the API server no longer lists with this address.
  const [onNode] = sortedValues(world.machines).flatMap(({ network, pods: running }) => {
    const link = podAt(network, address)
    return (link && getSorted(running, link.uid)?.pod) ?? []
  })
  const isBehindService = ({ metadata }: Pod): boolean =>
    service?.spec?.selector !== undefined &&
    metadata.namespace === service.metadata.namespace &&
    matchesSelector({ matchLabels: service.spec.selector }, metadata.labels)
  return podWithAddress(world, address) ?? stored.find((pod) => !pod.spec.hostNetwork || isBehindService(pod)) ?? onNode
}

function serverStateText(world: World, { metadata, spec }: Pod, { error }: FailedConnection): string {
  if (hasSorted(world.faults.down, spec.nodeName ?? '')) return `whose node ${spec.nodeName} is down`
  if (metadata.deletionTimestamp) return 'which has shut down but is still an endpoint'
  // A refusal comes from the Pod's node, so that connection did cross the network.
  if (world.faults.cutLinks.size > 0 && !error.includes('refused')) return 'on the other side of the network partition'
  return 'which is not listening'
}

/** `failure.pod` is the client. `failure.address` is where the connection was sent in the end, if it got that far. */
function failedConnectionText(world: World, destination: string, failure: FailedConnection): string | undefined {
  const { pod: client, address, isDenied, denied } = failure
  if (address === undefined) return undefined
  const pod = serverAt(world, denied?.destination ?? address, serviceOf(world, destination, client))
  // `isDenied` says that a packet was dropped. `denied` is that packet, if NetworkPolicies dropped it.
  if (isDenied) {
    const server = pod ? shortTitle(pod) : denied?.destination
    return denied && `it is sent to port ${denied.destinationPort} of ${server}, and no NetworkPolicy allows it`
  }
  if (pod) return `it is sent to ${shortTitle(pod)}, ${serverStateText(world, pod, failure)}`
  if (storedPodsAt(world, address).length > 0) return `it is sent to ${address}, which is the address of a node`
  const services = listObjects(world.server.store, 'services') as readonly Service[]
  const service = services.find(({ spec }) => spec?.clusterIP === address)
  if (!service) return `it is sent to ${address}, whose Pod no longer exists`
  const { port } = parseDestination(destination)
  const lacksPort = service.spec.ports?.every((one) => one.port !== port)
  return lacksPort ? 'the Service does not have this port' : 'the Service has no ready endpoint for this port'
}

/** Explains a connection that succeeds: which Pod it reaches, and why the NetworkPolicies allow it. */
export function explainSuccess(
  world: World,
  destination: string,
  { firstSuccess }: ConnectionResults,
): ViolationExplanation | undefined {
  if (isUrl(destination)) return { message: `a request to ${destination} succeeds` }
  if (!firstSuccess) return undefined
  const { client, pod, packet } = firstSuccess
  const server = serverAt(world, packet.destination, serviceOf(world, destination, pod))
  const target = server ? shortTitle(server) : packet.destination
  const message = `a connection from ${client} to ${destination} succeeds: it reaches ${target}`
  if (!pod) return { message }
  const connection = connectionIn(world, { packet, source: pod, target: server, dialedPort: packet.destinationPort })
  return { message: `${message}, and ${whyAllowed(connection)}` }
}

/** Explains the first connection that failed. If none failed, it says that the destination accepts them, or that there is no client. */
export function explainTraffic(
  world: World,
  destination: string,
  { successes, failures }: ConnectionResults,
): ViolationExplanation {
  const [failure] = failures
  if (!failure) return { message: successes > 0 ? `${destination} accepts connections` : 'no client Pod is running' }
  const { cause, client, error } = failure
  if (cause) {
    const path = cause.via?.length ? ` through ${joinWords(cause.via, 'and')}` : ''
    return { message: `a request to ${destination}${path} failed: ${causeClause(cause)}` }
  }
  const end = failedConnectionText(world, destination, failure)
  const message = `a connection from ${client} to ${destination} fails (${error})`
  return { message: end ? `${message}: ${end}` : message }
}
