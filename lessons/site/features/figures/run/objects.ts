/** Finds the Pods, nodes and endpoints that a figure is about. */

import { keyOf } from '#engine/api/object.ts'
import { matchesLabels } from '#engine/api/selector.ts'
import { isSelectorError, parseSelector } from '#engine/api/selector-parser.ts'
import type { Node, Pod, Service } from '#engine/api/types.generated.ts'
import { MIRROR_POD_ANNOTATION, POD_NAME_LABEL } from '#engine/api/well-known-names.ts'
import { allPods, linkName, storeOf, type World } from '#engine/cluster/world.ts'
import { getObject, listObjects, type Store } from '#engine/etcd/store.ts'
import { hasSorted } from '#engine/std/sorted.ts'
import { type MemberView, membersOf } from '../../../ui/cluster/etcd-members.ts'
import { endpointsOf, type NodeView, nodeView, podView } from '../../../ui/cluster/scene.ts'
import { type Figure, serviceNameOf } from '../file/figure.ts'
import type { FrameNode, PodState } from '../protocol.ts'
import { recordOf } from './kubelet-details.ts'

/** In the simulated network, the user and a control plane without nodes are at this location. */
export const OUTSIDE = 'outside'

/** `web` → `default/web` */
export const qualified = (name: string): string => (name.includes('/') ? name : `default/${name}`)

export function podsMatching(pods: readonly Pod[], selectorText: string): readonly Pod[] {
  const selector = parseSelector(selectorText)
  return isSelectorError(selector) ? [] : pods.filter(({ metadata }) => matchesLabels(selector, metadata.labels))
}

/** The members of a StatefulSet come first, by name, so that they keep their places when they are replaced. */
function comparePods(a: Pod, b: Pod): number {
  const first = a.metadata.labels?.[POD_NAME_LABEL]
  const second = b.metadata.labels?.[POD_NAME_LABEL]
  if (first !== undefined && second !== undefined) return first.localeCompare(second, 'en', { numeric: true })
  if (first !== second) return first === undefined ? 1 : -1
  return podView(a).created - podView(b).created
}

/** A node shows the static Pod that its kubelet runs, whatever the status of the mirror Pod in the API. */
function asOnNode(world: World, pod: Pod): Pod {
  const record = pod.metadata.annotations?.[MIRROR_POD_ANNOTATION] ? recordOf(world, pod) : undefined
  if (!record) return pod
  const { deletionTimestamp: _, ...metadata } = pod.metadata
  return { ...pod, metadata, status: record.status }
}

export const jobNameOf = ({ metadata }: Pod): string | undefined =>
  metadata.ownerReferences?.find(({ kind }) => kind === 'Job')?.name

/** Oldest first, or in the order of their ordinals. A Pod that is drawn as a client is not among them. */
export function shownPods({ show, clients }: Figure, world: World): readonly Pod[] {
  const clientKeys = clients.flatMap(({ from }) => (from ? qualified(from) : []))
  const own = allPods(world).filter((pod) => pod.metadata.namespace === 'default' && !clientKeys.includes(keyOf(pod)))
  return podsMatching(own, show.only)
    .map((pod) => asOnNode(world, pod))
    .toSorted(comparePods)
}

/** The index of its entry in `show.groups`, or -1. */
export const groupOf = ({ show }: Figure, pod: Pod): number =>
  show.groups.findIndex(({ pods }) => podsMatching([pod], pods).length > 0)

export const isTerminating = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined

export function faultOf(world: World, node: string): FrameNode['fault'] {
  if (hasSorted(world.faults.down, node)) return 'off'
  return hasSorted(world.faults.cutLinks, linkName([node, OUTSIDE])) ? 'cut' : undefined
}

export function podStateOf(world: World, pod: Pod): PodState {
  const { health, node, status } = podView(pod)
  // The phase of a Job's Pod stays Running for a moment after its containers have succeeded.
  if (health === 'unready' && status === 'Completed' && jobNameOf(pod)) return 'done'
  return health !== 'leaving' && faultOf(world, node) === 'off' ? 'stopped' : health
}

export function podCounts(figure: Figure, world: World): { readonly pods: number; readonly ready: number } {
  const states = shownPods(figure, world).map((pod) => podStateOf(world, pod))
  return {
    pods: states.filter((state) => state !== 'leaving').length,
    ready: states.filter((state) => state === 'ready').length,
  }
}

/** The nodes of the control plane are drawn only for their etcd members or components. */
function isNodeShown({ members, components, workers }: Figure['show'], isControlPlane: boolean): boolean {
  if (members) return isControlPlane
  return isControlPlane ? components.length > 0 : workers
}

export const shownNodes = ({ show }: Figure, world: World): readonly (NodeView & { readonly node: Node })[] =>
  (listObjects(storeOf(world), 'nodes') as readonly Node[])
    .map((node) => ({ ...nodeView(node, world), node }))
    .filter(({ isControlPlane }) => isNodeShown(show, isControlPlane))

/** The keys of the Pods that are ready endpoints of the figure's Service. */
export function readyEndpoints(figure: Figure, world: World, store: Store = storeOf(world)): readonly string[] {
  const service = serviceNameOf(figure)
  const endpoints = service === undefined ? [] : endpointsOf(store, qualified(service))
  return endpoints.filter(({ ready }) => ready).map(({ pod }) => pod)
}

/** The selector of the figure's Service, as `app=web,version=v1`. */
export function selectorText(figure: Figure, world: World): string {
  const service = getObject(storeOf(world), 'services', qualified(serviceNameOf(figure) ?? '')) as Service | undefined
  return Object.entries(service?.spec?.selector ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .join(',')
}

/** The etcd members that have power and are connected. */
export const availableMembers = (world: World): readonly MemberView[] =>
  (membersOf(world) ?? []).filter(({ name, role }) => role !== 'off' && !faultOf(world, name))

export const leaderName = (world: World): string | undefined =>
  availableMembers(world).find(({ role }) => role === 'leads')?.name
