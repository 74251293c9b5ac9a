/**
 * The DRA structured allocator. For each request it picks the first free devices that match the selectors and the
 * claim's constraints, and backtracks on failure.
 *
 * Upstream: staging/src/k8s.io/dynamic-resource-allocation/structured
 */

import { keyOf } from '../../api/object.ts'
import type {
  AllocationResult,
  Device,
  DeviceClass,
  DeviceConstraint,
  DeviceSubRequest,
  ExactDeviceRequest,
  ResourceClaim,
  ResourceSlice,
} from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { randomUid } from '../../std/draw.ts'
import { getOwn } from '../../std/own.ts'
import { quantityOf, quantityText, valueOfQuantity } from '../../std/quantity.ts'
import { timestamp } from '../../std/time.ts'
import type { NodeInfo } from '../cache/node-info.ts'
import type { FilterFailure } from '../status.ts'
import { hasUntolerated } from '../tolerations.ts'
import { type ConsumedCapacity, consumedCapacityOf, fitsCapacity } from './consumable-capacity.ts'
import {
  type DeviceInventory,
  devicesForNode,
  devicesIn,
  type NodeDevices,
  type PoolDevice,
  slicesOfPool,
  taintsOfDevice,
} from './device-pools.ts'
import { matches, pluginError, type Selector, selectorsOf } from './device-selectors.ts'

/** The devices chosen for one ResourceClaim (Dynamic Resource Allocation, DRA). */
export type Allocation = AllocationResult

type DeviceRequest = ExactDeviceRequest | DeviceSubRequest

/** A request or subrequest, with its device count and candidate devices. */
interface Option {
  readonly request: string
  readonly deviceRequest: DeviceRequest
  readonly selectors: readonly Selector[]
  readonly count: number
  readonly items: readonly PoolDevice[]
}

/** The alternatives for one request, in priority order. */
interface RequestOptions {
  readonly claim: ResourceClaim
  readonly options: readonly Option[]
}

/** A device allocated to a request, with the capacity it consumes. */
interface Assignment {
  readonly claim: ResourceClaim
  readonly option: Option
  readonly item: PoolDevice
  readonly share: ConsumedCapacity | undefined
}

const assignmentFor = (claim: ResourceClaim, option: Option, item: PoolDevice): Assignment => ({
  claim,
  option,
  item,
  share: consumedCapacityOf(item.device, option.deviceRequest.capacity?.requests),
})

/** `allocationMode: All`: every matching device with enough capacity. At least one is required. */
function allMatchingDevices(
  inventory: DeviceInventory,
  claim: ResourceClaim,
  option: Option,
  { incomplete }: NodeDevices,
): Option | FilterFailure {
  if (incomplete.length > 0)
    return pluginError(
      `${nameOf(claim, option.request)}: asks for all devices, but resource pool ${incomplete[0]} is currently being updated`,
    )
  const items: PoolDevice[] = []
  for (const item of option.items) {
    const matched = matches(item, option.selectors)
    if (typeof matched !== 'boolean') return matched
    if (matched && hasCapacity(inventory, assignmentFor(claim, option, item), [])) items.push(item)
  }
  return { ...option, items, count: Math.max(items.length, 1) }
}

function optionFor(
  inventory: DeviceInventory,
  claim: ResourceClaim,
  request: string,
  deviceRequest: DeviceRequest,
  available: NodeDevices,
): Option | FilterFailure {
  const kind = inventory.view.get<DeviceClass>('deviceclasses.resource.k8s.io', deviceRequest.deviceClassName)
  const selectors = [
    ...selectorsOf(`class ${deviceRequest.deviceClassName}`, kind?.spec.selectors),
    ...selectorsOf(`claim ${keyOf(claim)}`, deviceRequest.selectors),
  ]
  const option = { request, deviceRequest, selectors, count: deviceRequest.count ?? 1, items: available.items }
  return deviceRequest.allocationMode === 'All' ? allMatchingDevices(inventory, claim, option, available) : option
}

const MAX_DEVICES = 32

const fewestDevices = (options: readonly Option[]): number => Math.min(...options.map(({ count }) => count))

