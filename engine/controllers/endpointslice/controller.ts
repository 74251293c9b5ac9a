/**
 * The EndpointSlice controller maintains the endpoints of each Service with a selector, including their conditions and
 * topology. kube-proxy and cluster DNS read these slices.
 *
 * Upstream: pkg/controller/endpointslice/endpointslice_controller.go, staging/src/k8s.io/endpointslice/reconciler.go
 */

import { controllerOf, isDeleting, type Key, type KubeObject, keyFor } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { SERVICE_NAME_LABEL, SLICE_MANAGED_BY_LABEL } from '../../api/well-known-names.ts'
import {
  ADDRESSES,
  DELETION,
  EXISTENCE,
  LABELS,
  PHASE,
  READINESS,
  READY_CONDITION_PRESENCE,
  SPEC,
} from '../../client/change-mask.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { create, record, remove, updateNormalized } from '../requests.ts'
import { desiredEndpointsOf } from './desired-endpoints.ts'
import { podEndpointsChanged, shouldPodBeInEndpoints } from './endpoint.ts'
import { ENDPOINT_SLICES, type EndpointSlice, MANAGER, type Service } from './endpointslice.ts'
import { reconcileHints } from './hints.ts'
import {
  type DirtyPods,
  reconcileByAddressType,
  reuseDeletedSlices,
  type Shuffle,
  type SliceChanges,
  type SliceDraft,
} from './reconciler.ts'
import { podsOf, servicesOfPod } from './selection.ts'
import { changesSince, saveSync, syncCacheOf } from './sync-cache.ts'
import { computeTriggerTime, type PodChange, type SeenTimes, withTriggerTimeAnnotation } from './trigger-time.ts'

/** Per-Service state kept between syncs. */
interface SavedState {
  readonly times: SeenTimes
  /** The address types that have hints. */
  readonly hinted: readonly string[]
}

/** Upstream pops endpoints from a set, in random order. */
const randomOrder =
  (view: View): Shuffle =>
  (endpoints) => {
    if (endpoints.size < 2) return endpoints
    const withOrder = [...endpoints].map(
      (entry) => [view.draw('endpoint', entry[1].targetRef?.uid ?? ''), entry] as const,
    )
    return new Map(withOrder.sort(([a], [b]) => a - b).map(([, entry]) => entry))
  }

function withTriggerTime(slice: SliceDraft, time: string | undefined): SliceDraft {
  const annotations = withTriggerTimeAnnotation(slice.metadata.annotations, time)
  if (annotations === slice.metadata.annotations) return slice
  if (annotations) return { ...slice, metadata: { ...slice.metadata, annotations } }
  const { annotations: _, ...metadata } = slice.metadata
  return { ...slice, metadata }
}

/** Appends the write requests to `commands`, and the resulting slices to `written`. */
function writeSlices(
  service: Service,
  changeSet: SliceChanges,
  time: string | undefined,
  commands: Command[],
  written: SliceDraft[],
): void {
  if (!isDeleting(service))
    for (const slice of changeSet.create) {
      const created = withTriggerTime(slice, time)
      written.push(created)
      commands.push(create(ENDPOINT_SLICES, service.metadata.namespace, { ...created }))
    }
  for (const slice of changeSet.update) {
    const changed = withTriggerTime(slice, time)
    written.push(changed)
    commands.push(updateNormalized(ENDPOINT_SLICES, changed as EndpointSlice))
  }
  for (const slice of changeSet.remove) commands.push(remove(ENDPOINT_SLICES, slice))
}

function reportMissingNodes(service: Service, podsWithoutNode: readonly Pod[]): readonly Command[] {
  const { namespace, name } = service.metadata
  const serviceKey = `${namespace}/${name}`
  const reasons = podsWithoutNode
    .map(
      ({ metadata, spec }) =>
        `skipping Pod ${metadata.name} for Service ${serviceKey}: Node ${spec.nodeName} Not Found`,
    )
    .sort()
  const result = reasons.length === 1 ? reasons[0]! : `[${reasons.join(', ')}]`
  const message = `Error updating Endpoint Slices for Service ${serviceKey}: ${result}`
  return [record(service, 'Warning', 'FailedToUpdateEndpointSlices', message), { kind: 'requeue' }]
}

const ADDRESS_TYPES = ['IPv4', 'IPv6']

const EMPTY_STATE: Partial<SavedState> = {}
const NOT_HINTED: readonly string[] = []

function slicesOf(view: View, key: Key): readonly EndpointSlice[] {
  return view
    .byIndex<EndpointSlice>(ENDPOINT_SLICES, 'service', key)
    .filter((slice) => slice.metadata.labels?.[SLICE_MANAGED_BY_LABEL] === MANAGER && !isDeleting(slice))
}

/** The Pods to process: all of them, or only those that changed since the last sync. */
interface PodsToSync {
  readonly pods: readonly Pod[]
  readonly dirtyPods: DirtyPods
}

function podsToSync(changes: readonly PodChange[]): PodsToSync {
  const pods: Pod[] = []
  const previous: string[] = []
  for (const { before, after } of changes) {
    if (before && after && !podEndpointsChanged(before, after)) continue
    if (after) pods.push(after)
    if (before && shouldPodBeInEndpoints(before, true)) previous.push(before.metadata.name)
  }
  return { pods, dirtyPods: new Set(previous) }
}

