/**
 * Lists the connections that NetworkPolicies allow only before or only after a change, using the policy engine of the simulated
 * nodes. An endpoint, end or peer is a source or destination of connections: a workload, the cluster DNS or an external address.
 * A side is the state before or after the change. `unrelatedPod` stands for the Pods that no selector names.
 *
 * Left out: the policies of Cilium, Calico and service meshes.
 */
import type { NetworkPolicy, PolicyType } from '../../../api/types.generated.ts'
import { allowingRuleIndex, evaluatePolicies, type NewConnection } from '../../../node/network/network-policy.ts'
import type { Packet } from '../../../node/network/packet.ts'
import { groupBy } from '../../../std/group-by.ts'
import { stringifyJson } from '../../../std/int64.ts'
import type { ConnectionChange } from '../../model/results/change-result.ts'
import {
  DNS,
  externalPeers,
  type NetworkPeer,
  networkPeersOf,
  type TestedPort,
  testedPort,
  UNRELATED_PODS,
} from './endpoints.ts'
import { type DesiredState, objectTitle } from './revision.ts'

const BEFORE = 0
const AFTER = 1

/** An index into `PeerVersions.versions`. */
type ChangeSide = typeof BEFORE | typeof AFTER

const oppositeSide = (side: ChangeSide): ChangeSide => (side === BEFORE ? AFTER : BEFORE)

/** An endpoint before and after the change. A workload may exist on one side only. */
interface PeerVersions {
  readonly title: string
  readonly versions: readonly (NetworkPeer | undefined)[]
  readonly isChanged: boolean
  readonly isInCheckedApplication: boolean
  /** The policies that isolate it, on either side. */
  readonly isolating: Readonly<Record<PolicyType, readonly NetworkPolicy[]>>
}

const isolating = (endpoint: NetworkPeer | undefined, type: PolicyType): readonly NetworkPolicy[] =>
  endpoint?.podWithPolicies?.policies.filter(({ spec }) => spec.policyTypes?.includes(type)) ?? []

/** Everything about an endpoint that decides which of its connections are allowed. */
const policyInputText = (endpoint: NetworkPeer | undefined): string => {
  const { pod, namespaceLabels, policies = [] } = endpoint?.podWithPolicies ?? {}
  const ports = pod?.spec.containers.map((container) => container.ports)
  return stringifyJson([
    pod?.metadata.labels,
    ports,
    endpoint?.ports,
    namespaceLabels,
    policies.map(({ spec }) => spec),
  ])
}

const peerVersionsOf = (title: string, versions: PeerVersions['versions']): PeerVersions => ({
  title,
  versions,
  isChanged: policyInputText(versions[BEFORE]) !== policyInputText(versions[AFTER]),
  isInCheckedApplication: versions.some((side) => side?.isInCheckedApplication),
  isolating: {
    Ingress: versions.flatMap((side) => isolating(side, 'Ingress')),
    Egress: versions.flatMap((side) => isolating(side, 'Egress')),
  },
})

/** An arbitrary port that policies are unlikely to name. It stands for all that they do not. */
const OTHER_PORTS: TestedPort = { ...testedPort(64_999), text: 'all other ports' }

const distinctPorts = (ports: readonly TestedPort[]): readonly TestedPort[] => [
  ...new Map(ports.map((port) => [port.text, port])).values(),
]

/** For a target that declares no ports: those that the policies name, and one that stands for the rest. */
function portsOfPolicies(from: PeerVersions, to: PeerVersions): readonly TestedPort[] {
  const rules = [
    ...from.isolating.Egress.flatMap(({ spec }) => spec.egress ?? []),
    ...to.isolating.Ingress.flatMap(({ spec }) => spec.ingress ?? []),
  ]
  const named = rules.flatMap(({ ports = [] }) =>
    ports.flatMap(({ port, endPort, protocol = 'TCP' }) => {
      if (typeof port !== 'number') return []
      return [
        endPort ? { number: endPort, protocol, text: `${port}-${endPort}/${protocol}` } : testedPort(port, protocol),
      ]
    }),
  )
  return distinctPorts([...named, OTHER_PORTS])
}

const connectionOf = (from: NetworkPeer, to: NetworkPeer, { number, protocol }: TestedPort): NewConnection => ({
  packet: {
    protocol: protocol.toLowerCase(),
    source: from.address,
    destination: to.address,
    destinationPort: number,
  } as Packet,
  source: from.podWithPolicies,
  target: to.podWithPolicies,
})