function requestOptionsFor(
  inventory: DeviceInventory,
  claim: ResourceClaim,
  available: NodeDevices,
): readonly RequestOptions[] | FilterFailure {
  const tasks: RequestOptions[] = []
  for (const { name, exactly, firstAvailable = [] } of claim.spec.devices?.requests ?? []) {
    const deviceRequest: readonly (readonly [string, DeviceRequest])[] = exactly
      ? [[name, exactly]]
      : firstAvailable.map((entry) => [`${name}/${entry.name}`, entry])
    const options: Option[] = []
    for (const [request, entry] of deviceRequest) {
      const option = optionFor(inventory, claim, request, entry, available)
      if ('reasons' in option) return option
      options.push(option)
    }
    const counted = tasks.reduce((sum, task) => sum + fewestDevices(task.options), 0)
    const added = fewestDevices(options)
    if (counted + added > MAX_DEVICES) {
      const excess = `adding ${added} devices exceeds the claim limit of ${MAX_DEVICES}`
      return pluginError(`claim ${keyOf(claim)}, request ${name}: ${excess}, with ${counted} already accounted for`)
    }
    tasks.push({ claim, options })
  }
  return tasks
}

/** A request with admin access may use devices that are allocated to other claims. */
const hasAdminAccess = (deviceRequest: DeviceRequest): boolean =>
  'adminAccess' in deviceRequest && deviceRequest.adminAccess === true

function isInUse(
  { taken }: DeviceInventory,
  { claim, option, item }: Assignment,
  assignments: readonly Assignment[],
): boolean {
  if (item.device.allowMultipleAllocations) return false
  const sameDevice = assignments.filter((assignment) => assignment.item.id === item.id)
  return hasAdminAccess(option.deviceRequest)
    ? sameDevice.some((assignment) => assignment.claim === claim)
    : taken.has(item.id) || sameDevice.length > 0
}

/** Whether the device has the requested capacity, after other allocations if it is shared. */
function hasCapacity(
  { shares }: DeviceInventory,
  { item, share }: Assignment,
  assignments: readonly Assignment[],
): boolean {
  if (!share) return false
  const sameDevice = item.device.allowMultipleAllocations
    ? assignments.filter((assignment) => assignment.item.id === item.id)
    : []
  return fitsCapacity(item.device, [
    share,
    ...(shares.get(item.id) ?? []),
    ...sameDevice.flatMap(({ share: other }) => (other ? [other] : [])),
  ])
}

function attributeOf({ device, slice }: PoolDevice, name: string): string | undefined {
  const [domain, id = ''] = name.split('/')
  const attribute =
    getOwn(device.attributes, name) ?? (domain === slice.spec.driver ? device.attributes?.[id] : undefined)
  return attribute && JSON.stringify(attribute)
}

function satisfiesConstraint(
  { requests, matchAttribute, distinctAttribute }: DeviceConstraint,
  assignments: readonly Assignment[],
): boolean {
  const concerned = assignments.filter(
    ({ option: { request } }) =>
      !requests || requests.includes(request) || requests.includes(request.split('/', 1)[0]!),
  )
  const values = concerned.map(({ item }) => attributeOf(item, matchAttribute ?? distinctAttribute ?? ''))
  if (values.includes(undefined)) return false
  return new Set(values).size === (matchAttribute ? Math.min(1, values.length) : values.length)
}

const satisfiesConstraints = (assignment: Assignment, assignments: readonly Assignment[]): boolean => {
  const own = [...assignments, assignment].filter(({ claim }) => claim === assignment.claim)
  return (assignment.claim.spec.devices?.constraints ?? []).every((constraint) => satisfiesConstraint(constraint, own))
}

const amountOf = (value: string | undefined): number => (value === undefined ? 0 : valueOfQuantity(quantityOf(value)))

/** The capacity of a shared counter. */
const sharedCounterCapacity = (slices: readonly ResourceSlice[], set: string, counter: string): number =>
  slices
    .flatMap(({ spec }) => spec.sharedCounters ?? [])
    .filter(({ name }) => name === set)
    .reduce((sum, { counters }) => sum + amountOf(getOwn(counters, counter)?.value), 0)

