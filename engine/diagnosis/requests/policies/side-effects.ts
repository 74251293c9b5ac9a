/**
 * Tries a change of NetworkPolicies or labels against every pair of ends. A fix must open the connections that were denied, and no
 * other. Nor may it close one, as a new policy does for a Pod that no policy has selected so far.
 */

import type { NetworkPolicy, Pod } from '../../../api/types.generated.ts'
import { DNS_PORT } from '../../../cluster/traffic/routes/dns-answers.ts'
import { declaredPorts } from '../../../links/pod-ports.ts'
import { evaluatePolicies, selectsPod } from '../../../node/network/network-policy.ts'
import type { Packet } from '../../../node/network/packet.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { BlockedConnectionCause, PodPort, PolicyAddition } from '../../causes/requests/network-policies.ts'
import type { Chain } from '../../model/chain.ts'
import type { ObjectReference } from '../../model/subject.ts'
import { isClusterDns } from './addition.ts'
import { ANY_POD_ADDRESS, type PolicyEnd } from './denials.ts'

export interface EndVersions {
  readonly before: PolicyEnd
  readonly after: PolicyEnd
}

/** The ends are workloads. Undefined stands for every other client or server. */
export interface SideEffect {
  readonly change: 'opened' | 'closed'
  readonly from: string | undefined
  readonly to: string | undefined
}

/** An address that is reserved for documentation, and a port that policies are unlikely to name. They stand for all others. */
const OUTSIDE_ADDRESS = '198.51.100.77'
const OTHER_PORT: PodPort = { port: 64_999, protocol: 'TCP' }

export const denialsIn = (chains: readonly Chain[]): readonly BlockedConnectionCause[] =>
  chains.flat().flatMap(({ cause }) => (cause.type === 'policy-blocks-connection' ? cause : []))

/** Everything that the decisions about an end depend on. */
const inputsOf = ({ pod, namespaceLabels, policies }: PolicyEnd): unknown => [
  pod.metadata.labels ?? {},
  namespaceLabels ?? {},
  declaredPorts(pod),
  policies.map(({ spec }) => spec),
]

function portsToTry(from: EndVersions | undefined, to: EndVersions | undefined): readonly PodPort[] {
  const policiesOf = (end: EndVersions | undefined): readonly NetworkPolicy[] =>
    end ? [...end.before.policies, ...end.after.policies] : []
  const rules = [
    ...policiesOf(from).flatMap(({ spec }) => spec.egress ?? []),
    ...policiesOf(to).flatMap(({ spec }) => spec.ingress ?? []),
  ]
  const named = rules
    .flatMap((rule) => rule?.ports ?? [])
    .flatMap(({ port, protocol = 'TCP' }) => (typeof port === 'number' ? { port, protocol } : []))
  const declared = (to ? declaredPorts(to.after.pod) : []).flatMap((one) =>
    one ? { port: one.containerPort, protocol: one.protocol ?? 'TCP' } : [],
  )
  return distinctBy([...declared, ...named, OTHER_PORT], ({ port, protocol }) => `${port}/${protocol}`)
}

function isAllowed(source: PolicyEnd | undefined, target: PolicyEnd | undefined, { port, protocol }: PodPort): boolean {
  const addressOf = (pod: Pod | undefined): string => (pod ? (pod.status?.podIP ?? ANY_POD_ADDRESS) : OUTSIDE_ADDRESS)
  const packet = {
    protocol: protocol.toLowerCase(),
    source: addressOf(source?.pod),
    destination: addressOf(target?.pod),
    destinationPort: port,
  }
  return evaluatePolicies({ packet: packet as Packet, source, target }).allowed
}

function isEndOf(end: EndVersions | undefined, workload: ObjectReference | undefined): boolean {
  if (!end || !workload) return false
  const { kind, metadata } = end.after.workload
  return kind === workload.kind && metadata.name === workload.name && metadata.namespace === workload.namespace
}