const isAllowed = (from: NetworkPeer | undefined, to: NetworkPeer | undefined, port: TestedPort): boolean =>
  from !== undefined && to !== undefined && evaluatePolicies(connectionOf(from, to, port)).allowed

const DIRECTIONS: readonly PolicyType[] = ['Egress', 'Ingress']

/** The policy that allows the connection on the side where it is open, or else the one that isolates an end on the other side. */
function decidingPolicy(from: PeerVersions, to: PeerVersions, port: TestedPort, open: ChangeSide): string | undefined {
  const policiesAt = (side: ChangeSide, type: PolicyType) =>
    isolating((type === 'Egress' ? from : to).versions[side], type)
  const allowingAt = (side: ChangeSide, type: PolicyType): NetworkPolicy | undefined => {
    const source = from.versions[side]
    const target = to.versions[side]
    const connection = source && target && connectionOf(source, target, port)
    return connection && policiesAt(side, type).find((policy) => allowingRuleIndex(policy, type, connection) >= 0)
  }
  const closed = oppositeSide(open)
  const blocked = DIRECTIONS.filter((type) => policiesAt(closed, type).length > 0 && !allowingAt(closed, type))
  const blockedFirst = [...blocked, ...DIRECTIONS]
  const policy = blockedFirst.map((type) => allowingAt(open, type) ?? policiesAt(closed, type)[0]).find(Boolean)
  return policy && objectTitle(policy)
}

/**
 * Whether a policy allows the connection for these ends in particular, and not for any Pod. Only such connections are
 * listed for a workload that is added or removed, which would otherwise have one to everything.
 */
function isAllowedBySelector(
  from: NetworkPeer | undefined,
  to: NetworkPeer | undefined,
  port: TestedPort,
  unrelatedPod: NetworkPeer,
): boolean {
  if (!from || !to) return false
  return (
    !isAllowed(unrelatedPod, to, port) ||
    (to.podWithPolicies !== undefined && to.title !== DNS && !isAllowed(from, unrelatedPod, port))
  )
}

/** If the port that stands for the rest changes too, the named ones are not listed. */
function changedPortTexts(changed: readonly TestedPort[], tested: readonly TestedPort[]): readonly string[] {
  if (!changed.includes(OTHER_PORTS)) return changed.map(({ text }) => text)
  return changed.length === tested.length ? ['all ports'] : [OTHER_PORTS.text]
}

function changesBetween(from: PeerVersions, to: PeerVersions, unrelatedPod: NetworkPeer): readonly ConnectionChange[] {
  const isIsolated = from.isolating.Egress.length + to.isolating.Ingress.length > 0
  if (from === to || !(from.isChanged || to.isChanged) || !isIsolated) return []
  const declared = distinctPorts(to.versions.flatMap((side) => side?.ports ?? []))
  const ports = declared.length > 0 ? declared : portsOfPolicies(from, to)
  const existsOnBothSides = [...from.versions, ...to.versions].every(Boolean)
  const isOpen = (side: ChangeSide, port: TestedPort): boolean =>
    isAllowed(from.versions[side], to.versions[side], port)
  const listens = (side: ChangeSide, { text }: TestedPort): boolean =>
    to.versions[side]?.ports.some((port) => port.text === text) || !to.versions[side]?.ports.length
  const works = (side: ChangeSide, port: TestedPort): boolean => listens(side, port) && isOpen(side, port)
  // The target has other ports on that side, and none of them is open.
  const isReplacedByClosedPorts = (side: ChangeSide, port: TestedPort): boolean =>
    !listens(side, port) && !ports.some((candidate) => works(side, candidate))

  const openOnlyAt = (side: ChangeSide, change: ConnectionChange['change']): readonly ConnectionChange[] => {
    const opposite = oppositeSide(side)
    const changed = ports.filter(
      (port) =>
        works(side, port) &&
        (!isOpen(opposite, port) || isReplacedByClosedPorts(opposite, port)) &&
        (existsOnBothSides || isAllowedBySelector(from.versions[side], to.versions[side], port, unrelatedPod)),
    )
    if (changed.length === 0) return []
    const cause = decidingPolicy(from, to, changed[0]!, side)
    return [
      { change, from: from.title, to: to.title, ports: changedPortTexts(changed, ports), ...(cause && { cause }) },
    ]
  }
  return [...openOnlyAt(AFTER, 'opened'), ...openOnlyAt(BEFORE, 'closed')]
}

