/**
 * Tells cheaply whether `connectionsOf` may give other results in a later world.
 *
 * Left out: what changes by time alone after an administrator's edits: restored firewall rules, a full conntrack
 * table, and the cache of a customized CoreDNS.
 */

import type { KubeObject } from '../../../api/object.ts'
import type { Node } from '../../../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { collectionOf, type Store } from '../../../etcd/store.ts'
import { daemonPortsOn } from '../../../node/daemons.ts'
import { recordFrom, type StoredPod } from '../../../node/kubelet/compact-pod.ts'
import type { Machine } from '../../../node/machine-state.ts'
import { IP_POOLS } from '../../../node/network/cni/calico-ipam.ts'
import type { MachineNetwork } from '../../../node/network/machine-network.ts'
import { cacheSlot, memoize } from '../../../std/cache.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { getSorted, type Sorted, sortedValues } from '../../../std/sorted.ts'
import { visitDifferences } from '../../../std/sorted-differences.ts'
import { hasPolicies, SERVICE_CIDRS } from '../../network.ts'
import { sharedInformerOf, storeOf, type World } from '../../world.ts'
import { hostAddresses } from './host-names.ts'

const SLICES = 'endpointslices.discovery.k8s.io'
const READ_FROM_API_SERVER = ['services', 'namespaces', 'networkpolicies.networking.k8s.io', SERVICE_CIDRS, IP_POOLS]
const READ_BY_PROXY = ['services', SLICES]
const READ_BY_DNS = ['services', SLICES, 'namespaces', 'configmaps']

/** The state of these programs is the configuration that they have loaded. */
const CONFIGURED_PROGRAMS: ReadonlySet<string> = new Set(['coredns', 'kube-proxy'])

/** Whether an entry was added or removed, or has changed in a way that matters. */
export function someEntryDiffers<Value>(
  before: Sorted<Value>,
  after: Sorted<Value>,
  differs: (old: Value, current: Value) => boolean,
): boolean {
  let found = false
  visitDifferences(before, after, (_key, old, current) => {
    found ||= !old || !current || differs(old, current)
  })
  return found
}

/** A hostNetwork Pod may run an agent that has no port, such as flanneld. */
const networkActivityOf = memoize((stored: StoredPod): unknown => {
  const { pod, status, processes, runtime } = recordFrom(stored)
  const running = runtime.containers.filter(({ state }) => state === 'running')
  const active = processes.filter(
    ({ ports, exitCode }) => exitCode === undefined && (ports.length > 0 || pod.spec.hostNetwork),
  )
  return [
    status.podIP,
    pod.metadata.labels,
    pod.metadata.ownerReferences,
    running.map(({ id, hungUntil }) => [id, hungUntil]),
    active.map(({ id, ports, bindAddresses, program, state }) => [
      id,
      ports,
      bindAddresses,
      CONFIGURED_PROGRAMS.has(program) && state,
    ]),
  ]
})

function podDiffers(old: StoredPod, current: StoredPod): boolean {
  const hasSameParts =
    'runtime' in old &&
    'runtime' in current &&
    old.pod === current.pod &&
    old.runtime === current.runtime &&
    old.processes === current.processes &&
    old.status.podIP === current.status.podIP
  return !hasSameParts && !jsonEquals(networkActivityOf(old), networkActivityOf(current))
}

const hostDiffers = (old: Machine, current: Machine): boolean =>
  old.identity !== current.identity ||
  (old.files !== current.files && getSorted(old.files, '/etc/hosts') !== getSorted(current.files, '/etc/hosts')) ||
  (old.kubelet !== current.kubelet && !jsonEquals(daemonPortsOn(old), daemonPortsOn(current)))

const machineDiffers = (old: Machine, current: Machine): boolean =>
  old.network !== current.network || hostDiffers(old, current) || someEntryDiffers(old.pods, current.pods, podDiffers)

const labelsDiffer = (old: KubeObject, current: KubeObject): boolean =>
  !jsonEquals(old.metadata.labels, current.metadata.labels)

const nodeDiffers = (old: KubeObject, current: KubeObject): boolean =>
  labelsDiffer(old, current) ||
  old.metadata.deletionTimestamp !== current.metadata.deletionTimestamp ||
  !jsonEquals(old.metadata.annotations, current.metadata.annotations) ||
  !jsonEquals((old as Node).spec, (current as Node).spec) ||
  !jsonEquals((old as Node).status?.addresses, (current as Node).status?.addresses)

export const objectsIn = (store: Store, resource: string): Sorted<KubeObject> => collectionOf(store, resource).objects

const storeDiffers = (old: Store, current: Store, resources: readonly string[]): boolean =>
  old.collections !== current.collections &&
  (resources.some((resource) => objectsIn(old, resource) !== objectsIn(current, resource)) ||
    someEntryDiffers(objectsIn(old, 'nodes'), objectsIn(current, 'nodes'), nodeDiffers))

const informerDiffers = (before: World, after: World, name: string, resources: readonly string[]): boolean =>
  before.sharedInformers !== after.sharedInformers &&
  storeDiffers(sharedInformerOf(before, name).seen, sharedInformerOf(after, name).seen, resources)

const policyLabelsDiffer = (before: World, after: World): boolean =>
  storeOf(before).collections !== storeOf(after).collections &&
  hasPolicies(after) &&
  someEntryDiffers(objectsIn(storeOf(before), 'pods'), objectsIn(storeOf(after), 'pods'), labelsDiffer)

