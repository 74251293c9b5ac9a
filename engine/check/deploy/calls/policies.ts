/**
 * Describes a connection between two workloads to the diagnosis of NetworkPolicies, from manifests alone. What the manifests cannot
 * decide counts as allowed.
 */

import type { KubeObject } from '../../../api/object.ts'
import type { LabelSelector } from '../../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPeer, Pod } from '../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { DNS_PORT } from '../../../cluster/traffic/routes/dns-answers.ts'
import type { PodPort } from '../../../diagnosis/causes/requests/network-policies.ts'
import { DNS_POD_LABELS } from '../../../diagnosis/requests/policies/addition.ts'
import {
  ANY_POD_ADDRESS,
  decisionAt,
  denialsOf,
  type EndDecision,
  type PolicyConnection,
  type PolicyEnd,
} from '../../../diagnosis/requests/policies/denials.ts'
import { declaredPorts } from '../../../links/pod-ports.ts'
import { selectsPod } from '../../../node/network/network-policy.ts'
import type { Packet } from '../../../node/network/packet.ts'
import { memoize } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import { INJECTED_SIDECARS } from '../../knowledge/injected-sidecars.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import { storedFormOf } from './defaulted.ts'
import { allowsDns, DNS_NAMESPACE_LABELS } from './dns-policy.ts'
import { findIn, type Inventories, selectedIn } from './inventories.ts'

/** An index returns the same list for the same namespace, so the applications of an environment share the result. */
const storedPoliciesOf = memoize((policies: readonly DecodedManifest[]): readonly NetworkPolicy[] =>
  policies.map(({ manifest }) => storedFormOf(manifest) as NetworkPolicy).filter(({ spec }) => spec),
)

/** A controller appends a suffix to the name of each Pod. */
function representativePod({ kind, name, namespace, labels, spec }: Workload): Pod {
  const metadata = { name: kind === 'Pod' ? name : `${name}-*`, namespace, labels }
  return { metadata, spec: { ...spec, containers: spec.containers ?? [] } } as Pod
}

const namespaceObjectOf = ({ namespace }: Workload, inventories: Inventories): KubeObject | undefined =>
  findIn(inventories, 'Namespace', '', namespace)?.object

function endOfWorkload(workload: Workload, inventories: Inventories): PolicyEnd {
  const { object, name, namespace } = workload
  const pod = representativePod(workload)
  const policies = new Set(
    inventories.flatMap(({ allInNamespace }) => storedPoliciesOf(allInNamespace('NetworkPolicy', namespace))),
  )
  return {
    pod,
    namespaceLabels: {
      ...namespaceObjectOf(workload, inventories)?.metadata?.labels,
      [NAMESPACE_NAME_LABEL]: namespace,
    },
    policies: [...policies].filter((policy) => selectsPod(policy, pod)),
    workload: { ...object, metadata: { ...object.metadata, name, namespace } },
    openPorts: () => declaredPorts(pod).flatMap((port) => port?.containerPort ?? []),
    // A policy may select Pods that are not in the manifests.
    idlePolicies: () => [],
  }
}

/** Policies of Cilium, Calico and the like can allow what no NetworkPolicy does. */
export const hasThirdPartyPolicies = (inventories: Inventories, namespace: string): boolean =>
  inventories.some((inventory) => inventory.hasThirdPartyPolicies(namespace))

/** A private range with room for many Pods, such as `10.0.0.0/8`. The Pod CIDR is not known, so it is taken to include every Pod. */
const POD_RANGE = /^(?:10|100|172\.(?:1[6-9]|2\d|3[01])|192\.168)\.[\d.]+\/(?:\d|1\d|2[0-4])$/

const withKeys = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector, keeps: (key: string) => boolean) => ({
  matchLabels: Object.fromEntries(Object.entries(matchLabels).filter(([key]) => keeps(key))),
  matchExpressions: matchExpressions.filter(({ key }) => keeps(key)),
})

/** Labels that controllers add to Pods, and that templates therefore lack. */
export const CONTROLLER_LABEL = /^(?:(?:statefulset|apps|batch)\.kubernetes\.io\/|job-name$|controller-|pod-template-)/

/** Whether controllers or service meshes add the label to Pods, so that templates lack it. */
const isAddedLabel = (key: string): boolean =>
  CONTROLLER_LABEL.test(key) ||
  INJECTED_SIDECARS.some(({ labelDomain }) => labelDomain && key.includes(`${labelDomain}/`))