function reconcile(view: View, key: Key, savedState: unknown): readonly Command[] {
  const service = view.get<Service>('services', key)
  if (!service) return savedState === undefined ? [] : [{ kind: 'saveState', value: undefined }]
  if (service.spec.type === 'ExternalName' || !service.spec.selector) return []
  return syncService(view, service, slicesOf(view, key), (savedState ?? EMPTY_STATE) as Partial<SavedState>)
}

function syncService(
  view: View,
  service: Service,
  slices: readonly EndpointSlice[],
  { times, hinted = NOT_HINTED }: Partial<SavedState>,
): readonly Command[] {
  const last = syncCacheOf(view, service)
  const changes = changesSince(last, service, slices, times?.pods)
  const { pods, dirtyPods } = changes ? podsToSync(changes) : { pods: podsOf(view, service), dirtyPods: undefined }
  const { groups, podsWithoutNode } = desiredEndpointsOf(view, service, pods)
  const trigger = computeTriggerTime(service, times, changes, pods)
  const stillHinted: string[] = []
  const savedState: SavedState = { times: trigger.seen, hinted: stillHinted }
  const commands: Command[] = [{ kind: 'saveState', value: savedState }]
  const unchanged: EndpointSlice[] = []
  const written: SliceDraft[] = []
  for (const type of ADDRESS_TYPES) {
    const ofType = slices.filter(({ addressType }) => addressType === type)
    const desired = groups.get(type)
    if (!desired) {
      for (const slice of ofType) commands.push(remove(ENDPOINT_SLICES, slice))
      continue
    }
    const planned = reconcileByAddressType(service, type, ofType, desired, randomOrder(view), dirtyPods)
    const result = reconcileHints(planned, service, view, type, hinted.includes(type), changes !== undefined)
    const changeSet = reuseDeletedSlices(result.changes, service)
    if (result.enabled) stillHinted.push(type)
    for (const slice of changeSet.unchanged) unchanged.push(slice)
    writeSlices(service, changeSet, trigger.time, commands, written)
    for (const { type: level, reason, message } of result.events) commands.push(record(service, level, reason, message))
    if (podsWithoutNode.length > 0) commands.push(...reportMissingNodes(service, podsWithoutNode))
  }
  saveSync(last, podsWithoutNode.length > 0 ? undefined : service, unchanged, written, trigger.seen.pods)
  return commands
}

const NO_KEYS: readonly Key[] = []

/** Whether the kubelet has reported a Ready condition, which provides the trigger time. */
const hasReadyCondition = (pod: Pod | undefined): boolean =>
  pod !== undefined && conditionOf(pod, 'Ready') !== undefined

export function keysOfPod({ before, after }: Change, view: View): readonly Key[] {
  const old = before as Pod | undefined
  const current = after as Pod | undefined
  if (!hasReadyCondition(old) && !hasReadyCondition(current)) return NO_KEYS
  if (!old || !current) return servicesOfPod(view, (current ?? old)!)
  if (old.metadata.labels !== current.metadata.labels)
    return [...new Set([...servicesOfPod(view, old), ...servicesOfPod(view, current)])]
  return hasReadyCondition(old) !== hasReadyCondition(current) || podEndpointsChanged(old, current)
    ? servicesOfPod(view, current)
    : NO_KEYS
}

const isEndpoint = (pod: KubeObject | undefined): boolean =>
  pod !== undefined && shouldPodBeInEndpoints(pod as Pod, true)

/** A change to a Pod without an endpoint affects only the trigger time, so its sync can be deferred. */
export function canWait({ resource, before, after }: Change): boolean {
  if (resource !== 'pods' || isEndpoint(before) || isEndpoint(after)) return false
  // The next Pod of a StatefulSet has the same name, and must not inherit this one's time.
  return after !== undefined || controllerOf(before!)?.kind !== 'StatefulSet'
}

function keysOfSlice({ before, after }: Change): readonly Key[] {
  // The generation covers the content and the labels, but not the owner.
  if (before?.metadata.generation === after?.metadata.generation && !isDeleting((after ?? before)!)) return NO_KEYS
  const slice: KubeObject = (after ?? before)!
  const { labels, namespace } = slice.metadata
  const service = labels?.[SERVICE_NAME_LABEL]
  return service && labels[SLICE_MANAGED_BY_LABEL] === MANAGER ? [keyFor(namespace, service)] : []
}

/** A node change enqueues only the Services of the Pods on that node. */
function keysOfNode({ key, before, after }: Change, view: View): readonly Key[] {
  if (before && after && before.metadata.labels === after.metadata.labels) return []
  const keys = view.byIndex<Pod>('pods', 'node', key).flatMap((pod) => servicesOfPod(view, pod))
  return [...new Set(keys)]
}

/** The Pod changes that can affect its endpoint or its Services. */
export const AFFECTS_ENDPOINT =
  EXISTENCE | LABELS | DELETION | SPEC | PHASE | READINESS | READY_CONDITION_PRESENCE | ADDRESSES

export const endpointSliceController: Controller = {
  name: 'endpointslice-controller',
  eventSource: 'endpoint-slice-controller',
  workers: 5,
  batchedResource: 'pods',
  ignoresOwnWrites: [ENDPOINT_SLICES],
  seesDeletionsInTurn: true,
  canWait,
  predicates: { pods: AFFECTS_ENDPOINT, nodes: EXISTENCE | LABELS },
  watches: {
    services: ({ key }) => [key],
    pods: keysOfPod,
    [ENDPOINT_SLICES]: keysOfSlice,
    nodes: keysOfNode,
  },
  reconcile,
}
