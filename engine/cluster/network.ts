/**
 * The network of the whole world, as a trace asks about it: each machine's interfaces and routes, the rules that its kube-proxy
 * would have written from what it has seen, who listens where, which links are cut. And what stands on it: names are
 * asked of CoreDNS, requests reach the program behind an address.
 *
 * Left out: the end of session affinity after a while. A port is open for TCP and UDP alike.
 */

import type { Pod, ServiceCIDR } from '../api/types.generated.ts'
import { SERVER_HOST, SERVER_PORT } from '../apiserver/address.ts'
import { collectionOf, getObject } from '../etcd/store.ts'
import type { Answer, Query } from '../images/dns/message.ts'
import { lookUp, parseResolvConf } from '../images/dns/resolver.ts'
import type { FetchFailure } from '../images/program.ts'
import { daemonAt } from '../node/daemons.ts'
import { dnsViewOf } from '../node/dns/dns-view-of.ts'
import { resolve, type Upstream } from '../node/dns/server.ts'
import { hostsFile, resolverFile } from '../node/kubelet/host-names.ts'
import { recordIn } from '../node/kubelet/resting-pod.ts'
import { type Echo, echo } from '../node/network/echo.ts'
import { flannelSees, leasesOf } from '../node/network/flannel.ts'
import { type MachineNetwork, WIRE } from '../node/network/machine-network.ts'
import type { Machines } from '../node/network/machines.ts'
import type { Place } from '../node/network/packet.ts'
import type { Protocol } from '../node/network/rule.ts'
import { machineTables } from '../node/network/tables.ts'
import { type Connection, connect } from '../node/network/trace.ts'
import { choiceOn, type Proxying } from '../node/proxy/choice.ts'
import { iptablesShown, proxyTables } from '../node/proxy/mode.ts'
import type { ProxyNode } from '../node/proxy/objects.ts'
import { proxyViewOf } from '../node/proxy/proxy-view.ts'
import { isServing } from '../node/served-request.ts'
import { HOST, type Machine } from '../node/slice.ts'
import type { KernelRules } from '../node/turn.ts'
import type { HttpRequest } from '../std/http.ts'
import { getSorted, hasSorted, type Sorted, visitSorted } from '../std/sorted.ts'
import { type Millis, seconds } from '../std/time.ts'
import { hostBehind } from './balancing.ts'
import { judging, policedOn } from './network-policies.ts'
import { atOf, cohortOf, linkName, machineOf, storeOf, type World } from './world.ts'

const NAMES = new WeakMap<object, ReadonlyMap<string, string>>()

/** Machines by their own address. */
function namesByAddress(machines: Sorted<Machine>): ReadonlyMap<string, string> {
  const known = NAMES.get(machines)
  if (known) return known
  const names = new Map<string, string>()
  visitSorted(machines, ({ identity }, name) => void names.set(identity.address, name))
  NAMES.set(machines, names)
  return names
}

/** A machine's network with the other machines' ranges, as far as its flanneld has heard of them. */
function networkOf(world: World, name: string): MachineNetwork | undefined {
  const machine = getSorted(world.machines, name)
  if (!machine || hasSorted(world.faults.down, name)) return undefined
  return flannelSees(machine.network, leasesOf(collectionOf(cohortOf(world, 'kube-proxies').seen, 'nodes').objects))
}

/** The Pod that uses its machine's own network and serves this port there. */
function serverOnHost(machine: Machine, port: number): string | undefined {
  let found: string | undefined
  visitSorted(machine.pods, ({ pod }, uid) => {
    if (pod.spec.hostNetwork && isServing(machine, uid, port)) found = uid
    return found === undefined
  })
  return found
}

export const isApiServer = (address: string, port: number): boolean => address === SERVER_HOST && port === SERVER_PORT

/** Which Pod's program one meets at a port of a place, or which of the machine's own. */
function serverAt(world: World, place: Place, address: string, port: number): string | undefined {
  const machine = place.of === 'outside' ? undefined : getSorted(world.machines, place.node)
  if (!machine || place.of === 'outside') return undefined
  if (place.of === 'machine') return serverOnHost(machine, port) ?? daemonAt(machine, address, port)
  return isServing(machine, place.uid, port) ? place.uid : undefined
}

/** A Pod has a network of its own, or shares its machine's. */
export function placeOfPod(world: World, { machine, pod }: { readonly machine: string; readonly pod: string }): Place {
  if (pod === HOST) return { of: 'machine', node: machine }
  const kept = getSorted(getSorted(world.machines, machine)!.pods, pod)
  return kept?.pod.spec.hostNetwork ? { of: 'machine', node: machine } : { of: 'pod', node: machine, uid: pod }
}

