/**
 * NetworkPolicy evaluation. A Pod that no policy selects is not isolated; a selected Pod allows only the union of its
 * policies' rules. Replies are allowed through conntrack.
 *
 * Upstream: sigs.k8s.io/kube-network-policies (pkg/networkpolicy)
 * Left out: ClusterNetworkPolicy.
 */
import { type LabelSelector, type Labels, matchesSelector } from '../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, Pod, PolicyType } from '../../api/types.generated.ts'
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import type { Packet } from './packet.ts'

/** A Pod with the data needed to match selectors. */
export interface PodWithPolicies {
  readonly pod: Pod
  readonly namespaceLabels: Labels | undefined
  /** The policies that select the Pod. */
  readonly policies: readonly NetworkPolicy[]
}

/** The first packet of a connection, and the Pods at either end. */
export interface NewConnection {
  readonly packet: Packet
  readonly source: PodWithPolicies | undefined
  readonly target: PodWithPolicies | undefined
}

export interface PolicyDecision {
  readonly allowed: boolean
  /** The reasons for the decision, in evaluation order. */
  readonly reasons: readonly string[]
}

export const selectsPod = ({ spec }: NetworkPolicy, { metadata }: Pod): boolean =>
  matchesSelector(spec.podSelector ?? {}, metadata.labels)

/** All addresses are IPv4, so an IPv6 range contains none. */
const isInCidr = (address: string, range: string): boolean =>
  parseIpv4(range.split('/')[0]!) !== undefined && contains(parseCidr(range), parseIpv4(address) ?? 0)

/** Without a namespaceSelector, only Pods in the policy's namespace match. With both selectors, both must match. */
function matchesPeerSelectors(
  { podSelector, namespaceSelector }: NetworkPolicyPeer,
  policy: NetworkPolicy,
  other: PodWithPolicies,
) {
  const { labels, namespace } = other.pod.metadata
  const matches = (selector: LabelSelector | undefined, found: Labels | undefined) =>
    selector === undefined || matchesSelector(selector, found)
  if (!matches(podSelector, labels)) return false
  return namespaceSelector
    ? matchesSelector(namespaceSelector, other.namespaceLabels)
    : namespace === policy.metadata.namespace
}

/** Whether a `from` or `to` entry matches the other end. */
function matchesPeer(
  peer: NetworkPolicyPeer,
  policy: NetworkPolicy,
  address: string,
  other: PodWithPolicies | undefined,
) {
  const { ipBlock } = peer
  if (!ipBlock) return other !== undefined && matchesPeerSelectors(peer, policy, other)
  return isInCidr(address, ipBlock.cidr) && !ipBlock.except?.some((range) => isInCidr(address, range))
}

/** A named port refers to a container port of the target Pod. */
export function matchesPort(
  { protocol, port, endPort }: NetworkPolicyPort,
  {
    packet,
    target,
  }: {
    readonly packet: Pick<Packet, 'protocol' | 'destinationPort'>
    readonly target: { readonly pod: Pod } | undefined
  },
): boolean {
  const { destinationPort } = packet
  if ((protocol ?? 'TCP').toLowerCase() !== packet.protocol) return false
  if (port === undefined) return true
  if (typeof port === 'number')
    return destinationPort === port || (destinationPort > port && destinationPort <= (endPort ?? port))
  const ports = target?.pod.spec.containers.flatMap(({ ports = [] }) => ports) ?? []
  return ports.some(
    (one) =>
      one.name === port && one.containerPort === destinationPort && (one.protocol ?? 'TCP') === (protocol ?? 'TCP'),
  )
}

interface Direction {
  readonly type: PolicyType
  /** The field of the policy's spec. */
  readonly rules: 'ingress' | 'egress'
  readonly preposition: 'into' | 'out of'
}

const INGRESS: Direction = { type: 'Ingress', rules: 'ingress', preposition: 'into' }
const EGRESS: Direction = { type: 'Egress', rules: 'egress', preposition: 'out of' }

const peersOf = (rule: { readonly from?: readonly NetworkPolicyPeer[]; readonly to?: readonly NetworkPolicyPeer[] }) =>
  rule.from ?? rule.to ?? []

/** The index of the first rule that allows the connection, or -1. */
function allowingRule(policy: NetworkPolicy, { rules }: Direction, connection: NewConnection): number {
  const { packet, source, target } = connection
  const [address, other] = rules === 'ingress' ? [packet.source, source] : [packet.destination, target]
  return (policy.spec[rules] ?? []).findIndex((rule) => {
    const ports = rule.ports ?? []
    const peers = peersOf(rule)
    return (
      (ports.length === 0 || ports.some((port) => matchesPort(port, connection))) &&
      (peers.length === 0 || peers.some((peer) => matchesPeer(peer, policy, address, other)))
    )
  })
}

/** The index of the policy's first ingress or egress rule that allows the connection, or -1. */
export const allowingRuleIndex = (policy: NetworkPolicy, type: PolicyType, connection: NewConnection): number =>
  allowingRule(policy, type === 'Ingress' ? INGRESS : EGRESS, connection)

const nameOf = ({ metadata }: Pod | NetworkPolicy): string => `${metadata.namespace}/${metadata.name}`

/** Evaluates one direction for one Pod. Returns undefined if the Pod is not isolated in that direction. */
function evaluateDirection(
  direction: Direction,
  of: PodWithPolicies | undefined,
  connection: NewConnection,
): PolicyDecision | undefined {
  const policies = of?.policies.filter(({ spec }) => spec.policyTypes?.includes(direction.type)) ?? []
  if (!of || policies.length === 0) return undefined
  const where = `${direction.preposition} ${nameOf(of.pod)}`
  for (const policy of policies) {
    const index = allowingRule(policy, direction, connection)
    if (index >= 0)
      return { allowed: true, reasons: [`${where}: ${direction.rules}[${index}] of ${policy.metadata.name} allows it`] }
  }
  const policyNames = policies.map(({ metadata }) => metadata.name).join(', ')
  return { allowed: false, reasons: [`${where}: no rule of ${policyNames} allows it`] }
}

/** Checks the source's egress rules, then the target's ingress rules. */
export function evaluatePolicies(connection: NewConnection): PolicyDecision {
  const out = evaluateDirection(EGRESS, connection.source, connection)
  if (out && !out.allowed) return out
  const into = evaluateDirection(INGRESS, connection.target, connection)
  return { allowed: into?.allowed ?? true, reasons: [...(out?.reasons ?? []), ...(into?.reasons ?? [])] }
}
