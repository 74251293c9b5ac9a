/** Compares the target ports of a Service with the ports of the Pods that it selects. */

import { allContainers } from '../../../api/pod-template.ts'
import { isTcp } from '../../../api/port-protocol.ts'
import type { ConfigMap, ContainerPort, Pod, Service, ServicePort } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { loopbackListenersOf } from '../../../diagnosis/readiness/loopback-listeners.ts'
import { conditionOf } from '../../../kinds/core/pod/pod-state.ts'
import { declaredPorts, mentionsPort, podsLackingPort, programsOf } from '../../../links/pod-ports.ts'
import { missingPartsOf } from '../../../links/resolve.ts'
import { edgesFrom } from '../../../links/table.ts'
import { didYouMean } from '../../../std/did-you-mean.ts'
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { refusedTargetPort, refusesConnections } from '../../deploy/calls/listening.ts'
import { joinNames, kindAndName, quote } from '../../findings/wording.ts'
import { controllerSpecOf } from '../../model/objects/controller-spec.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isCalledAt } from './addresses.ts'
import { hasGuessedPorts } from './image-knowledge.ts'
import { isIngressBackend } from './ingresses.ts'
import { balancingServicesOf, type IndexedLintInput, selectorOfService } from './input/indexed-input.ts'
import type { LintContext, LintProblem, LintResult } from './input/lint.ts'
import { storedObjects } from './input/lint-input.ts'
import { movedTargetPort, targetPortOf } from './moved-ports.ts'
import { isInjectedByWebhook } from './references/ports.ts'

const podsBehind = (service: Service, lintInput: IndexedLintInput): readonly Pod[] =>
  lintInput.selectPods(service.metadata.namespace, selectorOfService(service))

/** The field that makes the Service forward to `target`. */
function pathOfTarget(
  { spec: { ports = [] } }: Service,
  { object }: Manifest,
  target: number | string,
): readonly string[] {
  const index = ports.findIndex((port) => targetPortOf(port) === target)
  const isWritten = jsonAtPath(object, 'spec', 'ports', index, 'targetPort') !== undefined
  return ['spec', 'ports', String(index), isWritten ? 'targetPort' : 'port']
}

export function unknownPortNames(service: Service, { lintInput, manifest }: LintContext): LintResult {
  const edge = edgesFrom(service).find(({ purpose }) => purpose === 'endpoints')
  const hasNames = service.spec.ports?.some(({ targetPort }) => typeof targetPort === 'string')
  const pods = hasNames ? podsBehind(service, lintInput) : []
  if (!edge || pods.length === 0) return undefined
  const names = unique(pods.flatMap(declaredPorts).flatMap(({ name }) => name ?? []))
  const declared =
    names.length > 0 ? `The Pods declare ${joinNames(names.map(quote))}.` : 'The Pods have no named ports.'
  return missingPartsOf(edge, pods)
    .map(({ value }) => String(value))
    .map((target) => ({
      message: `targetPort "${target}" is not the name of a port in the selected Pods`,
      path: pathOfTarget(service, manifest, target),
      value: target,
      details: [declared],
      impact: isInjectedByWebhook(target) ? 'warning' : 'error',
      fix: didYouMean(target, names),
    }))
}

/** Whether the simulation shows on which ports the Pod really listens. */
export const hasKnownListeningPorts = (lintInput: IndexedLintInput, pod: Pod): boolean =>
  conditionOf(pod, 'Ready')?.status === 'True' && !hasGuessedPorts(lintInput, pod)

/** Whether an Ingress controller's flags or ConfigMaps mention the port. Its simulation does not open such ports. */
function mayConfigurePort(world: World, pod: Pod, port: number): boolean {
  const args = pod.spec.containers.flatMap(({ command = [], args = [] }) => [...command, ...args])
  // The name in `--configmap=ingress-nginx/controller` or `--tcp-services-configmap=…`, without its namespace.
  const names = args.flatMap((arg) => /^--(?:tcp-services-)?configmap=(?:.*\/)?(.*)/.exec(arg)?.[1] ?? [])
  if (names.length === 0) return false
  const maps = storedObjects<ConfigMap>(world, 'configmaps').filter(({ metadata }) => names.includes(metadata.name))
  const declared = declaredPorts(pod).filter(({ name }) => name === 'metrics')
  return JSON.stringify([args, declared, maps.map(({ data }) => data)])
    .split(/\D+/)
    .includes(String(port))
}

/**
 * An error needs the only port of the Pod's only Service with a cluster IP, because any other may be a spare one. A port that the Pod
 * mentions may be opened by a setting that the model lacks.
 */
