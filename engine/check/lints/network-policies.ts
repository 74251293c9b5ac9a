/** Checks what NetworkPolicies allow, without depending on how a particular cluster runs its DNS. */
import { matchesSelector } from '../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../../api/types.generated.ts'
import { selectsNothing } from './indexed-scene.ts'
import type { Context, Result } from './lint.ts'
import { formatSelector, joinNames, kindAndName } from './wording.ts'

const DNS_NAMESPACE_LABELS = { 'kubernetes.io/metadata.name': 'kube-system', name: 'kube-system' }

const DNS_POD_LABELS = { 'k8s-app': 'kube-dns' }

/** OpenShift's DNS Pods listen on 5353. */
const isDnsPort = ({ protocol, port, endPort }: NetworkPolicyPort): boolean =>
  protocol === 'UDP' &&
  (typeof port === 'number' ? port === 5353 || (port <= 53 && 53 <= (endPort ?? port)) : (port ?? 'dns') === 'dns')

/** A rule that names the DNS port is trusted to name the right namespace and labels for its cluster. */
function mayBeDns(peer: NetworkPolicyPeer, policy: NetworkPolicy, namesDnsPort: boolean): boolean {
  const { ipBlock, namespaceSelector, podSelector = {} } = peer
  if (ipBlock || (namesDnsPort && namespaceSelector)) return true
  const matchesNamespace = namespaceSelector
    ? matchesSelector(namespaceSelector, DNS_NAMESPACE_LABELS)
    : policy.metadata.namespace === 'kube-system'
  return matchesNamespace && matchesSelector(podSelector, DNS_POD_LABELS)
}

const restrictsEgress = ({ spec }: NetworkPolicy): boolean => spec.policyTypes?.includes('Egress') ?? false

const allowsDns = (policy: NetworkPolicy): boolean =>
  restrictsEgress(policy) &&
  (policy.spec.egress ?? []).some(
    ({ ports = [], to = [] }) =>
      (ports.length === 0 || ports.some(isDnsPort)) &&
      (to.length === 0 || to.some((peer) => mayBeDns(peer, policy, ports.length > 0))),
  )

/** A policy without egress rules is taken to be meant for Pods that open no connections. */
export function blockedDns(policy: NetworkPolicy, { scene }: Context): Result {
  const { metadata, spec } = policy
  if (!restrictsEgress(policy) || !spec.egress?.length || allowsDns(policy)) return undefined
  const blocked = scene
    .selectPods(metadata.namespace, spec.podSelector ?? {})
    .filter((pod) => !pod.spec.hostNetwork && !scene.policiesOf(pod).some(allowsDns))
    .map((pod) => kindAndName(scene.entryOf(pod).object))
  return blocked.length > 0 && `it blocks egress to DNS (UDP port 53) for ${joinNames(blocked)}`
}

/** A peer in kube-system may be a Konnectivity agent, which relays the API server's connections. */
const mayBeApiServer = ({ ipBlock, namespaceSelector }: NetworkPolicyPeer): boolean =>
  ipBlock !== undefined || (namespaceSelector !== undefined && matchesSelector(namespaceSelector, DNS_NAMESPACE_LABELS))

/** Whether these policies of a Pod restrict its ingress, and no rule can admit the API server on any port. */
export function admitsOnlyPods(policies: readonly NetworkPolicy[]): boolean {
  const restricting = policies.filter(({ spec }) => spec.policyTypes?.includes('Ingress') ?? true)
  const rules = restricting.flatMap(({ spec }) => spec.ingress ?? [])
  return restricting.length > 0 && !rules.some(({ from = [] }) => from.length === 0 || from.some(mayBeApiServer))
}

export function unknownPeers({ metadata: { namespace }, spec }: NetworkPolicy, { scene }: Context): Result {
  const peers = [
    ...(spec.ingress ?? []).flatMap(({ from = [] }) => from),
    ...(spec.egress ?? []).flatMap(({ to = [] }) => to),
  ]
  return peers
    .flatMap(({ podSelector, namespaceSelector }) => (podSelector && !namespaceSelector ? [podSelector] : []))
    .filter((selector) => selectsNothing(scene, namespace, selector))
    .map((selector) => ({
      message: `the podSelector (${formatSelector(selector)}) of a rule matches no Pod in namespace "${namespace}"`,
      value: Object.values(selector.matchLabels ?? {})[0],
    }))
}
