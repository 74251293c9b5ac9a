/** Chooses nodes on which a set of manifests fits, for when the user has not described any. */

import type { NodeSelectorRequirement, PersistentVolume } from '../../../api/types.generated.ts'
import {
  BETA_REGION_LABEL,
  BETA_ZONE_LABEL,
  HOSTNAME_LABEL,
  REGION_LABEL,
  ZONE_LABEL,
} from '../../../api/well-known-names.ts'
import type { Limit } from '../../../std/budget.ts'
import { groupBy } from '../../../std/group-by.ts'
import { sum, unique } from '../../../std/lists.ts'
import { getOwn } from '../../../std/own.ts'
import type { NodePool } from '../../model/applications/config.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import { ANY_VALUE, isDefaultLabel, type LabelChoices, labelChoices, limitedToLabels } from './node-labels.ts'
import { NODE_NAME, type Placement, placementOf } from './placement.ts'
import { claimsUsedBy, findStorageClass, volumeScopeOf } from './storage-classes.ts'

const GIB = 1024 ** 3

export const DEFAULT_POOL: NodePool = {
  count: 3,
  milliCpu: 2000,
  memoryBytes: 4 * GIB,
  zones: ['zone-a', 'zone-b', 'zone-c'],
  labels: {},
  taints: [],
  resources: {},
}

export interface InferredPool extends NodePool {
  /** Labels whose value differs between the nodes, which take these values in turn. */
  readonly spread?: Readonly<Record<string, readonly string[]>>
  /** The names of the nodes, if manifests name them. */
  readonly names?: readonly string[]
  /** The user described the nodes' size, so running out of memory or disk is a finding. */
  readonly hasKnownSize?: true
}

export interface InferOptions {
  /** Room for a rollout of everything and for every autoscaler's maximum, after the loss of a zone. */
  readonly hasSpareCapacity?: boolean | undefined
  /** The cluster is an ordinary one, so its nodes do not grow for a Pod that exceeds `ORDINARY_NODE`. */
  readonly isSelfContained?: boolean | undefined
  /** If defined, the nodes get no other label to suit a Pod. */
  readonly nodeLabels?: readonly string[] | undefined
  /** The objects of the whole environment, which may have the StorageClasses. */
  readonly peers?: ObjectQueries | undefined
}

/** Workloads that share a node pool. */
interface PoolMembers {
  readonly requirements: readonly NodeSelectorRequirement[]
  readonly placements: Placement[]
}

const ZONE_KEYS = [ZONE_LABEL, BETA_ZONE_LABEL]
const NAME_KEYS = [HOSTNAME_LABEL, NODE_NAME]

/** The zones or nodes that requirements name. Pools that differ in them are not merged, so that the others can spread. */
const namedLocation = (requirements: readonly NodeSelectorRequirement[]): string =>
  unique(
    requirements
      .filter(({ key, operator }) => operator === 'In' && [...ZONE_KEYS, ...NAME_KEYS].includes(key))
      .map(({ key, values }) => `${key}=${values}`),
  )
    .toSorted()
    .join()

/** Workloads join the first pool whose labels can satisfy them too. One that contradicts itself gets no pool. */
function groupByPool(
  placements: readonly Placement[],
  volumeRequirements: readonly PoolMembers['requirements'][],
): readonly PoolMembers[] {
  const groups: PoolMembers[] = []
  const join = (requirements: PoolMembers['requirements'], members: readonly Placement[]): void => {
    if (!labelChoices(requirements)) return
    const index = groups.findIndex(
      (group) =>
        namedLocation(group.requirements) === namedLocation(requirements) &&
        labelChoices([...group.requirements, ...requirements]),
    )
    const group = groups[index] ?? { requirements: [], placements: [] }
    groups[index < 0 ? groups.length : index] = {
      requirements: [...group.requirements, ...requirements],
      placements: [...group.placements, ...members],
    }
  }
  // The default pool exists even if every workload needs another.
  join([], [])
  for (const members of groupBy(placements, ({ requirements }) => JSON.stringify(requirements)).values())
    join(members[0]!.requirements, members)
  for (const requirements of volumeRequirements) join(requirements, [])
  return groups
}

const maximum = (numbers: readonly number[]): number => numbers.reduce((max, one) => Math.max(max, one), 0)

/** Below the kubelet's default of 110, which leaves room for DaemonSets. */
const PODS_PER_NODE = 90

/** What the system's own Pods and the kubelet take from each node. */
const RESERVED: Readonly<Record<string, number>> = { cpu: 300, memory: 0.5 * GIB }

interface Sizing extends InferOptions {
  /** The number of nodes in the pool. */
  readonly count: number
  /** The DaemonSets of all pools. */
  readonly daemons: readonly Placement[]
  readonly hasLocalVolumes: boolean
}

