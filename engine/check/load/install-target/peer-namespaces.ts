/**
 * Reads the namespaces that NetworkPolicies name in their rules. A peer is an item under `from` or `to` in such a rule.
 *
 * Such a name usually stands for other applications, as `monitoring` does. But a rule for the Pods with `app: web` in `shop`, beside a
 * Deployment with that label and without a namespace, suggests that the Deployment is installed into `shop`.
 */

import { matchesSelector } from '../../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPeer } from '../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'

const peersIn = (index: ManifestIndex): readonly NetworkPolicyPeer[] =>
  index
    .all<NetworkPolicy>('NetworkPolicy')
    .flatMap(({ object: { spec } }) => [
      ...(spec?.ingress ?? []).flatMap((rule) => rule?.from ?? []),
      ...(spec?.egress ?? []).flatMap((rule) => rule?.to ?? []),
    ])
    .filter(Boolean)

function namespacesNamedBy({ namespaceSelector }: NetworkPolicyPeer): readonly string[] {
  const listed = (namespaceSelector?.matchExpressions ?? [])
    .filter((requirement) => requirement?.key === NAMESPACE_NAME_LABEL && requirement.operator === 'In')
    .flatMap(({ values }) => values ?? [])
  const labelled = namespaceSelector?.matchLabels?.[NAMESPACE_NAME_LABEL]
  return labelled ? [labelled, ...listed] : listed
}

export const peerNamespacesIn = (index: ManifestIndex): readonly string[] => peersIn(index).flatMap(namespacesNamedBy)

/**
 * The namespaces in which a rule looks for Pods that kubefold has put into the namespace `guessed`. A namespace is left
 * out if the files have a matching workload there too, because the rule may well be meant for that one.
 */
export function namespacesWherePoliciesExpectPods(index: ManifestIndex, guessed: string): readonly string[] {
  return peersIn(index).flatMap((peer) => {
    // A selector without labels, such as `{}`, matches the Pods of any application.
    if (!peer.podSelector || matchesSelector(peer.podSelector, {})) return []
    const matching = index.workloads.filter(({ labels }) => matchesSelector(peer.podSelector, labels))
    const namespacesWithMatch = matching.map(({ namespace }) => namespace)
    if (!namespacesWithMatch.includes(guessed)) return []
    return namespacesNamedBy(peer).filter((name) => !namespacesWithMatch.includes(name))
  })
}
