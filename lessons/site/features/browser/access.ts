/**
 * Decides how the Browser tab reaches an address. It goes as a browser on the workstation would, if that can work. For a
 * name that only the cluster knows it takes another way, which the pane then describes.
 */
import type { Pod, Service } from '#engine/api/types.generated.ts'
import { isPublicHost } from '#engine/cluster/internet.ts'
import { isAddress } from '#engine/cluster/network.ts'
import { localListenerOn } from '#engine/cluster/terminal/port-forward.ts'
import { currentView, publishedEntryOf } from '#engine/cluster/traffic/graph/entries.ts'
import { hostAddresses, serviceNamed } from '#engine/cluster/traffic/routes/host-names.ts'
import { resolveOnWorkstation } from '#engine/cluster/workstation-names.ts'
import type { World } from '#engine/cluster/world.ts'
import type { RequestSubject } from '#engine/diagnosis/model/subject.ts'
import { isLoopback } from '#engine/std/host.ts'
import { fileIn } from '../../session/worker/home.ts'
import { isSecure, portOf, urlText, webUrlOf } from './address.ts'
import { entryNode, proxySocketOf, type Socket } from './exposure.ts'

export type Access =
  /** As from a real workstation. */
  | ({ readonly type: 'direct' | 'port-forward' } & Socket)
  /** The host of an Ingress or an HTTPRoute, which has no DNS record, is taken to lead to its proxy. */
  | ({ readonly type: 'assumed-name' } & Socket)
  /** A node sends the request. `command` opens a way from the workstation. */
  | ({ readonly type: 'from-node'; readonly node: string; readonly command: string } & Socket)
  | { readonly type: 'unknown-host' }
  | { readonly type: 'internet' }

const UNKNOWN_HOST: Access = { type: 'unknown-host' }

/** Only root may listen on a lower port. */
const FIRST_UNPRIVILEGED_PORT = 1024

function portForwardCommand(kind: 'service' | 'pod', { metadata }: Service | Pod, port: number): string {
  const local = port < FIRST_UNPRIVILEGED_PORT ? 8000 + port : port
  const namespace = metadata.namespace === 'default' ? '' : ` -n ${metadata.namespace}`
  return `kubectl port-forward${namespace} ${kind}/${metadata.name} ${local}:${port}`
}

function fromNode(world: World, address: string | undefined, port: number, command: string): Access {
  const node = entryNode(world)
  return node && address ? { type: 'from-node', node, address, port, command } : UNKNOWN_HOST
}

/** `attempt` chooses among the addresses of a headless Service. */
function toServiceName(world: World, host: string, port: number, attempt: number): Access | undefined {
  const service = serviceNamed(world, 'default', host)?.service
  if (!service) return undefined
  const addresses = hostAddresses(world, 'default', host)
  return fromNode(world, addresses[attempt % addresses.length], port, portForwardCommand('service', service, port))
}

function toAddress(world: World, address: string, port: number): Access {
  const view = currentView(world)
  const service = view.list<Service>('services').find(({ spec }) => spec.clusterIP === address)
  if (service) return fromNode(world, address, port, portForwardCommand('service', service, port))
  const pod = view.list<Pod>('pods').find(({ spec, status }) => status?.podIP === address && !spec.hostNetwork)
  return pod ? fromNode(world, address, port, portForwardCommand('pod', pod, port)) : { type: 'direct', address, port }
}

function toPublishedHost(world: World, host: string, port: number): Access | undefined {
  const entry = publishedEntryOf(world, host)
  if (!entry) return undefined
  const socket = entry.type === 'controller' ? proxySocketOf(world, entry.workload, port) : undefined
  if (!socket) return UNKNOWN_HOST
  if ('address' in socket) return { type: 'assumed-name', ...socket }
  return toAddress(world, socket.service.spec.clusterIP ?? '', port)
}

export function accessTo(world: World, url: URL, attempt = 0): Access {
  const { hostname } = url
  const port = portOf(url)
  // Browsers resolve every name under .localhost themselves.
  const host = hostname === '0.0.0.0' || hostname.endsWith('.localhost') ? 'localhost' : hostname
  const address = resolveOnWorkstation(world, host, fileIn(world, '/etc/hosts'))
  if (address === 'localhost' || (isAddress(address) && isLoopback(address)))
    return { type: localListenerOn(world, port).forward ? 'port-forward' : 'direct', address, port }
  if (isAddress(address)) return toAddress(world, address, port)
  const inCluster = toPublishedHost(world, host, port) ?? toServiceName(world, host, port, attempt)
  if (inCluster) return inCluster
  const isInNamespace = currentView(world).get('namespaces', host.split('.').at(-1)!) !== undefined
  return isPublicHost(host) && !isInNamespace ? { type: 'internet' } : UNKNOWN_HOST
}

/** The pane's request, as the diagnosis takes it. */
export function requestSubjectOf(world: World, text: string): RequestSubject {
  const url = webUrlOf(text)
  const access = url && accessTo(world, url)
  if (!url || !access || !('address' in access) || access.type === 'assumed-name') return { type: 'request', url: text }
  return {
    type: 'request',
    url: urlText(isSecure(url), access.address, access.port, url.pathname + url.search),
    hostHeader: url.host,
    ...(access.type === 'from-node' && { from: { resource: 'nodes', kind: 'Node', name: access.node } }),
  }
}