/**
 * An autoscaler's maximum and a CronJob's parallelism can be any number. Nodes are not added beyond these. A larger
 * workload gets nodes for `SIZED_PODS` only, and a number of topology domains above `SIZED_DOMAINS` adds no nodes.
 */
const SIZED_PODS: Limit = { what: 'Pods of one workload for which the checker adds nodes', max: 10_000 }
const SIZED_DOMAINS: Limit = { what: 'topology domains for which the checker adds nodes', max: 5000 }

function podCount({ workload, isDaemon }: Placement, { hasSpareCapacity }: InferOptions): number {
  if (isDaemon) return 0
  const pods = Math.min(hasSpareCapacity ? workload.maxReplicas : workload.replicas, SIZED_PODS.max)
  // A rolling update adds a quarter by default (maxSurge).
  return hasSpareCapacity ? pods + Math.ceil(pods / 4) : pods
}

/** The nodes that remain when a zone is lost. */
const usableNodeCount = (count: number, { hasSpareCapacity }: InferOptions): number =>
  hasSpareCapacity ? Math.max(1, Math.floor((count * 2) / 3)) : count

/** The amount of a resource that each node needs: its share of all requests, plus room for the largest Pod. */
function capacityPerNode(resource: string, placements: readonly Placement[], sizing: Sizing): number {
  const requestOf = ({ requests }: Placement): number => getOwn(requests, resource) ?? 0
  const total = sum(placements.map((one) => requestOf(one) * podCount(one, sizing)))
  // Pod affinity or shared local volumes may put all of them on one node.
  const isColocated =
    sizing.hasLocalVolumes || placements.some(({ workload }) => workload.spec.affinity?.podAffinity !== undefined)
  const share = isColocated ? total : total / usableNodeCount(sizing.count, sizing) + maximum(placements.map(requestOf))
  return Math.min(share, total) + sum(sizing.daemons.map(requestOf)) + (getOwn(RESERVED, resource) ?? 0)
}

/** Sizes double, as those of cloud instances do. */
const roundedUp = (amount: number, smallest: number): number =>
  smallest * 2 ** Math.max(0, Math.ceil(Math.log2(amount / smallest)))

const BUILT_IN_RESOURCES = ['cpu', 'memory', 'ephemeral-storage']

type NodeSize = Pick<NodePool, 'milliCpu' | 'memoryBytes' | 'ephemeralBytes' | 'resources'>

function nodeSizeFor(placements: readonly Placement[], sizing: Sizing): NodeSize {
  const fits = (placement: Placement): boolean => !sizing.isSelfContained || fitsOrdinaryNode(placement)
  const daemons = sizing.daemons.filter(fits)
  // A Pod that is too large is refused by the largest ordinary node, so that its error names that size.
  const least: Readonly<Record<string, number>> = placements.every(fits) ? {} : ORDINARY_NODE
  const need = (resource: string): number =>
    Math.max(capacityPerNode(resource, placements.filter(fits), { ...sizing, daemons }), getOwn(least, resource) ?? 0)
  const names = new Set([...placements, ...sizing.daemons].flatMap(({ requests }) => Object.keys(requests)))
  const extended = [...names].filter((name) => !BUILT_IN_RESOURCES.includes(name) && need(name) > 0)
  // The kubelet evicts Pods when less than a tenth of the disk is free.
  const disk = need('ephemeral-storage') / 0.9
  // A node keeps its default disk unless its Pods need more than 40 GiB.
  return {
    milliCpu: roundedUp(need('cpu'), DEFAULT_POOL.milliCpu),
    memoryBytes: roundedUp(need('memory'), DEFAULT_POOL.memoryBytes),
    ...(disk > 40 * GIB && { ephemeralBytes: roundedUp(disk, 64 * GIB) }),
    resources: Object.fromEntries(extended.map((name) => [name, String(Math.ceil(need(name)))])),
  }
}

/** The most topology domains that one workload needs for any of these topology keys. */
const domainCount = (placements: readonly Placement[], keys: readonly string[]): number =>
  maximum(
    placements
      .flatMap(({ domains }) => keys.map((key) => domains.get(key) ?? 0))
      .filter((count) => count <= SIZED_DOMAINS.max),
  )

/** `zone-a`, `zone-b`, and so on. */
const numbered = (prefix: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_item, index) => `${prefix}-${index < 26 ? String.fromCharCode(97 + index) : index}`)

const REGION_KEYS = [REGION_LABEL, BETA_REGION_LABEL]

/** The values that the requirements name for these labels. A label that may be absent has none. */
function namedValues(choices: LabelChoices, keys: readonly string[]): readonly string[] {
  const valuesByKey = keys.map((key) => choices.get(key) ?? []).filter(([first]) => first !== undefined)
  return unique(valuesByKey.flat() as string[])
}

