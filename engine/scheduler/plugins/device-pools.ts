/**
 * The devices that drivers publish in ResourceSlices, and which of them are allocated. A pool can span several slices,
 * and is not used until all of them exist.
 *
 * Upstream: staging/src/k8s.io/dynamic-resource-allocation/structured/internal/incubating/pools_incubating.go
 * Left out: detecting invalid pools, with duplicate device names or references to missing counters.
 */
import type { Device, DeviceTaint, DeviceTaintRule, ResourceClaim, ResourceSlice } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { groupBy } from '../../std/group-by.ts'
import { quantityOf } from '../../std/quantity.ts'
import type { NodeInfo } from '../cache/node-info.ts'
import { selectsNode } from '../node-selector.ts'
import type { ConsumedCapacity } from './consumable-capacity.ts'

/** A device and the slice that publishes it. */
export interface PoolDevice {
  readonly device: Device
  readonly slice: ResourceSlice
  readonly id: string
}

export interface DeviceInventory {
  readonly view: View
  /** The slices of each pool, of all generations. */
  readonly pools: ReadonlyMap<string, readonly ResourceSlice[]>
  readonly taintRules: readonly DeviceTaintRule[]
  /** Devices allocated exclusively to one claim. */
  readonly taken: ReadonlySet<string>
  /** The consumed capacity of shared devices. */
  readonly shares: ReadonlyMap<string, readonly ConsumedCapacity[]>
}

/** The devices accessible from one node. */
export interface NodeDevices {
  readonly items: readonly PoolDevice[]
  /** Pools with missing slices. */
  readonly incomplete: readonly string[]
}

const poolOf = ({ spec }: ResourceSlice): string => `${spec.driver}/${spec.pool.name}`

export function inventoryOf(view: View): DeviceInventory {
  const claims = view.list<ResourceClaim>('resourceclaims.resource.k8s.io')
  const allocated = claims
    .flatMap(({ status }) => status?.allocation?.devices?.results ?? [])
    .filter(({ adminAccess }) => !adminAccess)
    .map((result) => ({ ...result, id: `${result.driver}/${result.pool}/${result.device}` }))
  const shared = groupBy(
    allocated.filter(({ shareID }) => shareID !== undefined),
    ({ id }) => id,
  )
  const amounts = (texts: Readonly<Record<string, string>> = {}): ConsumedCapacity =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, quantityOf(text)]))
  return {
    view,
    pools: groupBy(view.list<ResourceSlice>('resourceslices.resource.k8s.io'), poolOf),
    taintRules: view.list<DeviceTaintRule>('devicetaintrules.resource.k8s.io'),
    taken: new Set(allocated.filter(({ shareID }) => shareID === undefined).map(({ id }) => id)),
    shares: new Map([...shared].map(([id, parts]) => [id, parts.map((part) => amounts(part.consumedCapacity))])),
  }
}

/** An empty selector matches every device, and a rule without one matches none. */
function selectsDevice({ spec: { deviceSelector } }: DeviceTaintRule, { device, slice }: PoolDevice): boolean {
  if (!deviceSelector) return false
  const { driver = slice.spec.driver, pool = slice.spec.pool.name, device: name = device.name } = deviceSelector
  return driver === slice.spec.driver && pool === slice.spec.pool.name && name === device.name
}

/** The taints that the device's driver has published, and those that DeviceTaintRules add. */
export function taintsOfDevice({ taintRules }: DeviceInventory, item: PoolDevice): readonly DeviceTaint[] {
  const added = taintRules.filter((rule) => selectsDevice(rule, item)).map(({ spec }) => spec.taint)
  return [...(item.device.taints ?? []), ...added]
}

type NodeSelection = Pick<Device, 'nodeName' | 'nodeSelector' | 'allNodes'>

const isAccessibleFrom = ({ nodeName, nodeSelector, allNodes }: NodeSelection, node: NodeInfo): boolean =>
  nodeName
    ? nodeName === node.name
    : allNodes === true || (nodeSelector !== undefined && selectsNode(nodeSelector, node))

/** Slices that define shared counters apply to every node. */
const appliesToNode = ({ spec }: ResourceSlice, node: NodeInfo): boolean =>
  spec.sharedCounters !== undefined ||
  (spec.perDeviceNodeSelection
    ? (spec.devices ?? []).some((device) => isAccessibleFrom(device, node))
    : isAccessibleFrom(spec, node))

const latestGeneration = (slices: readonly ResourceSlice[]): number =>
  Math.max(...slices.map(({ spec }) => spec.pool.generation))

/** Returns the pool's slices for a node (none if they are outdated), and whether the pool is complete. */
function currentSlices(slices: readonly ResourceSlice[], node: NodeInfo): readonly [readonly ResourceSlice[], boolean] {
  const applicable = slices.filter((slice) => appliesToNode(slice, node))
  if (applicable.length === 0) return [[], true]
  const generation = latestGeneration(applicable)
  const isCurrent = ({ spec }: ResourceSlice) => spec.pool.generation === generation
  const found = applicable.filter(isCurrent)
  const expectedCount = found[0]!.spec.pool.resourceSliceCount
  if (found.length === expectedCount) return [found, true]
  return latestGeneration(slices) > generation ? [[], true] : [found, slices.filter(isCurrent).length === expectedCount]
}

const itemsOf = (slice: ResourceSlice): readonly PoolDevice[] =>
  (slice.spec.devices ?? []).map((device) => ({ device, slice, id: `${poolOf(slice)}/${device.name}` }))

/** Devices without binding conditions are preferred. */
const hasBindingConditions = ({ spec }: ResourceSlice): boolean =>
  (spec.devices ?? []).some(({ bindingConditions }) => bindingConditions !== undefined)

export function devicesForNode({ pools }: DeviceInventory, node: NodeInfo): NodeDevices {
  const ready: PoolDevice[] = []
  const conditional: PoolDevice[] = []
  const incomplete: string[] = []
  for (const [pool, all] of [...pools].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const [slices, isComplete] = currentSlices(all, node)
    const items = slices
      .flatMap(itemsOf)
      .filter(({ device, slice }) => !slice.spec.perDeviceNodeSelection || isAccessibleFrom(device, node))
    if (!isComplete) incomplete.push(pool)
    else if (slices.some(hasBindingConditions)) conditional.push(...items)
    else ready.push(...items)
  }
  return { items: [...ready, ...conditional], incomplete }
}

/** All slices of the device's pool and generation, regardless of node. */
export function slicesOfPool({ pools }: DeviceInventory, { slice }: PoolDevice): readonly ResourceSlice[] {
  const { generation } = slice.spec.pool
  return (pools.get(poolOf(slice)) ?? []).filter(({ spec }) => spec.pool.generation === generation)
}

export const devicesIn = (slices: readonly ResourceSlice[]): readonly PoolDevice[] => slices.flatMap(itemsOf)
