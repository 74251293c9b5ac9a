/**
 * Converts a Pod to an endpoint: whether it is included, and its addresses, ports and conditions.
 *
 * Upstream: staging/src/k8s.io/endpointslice/utils.go, staging/src/k8s.io/endpointslice/util/controller_utils.go
 */

import type { Container, Pod } from '../../api/types.generated.ts'
import { isPodReady, isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { boundedCache, boundedWeakCache } from '../../std/cache.ts'
import type { Endpoint, EndpointPort, Service, ServicePort } from './endpointslice.ts'
import { portsInOrder } from './port-order.ts'

/** The Pod's IPs as one string. A single IP is stored without `podIPs`. */
const addressText = ({ status }: Pod): string =>
  status?.podIPs ? status.podIPs.map(({ ip }) => ip).join() : (status?.podIP ?? '')

/** Terminating Pods can stay in the endpoints until they reach a terminal phase. */
export const shouldPodBeInEndpoints = (pod: Pod, withTerminating: boolean): boolean =>
  addressText(pod) !== '' && !isPodTerminal(pod) && (withTerminating || pod.metadata.deletionTimestamp === undefined)

/** Whether the Pod update affects its endpoint. */
export function podEndpointsChanged(before: Pod, after: Pod): boolean {
  const wasIncluded = shouldPodBeInEndpoints(before, true)
  if (wasIncluded !== shouldPodBeInEndpoints(after, true)) return true
  if (!wasIncluded) return false
  return (
    before.metadata.uid !== after.metadata.uid ||
    before.metadata.deletionTimestamp !== after.metadata.deletionTimestamp ||
    before.spec.nodeName !== after.spec.nodeName ||
    (before.status !== after.status &&
      (isPodReady(before) !== isPodReady(after) || addressText(before) !== addressText(after)))
  )
}

const isV6 = (address: string): boolean => address.includes(':')

const NO_ADDRESSES: readonly string[] = []

export function addressesOf({ status }: Pod, addressType: string): readonly string[] {
  const matchesFamily = (address: string): boolean => isV6(address) === (addressType === 'IPv6')
  if (!status?.podIPs) return status?.podIP && matchesFamily(status.podIP) ? [status.podIP] : NO_ADDRESSES
  // Copying drops the spare capacity that `filter` allocates.
  const addresses = status.podIPs.map(({ ip }) => ip).filter(matchesFamily)
  return addresses.slice()
}

export const hostnameOf = ({ spec, metadata }: Pod, service: Service): string | undefined =>
  spec.hostname && spec.subdomain === service.metadata.name && metadata.namespace === service.metadata.namespace
    ? spec.hostname
    : undefined

type Conditions = Endpoint['conditions']

/** All eight combinations, shared by all endpoints. */
const CONDITIONS: readonly Conditions[] = Array.from({ length: 8 }, (_, bits) => ({
  ready: (bits & 4) > 0,
  serving: (bits & 2) > 0,
  terminating: (bits & 1) > 0,
}))

const conditionsOf = (ready: boolean, serving: boolean, terminating: boolean): Conditions =>
  CONDITIONS[(ready ? 4 : 0) + (serving ? 2 : 0) + (terminating ? 1 : 0)]!

export type Writable<T> = { -readonly [Field in keyof T]: T[Field] }

type Reference = NonNullable<Endpoint['targetRef']>

const MAX_REFERENCES = 4_000

/** Recently built references, by uid. */
const references = boundedCache<string, Reference>(MAX_REFERENCES)

/** Shares one reference object between a Service's EndpointSlices and Endpoints. */
export function referenceTo({ namespace, name, uid }: Pod['metadata']): Reference {
  const cached = references.get(uid)
  if (cached?.name === name && cached.namespace === namespace) return cached
  const reference: Reference =
    namespace === undefined ? { kind: 'Pod', name, uid } : { kind: 'Pod', namespace, name, uid }
  references.set(uid, reference)
  return reference
}

/** Undefined when the Pod has no address of this type. */
export function podToEndpoint(
  pod: Pod,
  zone: string | undefined,
  service: Service,
  addressType: string,
): Endpoint | undefined {
  const addresses = addressesOf(pod, addressType)
  if (addresses.length === 0) return undefined
  const serving = isPodReady(pod)
  const terminating = pod.metadata.deletionTimestamp !== undefined
  const ready = Boolean(service.spec.publishNotReadyAddresses) || (serving && !terminating)
  const hostname = hostnameOf(pod, service)
  const endpoint: Writable<Endpoint> = { addresses, conditions: conditionsOf(ready, serving, terminating) }
  if (hostname) endpoint.hostname = hostname
  endpoint.targetRef = referenceTo(pod.metadata)
  if (pod.spec.nodeName) endpoint.nodeName = pod.spec.nodeName
  if (zone) endpoint.zone = zone
  return endpoint
}

const servingContainers = ({ spec }: Pod): readonly Container[] => [
  ...spec.containers,
  ...(spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always'),
]

/** Resolves a Service port's `targetPort`. Undefined if no container has a port of that name. */
export function targetPortOf(pod: Pod, { targetPort, port, protocol = 'TCP' }: ServicePort): number | undefined {
  if (typeof targetPort === 'number') return targetPort
  if (!targetPort) return port
  for (const { ports = [] } of servingContainers(pod))
    for (const containerPort of ports)
      if (containerPort.name === targetPort && (containerPort.protocol ?? 'TCP') === protocol)
        return containerPort.containerPort
  return undefined
}

const portCache = boundedWeakCache<Service['spec'], readonly EndpointPort[]>()

const hasNumericTarget = ({ targetPort }: ServicePort): boolean => typeof targetPort !== 'string'

/** If all target ports are numeric, the result is the same for every Pod and is cached. */
export function portsOf(service: Service, pod: Pod): readonly EndpointPort[] {
  const cached = portCache.get(service.spec)
  if (cached) return cached
  const ports = portsFor(service, pod)
  if ((service.spec.ports ?? []).every(hasNumericTarget)) portCache.set(service.spec, ports)
  return ports
}

function portsFor(service: Service, pod: Pod): readonly EndpointPort[] {
  const ports: EndpointPort[] = []
  for (const servicePort of service.spec.ports ?? []) {
    const port = targetPortOf(pod, servicePort)
    if (port === undefined) continue
    const { name = '', protocol = 'TCP', appProtocol } = servicePort
    ports.push({ name, protocol, port, ...(appProtocol !== undefined && { appProtocol }) })
  }
  return portsInOrder(ports)
}
