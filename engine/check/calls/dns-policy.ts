/**
 * Tells `kubefold check` whether a NetworkPolicy allows DNS lookups, without depending on how a particular cluster runs
 * its DNS.
 */
import { matchesSelector } from '../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../../api/types.generated.ts'

export const DNS_NAMESPACE_LABELS = { 'kubernetes.io/metadata.name': 'kube-system', name: 'kube-system' }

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

export const restrictsEgress = ({ spec }: NetworkPolicy): boolean => spec.policyTypes?.includes('Egress') ?? false

export const allowsDns = (policy: NetworkPolicy): boolean =>
  restrictsEgress(policy) &&
  (policy.spec.egress ?? []).some(
    ({ ports = [], to = [] }) =>
      (ports.length === 0 || ports.some(isDnsPort)) &&
      (to.length === 0 || to.some((peer) => mayBeDns(peer, policy, ports.length > 0))),
  )
