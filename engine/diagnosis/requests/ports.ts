/** Why the port of a Service or of a Pod does not take a connection. */

import { isTcp } from '../../api/port-protocol.ts'
import type { Pod, Service, ServicePort } from '../../api/types.generated.ts'
import { serviceNamed } from '../../cluster/traffic/routes/host-names.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { workloadOf } from '../../kinds/core/pod/workload-title.ts'
import { declaredPorts } from '../../links/pod-ports.ts'
import { targetPortAmong } from '../../links/resolve.ts'
import { listenerOn } from '../../node/kubelet/prober/local-request.ts'
import { containerById } from '../../node/runtime/cri.ts'
import { closedPortGap } from '../gaps/programs.ts'
import { selectedPods } from '../lookup/selected-pods.ts'
import type { Chain, Evidence, Inquiry, Link } from '../model/chain.ts'
import { followObject } from '../model/chain.ts'
import { getShows } from '../model/evidence.ts'
import { fieldInWorkload, topWorkloadOf, workloadReference } from '../model/pod-owner.ts'
import { loopbackListenersOf } from '../readiness/loopback-listeners.ts'
import { appliesToPort, loopbackSettingsOf } from '../readiness/loopback-settings.ts'
import { only, orElse, yamlShows } from './chains.ts'
import { selectorShown, serviceReference } from './endpoints.ts'
import { writtenLabels } from './label-near-miss.ts'
import { forwardingPortOf } from './meant-service.ts'
import { labelsShown, labelsText, listeningPorts, podReference, recordOf } from './pods.ts'
import { RELEASE_LABELS } from './policies/addition.ts'

/** Undefined for a name that the Pod does not declare. */
export const targetPortOn = (pod: Pod, port: ServicePort): number | undefined =>
  targetPortAmong(declaredPorts(pod), port)

export const servesPort = (world: World, pod: Pod, servicePort: ServicePort): boolean =>
  listeningPorts(world, pod).includes(targetPortOn(pod, servicePort) ?? 0)

const portField = (service: Service, servicePort: ServicePort, name: string) => ({
  object: serviceReference(service),
  field: ['spec', 'ports', service.spec.ports!.indexOf(servicePort), name],
})

/** Undefined if the Service has this TCP port. */
export function servicePortLink(service: Service, port: number): Link | undefined {
  const { name } = service.metadata
  const all = service.spec.ports ?? []
  if (all.some((one) => one.port === port && isTcp(one))) return undefined
  const object = serviceReference(service)
  const evidence = all.map((one) => getShows(object, [], `${one.port}${one.nodePort ? ':' : `/${one.protocol}`}`))
  const sameNumber = all.find((one) => one.port === port)
  if (sameNumber)
    return {
      cause: { type: 'service-wrong-protocol', service: name, port, protocol: sameNumber.protocol! },
      ...portField(service, sameNumber, 'protocol'),
      evidence: [yamlShows(object, `protocol: ${sameNumber.protocol}`)],
    }
  const forwardingPort = forwardingPortOf(all, port)
  const ports = all.map((one) => one.port)
  const cause = {
    type: 'service-port-unknown',
    service: name,
    port,
    ports,
    ...(forwardingPort && { forwardingPort }),
  } as const
  return { cause, object, field: ['spec', 'ports'], evidence: evidence.slice(0, 1) }
}

function declaredPortShown(pod: Pod, listening: readonly number[]): readonly Evidence[] {
  const declared = declaredPorts(pod).find(({ containerPort }) => listening.includes(containerPort))
  return declared ? [yamlShows(podReference(pod), `containerPort: ${declared.containerPort}`)] : []
}