/** Drops the conditions that the manifests cannot decide, so that a denial is certain. */
function withoutUndecidableConditions(peer: NetworkPolicyPeer, knowsNamespace: boolean): NetworkPolicyPeer {
  const { ipBlock, namespaceSelector, podSelector } = peer
  if (ipBlock) return POD_RANGE.test(ipBlock.cidr) ? { namespaceSelector: {} } : peer
  return {
    ...(podSelector && { podSelector: withKeys(podSelector, (key) => !isAddedLabel(key)) }),
    ...(namespaceSelector && {
      namespaceSelector: withKeys(namespaceSelector, (key) => knowsNamespace || key === NAMESPACE_NAME_LABEL),
    }),
  }
}

/** @param knowsNamespace The manifests have the Namespace of the other end, so its labels are known. */
function withLenientPeers(policy: NetworkPolicy, knowsNamespace: boolean): NetworkPolicy {
  const peers = (list: readonly NetworkPolicyPeer[] = []) =>
    list.map((peer) => withoutUndecidableConditions(peer ?? {}, knowsNamespace))
  const ingress = (policy.spec.ingress ?? []).map((rule) => ({ ...rule, from: peers(rule?.from) }))
  const egress = (policy.spec.egress ?? []).map((rule) => ({ ...rule, to: peers(rule?.to) }))
  return { ...policy, spec: { ...policy.spec, ingress, egress } }
}

function connectionBetween(
  source: PolicyEnd,
  target: PolicyEnd,
  { port, protocol }: PodPort,
  dialedPort = port,
): PolicyConnection {
  const packet = {
    protocol: protocol.toLowerCase(),
    source: ANY_POD_ADDRESS,
    destination: ANY_POD_ADDRESS,
    destinationPort: port,
  }
  return { packet: packet as Packet, source, target, dialedPort }
}

/**
 * Returns the egress and ingress denials of a connection. A connection with a hostNetwork Pod at either end is never
 * denied, because the result depends on the network plugin.
 */
export function certainDenials(
  from: Workload,
  to: Workload,
  port: PodPort,
  inventories: Inventories,
  dialedPort?: number,
): readonly EndDecision[] {
  if (from.spec.hostNetwork || to.spec.hostNetwork) return []
  const lenientEnd = (workload: Workload, peer: Workload): PolicyEnd => {
    const end = endOfWorkload(workload, inventories)
    const knowsNamespace = namespaceObjectOf(peer, inventories) !== undefined
    return { ...end, policies: end.policies.map((policy) => withLenientPeers(policy, knowsNamespace)) }
  }
  return denialsOf(connectionBetween(lenientEnd(from, to), lenientEnd(to, from), port, dialedPort)).filter(
    ({ isolated }) => !hasThirdPartyPolicies(inventories, isolated.pod.metadata.namespace!),
  )
}

const DNS_POD = {
  kind: 'Pod',
  metadata: { name: 'coredns-*', namespace: 'kube-system', labels: DNS_POD_LABELS },
  spec: { containers: [] },
} as unknown as Pod

const CLUSTER_DNS: PolicyEnd = {
  pod: DNS_POD,
  namespaceLabels: DNS_NAMESPACE_LABELS,
  policies: [],
  workload: DNS_POD,
  openPorts: () => [DNS_PORT],
  idlePolicies: () => [],
}

/** The workloads of the namespaces at both ends of the denied connections, which a fix could also reach. */
export function endsNear(denials: readonly EndDecision[], inventories: Inventories): readonly PolicyEnd[] {
  const ends = denials.flatMap(({ connection: { source, target } }) => [source!, target!])
  return unique(ends.filter((end) => end !== CLUSTER_DNS).map(({ pod }) => pod.metadata.namespace!))
    .flatMap((namespace) => selectedIn(inventories, namespace, {}))
    .filter(({ spec }) => !spec.hostNetwork)
    .map((workload) => endOfWorkload(workload, inventories))
}

/** Returns the NetworkPolicies that block the workload's DNS lookups, if any. */
export function dnsDenialOf(workload: Workload, inventories: Inventories): EndDecision | undefined {
  // With the DNS policy None, the Pod names its own DNS servers.
  if (workload.spec.hostNetwork || workload.spec.dnsPolicy === 'None') return undefined
  const lookup = connectionBetween(endOfWorkload(workload, inventories), CLUSTER_DNS, {
    port: DNS_PORT,
    protocol: 'UDP',
  })
  const decision = decisionAt(lookup, 'Egress')
  if (!decision || decision.policies.some(allowsDns)) return undefined
  return hasThirdPartyPolicies(inventories, workload.namespace) ? undefined : decision
}
