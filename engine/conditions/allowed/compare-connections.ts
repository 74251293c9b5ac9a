/**
 * Compares all connections that NetworkPolicies allow into or out of some Pods with those that are required and allowed, for Checks and
 * for graders. It reads the policies and sends no packet, so the result does not depend on which programs run.
 */

import { type Selector, selectorOf, selectorOfLabels } from '../../api/selector.ts'
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, PolicyType } from '../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../api/well-known-names.ts'
import { listObjects, type Store } from '../../etcd/store.ts'
import { allowingRuleIndex, type NewConnection, selectsPod } from '../../node/network/network-policy.ts'
import type { Packet } from '../../node/network/packet.ts'
import { getOwn } from '../../std/own.ts'
import { type Distinctions, distinctionsOf, type End, possibleEnds, sharesLabel } from '../connections/ends.ts'
import {
  type Connections,
  includesPeer,
  includesPort,
  MAX_PORT,
  type Port,
  portRangeOf,
  writtenSelector,
} from './peers.ts'

const PROTOCOLS = ['TCP', 'UDP', 'SCTP']
const MAX_CONNECTIONS = 1_000_000

interface PolicyRule {
  readonly from?: readonly NetworkPolicyPeer[]
  readonly to?: readonly NetworkPolicyPeer[]
  readonly ports?: readonly NetworkPolicyPort[]
}

export interface Comparison {
  readonly store: Store
  readonly type: PolicyType
  /** That of the judged Pods. */
  readonly namespace: string
  /** The known Pods of all namespaces. */
  readonly pods: readonly End[]
  readonly required: readonly Connections[]
  /** Includes the required ones. */
  readonly allowed: readonly Connections[]
  /**
   * An exercise dictates the labels and ports of a policy. An entry of a Check only names workloads: the policy may select them by other
   * labels, and they must be able to connect, on some port if the entry has none.
   */
  readonly namesWorkloads?: true
}

export interface WrongConnection {
  readonly source: End
  readonly target: End
  readonly port: Port
  /** The direction whose policies are to blame. */
  readonly type: PolicyType
  readonly isOpen: boolean
  /** The rule that allows it, if a policy applies. */
  readonly rule?: { readonly policy: NetworkPolicy; readonly index: number }
}

const policiesOf = ({
  store,
  type,
  namespace,
}: Pick<Comparison, 'store' | 'type' | 'namespace'>): readonly NetworkPolicy[] =>
  (listObjects(store, 'networkpolicies.networking.k8s.io', namespace) as readonly NetworkPolicy[]).filter(({ spec }) =>
    spec.policyTypes?.includes(type),
  )

/** No policy applies to a Pod on the network of its node. */
const policiesAt = (store: Store, type: PolicyType, { pod }: End): readonly NetworkPolicy[] =>
  !pod || pod.spec.hostNetwork
    ? []
    : policiesOf({ store, type, namespace: pod.metadata.namespace! }).filter((policy) => selectsPod(policy, pod))

const rulesOf = (policies: readonly NetworkPolicy[], type: PolicyType): readonly PolicyRule[] =>
  policies.flatMap(({ spec }): readonly PolicyRule[] => (type === 'Ingress' ? spec.ingress : spec.egress) ?? [])

const opposite = (type: PolicyType): PolicyType => (type === 'Ingress' ? 'Egress' : 'Ingress')

/** The known Pods that an entry stands for. Empty if it stands for whatever matches it. */
function podsNamedBy(entry: Connections, { pods, namespace, namesWorkloads }: Comparison): readonly End[] {
  const namesPods = entry.name !== undefined || (namesWorkloads && entry.selector)
  return namesPods ? pods.filter((pod) => includesPeer(entry, pod, namespace)) : []
}