const outsideEnds = (...peers: Parameters<typeof externalPeers>): readonly PeerVersions[] =>
  externalPeers(...peers).map((endpoint) => peerVersionsOf(endpoint.title, [endpoint, endpoint]))

/** Takes the changes for an arbitrary public address, and then those for each IP range. A range is listed only where it differs. */
function withoutRedundantRanges([
  anywhere = [],
  ...ranges
]: readonly (readonly ConnectionChange[])[]): readonly ConnectionChange[] {
  const effectOf = ({ change, ports }: ConnectionChange): string => `${change} ${ports}`
  const effectsAnywhere = new Set(anywhere.map(effectOf))
  return [...anywhere, ...ranges.flat().filter((change) => !effectsAnywhere.has(effectOf(change)))]
}

function outsideChanges(end: PeerVersions, unrelatedPod: NetworkPeer): readonly ConnectionChange[] {
  const targets = outsideEnds(
    end.isolating.Egress.flatMap(({ spec }) => (spec.egress ?? []).flatMap(({ to = [] }) => to)),
  )
  const sources = outsideEnds(
    end.isolating.Ingress.flatMap(({ spec }) => (spec.ingress ?? []).flatMap(({ from = [] }) => from)),
  )
  const incoming = withoutRedundantRanges(sources.map((source) => changesBetween(source, end, unrelatedPod)))
  return [
    ...withoutRedundantRanges(targets.map((target) => changesBetween(end, target, unrelatedPod))),
    // The first source is an arbitrary public address, which counts only if a Service exposes the workload.
    ...incoming.filter(({ from }) => from !== sources[0]!.title || end.versions.some((side) => side?.isExposed)),
  ]
}

/** A workload without ports is taken to be a client, unless a policy admits something to it. */
const isServer = ({ versions, isolating }: PeerVersions): boolean =>
  versions.some((side) => side?.ports.length) || isolating.Ingress.some(({ spec }) => spec.ingress?.length)

const MAX_NAMED = 8

/**
 * Where many workloads gain or lose the same connection, the first are named and the others counted. Those for which `isKept`
 * holds are always named.
 */
function summarized(
  changes: readonly ConnectionChange[],
  end: 'from' | 'to',
  isKept: (title: string) => boolean,
): readonly ConnectionChange[] {
  const groups = groupBy(changes, ({ change, from, to, ports, cause }) =>
    end === 'from' ? `${change} ${to} ${ports} ${cause}` : `${change} ${from} ${cause}`,
  )
  return [...groups.values()].flatMap((group) => {
    const rest = new Set(group.filter((change) => !isKept(change[end])).slice(MAX_NAMED))
    if (rest.size < 2) return group
    const ports = [...new Set([...rest].flatMap((change) => change.ports))]
    const summary = {
      ...group[0]!,
      [end]: `${rest.size} other workloads`,
      ports: ports.length > MAX_NAMED ? [] : ports,
    }
    return [...group.filter((change) => !rest.has(change)), summary]
  })
}

export function policyChanges(before: DesiredState, after: DesiredState): readonly ConnectionChange[] {
  if (before.all('NetworkPolicy').length + after.all('NetworkPolicy').length === 0) return []
  const old = networkPeersOf(before)
  const next = networkPeersOf(after)
  const all = [...new Set([...next.keys(), ...old.keys()])].map((title) =>
    peerVersionsOf(title, [old.get(title), next.get(title)]),
  )
  const ends = [
    ...all.filter(({ isInCheckedApplication }) => isInCheckedApplication),
    ...all.filter(({ isInCheckedApplication }) => !isInCheckedApplication),
  ]
  const unrelatedPod = next.get(UNRELATED_PODS)!
  const targets = ends.filter(isServer)
  const changes = ends.flatMap((from) => [
    ...(from.title === DNS ? [] : targets.flatMap((to) => changesBetween(from, to, unrelatedPod))),
    ...(from.isChanged ? outsideChanges(from, unrelatedPod) : []),
  ])
  const neighbours = new Set(
    ends
      .filter(
        ({ isInCheckedApplication, title }) => !isInCheckedApplication && title !== DNS && title !== UNRELATED_PODS,
      )
      .map(({ title }) => title),
  )
  const isKept = (title: string): boolean => !neighbours.has(title)
  return summarized(summarized(changes, 'from', isKept), 'to', isKept)
}
