/** Invariants and liveness properties of Pods. */

import type { KubeObject } from '../api/object.ts'
import type { Node, Pod } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject, listObjects, objectsByIndex, type Store } from '../etcd/store.ts'
import { isPodReady, isPodTerminal } from '../kinds/core/pod/pod-state.ts'
import { always, eachStep, eventually, type Property, sometimes } from '../search/property.ts'
import { cacheSlot, memoize } from '../std/cache.ts'
import { getOwn } from '../std/own.ts'
import { milliValueOfQuantity, parseQuantity } from '../std/quantity.ts'
import { hasSorted } from '../std/sorted.ts'
import { minutes } from '../std/time.ts'
import { hasNodes } from './preconditions.ts'

const asPod = (object: KubeObject | undefined): Pod | undefined => object as Pod | undefined

export const milli = (text: string): number => {
  const quantity = parseQuantity(text)
  return quantity ? milliValueOfQuantity(quantity) : 0
}

/** The sum of the containers' CPU requests, in millicores. */
export const requestedCpu = memoize(({ containers }: Pod['spec']): number =>
  containers.reduce((sum, { resources }) => sum + milli(resources?.requests?.['cpu'] ?? '0'), 0),
)

const lastPodsOnNode = cacheSlot<{ readonly store: Store; readonly node: string; readonly pods: readonly Pod[] }>()

/** The non-terminal Pods on a node. The last result is cached, because several properties need it in turn. */
export function podsOn(world: World, node: string): readonly Pod[] {
  const store = storeOf(world)
  const last = lastPodsOnNode.get()
  if (last?.store === store && last.node === node) return last.pods
  const pods = objectsByIndex(store, 'pods', 'node', node).filter((pod) => !isPodTerminal(pod))
  return lastPodsOnNode.set({ store, node, pods }).pods
}

function allocatableOf({ spec }: Pod, world: World, resource: string): string | undefined {
  const node = spec.nodeName ? getObject(storeOf(world), 'nodes', spec.nodeName) : undefined
  return getOwn((node as Node | undefined)?.status?.allocatable, resource)
}

/**
 * A scheduler that loses the response to a Binding frees the Pod's resources until its watch shows the Pod, as upstream's
 * does. It can then overcommit the node, and only the kubelet's admission enforces the limit.
 */
function committedPods(world: World, node: string): readonly Pod[] {
  const { lostResponses } = world.faults
  const pods = podsOn(world, node)
  return lostResponses && hasSorted(lostResponses, 'kube-scheduler')
    ? pods.filter(({ status }) => status?.startTime)
    : pods
}

function overcommitted(pod: Pod, world: World): string | undefined {
  const allocatable = allocatableOf(pod, world, 'cpu')
  if (allocatable === undefined) return undefined
  const name = pod.spec.nodeName!
  const sum = committedPods(world, name).reduce((total, { spec }) => total + requestedCpu(spec), 0)
  return sum > milli(allocatable)
    ? `node ${name} has ${sum}m of cpu requested and ${milli(allocatable)}m allocatable`
    : undefined
}

function exceedsMaxPods(pod: Pod, world: World): string | undefined {
  const maxPods = allocatableOf(pod, world, 'pods')
  if (maxPods === undefined) return undefined
  const name = pod.spec.nodeName!
  const { length } = committedPods(world, name)
  return length > Number(maxPods) ? `node ${name} has ${length} Pods and allows ${maxPods}` : undefined
}

function podWithSameIp({ metadata, spec, status }: Pod, world: World): Pod | undefined {
  if (!status?.podIP || spec.hostNetwork || !spec.nodeName) return undefined
  return podsOn(world, spec.nodeName).find(
    (other) => other.status?.podIP === status.podIP && other.metadata.uid !== metadata.uid && !other.spec.hostNetwork,
  )
}

type Restarts = readonly { readonly name: string; readonly restartCount: number }[]

const restartsOf = (pod: Pod | undefined): Restarts => pod?.status?.containerStatuses ?? []

const specOf = (pod: KubeObject): unknown => asPod(pod)?.spec

const isBound = (pod: KubeObject | undefined): boolean => asPod(pod)?.spec.nodeName !== undefined

const hasPodNetworkIp = ({ spec, status }: Pod): boolean => !spec.hostNetwork && status?.podIP !== undefined

const PHASES = ['Pending', 'Running', 'Succeeded', 'Failed']

