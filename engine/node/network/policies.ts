/**
 * NetworkPolicies: who may open a connection to a Pod, and to whom it may open one. A Pod that no policy selects talks to everybody; one
 * that is selected talks only as some policy allows, for they add up. Answers need no leave of their own: conntrack knows them.
 *
 * Upstream: sigs.k8s.io/kube-network-policies (pkg/networkpolicy)
 * Left out: policies for the whole cluster (ClusterNetworkPolicy).
 */
import { type LabelSelector, type Labels, matchesSelector } from '../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, Pod, PolicyType } from '../../api/types.generated.ts'
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import type { Packet } from './packet.ts'

/** A Pod as selectors see it. */
export interface PolicedPod {
  readonly pod: Pod
  readonly namespaceLabels: Labels | undefined
  /** Those that select it. */
  readonly policies: readonly NetworkPolicy[]
}

/** The first packet of a connection, and which Pods of the cluster it is between. */
export interface Opening {
  readonly packet: Packet
  readonly source: PolicedPod | undefined
  readonly target: PolicedPod | undefined
}

export interface Judgement {
  readonly allowed: boolean
  /** What had a say, in the order in which it was asked. */
  readonly reasons: readonly string[]
}

export const selects = ({ spec }: NetworkPolicy, { metadata }: Pod): boolean =>
  matchesSelector(spec.podSelector ?? {}, metadata.labels)

const isIn = (address: string, range: string): boolean => contains(parseCidr(range), parseIpv4(address) ?? 0)

/** Without a selector of namespaces it speaks of Pods next door to the policy; with both, both must match. */
function isPeer({ podSelector, namespaceSelector }: NetworkPolicyPeer, policy: NetworkPolicy, other: PolicedPod) {
  const { labels, namespace } = other.pod.metadata
  const matches = (selector: LabelSelector | undefined, found: Labels | undefined) =>
    selector === undefined || matchesSelector(selector, found)
  if (!matches(podSelector, labels)) return false
  return namespaceSelector
    ? matchesSelector(namespaceSelector, other.namespaceLabels)
    : namespace === policy.metadata.namespace
}

/** Whether an item of `from` or `to` means who is at the other end. */
function isMeant(peer: NetworkPolicyPeer, policy: NetworkPolicy, address: string, other: PolicedPod | undefined) {
  const { ipBlock } = peer
  if (!ipBlock) return other !== undefined && isPeer(peer, policy, other)
  return isIn(address, ipBlock.cidr) && !ipBlock.except?.some((range) => isIn(address, range))
}

/** A name stands for the ports that the Pod which is asked calls so. */
function isPort({ protocol, port, endPort }: NetworkPolicyPort, { packet, target }: Opening): boolean {
  const { destinationPort: asked } = packet
  if ((protocol ?? 'TCP').toLowerCase() !== packet.protocol) return false
  if (port === undefined) return true
  if (typeof port === 'number') return asked === port || (asked > port && asked <= (endPort ?? port))
  const ports = target?.pod.spec.containers.flatMap(({ ports = [] }) => ports) ?? []
  return ports.some(
    (one) => one.name === port && one.containerPort === asked && (one.protocol ?? 'TCP') === (protocol ?? 'TCP'),
  )
}

interface Direction {
  readonly type: PolicyType
  /** Of the policy's spec. */
  readonly rules: 'ingress' | 'egress'
  readonly way: 'into' | 'out of'
}

const INGRESS: Direction = { type: 'Ingress', rules: 'ingress', way: 'into' }
const EGRESS: Direction = { type: 'Egress', rules: 'egress', way: 'out of' }

const peersOf = (rule: { readonly from?: readonly NetworkPolicyPeer[]; readonly to?: readonly NetworkPolicyPeer[] }) =>
  rule.from ?? rule.to ?? []

/** The place of the first rule that allows it. */
function allowingRule(policy: NetworkPolicy, { rules }: Direction, opening: Opening): number {
  const { packet, source, target } = opening
  const [address, other] = rules === 'ingress' ? [packet.source, source] : [packet.destination, target]
  return (policy.spec[rules] ?? []).findIndex((rule) => {
    const [ports, peers] = [rule.ports ?? [], peersOf(rule)]
    return (
      (ports.length === 0 || ports.some((port) => isPort(port, opening))) &&
      (peers.length === 0 || peers.some((peer) => isMeant(peer, policy, address, other)))
    )
  })
}

const nameOf = ({ metadata }: Pod | NetworkPolicy): string => `${metadata.namespace}/${metadata.name}`

/** What one Pod's policies say of one direction; undefined when it is not isolated in it. */
function judgeDirection(direction: Direction, of: PolicedPod | undefined, opening: Opening): Judgement | undefined {
  const policies = of?.policies.filter(({ spec }) => spec.policyTypes?.includes(direction.type)) ?? []
  if (!of || policies.length === 0) return undefined
  const where = `${direction.way} ${nameOf(of.pod)}`
  for (const policy of policies) {
    const index = allowingRule(policy, direction, opening)
    if (index >= 0)
      return { allowed: true, reasons: [`${where}: ${direction.rules}[${index}] of ${policy.metadata.name} allows it`] }
  }
  const asked = policies.map(({ metadata }) => metadata.name).join(', ')
  return { allowed: false, reasons: [`${where}: no rule of ${asked} allows it`] }
}

/** First whether the one who asks may ask, then whether the other may be asked. */
export function judge(opening: Opening): Judgement {
  const out = judgeDirection(EGRESS, opening.source, opening)
  if (out && !out.allowed) return out
  const into = judgeDirection(INGRESS, opening.target, opening)
  return { allowed: into?.allowed ?? true, reasons: [...(out?.reasons ?? []), ...(into?.reasons ?? [])] }
}
