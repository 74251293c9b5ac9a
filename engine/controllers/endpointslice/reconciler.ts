/**
 * Distributes a Service's endpoints over slices of at most 100, changing as few slices as possible. Existing endpoints
 * stay where they are. New ones go to slices that change anyway, then to the fullest slice with enough space, then to
 * new slices.
 *
 * Upstream: staging/src/k8s.io/endpointslice/reconciler.go
 */

import { controllerOf, controllerReference } from '../../api/object.ts'
import { SERVICE_NAME_LABEL, SLICE_MANAGED_BY_LABEL } from '../../api/well-known-names.ts'
import { memoize } from '../../std/cache.ts'
import { jsonEquals } from '../../std/json-value.ts'
import {
  type Endpoint,
  type EndpointPort,
  type EndpointSlice,
  HEADLESS,
  isHeadless,
  MANAGER,
  type Service,
} from './endpointslice.ts'

export const MAX_ENDPOINTS_PER_SLICE = 100

/** A slice that may not have a name yet. */
export type SliceDraft = Omit<EndpointSlice, 'metadata'> & {
  readonly metadata: Partial<EndpointSlice['metadata']>
}

type EndpointList = readonly Endpoint[]

const NO_ENDPOINTS: EndpointList = []

const listOf = ({ endpoints }: EndpointSlice): EndpointList => endpoints ?? NO_ENDPOINTS

/** The planned changes to the slices of one address type. */
export interface SliceChanges {
  readonly create: readonly SliceDraft[]
  readonly update: readonly SliceDraft[]
  readonly remove: readonly EndpointSlice[]
  readonly unchanged: readonly EndpointSlice[]
}

/** Endpoints with the same ports, by Pod name. */
export interface PortGroup {
  readonly ports: readonly EndpointPort[]
  readonly endpoints: Map<string, Endpoint>
}

const idOfPorts = memoize((ports: readonly EndpointPort[]): string =>
  ports
    .map(({ name, protocol, port, appProtocol = '' }) => `${name} ${protocol} ${port} ${appProtocol}`)
    .sort()
    .join(';'),
)

export const portsId = (ports: readonly EndpointPort[] | null): string => (ports ? idOfPorts(ports) : '')

const RESERVED: ReadonlySet<string> = new Set([SERVICE_NAME_LABEL, SLICE_MANAGED_BY_LABEL, HEADLESS])

/** The Service's labels, plus the reserved slice labels. */
export const labelsFor = memoize((service: Service): Readonly<Record<string, string>> => {
  const own = Object.entries(service.metadata.labels ?? {}).filter(([name]) => !RESERVED.has(name))
  return {
    ...Object.fromEntries(own),
    [SLICE_MANAGED_BY_LABEL]: MANAGER,
    [SERVICE_NAME_LABEL]: service.metadata.name,
    ...(isHeadless(service) && { [HEADLESS]: '' }),
  }
})

export const newSlice = (service: Service, addressType: string, ports: readonly EndpointPort[]): SliceDraft => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: {
    generateName: `${service.metadata.name}-`,
    ...(service.metadata.namespace !== undefined && { namespace: service.metadata.namespace }),
    labels: labelsFor(service),
    ownerReferences: [controllerReference(service)],
  },
  addressType,
  endpoints: null,
  ports: ports.length > 0 ? ports : null,
})

const isOwned = (slice: EndpointSlice, service: Service): boolean => controllerOf(slice)?.uid === service.metadata.uid

const podOf = ({ targetRef }: Endpoint): string => targetRef?.name ?? ''

const withoutHints = ({ hints: _, ...endpoint }: Endpoint): Endpoint => endpoint

/** Whether both are versions of the same endpoint. */
const isSameEndpoint = (a: Endpoint, b: Endpoint): boolean =>
  jsonEquals(a.addresses, b.addresses) &&
  (a.hostname ?? '') === (b.hostname ?? '') &&
  a.targetRef?.namespace === b.targetRef?.namespace