/**
 * The client may reach the server on any port, as a corrected rule of the user's may allow. The fix of a denied DNS lookup may allow those
 * of other Pods too.
 */
function isWanted(
  { client, server, admission }: BlockedConnectionCause,
  from: EndVersions | undefined,
  to: EndVersions | undefined,
  { port }: PodPort,
): boolean {
  if (admission?.isDns) return isClusterDns(to?.after) && port === DNS_PORT
  return isEndOf(from, client) && isEndOf(to, server)
}

const titleOf = (end: EndVersions | undefined): string | undefined =>
  end && `${end.after.workload.kind} ${end.after.pod.metadata.namespace}/${end.after.workload.metadata.name}`

const usesPort = (end: EndVersions, { port }: PodPort): boolean =>
  end.before.openPorts().includes(port) ||
  declaredPorts(end.before.pod).some(({ containerPort }) => containerPort === port)

/**
 * The first connection that changes although none of the denials is about it.
 * @param isCorrection A mistake in a policy was corrected. The policy may then allow all that it says, and close a port that is not in use.
 */
export function sideEffectAmong(
  ends: readonly EndVersions[],
  denials: readonly BlockedConnectionCause[],
  isCorrection = false,
): SideEffect | undefined {
  const changed = ends.filter(({ before, after }) => !jsonEquals(inputsOf(before), inputsOf(after)))
  const pairs = changed.flatMap((end) =>
    [...ends, undefined].flatMap((other) => [[other, end] as const, [end, other] as const]),
  )
  for (const [from, to] of pairs)
    for (const port of portsToTry(from, to)) {
      const isOpen = isAllowed(from?.after, to?.after, port)
      if (isOpen === isAllowed(from?.before, to?.before, port)) continue
      if (isCorrection && (isOpen || (to && port !== OTHER_PORT && !usesPort(to, port)))) continue
      if (isOpen && denials.some((denial) => isWanted(denial, from, to, port))) continue
      return { change: isOpen ? 'opened' : 'closed', from: titleOf(from), to: titleOf(to) }
    }
  return undefined
}

function withAddition(end: PolicyEnd, { direction }: BlockedConnectionCause, addition: PolicyAddition): PolicyEnd {
  const { pod, policies } = end
  if (addition.type === 'policy') {
    const policy = addition.policy as unknown as NetworkPolicy
    const applies = policy.metadata.namespace === pod.metadata.namespace && selectsPod(policy, pod)
    return applies ? { ...end, policies: [...policies, policy] } : end
  }
  const list = direction === 'Ingress' ? 'ingress' : 'egress'
  const extended = (policy: NetworkPolicy): NetworkPolicy => {
    const rules: readonly object[] = [...(policy.spec[list] ?? []), addition.rule]
    return { ...policy, spec: { ...policy.spec, [list]: rules } }
  }
  const isExtended = ({ metadata }: NetworkPolicy): boolean =>
    metadata.namespace === addition.namespace && metadata.name === addition.policy
  return { ...end, policies: policies.map((policy) => (isExtended(policy) ? extended(policy) : policy)) }
}

/**
 * Tries the additions that the denials of one connection propose, all at once.
 * @param ends It is called only if the additions can have a side effect.
 */
export function sideEffectOfAdditions(
  chains: readonly Chain[],
  ends: () => readonly PolicyEnd[],
): SideEffect | undefined {
  const denials = denialsIn(chains)
  // One more rule for DNS can only allow lookups.
  if (denials.every(({ admission }) => admission?.isDns && admission.addition?.type === 'rule')) return undefined
  const withAll = (before: PolicyEnd): PolicyEnd =>
    denials.reduce((end, denial) => {
      const addition = denial.admission?.addition
      return addition ? withAddition(end, denial, addition) : end
    }, before)
  return sideEffectAmong(
    ends().map((before) => ({ before, after: withAll(before) })),
    denials,
  )
}
