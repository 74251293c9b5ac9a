/**
 * The devices that drivers publish in ResourceSlices, and which of them are allocated. A pool can span several slices,
 * and is not used until all of them exist.
 *
 * Upstream: staging/src/k8s.io/dynamic-resource-allocation/structured/internal/incubating/pools_incubating.go
 * Left out: detecting invalid pools, with duplicate device names or references to missing counters.
 */
import type { Device, ResourceClaim, ResourceSlice } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { grouped } from '../../std/grouped.ts'
import { quantityOf } from '../../std/quantity.ts'
import type { NodeFacts } from '../cache/node-facts.ts'
import { selectsNode } from '../node-selecting.ts'
import type { Share } from './device-capacity.ts'

/** A device and the slice that publishes it. */
export interface Item {
  readonly device: Device
  readonly slice: ResourceSlice
  readonly id: string
}

export interface Stock {
  readonly view: View
  /** The slices of each pool, of all generations. */
  readonly pools: ReadonlyMap<string, readonly ResourceSlice[]>
  /** Devices allocated exclusively to one claim. */
  readonly taken: ReadonlySet<string>
  /** The consumed capacity of shared devices. */
  readonly shares: ReadonlyMap<string, readonly Share[]>
}

/** The devices accessible from one node. */
export interface Nearby {
  readonly items: readonly Item[]
  /** Pools with missing slices. */
  readonly incomplete: readonly string[]
}

const poolOf = ({ spec }: ResourceSlice): string => `${spec.driver}/${spec.pool.name}`

export function stockOf(view: View): Stock {
  const claims = view.list<ResourceClaim>('resourceclaims.resource.k8s.io')
  const given = claims
    .flatMap(({ status }) => status?.allocation?.devices?.results ?? [])
    .filter(({ adminAccess }) => !adminAccess)
    .map((result) => ({ ...result, id: `${result.driver}/${result.pool}/${result.device}` }))
  const shared = grouped(
    given.filter(({ shareID }) => shareID !== undefined),
    ({ id }) => id,
  )
  const amounts = (texts: Readonly<Record<string, string>> = {}): Share =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, quantityOf(text)]))
  return {
    view,
    pools: grouped(view.list<ResourceSlice>('resourceslices.resource.k8s.io'), poolOf),
    taken: new Set(given.filter(({ shareID }) => shareID === undefined).map(({ id }) => id)),
    shares: new Map([...shared].map(([id, parts]) => [id, parts.map((part) => amounts(part.consumedCapacity))])),
  }
}

type Reach = Pick<Device, 'nodeName' | 'nodeSelector' | 'allNodes'>

const reaches = ({ nodeName, nodeSelector, allNodes }: Reach, node: NodeFacts): boolean =>
  nodeName
    ? nodeName === node.name
    : allNodes === true || (nodeSelector !== undefined && selectsNode(nodeSelector, node))

/** Slices that define shared counters apply to every node. */
const concerns = ({ spec }: ResourceSlice, node: NodeFacts): boolean =>
  spec.sharedCounters !== undefined ||
  (spec.perDeviceNodeSelection ? (spec.devices ?? []).some((device) => reaches(device, node)) : reaches(spec, node))

const newest = (slices: readonly ResourceSlice[]): number => Math.max(...slices.map(({ spec }) => spec.pool.generation))

/** Returns the pool's slices for a node (none if they are outdated), and whether the pool is complete. */
function current(slices: readonly ResourceSlice[], node: NodeFacts): readonly [readonly ResourceSlice[], boolean] {
  const near = slices.filter((slice) => concerns(slice, node))
  if (near.length === 0) return [[], true]
  const generation = newest(near)
  const isCurrent = ({ spec }: ResourceSlice) => spec.pool.generation === generation
  const found = near.filter(isCurrent)
  const wanted = found[0]!.spec.pool.resourceSliceCount
  if (found.length === wanted) return [found, true]
  return newest(slices) > generation ? [[], true] : [found, slices.filter(isCurrent).length === wanted]
}

const itemsOf = (slice: ResourceSlice): readonly Item[] =>
  (slice.spec.devices ?? []).map((device) => ({ device, slice, id: `${poolOf(slice)}/${device.name}` }))

/** Devices without binding conditions are preferred. */
const hasToBeMadeReady = ({ spec }: ResourceSlice): boolean =>
  (spec.devices ?? []).some(({ bindingConditions }) => bindingConditions !== undefined)

export function nearbyOf({ pools }: Stock, node: NodeFacts): Nearby {
  const ready: Item[] = []
  const late: Item[] = []
  const incomplete: string[] = []
  for (const [pool, all] of [...pools].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const [slices, isComplete] = current(all, node)
    const items = slices
      .flatMap(itemsOf)
      .filter(({ device, slice }) => !slice.spec.perDeviceNodeSelection || reaches(device, node))
    if (!isComplete) incomplete.push(pool)
    else if (slices.some(hasToBeMadeReady)) late.push(...items)
    else ready.push(...items)
  }
  return { items: [...ready, ...late], incomplete }
}

/** All slices of the device's pool and generation, regardless of node. */
export function poolmates({ pools }: Stock, { slice }: Item): readonly ResourceSlice[] {
  const { generation } = slice.spec.pool
  return (pools.get(poolOf(slice)) ?? []).filter(({ spec }) => spec.pool.generation === generation)
}

export const devicesIn = (slices: readonly ResourceSlice[]): readonly Item[] => slices.flatMap(itemsOf)
