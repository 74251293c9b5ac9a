/** Follows the connections of a client along the routes of the cluster's network, and explains those that fail. */

import { controllerOf } from '../../api/object.ts'
import { isTcp } from '../../api/port-protocol.ts'
import type { Pod, Service, ServicePort } from '../../api/types.generated.ts'
import { isAddress, machinesOf, placeOfPod, type Reached } from '../../cluster/network.ts'
import { type ConnectionShare, connectionsOf } from '../../cluster/traffic/routes/connections.ts'
import { DNS_PORT } from '../../cluster/traffic/routes/dns-answers.ts'
import { sharedRoutesToAddress } from '../../cluster/traffic/routes/equivalent-clients.ts'
import { ASSUMED_ADDRESS, serviceNamed } from '../../cluster/traffic/routes/host-names.ts'
import { scopeOf } from '../../cluster/traffic/routes/queries.ts'
import type { World } from '../../cluster/world.ts'
import { uidOnMachine } from '../../kinds/core/pod/pod-state.ts'
import type { NetworkLocation, Packet } from '../../node/network/packet.ts'
import { distinctBy } from '../../std/lists.ts'
import type { Chain, Inquiry, Link } from '../model/chain.ts'
import { explainedBy, followObject, withDistinctRoots } from '../model/chain.ts'
import { getShows, kubectlShows } from '../model/evidence.ts'
import { referenceTo } from '../model/subject.ts'
import { nodeReference } from '../nodes/machine.ts'
import { only, orElse, unknownIn, yamlShows } from './chains.ts'
import { serviceReference, slicesOf } from './endpoints.ts'
import { whyPacketsAreLost } from './lost-packets.ts'
import { dnsPolicyLink, missingServiceLink, resolverOf, servicesIn, whyNameIsUnknown } from './names.ts'
import { podReference, podWithAddress } from './pods.ts'
import { whyDenied } from './policies/in-cluster.ts'
import { broadSelectorLink, servicePortLink, whyDialledPortIsClosed, whyTargetPortIsClosed } from './ports.ts'
import { readyPodsOf, whyServicePortFails } from './services.ts'

/** The port of a Service through which a connection goes. */
export interface Via {
  readonly service: Service
  readonly port: ServicePort
}

export interface Attempt {
  readonly from: NetworkLocation
  /** The client, if it is a Pod. */
  readonly pod?: Pod
  readonly host: string
  readonly port: number
  readonly via: Via | undefined
}

export interface Connections {
  /** The servers that accept a share of the connections. */
  readonly reached: readonly Reached[]
  readonly via: Via | undefined
  readonly chains: readonly Chain[]
}

const addressesOf = ({ spec, status }: Service): readonly (string | undefined)[] => [
  spec.clusterIP,
  ...(spec.externalIPs ?? []),
  ...(status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip),
]

/** The Service that translates the connections to this name or address. */
export function serviceAt(world: World, namespace: string, host: string): Service | undefined {
  const service = isAddress(host)
    ? servicesIn(world).find((one) => addressesOf(one).includes(host))
    : serviceNamed(world, namespace, host)?.service
  return service?.spec.clusterIP && service.spec.clusterIP !== 'None' ? service : undefined
}

export function viaOf(world: World, namespace: string, host: string, port: number): Via | undefined {
  const atNode = machinesOf(world).nodeOf(host) !== undefined
  const services = atNode ? servicesIn(world) : [serviceAt(world, namespace, host) ?? []].flat()
  const all = services.flatMap((service) => (service.spec.ports ?? []).map((one) => ({ service, port: one })))
  return all.find((one) => isTcp(one.port) && (atNode ? one.port.nodePort : one.port.port) === port)
}

function localPolicyLink(world: World, { from, host }: Attempt, { service }: Via): Link | undefined {
  const isInternal = from.kind !== 'outside' && machinesOf(world).nodeOf(host) === undefined
  const policy = isInternal ? 'internalTrafficPolicy' : 'externalTrafficPolicy'
  const node = isInternal ? from.node : machinesOf(world).nodeOf(host)
  const pods = readyPodsOf(world, service)
  if (service.spec[policy] !== 'Local' || !node || pods.some(({ spec }) => spec.nodeName === node)) return undefined
  const object = serviceReference(service)
  return {
    cause: { type: 'service-local-traffic-policy', service: object.name, policy, node },
    object,
    field: ['spec', policy],
    evidence: [
      yamlShows(object, `${policy}: Local`),
      ...pods.slice(0, 1).map((pod) => getShows(podReference(pod), ['-o', 'wide'], pod.spec.nodeName!)),
    ],
  }
}