const balancersDiffer = (before: World, { cloud, now }: World): boolean =>
  before.cloud?.balancers !== cloud?.balancers ||
  (cloud !== undefined && sortedValues(cloud.balancers).some(({ readyAt }) => readyAt <= before.now !== readyAt <= now))

/** Everything but the machines and what kube-proxy has seen. */
const clusterDiffers = (before: World, after: World): boolean =>
  before.faults !== after.faults ||
  before.controlPlane?.stoppedProxies !== after.controlPlane?.stoppedProxies ||
  before.autoscaler?.members !== after.autoscaler?.members ||
  before.nodeUpgrade !== after.nodeUpgrade ||
  balancersDiffer(before, after) ||
  storeDiffers(storeOf(before), storeOf(after), READ_FROM_API_SERVER) ||
  policyLabelsDiffer(before, after)

const networkDiffers = (before: World, after: World): boolean =>
  clusterDiffers(before, after) ||
  informerDiffers(before, after, 'kube-proxies', READ_BY_PROXY) ||
  (before.machines !== after.machines && someEntryDiffers(before.machines, after.machines, machineDiffers))

const latestComparison = cacheSlot<{ readonly before: World; readonly after: World; readonly differs: boolean }>()

/** All callers share one comparison of two worlds. */
function mayChangeRoutesToAddresses(before: World, after: World): boolean {
  const latest = latestComparison.get()
  if (latest?.before === before && latest.after === after) return latest.differs
  return latestComparison.set({ before, after, differs: networkDiffers(before, after) }).differs
}

const storedSlicesDiffer = (before: World, after: World): boolean =>
  storeOf(before).collections !== storeOf(after).collections &&
  objectsIn(storeOf(before), SLICES) !== objectsIn(storeOf(after), SLICES)

/** It is also true if a container has started or stopped, or a process has started or stopped listening. */
export const mayChangeRoutes = (before: World, after: World): boolean =>
  mayChangeRoutesToAddresses(before, after) ||
  storedSlicesDiffer(before, after) ||
  informerDiffers(before, after, 'coredns', READ_BY_DNS)

const hasKernelSettings = ({ machines }: World): boolean => sortedValues(machines).some(({ network }) => network.kernel)

/** Services as `namespace/name`, and the addresses of Pods. */
export type Backends = readonly string[]

const withoutLinks = (network: MachineNetwork): unknown => ({ ...network, pods: 0, lastReserved: 0, nextIndex: 0 })

/** The addresses of the Pods that have changed. Undefined if more has changed, or a Pod on the machine's own network. */
function changedPodsOn(old: Machine, current: Machine): Backends | undefined {
  const hasSameNetwork =
    old.network === current.network || jsonEquals(withoutLinks(old.network), withoutLinks(current.network))
  if (!hasSameNetwork || hostDiffers(old, current)) return undefined
  const uids: string[] = []
  let isOnHost = false
  visitDifferences(old.network.pods, current.network.pods, (uid) => void uids.push(uid))
  visitDifferences(old.pods, current.pods, (uid, one, other) => {
    if (one && other && !podDiffers(one, other)) return
    uids.push(uid)
    isOnHost ||= (one ?? other)!.pod.spec.hostNetwork === true
  })
  if (isOnHost) return undefined
  return uids.flatMap((uid) => [old, current].flatMap(({ network }) => getSorted(network.pods, uid)?.address ?? []))
}

/** Undefined unless only Pods, and the EndpointSlices that kube-proxy has seen, have changed. */
function changedBackends(before: World, after: World): Backends | undefined {
  if (clusterDiffers(before, after) || informerDiffers(before, after, 'kube-proxies', ['services'])) return undefined
  const changed: (Backends | undefined)[] = []
  visitDifferences(before.machines, after.machines, (_name, old, current) => {
    changed.push(old && current && changedPodsOn(old, current))
  })
  const slicesIn = (world: World) => objectsIn(sharedInformerOf(world, 'kube-proxies').seen, SLICES)
  const serviceOf = ({ metadata }: KubeObject) => `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME_LABEL]}`
  visitDifferences(slicesIn(before), slicesIn(after), (_key, old, current) => {
    changed.push([old, current].flatMap((slice) => (slice ? serviceOf(slice) : [])))
  })
  return changed.includes(undefined) ? undefined : changed.flatMap((backends) => backends!)
}

const latestBackends = cacheSlot<{ before: World; after: World; changed: Backends | undefined }>()

/** All callers share one comparison of two worlds. */
function mayChangeBackends(before: World, after: World, backends: Backends): boolean {
  let latest = latestBackends.get()
  if (latest?.before !== before || latest.after !== after)
    latest = latestBackends.set({ before, after, changed: changedBackends(before, after) })
  return latest.changed?.some((one) => backends.includes(one)) ?? true
}

/**
 * Nodes send no DNS queries, and read the API server's EndpointSlices only for the addresses of a headless Service. If
 * the host is a cluster IP that leads only to `backends`, other Services' endpoints and other Pods do not matter.
 */
export function mayChangeRoutesFromNodes(before: World, after: World, host: string, backends?: Backends): boolean {
  if (!mayChangeRoutes(before, after)) return false
  if (hasKernelSettings(after)) return true
  if (backends) return mayChangeBackends(before, after, backends)
  return (
    mayChangeRoutesToAddresses(before, after) ||
    !jsonEquals(hostAddresses(before, 'default', host), hostAddresses(after, 'default', host))
  )
}