function loopbackLink(world: World, pod: Pod, port: number): Link | undefined {
  const container = loopbackListenersOf(world, pod).find((listener) => listener.port === port)?.container
  if (container === undefined) return undefined
  const index = pod.spec.containers.findIndex(({ name }) => name === container)
  const settings = index < 0 ? [] : loopbackSettingsOf(pod.spec.containers[index]!)
  const setting = settings.find((one) => appliesToPort(one, port))
  return {
    cause: { type: 'pod-port-on-loopback', pod: pod.metadata.name, container, port },
    ...fieldInWorkload(world, pod, ['spec', ...(index < 0 ? ['initContainers'] : ['containers', index])]),
    evidence: setting ? [yamlShows(podReference(pod), setting.address)] : [],
  }
}

/** The client has dialled the `port` of a headless Service, whose `targetPort` the Pod serves. */
function headlessPortLink(world: World, pod: Pod, port: number): Link | undefined {
  for (const service of listObjects(storeOf(world), 'services', pod.metadata.namespace)) {
    const mapped = service.spec.clusterIP === 'None' && service.spec.ports?.find((one) => one.port === port)
    if (!mapped || !servesPort(world, pod, mapped)) continue
    if (!selectedPods(world, service).some(({ metadata }) => metadata.uid === pod.metadata.uid)) continue
    const targetPort = targetPortOn(pod, mapped)!
    const object = serviceReference(service)
    const cause = { type: 'service-headless-port', service: object.name, port, targetPort } as const
    return { cause, object, evidence: [yamlShows(object, 'clusterIP: None')] }
  }
  return undefined
}

/** Such a chain says nothing about a client whose port is unknown. */
export const isAboutClosedPort = (chain: Chain): boolean => chain.at(-1)?.cause.type === 'pod-port-closed'

/** A Pod that crashes, or that is still starting, has its own explanation. */
export function whyPodPortIsClosed(inquiry: Inquiry, pod: Pod, port: number): readonly Chain[] {
  const { world } = inquiry
  const loopback = loopbackLink(world, pod, port)
  if (loopback) return only(loopback)
  const listening = listeningPorts(world, pod)
  const closed: Link = closedPortGap(world, pod, port) ?? {
    cause: { type: 'pod-port-closed', pod: pod.metadata.name, port, listening },
    ...fieldInWorkload(world, pod, ['spec', 'containers']),
    evidence: declaredPortShown(pod, listening),
  }
  if (listening.length > 0 && isPodReady(pod)) return only(headlessPortLink(world, pod, port) ?? closed)
  return orElse(followObject(inquiry, podReference(pod)), () => only(closed))
}

/** For a connection to `localhost` inside the Pod. The port may be open all the same, but only at the Pod's IP address. */
export function whyLoopbackPortIsClosed(inquiry: Inquiry, pod: Pod, port: number): readonly Chain[] {
  const { world } = inquiry
  const address = pod.status?.podIP ?? ''
  const record = recordOf(world, pod)
  const server = record && listenerOn(record, port, address)
  if (!record || !server?.bindAddresses?.[port]?.includes(address)) return whyPodPortIsClosed(inquiry, pod, port)
  const container = containerById(record.runtime, server.container)!.name
  const index = pod.spec.containers.findIndex(({ name }) => name === container)
  return only({
    cause: { type: 'pod-port-not-on-loopback', pod: pod.metadata.name, container, port, address },
    ...fieldInWorkload(world, pod, ['spec', ...(index < 0 ? ['initContainers'] : ['containers', index])]),
    evidence: [],
  })
}

export function foreignPodLink(world: World, service: Service, pod: Pod, intended: Pod): Link {
  const owner = workloadReference(topWorkloadOf(world, pod))
  // A generated label or a version would leave the Service without endpoints after the next rollout.
  const label = Object.entries(writtenLabels(intended))
    .find(([key, value]) => !RELEASE_LABELS.includes(key) && pod.metadata.labels?.[key] !== value)
    ?.join('=')
  return {
    cause: {
      type: 'service-selects-foreign-pod',
      service: service.metadata.name,
      selector: labelsText(service.spec.selector),
      pod: pod.metadata.name,
      ...(owner.kind !== 'Pod' && { owner }),
      intendedPod: intended.metadata.name,
      ...(label !== undefined && { label }),
    },
    object: serviceReference(service),
    field: ['spec', 'selector'],
    evidence: [selectorShown(service), labelsShown(pod)],
  }
}

