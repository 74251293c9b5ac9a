/**
 * Compares the ports in NetworkPolicies with those of their Pods, and with those to which the input sends traffic. A policy sees the port
 * of the Pod, after the Service has translated it. Peers are left to `blocked-controllers.ts`.
 */
import { matchesSelector } from '../../../../api/selector.ts'
import type { ContainerPort, NetworkPolicy, NetworkPolicyPort, Service } from '../../../../api/types.generated.ts'
import { hasNameOrNumber } from '../../../../links/resolve.ts'
import { memoize } from '../../../../std/cache.ts'
import { unique } from '../../../../std/lists.ts'
import { hasThirdPartyPolicies } from '../../../deploy/calls/policies.ts'
import { joinNames } from '../../../findings/wording.ts'
import type { Port } from '../../../load/references/edge.ts'
import { referencesByNameOf, selectorReferenceOf } from '../../../load/references/edges.ts'
import { placeText } from '../../../model/findings/finding.ts'
import { type FieldPath, kindOf, namespaceOf, titleOf } from '../../../model/objects/identity.ts'
import { indexManifests } from '../../../model/objects/inventory.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { DecodedManifest, Workload } from '../../../model/objects/workload.ts'
import { clusterInventoriesOf } from '../input/cluster-index.ts'
import type { LintContext, LintProblem, LintResult } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'
import { admitsOnlyPods } from '../input/network-policies.ts'
import { containerPortsOf, isInjectedByWebhook, portText, scrapedWorkloads } from './ports.ts'
import { lintProblemAt, lookupsOf, mayHaveUnreadObjects } from './view.ts'

const decodedOf = memoize((manifest: Manifest) => indexManifests([manifest]).all(kindOf(manifest))[0])

const portsOfServiceManifest = (service: Manifest): NonNullable<Service['spec']['ports']> =>
  (decodedOf(service)?.object as Partial<Service> | undefined)?.spec?.ports ?? []

/** Resolves a target port on the Pods of a workload. Undefined for a name that they do not declare. */
function portOn(
  workload: Workload,
  target: Port,
  protocol: ContainerPort['protocol'] = 'TCP',
): ContainerPort | undefined {
  const declared = containerPortsOf(workload).find(
    (port) => hasNameOrNumber(port, target) && (port.protocol ?? 'TCP') === protocol,
  )
  return declared ?? (typeof target === 'number' ? { containerPort: target, protocol } : undefined)
}

export function ruleAllowsPort(
  { protocol = 'TCP', port, endPort }: NetworkPolicyPort,
  podPort: ContainerPort,
): boolean {
  if (protocol !== (podPort.protocol ?? 'TCP')) return false
  if (typeof port === 'number') return port <= podPort.containerPort && podPort.containerPort <= (endPort ?? port)
  return port === undefined || port === podPort.name
}

const restrictsIngress = ({ spec }: NetworkPolicy): boolean =>
  !spec?.policyTypes?.length || spec.policyTypes.includes('Ingress')

export function ingressPoliciesOf(
  lintInput: LintInput,
  { namespace, labels }: Workload,
): readonly DecodedManifest<NetworkPolicy>[] {
  return lookupsOf(lintInput)
    .possiblyInCluster.ofKindInNamespace({ kind: 'NetworkPolicy', group: 'networking.k8s.io', namespace })
    .filter((policy) => matchesSelector(selectorReferenceOf(policy)?.selector, labels))
    .flatMap((policy) => (decodedOf(policy) as DecodedManifest<NetworkPolicy> | undefined) ?? [])
    .filter(({ object }) => restrictsIngress(object))
}

const isPortAllowed = (policies: readonly DecodedManifest<NetworkPolicy>[], port: ContainerPort): boolean =>
  policies.some(({ object }) =>
    object.spec?.ingress?.some(
      ({ ports = [] }) => ports.length === 0 || ports.some((rule) => ruleAllowsPort(rule, port)),
    ),
  )

interface Traffic {
  readonly path: FieldPath
  readonly workload: Workload
  readonly port: ContainerPort
}

