/** Traces one TCP connection through the simulated network, and lists the sources and targets that the user can choose. */

import { isTcp } from '#engine/api/port-protocol.ts'
import type { Node, Pod, Service } from '#engine/api/types.generated.ts'
import { isAddress, machinesOf, placeOfPod, resolveHost, serverAt } from '#engine/cluster/network.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { uidOnMachine } from '#engine/kinds/core/pod/pod-state.ts'
import { NODE_NETWORK } from '#engine/node/network/machine-network.ts'
import { OUTSIDE, type Outcome } from '#engine/node/network/packet.ts'
import type { NetworkTopology } from '#engine/node/network/topology.ts'
import { type Trace, type TraceQuery, trace } from '#engine/node/network/trace.ts'
import { getSorted } from '#engine/std/sorted.ts'
import { PING_HEADERS } from '../option-values.ts'
import type { PictureData, PictureInFigure, PictureOptions, Subject } from '../picture.ts'
import { activePods, findPod, isSystem, keyOf, labelOf, workloadOf } from '../pod-choice.ts'
import { FOCUSES, hostOf, momentsOf, receiversOf } from './journey.ts'
import { type NetworkMap, networkMapOf, type Peers } from './network-map.ts'
import { headerOf, type Step, stepsOf } from './steps.ts'

export interface PacketPath {
  readonly from: string
  readonly to: string
  /** The value `outside` stands for a client outside the cluster. */
  readonly sources: readonly Subject[]
  readonly targets: readonly Subject[]
  /** The requested source and target that do not exist yet, and were replaced by others. */
  readonly missing: readonly string[]
  readonly outcome: Outcome | 'unresolved'
  /** The engine's one-sentence explanation. */
  readonly explanation: string
  readonly request: readonly Step[]
  readonly reply: readonly Step[]
  /** Whether the request got to a receiver. */
  readonly hasArrived: boolean
  readonly isReplyStopped: boolean
  /** What a figure draws. It needs the option `focus`. */
  readonly map?: NetworkMap | undefined
}

const EXTERNAL = 'outside'
const MAX_CHOICES = 60
const MAX_CONNECTIONS = 50

const portOf = ({ spec }: Pod): number => spec.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort ?? 80

function serviceTargets(services: readonly Service[], source: Pod): readonly Subject[] {
  return services.flatMap(({ metadata: { name, namespace }, spec }) => {
    const host = namespace === source.metadata.namespace ? name : `${name}.${namespace}`
    return (spec?.ports ?? [])
      .filter(isTcp)
      .map(({ port }) => ({ value: `${host}:${port}`, label: `Service ${host}:${port}` }))
  })
}

function externalTargets(services: readonly Service[], nodes: readonly Node[]): readonly Subject[] {
  return services.flatMap(({ metadata: { name }, spec, status }) =>
    (spec?.ports ?? []).filter(isTcp).flatMap(({ port, nodePort }) => [
      ...(status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) =>
        ip ? { value: `${ip}:${port}`, label: `LoadBalancer ${ip}:${port} (${name})` } : [],
      ),
      ...(nodePort ? nodes : []).map(({ metadata }) => ({
        value: `${metadata.name}:${nodePort}`,
        label: `NodePort ${metadata.name}:${nodePort} (${name})`,
      })),
    ]),
  )
}

/** Pods on other nodes come first, because their path shows more. */
function podTargets(pods: readonly Pod[], source: Pod): readonly Subject[] {
  const isLocal = (pod: Pod): number => Number(pod.spec.nodeName === source.spec.nodeName)
  return pods
    .filter((pod) => pod !== source)
    .sort((a, b) => isLocal(a) - isLocal(b))
    .map((pod) => ({ value: `${labelOf(pod)}:${portOf(pod)}`, label: `Pod ${labelOf(pod)}:${portOf(pod)}` }))
}

function peersOf(world: World, { system }: PictureOptions): Peers {
  const store = storeOf(world)
  const isAttached = ({ spec, status }: Pod) => status?.podIP && getSorted(world.machines, spec.nodeName ?? '')
  const services = listObjects(store, 'services') as readonly Service[]
  return {
    pods: activePods(world, system).filter(isAttached),
    services: services.filter((one) => system || !(isSystem(one) || keyOf(one) === 'default/kubernetes')),
    nodes: listObjects(store, 'nodes') as readonly Node[],
  }
}

const senderOf = (pod: Pod) => ({ machine: pod.spec.nodeName!, pod: uidOnMachine(pod) })

