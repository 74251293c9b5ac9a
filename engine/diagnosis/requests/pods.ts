/** The Pods at the ends of a request: which ones a selector matches, and what they listen on. */

import { type KubeObject, keyFor } from '../../api/object.ts'
import { type Labels, selectorOfLabels, selectorText } from '../../api/selector.ts'
import type { Pod } from '../../api/types.generated.ts'
import { networkOf } from '../../cluster/network.ts'
import { targetPortsFor } from '../../cluster/stand-in-ports.ts'
import { expandedRecord } from '../../cluster/traffic/graph/listeners.ts'
import { storedPodOf } from '../../cluster/traffic/routes/inputs.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { isPodActive, uidOnMachine } from '../../kinds/core/pod/pod-state.ts'
import type { PodRecord } from '../../node/kubelet/pod-record.ts'
import { listenerOn } from '../../node/kubelet/prober/local-request.ts'
import { podLink } from '../../node/network/machine-network.ts'
import { unique } from '../../std/lists.ts'
import type { Evidence } from '../model/chain.ts'
import { getShows } from '../model/evidence.ts'
import { controllingWorkload, WORKLOAD_RESOURCES } from '../model/pod-owner.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'

export const podReference = (pod: Pod): ObjectReference => referenceTo('pods', pod)

export const labelsText = (labels: Labels = {}): string => selectorText(selectorOfLabels(labels))

export function labelsShown(pod: Pod): Evidence {
  return getShows(podReference(pod), ['--show-labels'], labelsText(pod.metadata.labels) || '<none>')
}

/** Without a namespace, those of the whole cluster. */
export const activePods = (world: World, namespace?: string): readonly Pod[] =>
  (listObjects(storeOf(world), 'pods', namespace) as readonly Pod[]).filter(isPodActive)

/** The Pod as the API server has it, which may have newer labels than the kubelet's copy. */
export const storedVersionOf = (world: World, pod: Pod): Pod =>
  (getObject(storeOf(world), 'pods', keyFor(pod.metadata.namespace, pod.metadata.name)) as Pod | undefined) ?? pod

export const podWithAddress = (world: World, address: string): Pod | undefined =>
  activePods(world).find(({ spec, status }) => status?.podIP === address && !spec.hostNetwork)

export function recordOf(world: World, pod: Pod): PodRecord | undefined {
  const stored = storedPodOf(world, pod.spec.nodeName ?? '', uidOnMachine(pod))
  return stored && expandedRecord(stored)
}

/** The ports that accept connections at the Pod's IP address. A stand-in also accepts those that its Services name. */
export function listeningPorts(world: World, pod: Pod): readonly number[] {
  const record = recordOf(world, pod)
  const ports = unique(record?.processes.flatMap(({ ports }) => ports) ?? [])
  const bound = ports.filter((port) => listenerOn(record!, port, pod.status?.podIP))
  const isOpen = record?.processes.some(({ standInPorts }) => standInPorts)
  const guessed = isOpen ? targetPortsFor(world, pod).filter((port) => listenerOn(record!, port)?.standInPorts) : []
  return [...new Set([...bound, ...guessed])].sort((one, other) => one - other)
}

/** The workloads that no other workload controls. Without a namespace, those of the whole cluster. */
export const workloadsIn = (world: World, namespace?: string): readonly KubeObject[] =>
  [...WORKLOAD_RESOURCES.values()]
    .filter((resource) => resource !== 'pods')
    .flatMap((resource) => listObjects(storeOf(world), resource, namespace))
    .filter((workload) => !controllingWorkload(world, workload))

/** Whether the Pod has a network namespace from which it can send, even if its containers keep crashing. */
export function isInNetwork(world: World, pod: Pod): boolean {
  const network = networkOf(world, pod.spec.nodeName ?? '')
  if (!network || !recordOf(world, pod)) return false
  return pod.spec.hostNetwork === true || podLink(network, uidOnMachine(pod)) !== undefined
}
