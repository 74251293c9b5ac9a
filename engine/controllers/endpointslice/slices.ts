/**
 * Distributes a Service's endpoints over slices of at most 100, changing as few slices as possible. Existing endpoints
 * stay where they are. New ones go to slices that change anyway, then to the fullest slice with enough space, then to
 * new slices.
 *
 * Upstream: staging/src/k8s.io/endpointslice/reconciler.go
 */

import { equalJson } from '../../api/equal.ts'
import { controllerOf, controllerReference } from '../../api/object.ts'
import { remembered } from '../../std/remembered.ts'
import {
  type Endpoint,
  type EndpointPort,
  type EndpointSlice,
  HEADLESS,
  isHeadless,
  MANAGED_BY,
  MANAGER,
  SERVICE_NAME,
  type Service,
} from './endpointslice.ts'

export const MOST_ENDPOINTS = 100

/** A slice that may not have a name yet. */
export type Drafted = Omit<EndpointSlice, 'metadata'> & {
  readonly metadata: Partial<EndpointSlice['metadata']>
}

type List = readonly Endpoint[]

const NOTHING: List = []

const listOf = ({ endpoints }: EndpointSlice): List => endpoints ?? NOTHING

/** The planned changes to the slices of one address type. */
export interface Division {
  readonly create: readonly Drafted[]
  readonly update: readonly Drafted[]
  readonly remove: readonly EndpointSlice[]
  readonly unchanged: readonly EndpointSlice[]
}

/** Endpoints with the same ports, by Pod name. */
export interface PortGroup {
  readonly ports: readonly EndpointPort[]
  readonly endpoints: Map<string, Endpoint>
}

const idOfPorts = remembered((ports: readonly EndpointPort[]): string =>
  ports
    .map(({ name, protocol, port, appProtocol = '' }) => `${name} ${protocol} ${port} ${appProtocol}`)
    .sort()
    .join(';'),
)

export const portsId = (ports: readonly EndpointPort[] | null): string => (ports ? idOfPorts(ports) : '')

const RESERVED: ReadonlySet<string> = new Set([SERVICE_NAME, MANAGED_BY, HEADLESS])

/** The Service's labels, plus the reserved slice labels. */
export const labelsFor = remembered((service: Service): Readonly<Record<string, string>> => {
  const own = Object.entries(service.metadata.labels ?? {}).filter(([name]) => !RESERVED.has(name))
  return {
    ...Object.fromEntries(own),
    [MANAGED_BY]: MANAGER,
    [SERVICE_NAME]: service.metadata.name,
    ...(isHeadless(service) && { [HEADLESS]: '' }),
  }
})