/** A host is an IP address, a Service's DNS name, or the name of a node or a Pod. */
function addressOf(world: World, { pods, services, nodes }: Peers, source: Pod | undefined, host: string) {
  if (isAddress(host)) return host
  const node = nodes.find(({ metadata }) => metadata.name === host)
  if (node) return node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address
  const isService = host.includes('.') || services.some(({ metadata }) => metadata.name === host)
  const others = pods.filter((pod) => pod !== source)
  if (!isService) return findPod(others, host)?.status?.podIP
  const found = source && resolveHost(world, senderOf(source), host)
  return found && 'address' in found && !('error' in found) ? found.address : undefined
}

/** Whether anything in the cluster has this name. An address or a qualified name is always tried. */
const isKnown = ({ pods, services, nodes }: Peers, host: string): boolean =>
  host.includes('.') || [...services, ...nodes].some(({ metadata }) => metadata.name === host) || !!findPod(pods, host)

/** Prefers a Pod that looks like a client: one without a controller, or one that declares no port. */
const defaultSource = (pods: readonly Pod[]): Pod | undefined =>
  findPod(pods, 'client') ??
  pods.find((pod) => workloadOf(pod) === pod.metadata.name && !pod.spec.containers.some(({ ports }) => ports)) ??
  pods[0]

function pathOf({ hops, replyStart, reached, verdict }: Trace, sent: Step['header']) {
  const arrived = reached && headerOf(reached.packet)
  const answer = arrived && { ...arrived, source: arrived.destination, destination: arrived.source }
  return {
    outcome: verdict.outcome,
    explanation: verdict.explanation,
    request: stepsOf(hops.slice(0, replyStart), sent, arrived),
    reply: answer ? stepsOf(hops.slice(replyStart), answer) : [],
    hasArrived: arrived !== undefined,
    isReplyStopped: !['answered', 'closed'].includes(verdict.outcome),
  }
}

const podStep = ({ metadata, spec }: Pod, header: Step['header']): Step => ({
  node: spec.nodeName!,
  kind: 'pod',
  title: metadata.name,
  lines: [],
  header,
  tunnel: undefined,
  changes: [],
  before: header,
})

/** A packet that cannot leave its Pod has no hops, and a hostNetwork Pod has no interface of its own at which one could arrive. */
function withPodsAtEnds(
  world: World,
  steps: readonly Step[],
  { reached }: Trace,
  pods: readonly Pod[],
  first: Step | undefined,
): readonly Step[] {
  const last = steps.at(-1)
  if (!last) return first ? [first] : []
  if (reached?.location.kind !== 'machine') return steps
  const uid = serverAt(world, reached.location, reached.packet.destination, reached.packet.destinationPort)
  const server = pods.find((pod) => uidOnMachine(pod) === uid)
  return server ? [...steps, podStep(server, last.header)] : steps
}

/** Traces connections one after another. Each sees the session affinity that the earlier ones have recorded. */
function traceInTurn(machines: NetworkTopology, query: TraceQuery, count: number): readonly Trace[] {
  const traces: Trace[] = []
  const hasAffinity: NetworkTopology['hasAffinity'] = (node, chain, source, seconds) =>
    machines.hasAffinity?.(node, chain, source, seconds) ||
    traces
      .flatMap(({ affinityUpdates }) => affinityUpdates)
      .some((update) => update.node === node && update.endpointChain === chain && update.source === source)
  for (let index = 0; index < count; index++) {
    const attempt = index === 0 ? (query.attempt ?? 0) : `${query.attempt}.${index}`
    traces.push(trace({ ...machines, hasAffinity }, { ...query, attempt }))
  }
  return traces
}

/** A TCP connection, or with the option `bytes` a ping of that size that must not be fragmented. */
function protocolOf(port: string, bytes: number | undefined): Pick<TraceQuery, 'protocol' | 'port' | 'payload'> {
  if (bytes === undefined) return { protocol: 'tcp', port: Number(port) }
  return { protocol: 'icmp', payload: { request: { bytes: bytes - PING_HEADERS }, dontFragment: true } }
}

