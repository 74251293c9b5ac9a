/**
 * Finds the node ports, cluster IPs and host ports that an application asks for, and that other objects of a real cluster hold. These are
 * unique in the cluster or on a node, so the holder may be in any namespace.
 */
import { containersOf } from '../../../api/pod-template.ts'
import type { Service } from '../../../api/types.generated.ts'
import { nodePortsOf } from '../../../kinds/core/service/types.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import type { ObjectName } from '../../model/applications/cluster-listing.ts'
import type { ClusterSnapshot, HeldHostPort, ServiceAddresses } from '../../model/applications/cluster-snapshot.ts'
import type { HeldAddress } from '../../model/applications/live-cluster.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { liveObjectsOf, nameKey } from './live-objects.ts'

export const addressesOf = (service: Service): ServiceAddresses => ({
  namespace: service.metadata.namespace ?? '',
  name: service.metadata.name ?? '',
  nodePorts: unique(nodePortsOf(service)),
  clusterIPs: unique([service.spec?.clusterIP ?? '', ...(service.spec?.clusterIPs ?? [])]).filter(isAddress),
})

const isAddress = (clusterIP: string): boolean => Boolean(clusterIP) && clusterIP !== 'None'

interface RequestedAddress extends Omit<HeldAddress, 'holder'> {
  readonly path: FieldPath
}

const canHaveNodePorts = ({ spec }: Service): boolean => spec?.type === 'NodePort' || spec?.type === 'LoadBalancer'

/** The addresses that the manifest of a Service names itself, instead of leaving them to the API server. */
export function requestedAddressesOf(service: Service): readonly RequestedAddress[] {
  const { ports = [], healthCheckNodePort, clusterIP = '', clusterIPs = [] } = service.spec ?? {}
  const nodePort = (port: number | undefined, ...path: FieldPath): readonly RequestedAddress[] =>
    port && canHaveNodePorts(service) ? [{ type: 'node-port', address: String(port), path: ['spec', ...path] }] : []
  const ip = (address: string, ...path: FieldPath): readonly RequestedAddress[] =>
    isAddress(address) ? [{ type: 'cluster-ip', address, path: ['spec', ...path] }] : []
  const requested = [
    ...ports.flatMap((port, index) => nodePort(port?.nodePort, 'ports', index, 'nodePort')),
    ...nodePort(healthCheckNodePort, 'healthCheckNodePort'),
    ...ip(clusterIP, 'clusterIP'),
    ...clusterIPs.flatMap((address, index) => ip(address, 'clusterIPs', index)),
  ]
  return distinctBy(requested, ({ address }) => address)
}

export const requestsServiceAddress = (input: ManifestIndex): boolean =>
  input.all<Service>('Service').some(({ object }) => requestedAddressesOf(object).length > 0)

/** Whether the live Service may no longer have the address once `next` is applied. An update keeps what its manifest leaves open. */
function mayRelease(live: Service | undefined, next: Service, { type, address }: RequestedAddress): boolean {
  if (requestedAddressesOf(next).some((one) => one.address === address)) return false
  if (type === 'cluster-ip') return next.spec?.type === 'ExternalName'
  const livePort = live?.spec?.ports?.find((port) => String(port?.nodePort) === address)
  const keepsPort = next.spec?.ports?.some(
    (port) => livePort && !port?.nodePort && port?.port === livePort.port && port.name === livePort.name,
  )
  return !canHaveNodePorts(next) || !keepsPort
}

/**
 * @param deployed The manifests of all applications. A holder that one of them may change in time is left to the simulation.
 * @param isPrunedFirst Whether the application's tool deletes this live Service before it applies the manifests.
 */
export function heldServiceAddresses(
  snapshot: ClusterSnapshot,
  input: ManifestIndex,
  deployed: ManifestIndex,
  isPrunedFirst: (service: ObjectName) => boolean,
): readonly HeldAddress[] {
  if (!requestsServiceAddress(input)) return []
  const live = indexManifests(liveObjectsOf(snapshot))
  const holders = snapshot.serviceAddresses ?? live.all<Service>('Service').map(({ object }) => addressesOf(object))
  const serviceIn = (index: ManifestIndex, { namespace, name }: ServiceAddresses): Service | undefined =>
    index.find('Service', namespace, name)?.object as Service | undefined
  const requested = input.all<Service>('Service').flatMap(({ object }) => requestedAddressesOf(object))
  return requested.flatMap((request): readonly HeldAddress[] => {
    const { type, address } = request
    const holder = holders.find(({ nodePorts, clusterIPs }) =>
      type === 'node-port' ? nodePorts.includes(Number(address)) : clusterIPs.includes(address),
    )
    if (!holder) return []
    const name = { kind: 'Service', namespace: holder.namespace, name: holder.name }
    const next = serviceIn(input, holder) ?? serviceIn(deployed, holder)
    const isReleased = next ? mayRelease(serviceIn(live, holder), next, request) : isPrunedFirst(name)
    return isReleased ? [] : [{ type, address, holder: `Service ${holder.namespace}/${holder.name}` }]
  })
}

/** In the network of the node, each port of a container is a host port. */
export const requestedHostPortsOf = (workload: Workload): readonly number[] =>
  containersOf(workload)
    .flatMap(({ container }) => container.ports ?? [])
    .flatMap((port) => port?.hostPort || (workload.spec.hostNetwork && port?.containerPort) || [])

/**
 * Returns a function that tells whether a host port stays in the way of the application's Pods.
 *
 * @param ownNames The keys of the application's own objects, whose Pods the simulation runs itself.
 * @param deployed The manifests of all applications.
 */
export function hostPortTest(
  { workloads }: ManifestIndex,
  ownNames: ReadonlySet<string>,
  deployed: ManifestIndex,
): (held: HeldHostPort) => boolean {
  const requested = new Set(workloads.flatMap(requestedHostPortsOf))
  return ({ port, workload }) => {
    if (!requested.has(port) || ownNames.has(nameKey(workload))) return false
    const next = deployed.workloads.find((one) => nameKey(one) === nameKey(workload))
    return !next || requestedHostPortsOf(next).includes(port)
  }
}