function impactOfClosedPort(
  lintInput: IndexedLintInput,
  service: Service,
  pod: Pod,
  port: number,
): 'error' | 'warning' {
  const [only, other] = service.spec.ports ?? []
  if (other || balancingServicesOf(lintInput, pod).length !== 1) return 'warning'
  const namespace = service.metadata.namespace ?? ''
  return refusedTargetPort(lintInput.world, { namespace, object: service }, only?.port) === port ? 'error' : 'warning'
}

/** The Pods declare the target only for TCP, and the Service forwards no TCP to it. A declaration opens no port, so this is a warning. */
function wrongProtocol(
  { spec: { ports = [] } }: Service,
  port: ServicePort,
  pods: readonly Pod[],
): readonly LintProblem[] {
  const isTargetOf = (one: ServicePort, { name, containerPort }: ContainerPort): boolean =>
    [name, containerPort].includes(targetPortOf(one))
  const declared = pods.flatMap(declaredPorts).filter((one) => isTargetOf(port, one))
  const [first] = declared
  if (!first || !declared.every(isTcp) || ports.some((one) => isTcp(one) && isTargetOf(one, first))) return []
  return [
    {
      message: `it forwards only ${port.protocol} to port ${first.containerPort}, which the selected Pods declare for TCP`,
      path: ['spec', 'ports', String(ports.indexOf(port)), 'protocol'],
      why: 'TCP connections to this port of the Service do not reach the Pods.',
      fix: `Set protocol to TCP, or declare the port with protocol ${port.protocol} in the container.`,
    },
  ]
}

export function closedTargetPorts(service: Service, context: LintContext): LintResult {
  const { lintInput, manifest } = context
  const pods = podsBehind(service, lintInput).filter((pod) => hasKnownListeningPorts(lintInput, pod))
  return (service.spec.ports ?? []).flatMap((servicePort): readonly LintProblem[] => {
    const target = targetPortOf(servicePort)
    if (!isTcp(servicePort)) {
      // A number reaches a UDP server whatever the container declares, whereas a name needs the same protocol.
      const suspects = pods.filter(
        (pod) => typeof target === 'string' || !refusesConnections(lintInput.world, pod, target),
      )
      return wrongProtocol(service, servicePort, suspects)
    }
    return pods.flatMap((pod) => {
      const port =
        typeof target === 'number' ? target : declaredPorts(pod).find(({ name }) => name === target)?.containerPort
      if (
        port === undefined ||
        !refusesConnections(lintInput.world, pod, port) ||
        mayConfigurePort(lintInput.world, pod, port)
      )
        return []
      // `loopback-listener` reports a server that has the port open at another address.
      if (loopbackListenersOf(lintInput.world, pod).some((listener) => listener.port === port)) return []
      const owner = kindAndName(lintInput.ownerOf(pod).object)
      return [
        {
          message: `it forwards to port ${port}, but no container of ${owner} listens on it`,
          impact: movedTargetPort(servicePort, context)?.impact ?? impactOfClosedPort(lintInput, service, pod, port),
          path: pathOfTarget(service, manifest, target),
          value: `${target}`,
        },
      ]
    })
  })
}

/**
 * Declaring ports is optional, so this only reports Pods that declare some, none of which the Service uses, or that declare a port with
 * the name or the number of the Service's port, to which it does not forward.
 */
export function undeclaredTargetPorts(service: Service, context: LintContext): LintResult {
  const { lintInput, manifest } = context
  const { ports = [], clusterIP } = service.spec
  const pods = podsBehind(service, lintInput)
  if (pods.length === 0 || clusterIP === 'None') return undefined
  const moved = ports.flatMap((port) => {
    const target = targetPortOf(port)
    const problem = isInjectedByWebhook(target) ? undefined : movedTargetPort(port, context)
    return problem ? { ...problem, path: pathOfTarget(service, manifest, target), value: `${target}` } : []
  })
  if (moved.length > 0 && !pods.some((pod) => hasKnownListeningPorts(lintInput, pod))) return moved
  const unknown = ports.filter((port) => {
    const target = targetPortOf(port)
    return (
      typeof target === 'number' && !pods.flatMap(allContainers).some((container) => mentionsPort(container, target))
    )
  })
  const usesNone =
    unknown.length === ports.length && pods.every(({ spec }) => spec.containers.every((one) => one.ports?.length))
  const unused = pods
    .flatMap(declaredPorts)
    .filter((one) => !ports.map(targetPortOf).some((target) => target === one.name || target === one.containerPort))
  const hasCounterpart = ({ name, port }: ServicePort): boolean =>
    unused.some((one) => one.containerPort === port || (name && one.name === name))
  const targets = (usesNone ? unknown : unknown.filter(hasCounterpart)).map(targetPortOf)
  if (targets.length === 0 || pods.some((pod) => hasKnownListeningPorts(lintInput, pod))) return undefined
  const declared = joinNames(unique(pods.flatMap(declaredPorts).map(({ containerPort }) => `${containerPort}`)))
  const forwarded = joinNames(targets.map(String))
  return {
    message: `it forwards to port ${forwarded}, but the selected Pods declare only containerPort ${declared}`,
    path: pathOfTarget(service, manifest, targets[0]!),
    value: `${targets[0]}`,
  }
}

