/**
 * Lists the possible ends of a connection. There are infinitely many, but selectors and CIDRs divide them into a few
 * classes whose members they treat alike, so one example of each class is enough.
 *
 * Left out: IPv6, because clusters are single-stack.
 */

import { type Labels, type Selector, selectorOf, selectorOfLabels } from '../../api/selector.ts'
import type { NetworkPolicyPeer, Pod, Service } from '../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../api/well-known-names.ts'
import { listObjects, type Store } from '../../etcd/store.ts'
import { contains, formatIpv4, lastOf, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { getOwn } from '../../std/own.ts'
import { distinctLabelSets, unusedValue } from './label-sets.ts'

export interface End {
  /** A `reused-address` is a new Pod with an address that an ipBlock singles out. */
  readonly kind: 'pod' | 'address' | 'new-pod' | 'new-namespace' | 'reused-address'
  readonly address: string
  readonly pod?: Pod
  readonly namespaceLabels?: Labels
}

/** Everything by which the policies or the task tell ends apart. */
export interface Distinctions {
  readonly podSelectors: readonly Selector[]
  readonly namespaceSelectors: readonly Selector[]
  readonly cidrs: readonly string[]
}

export const distinctionsOf = (peers: readonly NetworkPolicyPeer[]): Distinctions => ({
  podSelectors: peers.map(({ podSelector }) => selectorOf(podSelector) ?? []),
  namespaceSelectors: peers.map(({ namespaceSelector }) => selectorOf(namespaceSelector) ?? []),
  cidrs: peers.flatMap(({ ipBlock }) => (ipBlock ? [ipBlock.cidr, ...(ipBlock.except ?? [])] : [])),
})

const MAX_ENDS = 20_000
const DEFAULT_POD_ADDRESS = '10.244.0.0'
/** From a range that is reserved for documentation. It is tried first, because it reads better than 0.0.0.0. */
const EXTERNAL_ADDRESS = '203.0.113.1'

const namespaceLabelsIn = (store: Store): readonly Labels[] =>
  listObjects(store, 'namespaces').map(({ metadata }) => ({
    ...metadata.labels,
    [NAMESPACE_NAME_LABEL]: metadata.name,
  }))

/** Policies see a Pod on the host's network only as the address of its node. */
export function existingPodEnds(store: Store): readonly End[] {
  const pods = listObjects(store, 'pods') as readonly Pod[]
  return podEnds(
    store,
    pods.filter(({ spec }) => !spec.hostNetwork),
  )
}

export function podEnds(store: Store, pods: readonly Pod[]): readonly End[] {
  const namespaces = namespaceLabelsIn(store)
  return pods.map((pod) => ({
    kind: 'pod',
    address: pod.status?.podIP ?? DEFAULT_POD_ADDRESS,
    pod,
    namespaceLabels: namespaces.find((labels) => labels[NAMESPACE_NAME_LABEL] === pod.metadata.namespace) ?? {},
  }))
}

/** A label of an existing namespace is a usual way to name it, so no new namespace has that label. */
function newNamespaces(existing: readonly Labels[], selectors: readonly Selector[]): readonly Labels[] | undefined {
  const byName = selectorOfLabels({ [NAMESPACE_NAME_LABEL]: 'default' })
  return distinctLabelSets([byName, ...selectors], (key, named) => {
    const taken = existing.flatMap((labels) => getOwn(labels, key) ?? [])
    const values = [unusedValue([...named, ...taken]), ...named.filter((value) => !taken.includes(value))]
    return key === NAMESPACE_NAME_LABEL ? values : [undefined, ...values]
  })
}

/**
 * The first address of each interval between the bounds of the CIDRs. The Pod network is taken to be the /16 around
 * each Pod. Cluster IPs are left out, because they are translated before a policy sees them.
 */
function exampleAddresses(store: Store, pods: readonly End[], cidrs: readonly string[]) {
  const podAddresses = [...pods.map(({ address }) => address), DEFAULT_POD_ADDRESS]
  const podRanges = podAddresses.map((address) => parseCidr(`${address}/16`))
  const clusterIps = (listObjects(store, 'services') as readonly Service[]).flatMap(
    ({ spec }) => parseIpv4(spec.clusterIP ?? '') ?? [],
  )
  const ranges = cidrs.filter((cidr) => !cidr.includes(':')).map((cidr) => parseCidr(cidr))
  const bounds = [...podRanges, ...ranges].flatMap((range) => [range.base, lastOf(range) + 1])
  const starts = new Set([parseIpv4(EXTERNAL_ADDRESS)!, ...bounds, ...clusterIps.map((address) => address + 1), 0])
  const addresses = [...starts].filter((address) => address < 2 ** 32 && !clusterIps.includes(address))
  const isOfPod = (address: number): boolean => podRanges.some((range) => contains(range, address))
  return {
    ofPods: addresses.filter(isOfPod).map(formatIpv4),
    others: addresses.filter((address) => !isOfPod(address)).map(formatIpv4),
  }
}

/** Whether two Pods of one namespace have a label in common. */
export const sharesLabel = ({ pod: one }: Pick<End, 'pod'>, { pod: other }: Pick<End, 'pod'>): boolean =>
  one?.metadata.namespace === other?.metadata.namespace &&
  Object.entries(one?.metadata.labels ?? {}).some(([key, value]) => getOwn(other?.metadata.labels, key) === value)

/** A new Pod names its ports as the Pods do with which it shares a label, or else as any Pod does. */
function newPodEnd(end: Required<Omit<End, 'pod'>>, labels: Labels, existing: readonly End[]): End {
  const pod = { metadata: { name: '', namespace: end.namespaceLabels[NAMESPACE_NAME_LABEL], labels } } as Pod
  const similar = existing.filter((other) => sharesLabel({ pod }, other))
  const containers = (similar.length > 0 ? similar : existing).flatMap((other) => other.pod!.spec.containers)
  return { ...end, pod: { ...pod, spec: { ...pod.spec, containers } } }
}

/** Examples of all ends other than the existing Pods. Returns undefined if there are too many. */
export function possibleEnds(
  store: Store,
  pods: readonly End[],
  distinctions: Distinctions,
): readonly End[] | undefined {
  const existing = namespaceLabelsIn(store)
  const added = newNamespaces(existing, distinctions.namespaceSelectors)
  const podLabels = distinctLabelSets(distinctions.podSelectors)
  if (!added || !podLabels) return undefined
  const namespaces = [...existing, ...added]
  const { ofPods, others } = exampleAddresses(store, pods, distinctions.cidrs)
  if (ofPods.length * namespaces.length * podLabels.length > MAX_ENDS) return undefined
  const ends: End[] = others.map((address) => ({ kind: 'address', address }))
  for (const address of ofPods)
    for (const namespaceLabels of namespaces) {
      const byLabels = existing.includes(namespaceLabels) ? 'new-pod' : 'new-namespace'
      const kind = address === ofPods[0] ? byLabels : 'reused-address'
      for (const labels of podLabels) ends.push(newPodEnd({ kind, address, namespaceLabels }, labels, pods))
    }
  return ends
}
