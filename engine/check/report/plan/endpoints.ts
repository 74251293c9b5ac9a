/**
 * Lists the sources and destinations against which NetworkPolicies are evaluated (workloads, the cluster DNS and external addresses), with
 * the ports to test.
 */

import { type Labels, matchesSelector } from '../../../api/selector.ts'
import type { Namespace, NetworkPolicy, NetworkPolicyPeer, Pod, Service } from '../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { ANY_POD_ADDRESS } from '../../../diagnosis/requests/policies/denials.ts'
import { type PodWithPolicies, selectsPod } from '../../../node/network/network-policy.ts'
import { groupBy } from '../../../std/group-by.ts'
import { contains, formatIpv4, lastOf, parseCidr, parseIpv4 } from '../../../std/ipv4.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { isExposed, OUTSIDE } from './exposure.ts'
import type { DesiredState } from './revision.ts'

export interface TestedPort {
  readonly number: number
  readonly protocol: string
  /** `5432/TCP`, `8000-9000/TCP` */
  readonly text: string
}

export interface NetworkPeer {
  readonly title: string
  readonly address: string
  /** Undefined outside the cluster. */
  readonly podWithPolicies: PodWithPolicies | undefined
  /** Empty if the manifests do not tell. */
  readonly ports: readonly TestedPort[]
  readonly isInCheckedApplication?: boolean
  /** A Service brings connections from outside the cluster. */
  readonly isExposed?: boolean
}

export const testedPort = (number: number, protocol = 'TCP'): TestedPort => ({
  number,
  protocol,
  text: `${number}/${protocol}`,
})

export const DNS = 'the cluster DNS'

/** Stands for the Pods that no selector names. */
export const UNRELATED_PODS = 'Pods in other namespaces'

const DNS_PORTS = [
  { name: 'dns', containerPort: 53, protocol: 'UDP' },
  { name: 'dns-tcp', containerPort: 53, protocol: 'TCP' },
]

interface PeerTemplate {
  readonly title: string
  readonly namespace: string
  readonly labels: Labels
  readonly spec: object
  readonly isInCheckedApplication?: boolean
}

const IN_EVERY_CLUSTER: readonly PeerTemplate[] = [
  {
    title: DNS,
    namespace: 'kube-system',
    labels: { 'k8s-app': 'kube-dns' },
    spec: { containers: [{ ports: DNS_PORTS }] },
  },
  { title: UNRELATED_PODS, namespace: '(other)', labels: {}, spec: {} },
]

function portsToTest({ spec }: Pod, services: readonly Service[]): readonly TestedPort[] {
  const declared = spec.containers.flatMap(({ ports = [] }) =>
    ports.map(({ containerPort, protocol }) => testedPort(containerPort, protocol)),
  )
  const targeted = services.flatMap(({ spec }) =>
    (spec.ports ?? []).flatMap(({ targetPort, protocol }) =>
      typeof targetPort === 'number' ? [testedPort(targetPort, protocol)] : [],
    ),
  )
  return [...declared, ...targeted]
}

/** Returns the endpoints by title. Pods with hostNetwork are left out, because policies do not apply to them. */
export function networkPeersOf(state: DesiredState): ReadonlyMap<string, NetworkPeer> {
  const own = new Set(state.applicationObjects)
  const policies = groupBy(
    state.all<NetworkPolicy>('NetworkPolicy').filter(({ spec }) => spec),
    ({ metadata }) => metadata.namespace!,
  )
  const services = groupBy(
    state.all<Service>('Service').filter(({ spec }) => spec?.selector),
    ({ metadata }) => metadata.namespace!,
  )
  const namespaces = new Map(state.all<Namespace>('Namespace').map(({ metadata }) => [metadata.name, metadata.labels]))
  const workloads = indexManifests(state.manifests)
    .workloads.filter(({ spec }) => spec.containers && !spec.hostNetwork)
    .map((workload) => ({
      ...workload,
      title: titleOf(workload.manifest),
      isInCheckedApplication: own.has(workload.manifest),
    }))
  const endpoints = [...workloads, ...IN_EVERY_CLUSTER].map(
    ({ title, namespace, labels, spec, isInCheckedApplication = false }): NetworkPeer => {
      const pod = { metadata: { name: title, namespace, labels }, spec: { containers: [], ...spec } } as unknown as Pod
      const selecting = (services.get(namespace) ?? []).filter((service) =>
        matchesSelector({ matchLabels: service.spec.selector! }, labels),
      )
      const podWithPolicies = {
        pod,
        namespaceLabels: { ...namespaces.get(namespace), [NAMESPACE_NAME_LABEL]: namespace },
        policies: (policies.get(namespace) ?? []).filter((policy) => selectsPod(policy, pod)),
      }
      return {
        title,
        address: ANY_POD_ADDRESS,
        podWithPolicies,
        ports: portsToTest(pod, selecting),
        isInCheckedApplication,
        isExposed: selecting.some(isExposed),
      }
    },
  )
  return new Map(endpoints.map((endpoint) => [endpoint.title, endpoint]))
}

/** Excludes `0.0.0.0/0`, for which any public address stands. */
const isIpv4Range = (text: string): boolean =>
  /^[\d.]+\/(?:[1-9]|[12]\d|3[0-2])$/.test(text) && parseIpv4(text.split('/')[0]!) !== undefined

/** Addresses that are reserved for documentation, so that policies rarely name them. */
const PUBLIC_ADDRESSES = ['198.51.100.77', '192.0.2.77', '203.0.113.77']

/** Any public address, and then each range that the peers name. */
export function externalPeers(peers: readonly NetworkPolicyPeer[]): readonly NetworkPeer[] {
  const named = peers.flatMap(({ ipBlock }) => (ipBlock ? [ipBlock.cidr, ...(ipBlock.except ?? [])] : []))
  const ranges = [...new Set(named)].filter(isIpv4Range).map(parseCidr)
  const anywhere = PUBLIC_ADDRESSES.find((address) => !ranges.some((range) => contains(range, parseIpv4(address)!)))
  return [
    { title: OUTSIDE, address: anywhere ?? PUBLIC_ADDRESSES[0]!, podWithPolicies: undefined, ports: [] },
    ...ranges.map((range) => ({
      title: range.text,
      address: formatIpv4(lastOf(range)),
      podWithPolicies: undefined,
      ports: [],
    })),
  ]
}
