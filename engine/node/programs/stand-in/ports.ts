/**
 * Chooses the ports on which a stand-in listens. Unless the user's rule for the image lists the ports, they are
 * inferred from the Pod's spec, its Services and the image.
 */

import type { Container, Pod, Service } from '../../../api/types.generated.ts'
import type { View } from '../../../client/controller.ts'
import { parseUrl } from '../../../images/http-clients.ts'
import { profileOfProgram } from '../../../images/products/profiles.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { standInFor } from '../../../images/stand-in/choice.ts'
import { probesOfContainer } from '../../../kinds/core/pod/lifecycle.ts'
import { boundedWeakCache } from '../../../std/cache.ts'
import { isLoopback } from '../../../std/host.ts'
import { getOwn } from '../../../std/own.ts'
import { portNumber } from '../../kubelet/kuberuntime/container-ports.ts'
import type { Machine } from '../../machine-state.ts'
import type { ContainerRecord } from '../../runtime/cri.ts'
import { imageOf } from '../../runtime/image-store.ts'
import type { NodeState } from '../node-host.ts'
import { longRunningContainers } from './mesh-proxy.ts'

/** The ports that a container's probes and hooks connect to. */
export function probedPortsOf(container: Container): readonly number[] {
  const { lifecycle } = container
  const probed = probesOfContainer(container).map(
    (probe) => probe.httpGet?.port ?? probe.tcpSocket?.port ?? probe.grpc?.port,
  )
  const hookPorts = [lifecycle?.postStart?.httpGet?.port, lifecycle?.preStop?.httpGet?.port]
  return [...probed, ...hookPorts].flatMap((port) => (port === undefined ? [] : (portNumber(container, port) ?? [])))
}

export const portsNamedBy = (container: Container): readonly number[] => [
  ...(container.ports ?? []).map(({ containerPort }) => containerPort),
  ...probedPortsOf(container),
]

type ServiceIndex = ReadonlyMap<string, readonly Service[]>

/** Indexes Services by namespace and one label of their selector, so that a Pod need not look at all of them. */
function indexServices(services: readonly Service[]): ServiceIndex {
  const index = new Map<string, Service[]>()
  for (const service of services) {
    const [label] = Object.entries(service.spec?.selector ?? {})
    if (!label) continue
    const key = `${service.metadata.namespace} ${label.join('=')}`
    if (!index.get(key)?.push(service)) index.set(key, [service])
  }
  return index
}

const indexes = boundedWeakCache<object, ServiceIndex>()

function serviceIndexOf(view: View): ServiceIndex {
  const version = view.snapshot?.('services')
  const known = version && indexes.get(version)
  if (known) return known
  const index = indexServices(view.list<Service>('services'))
  if (version) indexes.set(version, index)
  return index
}

/** The numeric target ports of the Services that select the Pod. A named one is among the container ports. */
function targetPortsOf(view: View, { metadata: { namespace, labels = {} } }: Pod): readonly number[] {
  const index = serviceIndexOf(view)
  return Object.entries(labels)
    .flatMap((label) => index.get(`${namespace} ${label.join('=')}`) ?? [])
    .filter(({ spec }) => Object.entries(spec!.selector!).every(([key, value]) => getOwn(labels, key) === value))
    .flatMap(({ spec }) => spec!.ports ?? [])
    .flatMap(({ port, targetPort = port }) => (typeof targetPort === 'number' ? targetPort : []))
}

/** The ports that are used if neither the Pod, its Services nor its image name a port. */
const COMMON_PORTS = [80, 8080]

/** The well-known port of the image's server, if kubefold knows one. */
export function defaultPortsOf({ images }: Machine, { imageDigest }: ContainerRecord): readonly number[] {
  const content = imageOf(images, imageDigest)?.content
  const [program = '', argument] = content?.executables?.[0]?.program.split(' ') ?? []
  const port = program === 'stand-in' ? Number(argument) : profileOfProgram(program)?.port
  return port ? [port] : (content?.exposes ?? [])
}

/** Ports that no container of the Pod names belong to its first regular container that is a stand-in, but not a mesh proxy. */
function unclaimedPorts(nodeState: NodeState): readonly number[] {
  const { ctx, container } = nodeState
  const { pod } = nodeState.podRecord
  const { containers, initContainers = [], hostNetwork } = pod.spec
  const settings = ctx.machine.imageSettings!
  const first = containers.find((one) => {
    const standIn = one.name === container.name ? (nodeState.running.standIn ?? {}) : standInFor(settings, pod, one)
    return standIn && !standIn.rule?.meshProxy
  })
  const claimed = [...containers, ...initContainers].flatMap(portsNamedBy)
  const isFirst = first?.name === container.name
  const ports = [
    ...(isFirst ? targetPortsOf(ctx.env.view, pod) : []),
    ...defaultPortsOf(ctx.machine, nodeState.running),
  ]
  if (isFirst && ports.length + claimed.length === 0 && !hostNetwork) return COMMON_PORTS
  return ports.filter((port) => !claimed.includes(port))
}

const localPortsCalledBy = (rule: ImageRule | undefined): readonly number[] =>
  Object.values(rule?.paths ?? {})
    .flatMap(({ calls = [] }) => calls)
    .flatMap(({ url }) => parseUrl(url) ?? [])
    .flatMap(({ host, port }) => (isLoopback(host) ? port : []))

/**
 * A port that a container calls on localhost, and that none names, belongs to another stand-in of the Pod. One that has the
 * port in its command line or environment is preferred, then one that has an image rule and is not a mesh proxy.
 */
function portsCalledLocally({ ctx, container, podRecord: { pod } }: NodeState): readonly number[] {
  const settings = ctx.machine.imageSettings!
  if (!settings.rules.some(({ paths }) => paths)) return []
  const members = longRunningContainers(pod).map((spec) => ({ spec, standIn: standInFor(settings, pod, spec) }))
  const claimed = members.flatMap(({ spec, standIn }) => standIn?.rule?.listens ?? portsNamedBy(spec))
  const ownerOf = (port: number): Container | undefined => {
    const candidates = members.filter(
      ({ standIn }) => standIn && !standIn.rule?.listens && !localPortsCalledBy(standIn.rule).includes(port),
    )
    const configured = candidates.find(({ spec }) =>
      JSON.stringify([spec.command, spec.args, spec.env]).split(/\D+/).includes(String(port)),
    )
    const described = candidates.find(({ standIn }) => standIn?.rule && !standIn.rule.meshProxy)
    const ordinary = candidates.find(({ standIn }) => !standIn?.rule)
    return (configured ?? described ?? ordinary ?? candidates[0])?.spec
  }
  const called = members.flatMap(({ standIn }) => localPortsCalledBy(standIn?.rule))
  return called.filter((port) => !claimed.includes(port) && ownerOf(port)?.name === container.name)
}

/**
 * The ports of the image rule, or else every port that the container, its probes, its hooks and its Services name.
 *
 * A wrong `targetPort` therefore still gets an answer. If the container declares another port, and neither its settings
 * nor its image name this one, an expectation of a Check that relies on that answer is `undecided`. A `containerPort`
 * or a rule with `listens` decides it.
 */
export const standInPorts = (nodeState: NodeState): readonly number[] =>
  nodeState.running.standIn?.rule?.listens ?? [
    ...new Set([
      ...portsNamedBy(nodeState.container),
      ...unclaimedPorts(nodeState),
      ...portsCalledLocally(nodeState),
      ...(nodeState.running.standIn?.assumed?.localPorts ?? []),
    ]),
  ]