/** The values that the nodes take in turn for a topology key other than the zone and the host name. */
function topologyValues(key: string, choices: LabelChoices, placements: readonly Placement[]): readonly string[] {
  const named = namedValues(choices, [key])
  if (named.length > 0) return named
  const usualCount = REGION_KEYS.includes(key) ? 1 : 3
  return numbered('domain', Math.max(usualCount, domainCount(placements, [key])))
}

function poolOfGroup({ requirements, placements }: PoolMembers, options: Omit<Sizing, 'count'>): InferredPool {
  const choices = labelChoices(requirements)!
  // `choices` has the values that satisfy the requirements, by label. `ANY_VALUE` is made up for a label that only has to exist.
  const zones = namedValues(choices, ZONE_KEYS).filter((zone) => zone !== ANY_VALUE)
  const names = namedValues(choices, NAME_KEYS).filter((name) => name !== ANY_VALUE)
  const topologyKeys = unique(placements.flatMap(({ domains }) => [...domains.keys()]))
  const spreadKeys = topologyKeys.filter((key) => key !== '' && ![...ZONE_KEYS, HOSTNAME_LABEL].includes(key))
  const spread = Object.fromEntries(spreadKeys.map((key) => [key, topologyValues(key, choices, placements)]))

  const pods = sum(placements.map((placement) => podCount(placement, options)))
  // With half as many nodes again, the Pods still fit after one of three zones is lost.
  const nodesForPods = Math.ceil((pods / PODS_PER_NODE) * (options.hasSpareCapacity ? 1.5 : 1))
  const count = names.length || Math.max(DEFAULT_POOL.count, domainCount(placements, topologyKeys), nodesForPods)

  const varyingKeys = [...ZONE_KEYS, ...NAME_KEYS, ...spreadKeys]
  const commonLabels = [...choices].flatMap(([key, [value]]) =>
    value === undefined || isDefaultLabel(key, value) || varyingKeys.includes(key) ? [] : [[key, value] as const],
  )
  return {
    ...DEFAULT_POOL,
    ...nodeSizeFor(placements, { ...options, count }),
    count,
    zones: zones.length > 0 ? zones : numbered('zone', Math.max(3, domainCount(placements, ZONE_KEYS))),
    labels: Object.fromEntries(commonLabels),
    ...(spreadKeys.length > 0 && { spread }),
    ...(names.length > 0 && { names }),
  }
}

/** The nodes that local PersistentVolumes are on. */
const volumeLocations = (inventory: ManifestIndex): readonly PoolMembers['requirements'][] =>
  inventory
    .all<PersistentVolume>('PersistentVolume')
    .map(({ object }) => object.spec?.nodeAffinity?.required?.nodeSelectorTerms?.[0]?.matchExpressions ?? [])

/** With one node in each zone, a zonal disk would behave like a local one. */
const withTwoNodesPerZone = (pool: InferredPool): InferredPool =>
  pool.names ? pool : { ...pool, count: Math.max(pool.count, 2 * pool.zones.length) }

/** The most that one Pod can request in an ordinary cluster, in millicores and bytes. */
const ORDINARY_NODE = { cpu: 16_000, memory: 64 * GIB }

/** Nodes with devices such as GPUs are this many times larger. */
const DEVICE_NODE_FACTOR = 16

function fitsOrdinaryNode({ requests }: Placement): boolean {
  const factor = Object.keys(requests).some((name) => name.includes('/')) ? DEVICE_NODE_FACTOR : 1
  return Object.entries(ORDINARY_NODE).every(([name, most]) => (getOwn(requests, name) ?? 0) <= most * factor)
}

export function inferNodePools(inventory: ManifestIndex, options: InferOptions = {}): readonly InferredPool[] {
  const { nodeLabels } = options
  const placements = inventory.workloads.map((workload) => placementOf(inventory, workload, nodeLabels))
  const daemons = placements.filter(({ isDaemon }) => isDaemon)
  const provided = placements.map((one) =>
    nodeLabels
      ? { ...one, requirements: one.requirements.flatMap((wanted) => limitedToLabels(nodeLabels, wanted)) }
      : one,
  )
  const groups = groupByPool(provided, volumeLocations(inventory))
  // Which volume a claim binds is not known yet, so any Pod with a claim may follow a local volume to its pool.
  const withClaims = placements.filter(({ workload }) => /volumeClaim/i.test(JSON.stringify(workload.object)))
  const volumeScopesOf = ({ workload }: Placement) =>
    claimsUsedBy(inventory, workload).map(({ className }) =>
      volumeScopeOf(findStorageClass(className, inventory, options.peers), inventory, options.peers),
    )
  return groups.map((group) => {
    const members = group.placements.length > 0 ? group : { ...group, placements: withClaims }
    const scopes = group.placements.flatMap(volumeScopesOf)
    const pool = poolOfGroup(members, { ...options, daemons, hasLocalVolumes: scopes.includes('node') })
    return scopes.includes('zone') ? withTwoNodesPerZone(pool) : pool
  })
}