/** The partitions of a device must not exceed its shared counters. */
function hasCounters(inventory: DeviceInventory, { item }: Assignment, assignments: readonly Assignment[]): boolean {
  const used = new Set([
    ...inventory.taken,
    ...inventory.shares.keys(),
    ...assignments.map((assignment) => assignment.item.id),
  ])
  const slices = slicesOfPool(inventory, item)
  const users = devicesIn(slices).filter(({ id }) => id === item.id || used.has(id))
  return (item.device.consumesCounters ?? []).every(({ counterSet, counters }) =>
    Object.keys(counters).every((name) => {
      const use = ({ device }: { readonly device: Device }): number =>
        (device.consumesCounters ?? [])
          .filter((consumed) => consumed.counterSet === counterSet)
          .reduce((sum, consumed) => sum + amountOf(getOwn(consumed.counters, name)?.value), 0)
      return users.reduce((sum, user) => sum + use(user), 0) <= sharedCounterCapacity(slices, counterSet, name)
    }),
  )
}

function isSuitable(
  inventory: DeviceInventory,
  assignment: Assignment,
  assignments: readonly Assignment[],
): boolean | FilterFailure {
  const { item, option } = assignment
  if (isInUse(inventory, assignment, assignments)) return false
  const matched = matches(item, option.selectors)
  if (matched !== true) return matched
  const isFree =
    hasCapacity(inventory, assignment, assignments) &&
    hasCounters(inventory, assignment, assignments) &&
    !hasUntolerated(taintsOfDevice(inventory, item), option.deviceRequest.tolerations)
  if (!isFree || satisfiesConstraints(assignment, assignments)) return isFree
  // With `allocationMode: All`, a violated constraint is an error.
  return (
    option.deviceRequest.allocationMode === 'All' &&
    pluginError(
      `${nameOf(assignment.claim, option.request)}: cannot add device ${item.id} because a claim constraint would not be satisfied`,
    )
  )
}

/** Errors name a subrequest without its parent. */
const nameOf = (claim: ResourceClaim, request: string): string =>
  `claim ${keyOf(claim)}, request ${request.split('/').at(-1)}`

type Outcome = readonly Assignment[] | FilterFailure | undefined

function search(
  inventory: DeviceInventory,
  tasks: readonly RequestOptions[],
  assignments: readonly Assignment[],
): Outcome {
  const [task, ...rest] = tasks
  if (!task) return assignments
  for (const option of task.options) {
    const found = allocateDevices(inventory, task.claim, option, option.count, 0, rest, assignments)
    if (found) return found
  }
  return undefined
}

/** Allocates the remaining devices of a request, starting at index `from`, and then the other requests. */
function allocateDevices(
  inventory: DeviceInventory,
  claim: ResourceClaim,
  option: Option,
  remaining: number,
  from: number,
  rest: readonly RequestOptions[],
  assignments: readonly Assignment[],
): Outcome {
  if (remaining === 0) return search(inventory, rest, assignments)
  for (let i = from; i + remaining <= option.items.length; i++) {
    const assignment = assignmentFor(claim, option, option.items[i]!)
    const matched = isSuitable(inventory, assignment, assignments)
    if (typeof matched !== 'boolean') return matched
    const found =
      matched && allocateDevices(inventory, claim, option, remaining - 1, i + 1, rest, [...assignments, assignment])
    if (found) return found
  }
  return undefined
}

/** The nodes that can access the devices. Undefined means all nodes. */
function nodeSelectorOf(assignments: readonly Assignment[], node: NodeInfo): Allocation['nodeSelector'] {
  const scopes = assignments.map(({ item }) => (item.slice.spec.perDeviceNodeSelection ? item.device : item.slice.spec))
  if (scopes.some(({ nodeName }) => nodeName) || assignments.some(({ item }) => item.device.bindsToNode))
    return { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node.name] }] }] }
  const terms = scopes.flatMap(({ nodeSelector }) => nodeSelector?.nodeSelectorTerms ?? [])
  const matchExpressions = terms.flatMap((term) => term.matchExpressions ?? [])
  const distinct = [...new Map(matchExpressions.map((entry) => [JSON.stringify(entry), entry])).values()]
  return distinct.length > 0 ? { nodeSelectorTerms: [{ matchExpressions: distinct }] } : undefined
}