const RANGES = 'servicecidrs.networking.k8s.io'

const hasPolicies = (world: World): boolean =>
  (getSorted(storeOf(world).collections, 'networkpolicies.networking.k8s.io')?.objects.size ?? 0) > 0

/** Which kube-proxy works on a machine, how, and from what it has seen. Only one mode wants to know from where Services have their addresses. */
export function proxyingOn(world: World, name: string): Proxying {
  const machine = machineOf(world, name)
  const choice = choiceOn(machine)
  const node: ProxyNode = { name, address: machine.identity.address }
  const range = choice.mode === 'nftables' ? getObject(storeOf(world), RANGES, 'kubernetes') : undefined
  const serviceCidrs = (range as ServiceCIDR | undefined)?.spec?.cidrs
  const view = proxyViewOf(cohortOf(world, 'kube-proxies').seen)
  return { ...choice, view, node: serviceCidrs ? { ...node, serviceCidrs } : node }
}

/** What a trace may ask of this world. */
export function machinesOf(world: World): Machines {
  const network = (name: string) => networkOf(world, name)
  return {
    network,
    proxyTables: (name) => {
      const { mode, view, node } = proxyingOn(world, name)
      return proxyTables(mode, view, node)
    },
    nodeOf: (address) => namesByAddress(world.machines).get(address),
    isNeighbour: (address) => address === SERVER_HOST,
    listens: (place, _protocol, address, port) =>
      place.of === 'outside' ? isApiServer(address, port) : serverAt(world, place, address, port) !== undefined,
    isCut: (from, to) => hasSorted(world.faults.cut, linkName([from, to])),
    draw: atOf(world).draw,
    ...(world.cloud && { outsideRoute: (packet) => hostBehind(world, packet) }),
    ...(hasPolicies(world) && { judge: judging(world, network) }),
  }
}

/** What the kernel of a machine has been told by kube-proxy, the kubelet, Flannel and the agent for policies. */
export function rulesOf(world: World, name: string): KernelRules {
  const proxy = proxyingOn(world, name)
  const shown = iptablesShown(proxy.mode, proxy.view, proxy.node)
  const tables = machineTables(networkOf(world, name)!, shown)
  return { tables, proxy, policed: policedOn(world, name) }
}

type WithData = { readonly data?: Readonly<Record<string, string>> }

const DEFAULT_COREFILE = '.:53 {\n    kubernetes cluster.local in-addr.arpa ip6.arpa\n}\n'

/** Whoever is asked for those of the internet would have to ask further, and there is nobody. */
const PUBLIC_NAME = /\.(?:com|org|net|info|edu|gov|dev|app|cloud|[a-z]{2})\.?$/i

/** The resolver of the machines. It knows nothing of the cluster. */
const askElsewhere = ({ name }: Query): Answer =>
  PUBLIC_NAME.test(name) ? NO_ANSWER : { ...NO_ANSWER, rcode: 'NXDOMAIN', flags: ['qr', 'rd', 'ra'] }

const isElsewhere = (nameserver: string): boolean => nameserver === WIRE.gateway || nameserver === '/etc/resolv.conf'

/** What CoreDNS answers from what it has seen and how it is configured. */
function dnsAnswer(world: World, query: Query): Answer {
  const { seen } = cohortOf(world, 'coredns')
  const map = getObject(seen, 'configmaps', 'kube-system/coredns') as WithData | undefined
  const corefile = map?.data?.Corefile ?? DEFAULT_COREFILE
  const upstream: Upstream = (question, servers) => (servers.some(isElsewhere) ? askElsewhere(question) : NO_ANSWER)
  return resolve({ view: dnsViewOf(seen), corefile, upstream, draw: atOf(world).draw }, query)
}

/** A question to the name server at an address; undefined when nobody answers. */
export function askName(world: World, from: Place, nameserver: string, query: Query): Answer | undefined {
  if (isElsewhere(nameserver)) return askElsewhere(query)
  const attempt = `${query.name} ${query.type} ${world.happened}`
  const { answeredBy } = connect(machinesOf(world), from, nameserver, 53, 'udp', { attempt })
  return answeredBy ? dnsAnswer(world, query) : undefined
}

const IPV4 = /^\d+\.\d+\.\d+\.\d+$/

export const isAddress = (host: string): boolean => IPV4.test(host)

/** A name server that does not answer is asked twice, for five seconds each. */
const RESOLVING_GIVES_UP: Millis = seconds(10)

/** The kernel asks for a connection seven times, ever more slowly. */
const CONNECTING_GIVES_UP: Millis = seconds(131)

type Found = { readonly address: string } | FetchFailure