function podsWithoutPortNumber(service: Service, lintInput: IndexedLintInput): readonly LintProblem[] {
  const pods = podsBehind(service, lintInput)
  const targets = (service.spec.ports ?? []).map(targetPortOf).filter((target) => typeof target === 'number')
  const problems = targets
    // A headless Service may exist only to give its Pods DNS names.
    .filter((port) => service.spec.clusterIP !== 'None' || isCalledAt(lintInput, service, port))
    .flatMap((port) => podsLackingPort(pods, port).map((pod) => ({ pod, port })))
    .filter(
      ({ pod }) =>
        controllerSpecOf(lintInput.ownerOf(pod).object).replicas !== 0 && !hasKnownListeningPorts(lintInput, pod),
    )
  const byOwner = groupBy(problems, ({ pod }) => kindAndName(lintInput.ownerOf(pod).object))
  return [...byOwner].map(([owner, ofOwner]) => {
    const ports = joinNames(unique(ofOwner.map(({ port }) => String(port))))
    return { message: `it also selects the Pods of ${owner}, which do not declare its target port ${ports}` }
  })
}

const declaresPortName = (pod: Pod, name: string): boolean => declaredPorts(pod).some((port) => port.name === name)

/**
 * Reports selected Pods that serve no port of a Service whose target ports are names. A Pod that serves one of them was
 * selected on purpose: that is how one Service gives each port to other Pods.
 */
function podsWithoutPortName(service: Service, lintInput: IndexedLintInput): readonly LintProblem[] {
  const targets = (service.spec.ports ?? []).map(targetPortOf)
  if (service.spec.clusterIP === 'None' || !targets.every((target) => typeof target === 'string')) return []
  // For kube-proxy alone, a port name is a valid way to choose among the selected Pods.
  if (!isIngressBackend(lintInput.world, service)) return []
  const pods = podsBehind(service, lintInput)
  const unused = pods.filter((pod) => !targets.some((name) => declaresPortName(pod, name)))
  // `unknown-port-name` reports a name that no Pod declares.
  if (unused.length === pods.length) return []
  const names = joinNames(unique(targets).map(quote))
  return unused
    .map((pod) => lintInput.ownerOf(pod).object)
    .filter((owner) => controllerSpecOf(owner).replicas !== 0)
    .map((owner) => ({
      message: `it also selects the Pods of ${kindAndName(owner)}, which do not declare its target port ${names}`,
      why: 'Kubernetes lists those Pods in an EndpointSlice without ports, and kube-proxy sends them nothing. Some Ingress controllers use them anyway, and then a share of the requests fails. That is not simulated.',
    }))
}

/**
 * Reports selected Pods that run another program, and give the name of the target port to another number, as a worker does for its health
 * endpoint. Only for the backend of an Ingress: a Service for metrics selects different programs on purpose.
 */
function podsWithOtherPort(service: Service, lintInput: IndexedLintInput): readonly LintProblem[] {
  const ownerOf = (pod: Pod) => lintInput.ownerOf(pod).object
  const pods = podsBehind(service, lintInput).filter((pod) => controllerSpecOf(ownerOf(pod)).replicas !== 0)
  if (pods.length < 2 || service.spec.clusterIP === 'None' || !isIngressBackend(lintInput.world, service)) return []
  const numbersIn = (pod: Pod): readonly (number | undefined)[] =>
    (service.spec.ports ?? []).map(
      (port) => declaredPorts(pod).find(({ name }) => name === targetPortOf(port))?.containerPort,
    )
  const meant = pods.find((pod) => ownerOf(pod).metadata.name === service.metadata.name) ?? pods[0]!
  const expected = numbersIn(meant)
  return pods.flatMap((pod) => {
    const numbers = numbersIn(pod)
    const differs = numbers.every((number, index) => number && expected[index] && number !== expected[index])
    if (numbers.length === 0 || !differs || programsOf(pod).join() === programsOf(meant).join()) return []
    const name = targetPortOf(service.spec.ports![0]!)
    return {
      message: `it selects different programs: its target port "${name}" is ${expected[0]} in ${kindAndName(ownerOf(meant))}, and ${numbers[0]} in ${kindAndName(ownerOf(pod))}`,
      why: 'The Pods of both become endpoints, so a share of the requests reaches the wrong program.',
    }
  })
}

export const podsWithoutPort = (service: Service, { lintInput }: LintContext): LintResult => [
  ...podsWithoutPortNumber(service, lintInput),
  ...podsWithoutPortName(service, lintInput),
  ...podsWithOtherPort(service, lintInput),
]