function closedNodePortLink(world: World, node: string, port: number): Link {
  const all = servicesIn(world).flatMap((service) => (service.spec.ports ?? []).map((one) => ({ service, ...one })))
  const meant = all.find((one) => one.nodePort && (one.port === port || one.targetPort === port))
  if (!meant)
    return {
      cause: { type: 'node-port-closed', node, port },
      object: nodeReference(node),
      evidence: [kubectlShows(['get', 'services', '-A'], 'PORT(S)')],
    }
  const object = serviceReference(meant.service)
  return {
    cause: { type: 'node-port-closed', node, port, nodePort: meant.nodePort!, service: object.name },
    object,
    evidence: [getShows(object, [], `${meant.port}:${meant.nodePort}`)],
  }
}

const SSH_PORT = 22

const unusedAddressLink = (address: string): Link => ({
  cause: { type: 'address-unused', address },
  evidence: [kubectlShows(['get', 'pods,services', '-A', '-o', 'wide'], 'IP')],
})

/** Undefined unless the address is in an EndpointSlice that a person wrote, which no controller keeps up to date. */
function staleEndpointLink(world: World, service: Service, address: string): Link | undefined {
  const slice = slicesOf(world, service).find(
    (one) => !controllerOf(one) && one.endpoints?.some(({ addresses }) => addresses.includes(address)),
  )
  if (!slice) return undefined
  const object = referenceTo('endpointslices.discovery.k8s.io', slice)
  return {
    cause: { type: 'service-endpoint-unused', service: service.metadata.name, slice: object.name, address },
    object,
    field: ['endpoints'],
    evidence: [getShows(object, [], address)],
  }
}

function whyRefused(inquiry: Inquiry, attempt: Attempt, packet: Packet, target: Pod | undefined): readonly Chain[] {
  const { via, pod, host } = attempt
  const namespace = pod?.metadata.namespace ?? 'default'
  if (target && via) return whyTargetPortIsClosed(inquiry, via.service, via.port, target)
  if (target) return whyDialledPortIsClosed(inquiry, { namespace, host, port: packet.destinationPort }, target)
  if (via) return whyServicePortFails(inquiry, via.service, via.port)
  const node = machinesOf(inquiry.world).nodeOf(packet.destination)
  return node ? only(closedNodePortLink(inquiry.world, node, packet.destinationPort)) : []
}

function whyShareFails(inquiry: Inquiry, attempt: Attempt, { failure, sent }: ConnectionShare): readonly Chain[] {
  const { world } = inquiry
  const { from, pod, via, host, port } = attempt
  const ofService = (): readonly Chain[] => {
    const local = via && readyPodsOf(world, via.service).length > 0 && localPolicyLink(world, attempt, via)
    if (local) return only(local)
    return via ? whyServicePortFails(inquiry, via.service, via.port) : []
  }
  if (!sent) return orElse(ofService(), unknownIn)
  const { packet, outcome } = sent
  const target = podWithAddress(world, packet.destination)
  const targetNode = target?.spec.nodeName ?? machinesOf(world).nodeOf(packet.destination)
  // The SSH server of a node is no part of the simulated network.
  if (outcome === 'closed' && targetNode && !target && !via && port === SSH_PORT) return []
  const explain = (): readonly Chain[] => {
    if (failure?.reason === 'denied') {
      // A policy is right to deny a connection to a Pod that the Service selects by mistake.
      const broad = via && target && isTcp(via.port) && broadSelectorLink(world, via.service, via.port, target)
      const ports = { dialedPort: via?.port.port ?? port, nodePort: via?.port.nodePort }
      return broad ? only(broad) : whyDenied(world, { packet, source: pod, target, ...ports })
    }
    if (failure?.reason === 'no-endpoints') return ofService()
    if (outcome === 'closed' && targetNode) return whyRefused(inquiry, attempt, packet, target)
    if (targetNode || serviceAt(world, '', packet.destination)) return []
    const stale = via && staleEndpointLink(world, via.service, packet.destination)
    if (stale) return only(stale)
    return !via && isAddress(host) ? only(unusedAddressLink(host)) : []
  }
  return orElse(explain(), () => whyPacketsAreLost(inquiry, from, packet, targetNode))
}