function follow(world: World, peers: Peers, source: Pod | undefined, endpoint: string, options: PictureOptions) {
  const [address = '', port = ''] = endpoint.split(':')
  const bytes = Number(options.bytes) >= PING_HEADERS ? Number(options.bytes) : undefined
  const focus = FOCUSES.find((name) => name === options.focus)
  const connections = focus ? Math.max(1, Math.min(MAX_CONNECTIONS, Math.floor(Number(options.requests)) || 1)) : 1
  const query: TraceQuery = {
    ...protocolOf(port, bytes),
    from: source ? placeOfPod(world, senderOf(source)) : OUTSIDE,
    fromAddress: NODE_NETWORK.gateway,
    address,
    attempt: options.attempt ?? options.connection ?? 0,
  }
  const sent = {
    protocol: query.protocol.toUpperCase(),
    source: source?.status?.podIP ?? NODE_NETWORK.gateway,
    destination: bytes === undefined ? endpoint : address,
  }
  const paths = traceInTurn(machinesOf(world), query, connections).map((traced) => {
    const path = pathOf(traced, sent)
    return {
      ...path,
      request: withPodsAtEnds(world, path.request, traced, peers.pods, source && podStep(source, sent)),
    }
  })
  const first = paths[0]!
  if (!focus) return first
  const hostPods = peers.pods.flatMap(({ metadata, spec }) => (spec.hostNetwork ? metadata.name : []))
  const moments = paths.flatMap(({ request, reply, hasArrived, isReplyStopped }) => [
    ...momentsOf({ steps: request, isReply: false, isStopped: !hasArrived, hostPods }, focus),
    ...(options.direction === 'both'
      ? momentsOf({ steps: reply, isReply: true, isStopped: isReplyStopped, hostPods }, focus)
      : []),
  ])
  const route = first.request.find(({ kind }) => kind === 'route')?.lines[0]
  return {
    ...first,
    map: networkMapOf(world, peers, { focus, moments, connections, route, source, address, port: Number(port), bytes }),
  }
}

const UNRESOLVED = { outcome: 'unresolved', request: [], reply: [], hasArrived: false, isReplyStopped: true } as const

export const pictureData: PictureData<PacketPath> = (world, _history, options) => {
  const peers = peersOf(world, options)
  const { pods, services, nodes } = peers
  const external = externalTargets(services, nodes)
  const isExternal = options.from === EXTERNAL && (external.length > 0 || Boolean(options.to))
  const source = isExternal ? undefined : (findPod(pods, options.from, options.namespace) ?? defaultSource(pods))
  if (!source && !isExternal) return { data: undefined }
  const offered = source ? [...serviceTargets(services, source), ...podTargets(pods, source), ...external] : external
  const requestedAddress = options.to && (/:\d+$/.test(options.to) ? options.to : `${options.to}:${options.port ?? 80}`)
  const isRequestedPeer = requestedAddress && isKnown(peers, requestedAddress.split(':')[0]!)
  const to = isRequestedPeer ? requestedAddress : offered[0]?.value
  if (!to) return { data: undefined }
  const targets = offered.slice(0, MAX_CHOICES)
  const sources = pods.filter((pod, index) => index < MAX_CHOICES || pod === source)
  const choices = {
    from: source ? keyOf(source) : EXTERNAL,
    to,
    missing: [
      ...(options.from && source && !findPod(pods, options.from, options.namespace) ? [options.from] : []),
      ...(requestedAddress && !isRequestedPeer ? [requestedAddress] : []),
    ],
    sources: [
      ...sources.map((pod) => ({ value: keyOf(pod), label: labelOf(pod) })),
      ...(isExternal || external.length > 0 ? [{ value: EXTERNAL, label: EXTERNAL }] : []),
    ],
    targets: targets.some(({ value }) => value === to) ? targets : [{ value: to, label: to }, ...targets],
  }
  const [host = '', port = ''] = to.split(':')
  const address = addressOf(world, peers, source, host)
  if (!address) return { data: { ...choices, ...UNRESOLVED, explanation: host } }
  return { data: { ...choices, ...follow(world, peers, source, `${address}:${port}`, options) } }
}

export const inFigure: PictureInFigure<PacketPath> = {
  stages: ({ map }) => map?.moments.length ?? 1,
  measures: ({ map, outcome }, stage) => {
    const moments = map?.moments ?? []
    const moment = moments[stage]
    return {
      at: moment?.place.kind,
      name: moment?.place.name,
      reply: Number(moment?.isReply ?? false),
      changes: moments
        .slice(0, stage + 1)
        .flatMap(({ changes }) => changes)
        .join(' '),
      tunnel: moment?.tunnel?.name ?? 'none',
      source: moment && hostOf(moment.header.source),
      destination: moment && hostOf(moment.header.destination),
      receivers: new Set(receiversOf(moments, stage)).size,
      outcome: stage >= moments.length - 1 ? outcome : undefined,
    }
  },
}
