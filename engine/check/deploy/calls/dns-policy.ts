/** Decides whether a NetworkPolicy allows DNS lookups, without depending on how a particular cluster runs its DNS. */

import { matchesSelector } from '../../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { DNS_POD_LABELS } from '../../../diagnosis/requests/policies/addition.ts'
import { restricts } from '../../../diagnosis/requests/policies/denials.ts'
import { DNS_POD_PORTS } from '../../knowledge/dns-ports.ts'

export const DNS_NAMESPACE_LABELS = { [NAMESPACE_NAME_LABEL]: 'kube-system', name: 'kube-system' }

function isDnsPort({ protocol, port, endPort }: NetworkPolicyPort): boolean {
  if (protocol !== 'UDP') return false
  // A rule without a port covers all ports.
  if (typeof port !== 'number') return (port ?? 'dns') === 'dns'
  return (port <= 53 && 53 <= (endPort ?? port)) || DNS_POD_PORTS.some((known) => known.port === port)
}

/** A rule that names the DNS port is trusted to name the right namespace and labels for its cluster. */
function mayBeDns(peer: NetworkPolicyPeer, policy: NetworkPolicy, namesDnsPort: boolean): boolean {
  const { ipBlock, namespaceSelector, podSelector = {} } = peer
  if (ipBlock || (namesDnsPort && namespaceSelector)) return true
  const matchesNamespace = namespaceSelector
    ? matchesSelector(namespaceSelector, DNS_NAMESPACE_LABELS)
    : policy.metadata.namespace === 'kube-system'
  return matchesNamespace && matchesSelector(podSelector, DNS_POD_LABELS)
}

export const allowsDns = (policy: NetworkPolicy): boolean =>
  restricts(policy, 'Egress') &&
  (policy.spec.egress ?? []).some(
    ({ ports = [], to = [] }) =>
      (ports.length === 0 || ports.some(isDnsPort)) &&
      (to.length === 0 || to.some((peer) => mayBeDns(peer, policy, ports.length > 0))),
  )