/** The updated endpoint, or undefined if it must be removed from its slice. */
function successorOf(old: Endpoint, desired: Endpoint | undefined): Endpoint | undefined {
  if (!desired || !isSameEndpoint(desired, old)) return undefined
  return jsonEquals(withoutHints(desired), withoutHints(old)) ? old : desired
}

/** The Pods whose endpoints may have changed. Undefined means all Pods. */
export type DirtyPods = ReadonlySet<string> | undefined

/** Returns the endpoints that stay in a slice, and removes them from `remaining`. Of duplicates, the first stays. */
function retainEndpoints(list: EndpointList, remaining: Map<string, Endpoint>, dirtyPods: DirtyPods): EndpointList {
  if (dirtyPods && (dirtyPods.size === 0 || !list.some((old) => dirtyPods.has(podOf(old))))) return list
  const retained: Endpoint[] = []
  let isStale = false
  for (const old of list) {
    const pod = podOf(old)
    const next = dirtyPods && !dirtyPods.has(pod) ? old : successorOf(old, remaining.get(pod))
    if (next !== old) isStale = true
    if (!next) continue
    retained.push(next)
    remaining.delete(pod)
  }
  return isStale ? retained : list
}

/** A slice under construction: the existing endpoints that it keeps, and the new ones. */
interface SliceBuilder {
  readonly slice: SliceDraft
  readonly retained: EndpointList
  readonly added: Endpoint[]
}

const sizeOf = ({ retained, added }: SliceBuilder): number => retained.length + added.length

function fill(builder: SliceBuilder, desired: Map<string, Endpoint>): void {
  for (const [id, endpoint] of desired) {
    if (sizeOf(builder) >= MAX_ENDPOINTS_PER_SLICE) return
    builder.added.push(endpoint)
    desired.delete(id)
  }
}

/** The fullest slice that has space for `count` more endpoints. */
function getSliceToFill(slices: readonly EndpointSlice[], count: number): EndpointSlice | undefined {
  let best: EndpointSlice | undefined
  for (const slice of slices) {
    const size = listOf(slice).length
    if (size + count <= MAX_ENDPOINTS_PER_SLICE && (!best || size > listOf(best).length)) best = slice
  }
  return best
}

function buildSlice({ slice, retained, added }: SliceBuilder, service: Service): SliceDraft {
  const labels = labelsFor(service)
  const endpoints = retained.toSpliced(retained.length, 0, ...added)
  if (slice.metadata.labels === labels) return { ...slice, endpoints }
  return { ...slice, metadata: { ...slice.metadata, labels }, endpoints }
}

/** Determines the order in which new endpoints are placed. */
export type Shuffle = (endpoints: Map<string, Endpoint>) => Map<string, Endpoint>

/** The mutable state of one reconcile. */
interface ReconcileState {
  readonly service: Service
  readonly addressType: string
  readonly shuffled: Shuffle
  readonly dirtyPods: DirtyPods
  readonly create: SliceDraft[]
  readonly update: SliceDraft[]
  readonly remove: EndpointSlice[]
  readonly unchanged: EndpointSlice[]
}

/** Fills slices that change anyway, then the fullest one that fits, then new ones. */
function placeEndpoints(
  { service, addressType, create }: ReconcileState,
  { ports }: PortGroup,
  desired: Map<string, Endpoint>,
  builders: SliceBuilder[],
  untouched: EndpointSlice[],
): void {
  for (const builder of builders.length > 1 ? builders.toSorted((a, b) => sizeOf(b) - sizeOf(a)) : builders)
    fill(builder, desired)
  while (desired.size > 0) {
    const existing = desired.size < MAX_ENDPOINTS_PER_SLICE ? getSliceToFill(untouched, desired.size) : undefined
    const next: SliceBuilder = existing
      ? { slice: existing, retained: listOf(existing), added: [] }
      : { slice: newSlice(service, addressType, ports), retained: NO_ENDPOINTS, added: [] }
    if (existing) untouched.splice(untouched.indexOf(existing), 1)
    fill(next, desired)
    if (existing) builders.push(next)
    else create.push(buildSlice(next, service))
  }
}