/** A few of the failed connections show each cause. */
const MAX_EXPLAINED = 6

export function explainShares(inquiry: Inquiry, attempt: Attempt, shares: readonly ConnectionShare[]): Connections {
  const { host, port, via, pod } = attempt
  const service = via ? undefined : serviceAt(inquiry.world, pod?.metadata.namespace ?? 'default', host)
  const wrongPort = service && servicePortLink(service, port)
  if (wrongPort) return { reached: [], via, chains: only(wrongPort) }
  const failed = distinctBy(
    shares.filter(({ failure }) => failure),
    ({ failure, sent }) => `${failure!.reason} ${sent?.packet.destination}`,
  )
  const chains = failed.slice(0, MAX_EXPLAINED).flatMap((share) => whyShareFails(inquiry, attempt, share))
  const reached = distinctBy(
    shares.flatMap((share) => share.reached ?? []),
    (server) => server.pod,
  )
  return { reached, via, chains: withDistinctRoots(chains) }
}

function whyDnsIsSilent(inquiry: Inquiry, pod: Pod, from: NetworkLocation): readonly Chain[] {
  const { world } = inquiry
  const [nameserver = ''] = resolverOf(world, pod).nameservers
  const symptom: Link = {
    cause: { type: 'dns-server-unreachable', pod: pod.metadata.name, nameserver },
    object: podReference(pod),
    evidence: [],
  }
  const ownSetting = dnsPolicyLink(world, pod)
  if (ownSetting) return [[symptom, ownSetting]]
  const service = serviceAt(world, '', nameserver)
  if (!service) {
    const hasDnsService = serviceAt(world, 'kube-system', 'kube-dns') !== undefined
    return explainedBy(
      symptom,
      hasDnsService ? unknownIn() : only(missingServiceLink(world, { namespace: 'kube-system' }, 'kube-dns')),
    )
  }
  const port = service.spec.ports?.find((one) => one.port === DNS_PORT && one.protocol === 'UDP')
  const attempt = { from, pod, host: nameserver, port: DNS_PORT, via: port && { service, port } }
  const shares = sharedRoutesToAddress(scopeOf(world), { from, address: nameserver, port: DNS_PORT, protocol: 'udp' })
  const { chains } = explainShares(inquiry, attempt, shares)
  const ofServers = () => readyPodsOf(world, service).flatMap((server) => followObject(inquiry, podReference(server)))
  return explainedBy(
    symptom,
    orElse(orElse(chains, ofServers), () => unknownIn(serviceReference(service))),
  )
}

/** A program's own calls to other hosts are assumed to succeed. A user's request does not, because the simulation ends at the cluster. */
export const outsideHostChains = ({ asked }: Inquiry, host: string): readonly Chain[] =>
  asked.type === 'request' || asked.type === 'command'
    ? only({ cause: { type: 'host-outside-cluster', host }, evidence: [] })
    : []

/** The Pod is in the network. `through` is the Service whose endpoint a proxy dials directly. */
export function connectFromPod(inquiry: Inquiry, pod: Pod, host: string, port: number, through?: Via): Connections {
  const { world } = inquiry
  const client = { type: 'pod', machine: pod.spec.nodeName!, pod: uidOnMachine(pod) } as const
  const from = placeOfPod(world, client)
  const shares = connectionsOf(world, client, host, port)
  const via = through ?? viaOf(world, pod.metadata.namespace!, host, port)
  const unsent = shares.filter(({ failure, sent }) => failure && !sent)
  if (unsent.length === 0 || isAddress(host)) {
    const connections = explainShares(inquiry, { from, pod, host, port, via }, shares)
    const leaves = shares.every(({ isExternal, sent }) => isExternal && sent?.packet.destination === ASSUMED_ADDRESS)
    return leaves && inquiry.asked.type === 'command'
      ? { ...connections, chains: outsideHostChains(inquiry, host) }
      : connections
  }
  const symptom: Link = {
    cause: { type: 'name-not-resolved', host, pod: pod.metadata.name },
    object: podReference(pod),
    evidence: [],
  }
  const isSilent = unsent.some(({ failure }) => failure!.reason === 'dns-unavailable')
  const chains = isSilent ? whyDnsIsSilent(inquiry, pod, from) : whyNameIsUnknown(inquiry, pod, host, port)
  return { reached: [], via, chains: explainedBy(symptom, chains) }
}
