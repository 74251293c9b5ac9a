/** Writes the rule or the NetworkPolicy that admits a denied connection, and nothing else. */

import { podTemplatePathOf } from '../../../api/pod-template.ts'
import { type Labels, matchesSelector } from '../../../api/selector.ts'
import type { NetworkPolicy } from '../../../api/types.generated.ts'
import {
  APP_VERSION_LABEL,
  HELM_CHART_LABEL,
  JOB_NAME_LABEL,
  NAMESPACE_NAME_LABEL,
} from '../../../api/well-known-names.ts'
import { DNS_PORT } from '../../../cluster/traffic/routes/dns-answers.ts'
import { ASSUMED_ADDRESS } from '../../../cluster/traffic/routes/host-names.ts'
import { isMap, type JsonObject, jsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import type { PodPort, PolicyAddition } from '../../causes/requests/network-policies.ts'
import { withoutGeneratedLabels } from '../label-near-miss.ts'
import { type EndDecision, type PolicyEnd, peerOf } from './denials.ts'

export const DNS_POD_LABELS: Labels = { 'k8s-app': 'kube-dns' }

/** A resolver repeats a query over TCP if the answer is large. */
const DNS_PORTS: readonly JsonObject[] = ['UDP', 'TCP'].map((protocol) => ({ port: DNS_PORT, protocol }))

/** The egress rule that allows DNS lookups in most clusters. */
export const DNS_EGRESS_RULE: JsonObject = {
  to: [
    {
      namespaceSelector: { matchLabels: { [NAMESPACE_NAME_LABEL]: 'kube-system' } },
      podSelector: { matchLabels: DNS_POD_LABELS },
    },
  ],
  ports: DNS_PORTS,
}

/** Labels whose value changes with each release. */
export const RELEASE_LABELS = ['version', APP_VERSION_LABEL, 'chart', HELM_CHART_LABEL]

const isEmpty = (labels: Labels): boolean => Object.keys(labels).length === 0

/**
 * The labels by which a policy finds the Pods of a workload, also after its next release. The workload's selector is immutable, so
 * it is the first choice. Undefined if the Pods have no labels, because an empty selector would select every Pod.
 */
export function stableLabelsOf({ workload, pod }: Pick<PolicyEnd, 'workload' | 'pod'>): Labels | undefined {
  const selector = jsonAtPath(workload, 'spec', 'selector')
  // The selector of a ReplicationController is a plain map.
  const selected = workload.kind === 'ReplicationController' ? selector : jsonAtPath(selector, 'matchLabels')
  const inTemplate = jsonAtPath(workload, ...(podTemplatePathOf(workload.kind) ?? []), 'metadata', 'labels')
  const written = withoutGeneratedLabels(isMap(inTemplate) ? (inTemplate as Labels) : pod.metadata.labels)
  const candidates: readonly Labels[] = [
    withoutGeneratedLabels(isMap(selected) ? (selected as Labels) : {}),
    Object.fromEntries(Object.entries(written).filter(([key]) => !RELEASE_LABELS.includes(key))),
    workload.kind === 'Job' ? { [JOB_NAME_LABEL]: workload.metadata.name } : {},
  ]
  return candidates.find((labels) => !isEmpty(labels))
}

/** The real address of a host outside the cluster is not known, so only a rule for every address is sure to allow it. */
const rangeFor = (address: string): string => (address === ASSUMED_ADDRESS ? '0.0.0.0/0' : `${address}/32`)

/** The item of `from` or `to`. An end that is no Pod has only an address, and that of a client depends on the node that it passes. */
function peerItem(denial: EndDecision): JsonObject | undefined {
  const { connection, direction, isolated } = denial
  const peer = peerOf(denial)
  if (!peer) return direction === 'Ingress' ? undefined : { ipBlock: { cidr: rangeFor(connection.packet.destination) } }
  const matchLabels = stableLabelsOf(peer)
  if (!matchLabels) return undefined
  const { namespace = '' } = peer.pod.metadata
  if (namespace === isolated.pod.metadata.namespace) return { podSelector: { matchLabels } }
  return { namespaceSelector: { matchLabels: { [NAMESPACE_NAME_LABEL]: namespace } }, podSelector: { matchLabels } }
}

export const isClusterDns = (end: PolicyEnd | undefined): boolean =>
  end?.pod.metadata.namespace === 'kube-system' &&
  matchesSelector({ matchLabels: DNS_POD_LABELS }, end.pod.metadata.labels)

/** Port 53 of any other server is a connection like all others, which not every Pod needs. */
export const isDnsLookup = ({ direction, connection }: EndDecision): boolean =>
  direction === 'Egress' && connection.packet.destinationPort === DNS_PORT && isClusterDns(connection.target)

/** Whether the policy can select only Pods that have these labels. */
const selectsOnly = ({ spec }: NetworkPolicy, labels: Labels): boolean =>
  Object.entries(labels).every(([key, value]) => getOwn(spec.podSelector?.matchLabels, key) === value)

const namesDnsPort = ({ spec }: NetworkPolicy): boolean =>
  (spec.egress ?? []).some(({ ports = [] }) => ports.some(({ port }) => port === DNS_PORT))

/**
 * The policy that can take the new rule. A rule in a policy that also selects other workloads would apply to all of them. That is right
 * only for DNS, which every Pod needs that a policy lets connect to anything.
 */
function policyToExtend(denial: EndDecision, labels: Labels | undefined): NetworkPolicy | undefined {
  const { policies } = denial
  const own = labels && policies.find((policy) => selectsOnly(policy, labels))
  if (!isDnsLookup(denial)) return own
  return policies.find(namesDnsPort) ?? policies.find(({ spec }) => spec.egress?.length) ?? own
}

/** Workloads in different namespaces often have the same name, and the policy for one must not replace that for the other. */
function peerNameOf(denial: EndDecision): string | undefined {
  const peer = peerOf(denial)
  if (!peer) return undefined
  const { name } = peer.workload.metadata
  const { namespace } = peer.pod.metadata
  return namespace === denial.isolated.pod.metadata.namespace ? name : `${name}-in-${namespace}`
}

function newPolicyName(denial: EndDecision): string {
  const { connection, direction, isolated } = denial
  const { destination, destinationPort } = connection.packet
  const { name } = isolated.workload.metadata
  const peerName = peerNameOf(denial)
  if (direction === 'Ingress') return `${name}-${destinationPort}-from-${peerName}`
  return isDnsLookup(denial) ? `${name}-to-dns` : `${name}-to-${peerName ?? destination}-${destinationPort}`
}

/** Undefined if the client is no Pod, or if one of the ends is a Pod without labels, which no selector can tell from the others. */
export function additionFor(denial: EndDecision, podPorts: readonly PodPort[]): PolicyAddition | undefined {
  const { direction, isolated } = denial
  const peer = peerItem(denial)
  if (!peer) return undefined
  const ports = isDnsLookup(denial) ? DNS_PORTS : podPorts.map(({ port, protocol }) => ({ port, protocol }))
  const rule: JsonObject = { [direction === 'Ingress' ? 'from' : 'to']: [peer], ports }
  const { namespace = '' } = isolated.pod.metadata
  const matchLabels = stableLabelsOf(isolated)
  const extended = policyToExtend(denial, matchLabels)
  if (extended) return { type: 'rule', namespace, policy: extended.metadata.name, rule }
  if (!matchLabels) return undefined
  const policy: JsonObject = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: newPolicyName(denial), namespace },
    spec: { podSelector: { matchLabels }, policyTypes: [direction], [direction.toLowerCase()]: [rule] },
  }
  return { type: 'policy', policy }
}