export const podProperties: readonly Property[] = [
  always('CPU requests on a node never exceed its allocatable CPU', {
    because: 'requests are guaranteed, so the scheduler must not overcommit them',
    appliesTo: hasNodes,
    of: 'pods',
    dependsOn: specOf,
    exercised: (pod) => isBound(pod) && requestedCpu((pod as Pod).spec) > 0,
    check: (pod, world) => overcommitted(pod as Pod, world),
  }),
  always('no node runs more Pods than it allows', {
    because: 'each Pod needs an IP address and one of the maxPods slots of the kubelet',
    appliesTo: hasNodes,
    of: 'pods',
    dependsOn: specOf,
    exercised: isBound,
    check: (pod, world) => exceedsMaxPods(pod as Pod, world),
  }),
  eachStep('a Pod stays on the node it was bound to', {
    because: 'Pods are never moved, only replaced',
    appliesTo: hasNodes,
    of: 'pods',
    exercised: ({ before, after }) => after !== undefined && isBound(before),
    check: ({ before, after }) => {
      const from = asPod(before)?.spec.nodeName
      const to = asPod(after)?.spec.nodeName
      return from && after && from !== to ? `it moved from ${from} to ${to ?? 'nowhere'}` : undefined
    },
  }),
  eachStep('a Pod never leaves a terminal phase', {
    because: 'Succeeded and Failed are final; another run needs a new Pod',
    appliesTo: hasNodes,
    of: 'pods',
    exercised: ({ before, after }) => before !== undefined && after !== undefined && isPodTerminal(before as Pod),
    check: ({ before, after }) =>
      before && after && isPodTerminal(before as Pod) && !isPodTerminal(after as Pod)
        ? `it was ${asPod(before)!.status!.phase} and is ${asPod(after)!.status?.phase}`
        : undefined,
  }),
  eachStep('restartCount never decreases', {
    because: 'a lower count would hide a crash',
    appliesTo: hasNodes,
    of: 'pods',
    exercised: ({ before, after }) =>
      after !== undefined && restartsOf(asPod(before)).some(({ restartCount }) => restartCount > 0),
    check({ before, after }) {
      const old = restartsOf(asPod(before))
      for (const { name, restartCount } of restartsOf(asPod(after))) {
        const previous = old.find((status) => status.name === name)?.restartCount ?? 0
        if (restartCount < previous) return `container ${name} had ${previous} restarts and now has ${restartCount}`
      }
      return undefined
    },
  }),
  always('a Pod with a running container has a node and an address', {
    because: 'a container runs somewhere, and other Pods must be able to reach it',
    appliesTo: hasNodes,
    of: 'pods',
    exercised: (pod) => asPod(pod)?.status?.containerStatuses?.some(({ state }) => state?.running) ?? false,
    check: (object) => {
      const { spec, status } = object as Pod
      if (!status?.containerStatuses?.some(({ state }) => state?.running)) return undefined
      if (!spec.nodeName) return 'it runs on no node'
      return status.podIP ? undefined : 'it runs without an address'
    },
  }),
  always('a Pod is ready only while it runs', {
    because: 'Ready means that traffic may be sent to it now',
    appliesTo: hasNodes,
    of: 'pods',
    exercised: (pod) => isPodReady(pod as Pod),
    check: (object) => {
      const pod = object as Pod
      return isPodReady(pod) && pod.status?.phase !== 'Running' ? `it is Ready and ${pod.status?.phase}` : undefined
    },
  }),
  always('a Pod is in one of its four phases', {
    because: 'Unknown has not been reported by a kubelet for years',
    of: 'pods',
    exercised: (pod) => asPod(pod)?.status?.phase !== undefined,
    check: (object) => {
      const phase = (object as Pod).status?.phase
      return phase === undefined || PHASES.includes(phase) ? undefined : `its phase is ${phase}`
    },
  }),
  always('no two Pods on the Pod network have the same IP address', {
    because: 'IPAM releases an address before it reuses it',
    appliesTo: hasNodes,
    of: 'pods',
    dependsOn: (pod) => asPod(pod)?.status?.podIP,
    exercised: (pod, world) =>
      hasPodNetworkIp(pod as Pod) && podsOn(world, (pod as Pod).spec.nodeName ?? '').filter(hasPodNetworkIp).length > 1,
    check: (object, world) => {
      const pod = object as Pod
      const duplicate = isPodTerminal(pod) ? undefined : podWithSameIp(pod, world)
      return duplicate && `it has ${pod.status!.podIP}, and so has ${duplicate.metadata.name}`
    },
  }),
  eventually('no Pod stays Terminating', {
    because: 'the kubelet removes a Pod without finalizers after its grace period',
    within: minutes(8),
    of: 'pods',
    exercised: ({ after }) =>
      after?.metadata.deletionTimestamp !== undefined && (after.metadata.finalizers ?? []).length === 0,
    check: (world) =>
      listObjects(storeOf(world), 'pods')
        .filter((pod) => pod.metadata.deletionTimestamp !== undefined && (pod.metadata.finalizers ?? []).length === 0)
        .map((pod) => ({
          object: `Pod ${pod.metadata.namespace}/${pod.metadata.name}`,
          message: 'it is still Terminating',
        })),
  }),
  sometimes('a Pod was deleted while it ran', {
    because: 'the search must cover graceful termination',
    appliesTo: hasNodes,
    of: 'pods',
    isReached: ({ after }) =>
      after?.metadata.deletionTimestamp !== undefined && asPod(after)?.status?.phase === 'Running',
  }),
]
