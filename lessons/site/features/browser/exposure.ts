/** Where a Service, an Ingress controller or a Gateway can be reached. */
import { isTcp } from '#engine/api/port-protocol.ts'
import { matchesLabels, selectorOfLabels } from '#engine/api/selector.ts'
import type { Pod, Service, ServicePort } from '#engine/api/types.generated.ts'
import { currentView, type ProxyWorkload } from '#engine/cluster/traffic/graph/entries.ts'
import { entryLocation } from '#engine/cluster/traffic/observer/entry.ts'
import { machineOf, type World } from '#engine/cluster/world.ts'

export interface Socket {
  readonly address: string
  readonly port: number
}

export interface ServiceSocket {
  readonly service: Service
  readonly port: number
}

/** A working node. Undefined if every node is off or cut off. */
export function entryNode(world: World): string | undefined {
  const entry = entryLocation(world)
  return entry?.kind === 'machine' ? entry.node : undefined
}

const nodeAddress = (world: World, node = entryNode(world)): string | undefined =>
  node && machineOf(world, node).identity.address

export const tcpPortsOf = ({ spec }: Service): readonly ServicePort[] => (spec.ports ?? []).filter(isTcp)

/** The load balancer, or else a node port. Undefined if the port is reachable only inside the cluster. */
export function outsideSocketOf(world: World, service: Service, { port, nodePort }: ServicePort): Socket | undefined {
  const balancer = service.status?.loadBalancer?.ingress?.[0]?.ip
  if (balancer) return { address: balancer, port }
  const address = nodeAddress(world)
  return address && nodePort ? { address, port: nodePort } : undefined
}

/** The node on which a Pod of the proxy has opened the port. */
function hostSocketOf(world: World, { metadata, spec }: ProxyWorkload, port: number): Socket | undefined {
  const selector = selectorOfLabels(spec.template.metadata?.labels ?? {})
  const opensPort = (pod: Pod): boolean =>
    pod.spec.hostNetwork || pod.spec.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort === port))
  const address = currentView(world)
    .list<Pod>('pods', metadata.namespace)
    .find((pod) => matchesLabels(selector, pod.metadata.labels) && opensPort(pod) && pod.status?.hostIP)?.status?.hostIP
  return address ? { address, port } : undefined
}

/** The way to a port of a proxy: from outside if there is one, or else its Service. `port` may also be a node port. */
export function proxySocketOf(world: World, proxy: ProxyWorkload, port: number): Socket | ServiceSocket | undefined {
  const labels = proxy.spec.template.metadata?.labels
  const inFront = currentView(world)
    .list<Service>('services', proxy.metadata.namespace)
    .filter(({ spec: { selector } }) => selector && matchesLabels(selectorOfLabels(selector), labels))
    .flatMap((service) => tcpPortsOf(service).map((servicePort) => ({ service, servicePort })))
  const withPort = inFront.filter(({ servicePort }) => servicePort.port === port)
  const [outside] = withPort.flatMap(({ service, servicePort }) => outsideSocketOf(world, service, servicePort) ?? [])
  const found = outside ?? hostSocketOf(world, proxy, port) ?? (withPort[0] && { service: withPort[0].service, port })
  const address = nodeAddress(world)
  return found ?? (address ? { address, port } : undefined)
}