/** The Pod ports to which a route, an Ingress, a webhook or a Prometheus monitor sends traffic. */
export function trafficFrom(lintInput: LintInput, source: Manifest): readonly Traffic[] {
  const { inCluster } = lookupsOf(lintInput)
  const trafficToPods = (
    path: FieldPath,
    workloads: readonly Workload[],
    target: Port,
    protocol?: ContainerPort['protocol'],
  ): readonly Traffic[] =>
    workloads.flatMap((workload) => {
      const port = portOn(workload, target, protocol)
      return port ? [{ path, workload, port }] : []
    })
  const trafficThroughService = (
    service: Manifest,
    { value, path }: { readonly value: Port; readonly path: FieldPath },
  ): readonly Traffic[] =>
    portsOfServiceManifest(service)
      .filter(
        ({ name, port, protocol }) =>
          (name === value || port === value) && (protocol === 'UDP') === (kindOf(source) === 'UDPRoute'),
      )
      .flatMap(({ port, targetPort, protocol }) =>
        trafficToPods(path, inCluster.podsOf(service), targetPort || port, protocol),
      )
  const serviceReferences = [...referencesByNameOf(source, 'backend'), ...referencesByNameOf(source, 'webhook')]
  const requests = serviceReferences.flatMap(({ target, port }) =>
    port ? inCluster.find(target).flatMap((service) => trafficThroughService(service, port)) : [],
  )
  const monitor = selectorReferenceOf(source)
  if (monitor?.purpose !== 'monitor' || !monitor.ports) return requests
  const scrapes = monitor.ports.flatMap((port) =>
    port.of === 'Service'
      ? inCluster.selected(monitor).flatMap(({ manifest }) => trafficThroughService(manifest, port))
      : trafficToPods(port.path, scrapedWorkloads(inCluster, monitor), port.value),
  )
  return [...requests, ...scrapes]
}

/** The policies that are known to isolate a workload. None if something that is not understood may open it again. */
export function isolatingPoliciesOf(
  lintInput: LintInput,
  workload: Workload,
): readonly DecodedManifest<NetworkPolicy>[] {
  const { namespace, spec } = workload
  const { inCluster } = lookupsOf(lintInput)
  // A policy that only may be in the cluster can allow a connection, but is no evidence that it is blocked.
  const isolating = ingressPoliciesOf(lintInput, workload).filter(({ manifest, kind, name }) =>
    inCluster.find({ kind, namespace, name }).includes(manifest),
  )
  if (isolating.length === 0 || spec.hostNetwork || mayHaveUnreadObjects(lintInput, namespace)) return []
  return hasThirdPartyPolicies(clusterInventoriesOf(lintInput), namespace) ? [] : isolating
}

/** Reports the traffic from `source` to a port that no NetworkPolicy of the receiving Pods allows. */
export function blockedPorts(source: Manifest, { lintInput }: LintContext): LintResult {
  return trafficFrom(lintInput, source).flatMap(({ path, workload, port }): readonly LintProblem[] => {
    const { manifest } = workload
    const policies = ingressPoliciesOf(lintInput, workload)
    const isolating = isPortAllowed(policies, port) ? [] : isolatingPoliciesOf(lintInput, workload)
    if (isolating.length === 0) return []
    // The lint blocked-webhook reports this.
    if (kindOf(source).endsWith('WebhookConfiguration') && admitsOnlyPods(policies.map(({ object }) => object)))
      return []
    const nearest = (isolating.find(({ object }) => object.spec?.ingress?.length) ?? isolating[0]!).manifest
    const destination = `port ${portText(port)} of ${titleOf(manifest)}`
    const message = `it sends traffic to ${destination}, which ${titleOf(nearest)} does not allow`
    const protocolField = port.protocol === 'UDP' ? ', protocol: UDP' : ''
    const rule = `{ports: [{port: ${port.name ?? port.containerPort}${protocolField}}]}`
    const policyPlace = placeText(nearest.placeOf(['spec', 'ingress']))
    const fix = `Add the rule ${rule} to spec.ingress of the policy (${policyPlace}), with the sender in "from".`
    return [lintProblemAt(path, message, fix)]
  })
}

/** Declaring a port is optional, so one that occurs anywhere in the Pod's containers may be in use. */
function mayUsePort(workload: Workload, rule: NetworkPolicyPort): boolean {
  const ports = containerPortsOf(workload)
  if (ports.some((port) => ruleAllowsPort(rule, port))) return true
  if (typeof rule.port !== 'number') return false
  const others = (workload.spec.containers ?? []).map(({ ports: _, ...container }) => container)
  return ports.length === 0 || JSON.stringify(others).split(/\D+/).includes(`${rule.port}`)
}

interface WorkloadPort {
  readonly workload: Workload
  readonly port: ContainerPort
  /** The port of the Service that forwards to it. */
  readonly servicePort?: number
}

/** The ports of the Pods that Services forward to. */
function servedPorts(lintInput: LintInput, workload: Workload): readonly WorkloadPort[] {
  return lookupsOf(lintInput)
    .inCluster.ofKindInNamespace({ kind: 'Service', group: '', namespace: workload.namespace })
    .filter((service) => matchesSelector(selectorReferenceOf(service)?.selector, workload.labels))
    .flatMap(portsOfServiceManifest)
    .flatMap(({ port: servicePort, targetPort, protocol }) => {
      const port = portOn(workload, targetPort || servicePort, protocol)
      return port ? [{ workload, port, servicePort }] : []
    })
}