type Configuration = NonNullable<NonNullable<Allocation['devices']>['config']>

const findRequest = ({ spec }: ResourceClaim, request: string): DeviceRequest | undefined => {
  const [name, alternative] = request.split('/')
  const found = spec.devices?.requests?.find((entry) => entry.name === name)
  return found?.exactly ?? found?.firstAvailable?.find((entry) => entry.name === alternative)
}

/** DeviceClass configuration comes before claim configuration. An entry that applies to all requests names none. */
function configurationOf(claim: ResourceClaim, requests: readonly string[], view: View): Configuration {
  const classOf = (request: string): string => findRequest(claim, request)?.deviceClassName ?? ''
  const ofClasses = [...new Set(requests.map(classOf))].flatMap((name) => {
    const { config = [] } = view.get<DeviceClass>('deviceclasses.resource.k8s.io', name)?.spec ?? {}
    const own = requests.filter((request) => classOf(request) === name)
    return config.map((entry) => ({ source: 'FromClass' as const, requests: own, ...entry }))
  })
  const ofClaim = (claim.spec.devices?.config ?? []).map((entry) => ({ source: 'FromClaim' as const, ...entry }))
  return [...ofClasses, ...ofClaim].flatMap(({ source, requests: named = [], ...entry }): Configuration => {
    const covered = requests.filter((request) => named.includes(request) || named.includes(request.split('/')[0]!))
    if (named.length === 0 || covered.length === requests.length) return [{ source, ...entry }]
    return covered.length > 0 ? [{ source, requests: named, ...entry }] : []
  })
}

/** Builds the DeviceRequestAllocationResult. */
function resultOf({ claim, option: { request, deviceRequest }, item, share }: Assignment, ordinal: number, view: View) {
  const { device, slice } = item
  const { bindingConditions, bindingFailureConditions } = device
  const consumed = Object.entries(share ?? {}).map(([name, amount]) => [name, quantityText(amount)])
  return {
    request,
    driver: slice.spec.driver,
    pool: slice.spec.pool.name,
    device: device.name,
    ...(hasAdminAccess(deviceRequest) && { adminAccess: true }),
    ...(deviceRequest.tolerations && { tolerations: deviceRequest.tolerations }),
    ...(bindingConditions && { bindingConditions }),
    ...(bindingFailureConditions && { bindingFailureConditions }),
    ...(device.allowMultipleAllocations && {
      shareID: randomUid(view.draw, 'share', claim.metadata.uid, ordinal),
      ...(consumed.length > 0 && { consumedCapacity: Object.fromEntries(consumed) }),
    }),
  }
}

function allocationOf(
  claim: ResourceClaim,
  assignments: readonly Assignment[],
  node: NodeInfo,
  view: View,
): Allocation {
  const own = assignments.filter((assignment) => assignment.claim === claim)
  const config = configurationOf(claim, [...new Set(own.map(({ option }) => option.request))], view)
  const nodeSelector = nodeSelectorOf(own, node)
  const results = own.map((assignment, ordinal) => resultOf(assignment, ordinal, view))
  return {
    devices: { results, ...(config.length > 0 && { config }) },
    ...(nodeSelector && { nodeSelector }),
    allocationTimestamp: timestamp(view.now),
  }
}

/** Allocates all claims on a node. Returns undefined if they do not fit, or an error status if a claim is invalid. */
export function allocate(
  inventory: DeviceInventory,
  claims: readonly ResourceClaim[],
  node: NodeInfo,
): readonly Allocation[] | FilterFailure | undefined {
  if (claims.length === 0) return []
  const available = devicesForNode(inventory, node)
  const tasks: RequestOptions[] = []
  for (const claim of claims) {
    const own = requestOptionsFor(inventory, claim, available)
    if ('reasons' in own) return own
    tasks.push(...own)
  }
  const assignments = search(inventory, tasks, [])
  if (!assignments || 'reasons' in assignments) return assignments
  return claims.map((claim) => allocationOf(claim, assignments, node, inventory.view))
}