const repositoryOf = ({ spec }: Pod): string => spec.containers[0]?.image?.replace(/(?::[^/]*|@.*)$/, '') ?? ''

/** The Pods of a canary or of a new revision belong to the same application. */
export const isOtherApplication = (one: Pod, other: Pod): boolean =>
  workloadOf(one) !== workloadOf(other) && repositoryOf(one) !== repositoryOf(other)

/**
 * Undefined unless the Pod neither serves nor declares the target port, and the Service also selects a workload that serves it, or that
 * declares it and is not ready.
 */
export function broadSelectorLink(
  world: World,
  service: Service,
  servicePort: ServicePort,
  pod: Pod,
): Link | undefined {
  const declares = (one: Pod): boolean =>
    declaredPorts(one).some(({ containerPort }) => containerPort === targetPortOn(one, servicePort))
  if (declares(pod) || servesPort(world, pod, servicePort)) return undefined
  const selected = selectedPods(world, service)
  const serving = selected.filter((other) => servesPort(world, other, servicePort))
  if (serving.some((other) => workloadOf(other) === workloadOf(pod))) return undefined
  const isAwaited = (other: Pod): boolean =>
    workloadOf(other) !== workloadOf(pod) && declares(other) && !isPodReady(other)
  const intended = serving[0] ?? (isPodReady(pod) ? selected.find(isAwaited) : undefined)
  return intended && foreignPodLink(world, service, pod, intended)
}

/** The client has reached the Pod directly. If it has dialled a headless Service, then that Service's selector has chosen the Pod. */
export function whyDialledPortIsClosed(
  inquiry: Inquiry,
  { namespace, host, port }: { readonly namespace: string; readonly host: string; readonly port: number },
  pod: Pod,
): readonly Chain[] {
  const { world } = inquiry
  const { service, hostname } = serviceNamed(world, namespace, host) ?? {}
  const mayBeForeign = service && hostname === undefined && !loopbackLink(world, pod, port)
  const broad = mayBeForeign && broadSelectorLink(world, service, { port, targetPort: port }, pod)
  return broad ? only(broad) : whyPodPortIsClosed(inquiry, pod, port)
}

/** `pod` is selected by the Service, and does not serve this port of it. */
export function whyTargetPortIsClosed(
  inquiry: Inquiry,
  service: Service,
  servicePort: ServicePort,
  pod: Pod,
): readonly Chain[] {
  const { world } = inquiry
  const port = targetPortOn(pod, servicePort)
  const names = { service: service.metadata.name, pod: pod.metadata.name }
  const place = portField(service, servicePort, 'targetPort')
  const listening = listeningPorts(world, pod)
  const evidence = [
    yamlShows(place.object, `targetPort: ${servicePort.targetPort}`),
    ...declaredPortShown(pod, listening),
  ]
  if (port === undefined) {
    const declared = declaredPorts(pod).flatMap(({ name }) => name ?? [])
    const portName = String(servicePort.targetPort)
    return only({
      cause: { type: 'service-target-port-undeclared', ...names, portName, names: declared },
      ...place,
      evidence,
    })
  }
  if (loopbackLink(world, pod, port)) return whyPodPortIsClosed(inquiry, pod, port)
  const serving = selectedPods(world, service).filter((other) => servesPort(world, other, servicePort))
  const broad = broadSelectorLink(world, service, servicePort, pod)
  if (broad) return only(broad)
  if (listening.length === 0 || serving.length > 0) return whyPodPortIsClosed(inquiry, pod, port)
  const cause = { type: 'service-target-port-closed', ...names, port, listening } as const
  return only(closedPortGap(world, pod, port) ?? { cause, ...place, evidence })
}