export const newSlice = (service: Service, addressType: string, ports: readonly EndpointPort[]): Drafted => ({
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
const isSame = (a: Endpoint, b: Endpoint): boolean =>
  equalJson(a.addresses, b.addresses) &&
  (a.hostname ?? '') === (b.hostname ?? '') &&
  a.targetRef?.namespace === b.targetRef?.namespace

/** The updated endpoint, or undefined if it must be removed from its slice. */
function successorOf(old: Endpoint, wanted: Endpoint | undefined): Endpoint | undefined {
  if (!wanted || !isSame(wanted, old)) return undefined
  return equalJson(withoutHints(wanted), withoutHints(old)) ? old : wanted
}

/** The Pods whose endpoints may have changed. Undefined means all Pods. */
export type Doubtful = ReadonlySet<string> | undefined

/** Returns the endpoints that stay in a slice, and removes them from `remaining`. Of duplicates, the first stays. */
function staying(list: List, left: Map<string, Endpoint>, doubtful: Doubtful): List {
  if (doubtful && (doubtful.size === 0 || !list.some((old) => doubtful.has(podOf(old))))) return list
  const stay: Endpoint[] = []
  let isStale = false
  for (const old of list) {
    const pod = podOf(old)
    const next = doubtful && !doubtful.has(pod) ? old : successorOf(old, left.get(pod))
    if (next !== old) isStale = true
    if (!next) continue
    stay.push(next)
    left.delete(pod)
  }
  return isStale ? stay : list
}

/** A slice under construction: `stay` holds existing endpoints, and `come` added ones. */
interface Filling {
  readonly slice: Drafted
  readonly stay: List
  readonly come: Endpoint[]
}

const sizeOf = ({ stay, come }: Filling): number => stay.length + come.length

function fill(filling: Filling, wanted: Map<string, Endpoint>): void {
  for (const [id, endpoint] of wanted) {
    if (sizeOf(filling) >= MOST_ENDPOINTS) return
    filling.come.push(endpoint)
    wanted.delete(id)
  }
}

/** The fullest slice that has space for `count` more endpoints. */
function fullestWithRoom(slices: readonly EndpointSlice[], count: number): EndpointSlice | undefined {
  let best: EndpointSlice | undefined
  for (const slice of slices) {
    const size = listOf(slice).length
    if (size + count <= MOST_ENDPOINTS && (!best || size > listOf(best).length)) best = slice
  }
  return best
}

function drafted({ slice, stay, come }: Filling, service: Service): Drafted {
  const labels = labelsFor(service)
  const endpoints = stay.toSpliced(stay.length, 0, ...come)
  if (slice.metadata.labels === labels) return { ...slice, endpoints }
  return { ...slice, metadata: { ...slice.metadata, labels }, endpoints }
}

/** Determines the order in which new endpoints are placed. */
export type Shuffle = (endpoints: Map<string, Endpoint>) => Map<string, Endpoint>

/** The mutable state of one reconcile. */
interface Dividing {
  readonly service: Service
  readonly addressType: string
  readonly shuffled: Shuffle
  readonly doubtful: Doubtful
  readonly create: Drafted[]
  readonly update: Drafted[]
  readonly remove: EndpointSlice[]
  readonly unchanged: EndpointSlice[]
}

/** Fills slices that change anyway, then the fullest one that fits, then new ones. */
function place(
  { service, addressType, create }: Dividing,
  { ports }: PortGroup,
  wanted: Map<string, Endpoint>,
  filling: Filling[],
  untouched: EndpointSlice[],
): void {
  for (const one of filling.length > 1 ? filling.toSorted((a, b) => sizeOf(b) - sizeOf(a)) : filling) fill(one, wanted)
  while (wanted.size > 0) {
    const room = wanted.size < MOST_ENDPOINTS ? fullestWithRoom(untouched, wanted.size) : undefined
    const next: Filling = room
      ? { slice: room, stay: listOf(room), come: [] }
      : { slice: newSlice(service, addressType, ports), stay: NOTHING, come: [] }
    if (room) untouched.splice(untouched.indexOf(room), 1)
    fill(next, wanted)
    if (room) filling.push(next)
    else create.push(drafted(next, service))
  }
}

/** Reconciles the endpoints and slices that share one set of ports. */
function divideGroup(dividing: Dividing, slices: readonly EndpointSlice[], group: PortGroup): void {
  const { service, update, remove, unchanged, shuffled, doubtful } = dividing
  const untouched: EndpointSlice[] = []
  const filling: Filling[] = []
  for (const slice of slices) {
    const list = listOf(slice)
    const stay = staying(list, group.endpoints, doubtful)
    if (stay.length === 0) remove.push(slice)
    else if (stay === list && (doubtful || equalJson(slice.metadata.labels, labelsFor(service)))) untouched.push(slice)
    else filling.push({ slice, stay, come: [] })
  }
  if (group.endpoints.size > 0) place(dividing, group, shuffled(group.endpoints), filling, untouched)
  for (const one of filling) update.push(drafted(one, service))
  for (const slice of untouched) unchanged.push(slice)
}

const isPlaceholder = (slice: EndpointSlice, service: Service): boolean =>
  listOf(slice).length === 0 && (slice.ports?.length ?? 0) === 0 && equalJson(slice.metadata.labels, labelsFor(service))

/** A Service without endpoints gets an empty placeholder slice. */
function leavePlaceholder({ service, addressType, create, remove, unchanged }: Dividing): void {
  if (remove.length === 1 && isPlaceholder(remove[0]!, service)) unchanged.push(remove.pop()!)
  else create.push(newSlice(service, addressType, []))
}

/** An empty group, which causes its slices to be deleted. */
const nobody = ({ ports }: EndpointSlice): PortGroup => ({ ports: ports ?? [], endpoints: new Map() })

/**
 * Plans the changes that make the slices of one address type hold these endpoints. If `dirtyPods` is given, the groups
 * contain only the changed Pods, and all other endpoints are assumed to be correct.
 */
export function divide(
  service: Service,
  addressType: string,
  slices: readonly EndpointSlice[],
  groups: ReadonlyMap<string, PortGroup>,
  shuffled: Shuffle,
  doubtful?: Doubtful,
): Division {
  const dividing: Dividing = {
    service,
    addressType,
    shuffled,
    doubtful,
    create: [],
    update: [],
    remove: [],
    unchanged: [],
  }
  const ids = [...groups.keys()]
  const own: EndpointSlice[] = []
  for (const slice of slices) {
    const id = portsId(slice.ports)
    if (!doubtful && !isOwned(slice, service)) {
      dividing.remove.push(slice)
      continue
    }
    own.push(slice)
    if (!ids.includes(id)) ids.push(id)
  }
  if (ids.length > 1) ids.sort()
  for (const id of ids) {
    const ofGroup = ids.length > 1 ? own.filter(({ ports }) => portsId(ports) === id) : own
    divideGroup(dividing, ofGroup, groups.get(id) ?? nobody(ofGroup[0]!))
  }
  if (dividing.remove.length === slices.length && dividing.create.length === 0) leavePlaceholder(dividing)
  const { create, update, remove, unchanged } = dividing
  return { create, update, remove, unchanged }
}

/** Turns a deletion and a creation into one update. */
export function reuse(division: Division, service: Service): Division {
  if (division.remove.length === 0) return division
  const create = [...division.create]
  const update = [...division.update]
  const remove: EndpointSlice[] = []
  for (const old of division.remove) {
    const last = create.at(-1)
    if (last && old.addressType === last.addressType && isOwned(old, service)) {
      create.pop()
      update.push({ ...last, metadata: { ...last.metadata, name: old.metadata.name } })
    } else remove.push(old)
  }
  return { ...division, create, update, remove }
}