/** Reconciles the endpoints and slices that share one set of ports. */
function reconcileByPortMapping(state: ReconcileState, slices: readonly EndpointSlice[], group: PortGroup): void {
  const { service, update, remove, unchanged, shuffled, dirtyPods } = state
  const untouched: EndpointSlice[] = []
  const builders: SliceBuilder[] = []
  for (const slice of slices) {
    const list = listOf(slice)
    const retained = retainEndpoints(list, group.endpoints, dirtyPods)
    if (retained.length === 0) remove.push(slice)
    else if (retained === list && (dirtyPods || jsonEquals(slice.metadata.labels, labelsFor(service))))
      untouched.push(slice)
    else builders.push({ slice, retained, added: [] })
  }
  if (group.endpoints.size > 0) placeEndpoints(state, group, shuffled(group.endpoints), builders, untouched)
  for (const builder of builders) update.push(buildSlice(builder, service))
  for (const slice of untouched) unchanged.push(slice)
}

const isPlaceholder = (slice: EndpointSlice, service: Service): boolean =>
  listOf(slice).length === 0 &&
  (slice.ports?.length ?? 0) === 0 &&
  jsonEquals(slice.metadata.labels, labelsFor(service))

/** A Service without endpoints gets an empty placeholder slice. */
function ensurePlaceholder({ service, addressType, create, remove, unchanged }: ReconcileState): void {
  if (remove.length === 1 && isPlaceholder(remove[0]!, service)) unchanged.push(remove.pop()!)
  else create.push(newSlice(service, addressType, []))
}

/** An empty group, which causes its slices to be deleted. */
const emptyGroup = ({ ports }: EndpointSlice): PortGroup => ({ ports: ports ?? [], endpoints: new Map() })

/**
 * Plans the changes that make the slices of one address type hold these endpoints. If `dirtyPods` is given, the groups
 * contain only the changed Pods, and all other endpoints are assumed to be correct.
 */
export function reconcileByAddressType(
  service: Service,
  addressType: string,
  slices: readonly EndpointSlice[],
  groups: ReadonlyMap<string, PortGroup>,
  shuffled: Shuffle,
  dirtyPods?: DirtyPods,
): SliceChanges {
  const state: ReconcileState = {
    service,
    addressType,
    shuffled,
    dirtyPods,
    create: [],
    update: [],
    remove: [],
    unchanged: [],
  }
  const ids = [...groups.keys()]
  const own: EndpointSlice[] = []
  for (const slice of slices) {
    const id = portsId(slice.ports)
    if (!dirtyPods && !isOwned(slice, service)) {
      state.remove.push(slice)
      continue
    }
    own.push(slice)
    if (!ids.includes(id)) ids.push(id)
  }
  if (ids.length > 1) ids.sort()
  for (const id of ids) {
    const ofGroup = ids.length > 1 ? own.filter(({ ports }) => portsId(ports) === id) : own
    reconcileByPortMapping(state, ofGroup, groups.get(id) ?? emptyGroup(ofGroup[0]!))
  }
  if (state.remove.length === slices.length && state.create.length === 0) ensurePlaceholder(state)
  const { create, update, remove, unchanged } = state
  return { create, update, remove, unchanged }
}

/** Turns a deletion and a creation into one update. */
export function reuseDeletedSlices(changes: SliceChanges, service: Service): SliceChanges {
  if (changes.remove.length === 0) return changes
  const create = [...changes.create]
  const update = [...changes.update]
  const remove: EndpointSlice[] = []
  for (const old of changes.remove) {
    const last = create.at(-1)
    if (last && old.addressType === last.addressType && isOwned(old, service)) {
      create.pop()
      update.push({ ...last, metadata: { ...last.metadata, name: old.metadata.name } })
    } else remove.push(old)
  }
  return { ...changes, create, update, remove }
}