function peerDistinctions(comparison: Comparison, rules: readonly PolicyRule[]): Distinctions {
  const { allowed } = comparison
  const ofPolicies = distinctionsOf(rules.flatMap(({ from, to }) => from ?? to ?? []))
  const selectedKeys = ofPolicies.podSelectors.flat().map(({ key }) => key)
  const namedLabels = allowed
    .flatMap((entry) => podsNamedBy(entry, comparison))
    .flatMap(({ pod }) => Object.entries(pod!.metadata.labels ?? {}))
    .filter(([key]) => selectedKeys.includes(key))
  const namespaces = allowed.flatMap(({ namespace = '*' }) => (namespace === '*' ? [] : namespace))
  return {
    podSelectors: [
      ...ofPolicies.podSelectors,
      ...allowed.map(({ selector }) => writtenSelector(selector)),
      ...namedLabels.map(([key, value]) => selectorOfLabels({ [key]: value })),
    ],
    namespaceSelectors: [
      ...ofPolicies.namespaceSelectors,
      ...namespaces.map((name) => selectorOfLabels({ [NAMESPACE_NAME_LABEL]: name })),
    ],
    cidrs: [
      ...ofPolicies.cidrs,
      ...allowed.flatMap(({ cidr, except = [] }) => (cidr === undefined ? [] : [cidr, ...except])),
    ],
  }
}

/** Examples of the Pods that anyone could create and that would be judged. Undefined if there are too many. */
export function futureEnds(comparison: Comparison, selector: Selector): readonly End[] | undefined {
  const podSelectors = [selector, ...policiesOf(comparison).map(({ spec }) => selectorOf(spec.podSelector) ?? [])]
  return possibleEnds(comparison.store, comparison.pods, { podSelectors, namespaceSelectors: [], cidrs: [] })
}

/** The first port of each interval that the rules or the entries tell apart. Port 80 is the preferred example. */
function examplePorts({ allowed, pods }: Comparison, rules: readonly PolicyRule[]): readonly Port[] {
  const declared = pods.flatMap(({ pod }) => pod!.spec.containers).flatMap(({ ports = [] }) => ports)
  const boundsOf = ({ port, endPort }: NetworkPolicyPort): readonly number[] => {
    if (port === undefined) return []
    if (typeof port === 'number') return [port, (endPort ?? port) + 1]
    return declared.flatMap(({ name, containerPort }) => (name === port ? [containerPort, containerPort + 1] : []))
  }
  const ofRules = rules.flatMap(({ ports = [] }) => ports).flatMap(boundsOf)
  const ofEntries = allowed
    .flatMap(({ ports = [] }) => ports.map(portRangeOf))
    .flatMap(({ first, last }) => [first, last + 1])
  const numbers = [...new Set([80, ...ofEntries, ...ofRules, 1])].filter((number) => number <= MAX_PORT)
  return PROTOCOLS.flatMap((protocol) => numbers.map((number) => ({ protocol, number })))
}

export function connectionBetween(source: End, target: End, { protocol, number }: Port): NewConnection {
  const podAt = ({ pod, namespaceLabels }: End) => pod && { pod, namespaceLabels, policies: [] }
  const packet = {
    protocol: protocol.toLowerCase(),
    source: source.address,
    destination: target.address,
    destinationPort: number,
  } as Packet
  return { packet, source: podAt(source), target: podAt(target) }
}

/** What the policies of the end `own` do with a connection. */
function decide(
  type: PolicyType,
  policies: readonly NetworkPolicy[],
  own: End,
  peer: End,
  port: Port,
): WrongConnection {
  const source = type === 'Ingress' ? peer : own
  const target = type === 'Ingress' ? own : peer
  const connection = connectionBetween(source, target, port)
  for (const policy of policies) {
    const index = allowingRuleIndex(policy, type, connection)
    if (index >= 0) return { source, target, port, type, isOpen: true, rule: { policy, index } }
  }
  return { source, target, port, type, isOpen: policies.length === 0 }
}

function withLabelsSharedBy({ pod: named }: End, peer: End): End {
  const { metadata } = peer.pod!
  const shared = Object.entries(metadata.labels ?? {}).filter(
    ([key, value]) => getOwn(named!.metadata.labels, key) === value,
  )
  return { ...peer, pod: { ...peer.pod!, metadata: { ...metadata, labels: Object.fromEntries(shared) } } }
}