/** What /etc/hosts says comes before every name server. */
function addressInHosts(hosts: string, name: string): string | undefined {
  if (!hosts.includes(name)) return undefined
  const lines = hosts.split('\n').map((line) => line.split(/\s+/))
  return lines.find(([address = '', ...names]) => IPV4.test(address) && names.includes(name))?.[0]
}

/** Who logs in to a machine for the first time asks for names before anything is recorded of that. */
const NEWCOMER = { pod: { metadata: { name: '' }, spec: { hostNetwork: true } } as Pod, status: { podIP: '' } }

/** The address behind a name, as a program in a Pod finds it. */
export function findAddress(
  world: World,
  from: { readonly machine: string; readonly pod: string },
  host: string,
): Found {
  if (IPV4.test(host)) return { address: host }
  const machine = getSorted(world.machines, from.machine)!
  const record = recordIn(machine, from.pod) ?? (from.pod === HOST ? NEWCOMER : undefined)
  if (!record) return { error: 'no-such-host' }
  const { pod, status } = record
  const written = addressInHosts(hostsFile(pod, status.podIP ?? '', machine.name, machine.identity), host)
  if (written) return { address: written }
  const config = parseResolvConf(resolverFile(pod, machine.identity))
  const place = placeOfPod(world, from)
  let silent = false
  const ask = (query: Query): Answer => {
    const answer = askName(world, place, config.nameservers[0] ?? '', query)
    silent ||= answer === undefined
    return answer ?? NO_ANSWER
  }
  const { addresses } = lookUp(host, config, ask)
  const address = addresses.find((text) => IPV4.test(text))
  if (address) return { address }
  return { error: 'no-such-host', after: silent ? RESOLVING_GIVES_UP : 0 }
}

/** What comes back when a program in a Pod knocks at a name or an address, without a server that has to listen. */
export function echoFrom(
  world: World,
  from: { readonly machine: string; readonly pod: string },
  host: string,
  protocol: Protocol,
): Echo | FetchFailure {
  const found = findAddress(world, from, host)
  if ('error' in found) return found
  return echo(machinesOf(world), placeOfPod(world, from), found.address, protocol, { attempt: world.happened })
}

const NO_ANSWER: Answer = { rcode: 'SERVFAIL', flags: [], answer: [], authority: [], additional: [] }

const ERRORS: Readonly<Record<string, FetchFailure['error']>> = {
  rejected: 'refused',
  closed: 'refused',
  unreachable: 'unreachable',
}

/** What a program sees of a connection that did not come about. */
export const failureOf = ({ verdict, errorAfterMillis }: Connection, address: string): FetchFailure => ({
  error: ERRORS[verdict.outcome] ?? 'timeout',
  address,
  after: Math.min(errorAfterMillis, CONNECTING_GIVES_UP),
})

/** A server that a connection has reached: from where it seems to come, and to where. */
export interface Reached {
  readonly machine: string
  readonly pod: string
  readonly port: number
  readonly remote: string
  readonly local: string
}

/** A request as the server sees it. */
export const arrivedAt = ({ remote, local }: Reached, request: HttpRequest): HttpRequest => ({
  ...request,
  remote,
  local,
  ...(request.isSecure && { dialled: request.local }),
})

interface Named {
  /** What the name that was asked for stood for. */
  readonly address: string
}

export type Destination = (Reached | { readonly isApiServer: true }) & Named

export function reachedServer(world: World, { reached, verdict }: Connection): Reached | undefined {
  if (verdict.outcome !== 'answered' || !reached || reached.place.of === 'outside') return undefined
  const { source, sourcePort, destination, destinationPort: port } = reached.packet
  const pod = serverAt(world, reached.place, destination, port)
  if (pod === undefined) return undefined
  const [remote, local] = [`${source}:${sourcePort}`, `${destination}:${port}`]
  return { machine: reached.place.node, pod, port, remote, local }
}

/** Where a request from a Pod ends up: at a server, or in a failure that the program sees. */
export function destinationOf(
  world: World,
  from: { readonly machine: string; readonly pod: string },
  host: string,
  port: number,
  { protocol, attempt }: { readonly protocol: 'tcp' | 'udp'; readonly attempt: string },
): Destination | FetchFailure {
  const found = findAddress(world, from, host)
  if ('error' in found) return found
  const made = connect(machinesOf(world), placeOfPod(world, from), found.address, port, protocol, { attempt })
  const isOutside = made.verdict.outcome === 'answered' && made.reached?.place.of === 'outside'
  const reached = isOutside ? ({ isApiServer: true } as const) : reachedServer(world, made)
  return reached ? { ...reached, ...found } : failureOf(made, found.address)
}