/** One entry in the `ports` of a policy's rule. */
interface RulePort {
  readonly allowed: NetworkPolicyPort
  readonly path: FieldPath
  /** The workloads that receive the traffic. */
  readonly workloads: readonly Workload[]
  /** Whether the policies drop the traffic to a port of one of those workloads. */
  readonly isClosed: (workloadPort: WorkloadPort) => boolean
}

/** Allowing a spare port is harmless, so it is only reported while a port that the Pods use is closed. */
function unusedRulePortProblems(lintInput: LintInput, rulePort: RulePort): readonly LintProblem[] {
  const { allowed, path, workloads, isClosed } = rulePort
  const { port: allowedPort, protocol = 'TCP' } = allowed
  if (allowedPort === undefined || workloads.length === 0 || isInjectedByWebhook(allowedPort)) return []
  if (workloads.some((workload) => mayUsePort(workload, allowed))) return []
  const served = workloads.flatMap((workload) => servedPorts(lintInput, workload))
  if (served.some(({ port }) => ruleAllowsPort(allowed, port))) return []
  const declared = workloads.flatMap((workload) =>
    containerPortsOf(workload).map((port): WorkloadPort => ({ workload, port })),
  )
  const used = served.length > 0 && typeof allowedPort === 'number' ? served : declared
  const closed = used.filter(isClosed)
  if (closed.length === 0) return []

  const owners = joinNames(workloads.map(({ manifest }) => titleOf(manifest)))
  const message = `a rule allows port ${JSON.stringify(allowedPort)} (${protocol}), which no Pod of ${owners} has`
  const declaredText = joinNames(unique(declared.map(({ port }) => portText(port)))) || 'no ports'
  const meant = closed.find(({ servicePort }) => servicePort === allowedPort)?.port
  const fix =
    meant &&
    `Use port ${meant.containerPort}. ${allowedPort} is the port of the Service, and a policy sees that of the Pod.`
  return [lintProblemAt([...path, 'port'], message, fix, [`The Pods declare ${declaredText}.`])]
}

/** A selector without labels may also select Pods that are not in the input. */
const isBroadSelector = (selector: NetworkPolicy['spec']['podSelector']): boolean =>
  Object.keys(selector?.matchLabels ?? {}).length === 0

function ingressRulePorts({ spec }: NetworkPolicy, { lintInput, manifest }: LintContext): readonly RulePort[] {
  if (isBroadSelector(spec.podSelector) && lintInput.mayHaveUnknownObjects(namespaceOf(manifest))) return []
  const workloads = lookupsOf(lintInput).inCluster.podsOf(manifest)
  const isClosed = ({ workload, port }: WorkloadPort): boolean =>
    !isPortAllowed(ingressPoliciesOf(lintInput, workload), port)
  return (spec.ingress ?? []).flatMap(({ ports = [] }, ruleIndex) =>
    ports.map((allowed, index) => ({
      allowed,
      path: ['spec', 'ingress', ruleIndex, 'ports', index],
      workloads,
      isClosed,
    })),
  )
}

/** The ports of the egress rules whose peers are all in the input and use none of the rule's ports. */
function egressRulePorts({ spec }: NetworkPolicy, { lintInput, manifest }: LintContext): readonly RulePort[] {
  const { inCluster } = lookupsOf(lintInput)
  const namespaces = [namespaceOf(manifest)]
  return (spec.egress ?? []).flatMap(({ to = [], ports = [] }, ruleIndex) => {
    const peers = to.map(({ podSelector, namespaceSelector }) =>
      namespaceSelector || isBroadSelector(podSelector)
        ? []
        : inCluster.selected({ kind: 'Pod', namespaces, selector: podSelector! }),
    )
    if (peers.some(({ length }) => length === 0)) return []
    const workloads = unique(peers.flat().flatMap((peer) => inCluster.workloadOf(peer.manifest) ?? []))
    if (ports.some((allowed) => workloads.some((workload) => mayUsePort(workload, allowed)))) return []
    return ports.map((allowed, index) => ({
      allowed,
      path: ['spec', 'egress', ruleIndex, 'ports', index],
      workloads,
      isClosed: () => true,
    }))
  })
}

/** Reports the ports that a NetworkPolicy allows although the receiving Pods do not have them. */
export function unknownPolicyPorts(policy: NetworkPolicy, context: LintContext): LintResult {
  const rulePorts = [...ingressRulePorts(policy, context), ...egressRulePorts(policy, context)]
  return rulePorts.flatMap((rulePort) => unusedRulePortProblems(context.lintInput, rulePort))
}