/** One of the Pods whose connections are compared. */
interface JudgedPod extends Comparison {
  readonly end: End
  readonly policies: readonly NetworkPolicy[]
  readonly ports: readonly Port[]
  readonly namedPods: ReadonlyMap<Connections, readonly End[]>
}

function excessConnection(
  { type, namespace, allowed, end, policies, ports, namedPods }: JudgedPod,
  peer: End,
): WrongConnection | undefined {
  const including = allowed.filter((entry) => includesPeer(entry, peer, namespace))
  // A policy can name a Pod only by its labels, so a new Pod that gets through by copying them is allowed with it.
  const passesAs = (named: End, port: Port): boolean =>
    peer.kind !== 'pod' &&
    sharesLabel(named, peer) &&
    decide(type, policies, end, withLabelsSharedBy(named, peer), port).isOpen
  const allows = (entry: Connections, port: Port): boolean =>
    includesPort(entry, port) &&
    (including.includes(entry) || namedPods.get(entry)!.some((named) => passesAs(named, port)))
  return ports
    .map((port) => decide(type, policies, end, peer, port))
    .find(({ isOpen, port }) => isOpen && !allowed.some((entry) => allows(entry, port)))
}

function missingConnection(judged: JudgedPod, peer: End): WrongConnection | undefined {
  const { store, type, namespace, required, end, policies, ports, namedPods, namesWorkloads } = judged
  for (const entry of required.filter((one) => includesPeer(one, peer, namespace))) {
    const isWorkload = namesWorkloads && namedPods.get(entry)!.length > 0
    if (isWorkload && peer.kind !== 'pod') continue
    const peerPolicies = isWorkload ? policiesAt(store, opposite(type), peer) : []
    const decisions = ports
      .filter((port) => includesPort(entry, port))
      .map((port) => decide(type, policies, end, peer, port))
      .map((own) => (own.isOpen ? decide(opposite(type), peerPolicies, peer, end, own.port) : own))
    if (namesWorkloads && !entry.ports && decisions.some(({ isOpen }) => isOpen)) continue
    const blocked = decisions.filter(({ isOpen }) => !isOpen)
    if (blocked.length > 0) return blocked.find((one) => one.type !== type) ?? blocked[0]
  }
  return undefined
}

/**
 * Returns one connection of the `ends` that is wrongly open or blocked, with a known Pod if there is such a one. `isJudgedPeer` limits the
 * comparison to some of the other ends.
 */
export function wrongConnectionOf(
  comparison: Comparison,
  ends: readonly End[],
  isJudgedPeer: (peer: End) => boolean = () => true,
): WrongConnection | 'too-complex' | undefined {
  const { store, type, pods, allowed, namesWorkloads } = comparison
  const rulesAt = (some: readonly End[], direction: PolicyType): readonly PolicyRule[] =>
    rulesOf([...new Set(some.flatMap((end) => policiesAt(store, direction, end)))], direction)
  const rules = rulesAt(ends, type)
  const possible = possibleEnds(store, pods, peerDistinctions(comparison, rules))
  if (!possible) return 'too-complex'
  const peers = [...pods, ...possible].filter(isJudgedPeer)
  const namedPods = new Map(allowed.map((entry) => [entry, podsNamedBy(entry, comparison)]))
  const peerRules = namesWorkloads ? rulesAt([...namedPods.values()].flat(), opposite(type)) : []
  const ports = examplePorts(comparison, [...rules, ...peerRules])
  if (ends.length * peers.length * ports.length > MAX_CONNECTIONS) return 'too-complex'
  const judgedPods = ends.map(
    (end): JudgedPod => ({ ...comparison, end, policies: policiesAt(store, type, end), ports, namedPods }),
  )
  for (const peer of peers)
    for (const judged of judgedPods) {
      // No policy can keep a Pod from connecting to itself.
      if (judged.end === peer) continue
      const wrong = [missingConnection(judged, peer), excessConnection(judged, peer)].filter((one) => one !== undefined)
      if (wrong.length > 0)
        return wrong.toSorted((one, other) => ports.indexOf(one.port) - ports.indexOf(other.port))[0]
    }
  return undefined
}
