/**
 * Chooses the nodes of a snapshot on which an application is simulated, and works out the room on each. The Pods of others are not
 * simulated: their requests are taken off what is allocatable.
 */

import type { Pod, PriorityClass } from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL, OS_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { podRequests } from '../../../scheduler/pod-requests.ts'
import { groupBy } from '../../../std/group-by.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { interleave, sum } from '../../../std/lists.ts'
import { getOwn } from '../../../std/own.ts'
import type {
  Amounts,
  ClusterSnapshot,
  HeldHostPort,
  RequestedAmounts,
  WorkloadUsage,
} from '../../model/applications/cluster-snapshot.ts'
import type { FreeNode } from '../../model/applications/live-cluster.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'

/** A cluster of this size is simulated whole. */
const SMALL_CLUSTER = 20

/** The most nodes that one application is simulated with. */
const MAX_SIMULATED_NODES = 200

export interface ChosenNodes {
  readonly nodes: readonly FreeNode[]
  /** How many nodes accept Pods. */
  readonly available: number
  /** The limit left out nodes that the application may need. */
  readonly isCutShort: boolean
  /** Pods of others were not counted, because those of the application can preempt them. */
  readonly mayPreempt: boolean
}

const SYSTEM_PRIORITY = 2_000_000_000

function priorityOf({ spec: { priorityClassName } }: Workload, known: ManifestIndex): number {
  if (priorityClassName?.startsWith('system-')) return SYSTEM_PRIORITY
  const found = known
    .all<PriorityClass>('PriorityClass')
    .find(({ name, object }) => (priorityClassName ? name === priorityClassName : object.globalDefault))?.object
  return found?.preemptionPolicy === 'Never' ? Number.NEGATIVE_INFINITY : (found?.value ?? 0)
}

const totalOf = (groups: readonly RequestedAmounts[], resource: string): number =>
  sum(groups.map(({ requests }) => getOwn(requests, resource) ?? 0))

/** A container without a request requests its limit. */
function requestsOf({ spec }: Workload): Amounts {
  const containers = (spec.containers ?? []).map((container) => {
    const { limits, requests } = container?.resources ?? {}
    return { name: '', resources: { requests: { ...limits, ...requests } } }
  })
  return { ...podRequests({ spec: { containers } } as unknown as Pod).requests, pods: 1 }
}

/** How many such Pods fit on the node. */
const roomFor = (requests: Amounts, { free }: FreeNode): number =>
  Math.min(
    ...Object.entries(requests).map(([resource, amount]) =>
      amount > 0 ? (getOwn(free, resource) ?? 0) / amount : Number.POSITIVE_INFINITY,
    ),
  )

/** For each workload, the nodes with the most room: one for each Pod during a rollout, and one to lose. */
function roomiest(nodes: readonly FreeNode[], workloads: readonly Workload[], pods: number): readonly FreeNode[] {
  const needed = 2 * pods + 1
  const rankings = workloads
    .map(requestsOf)
    .map((requests) =>
      nodes.toSorted((one, other) => roomFor(requests, other) - roomFor(requests, one)).slice(0, needed),
    )
  return [...new Set(interleave(rankings))].slice(0, needed)
}

/** Groups the nodes that the scheduler cannot tell apart, other than by their room: it sees only the labels that an object names. */
function interchangeable(nodes: readonly FreeNode[], known: ManifestIndex): readonly (readonly FreeNode[])[] {
  const selecting = [
    ...known.workloads.map(({ spec }) => spec),
    ...['RuntimeClass', 'StorageClass', 'PersistentVolume'].flatMap((kind) =>
      known.all(kind).map(({ object }) => object),
    ),
  ]
  const words = new Set(stringifyJson(selecting).split('"'))
  const isVisible = ([key, value]: readonly [string, string]): boolean =>
    key === HOSTNAME_LABEL ? words.has(value) : key === ZONE_LABEL || key === OS_LABEL || words.has(key)
  const keyOf = ({ name, labels, taints, heldPorts }: FreeNode): string =>
    JSON.stringify([words.has(name) && name, Object.entries(labels).filter(isVisible).sort(), taints, heldPorts])
  return [...groupBy(nodes, keyOf).values()]
}

/**
 * @param known The objects of the application, and those that it finds in the cluster.
 * @param replaced The live workloads that the application defines. The simulation runs their Pods itself.
 * @param isInTheWay Whether a host port of a live Pod matters to the application.
 */
export function chooseNodes(
  snapshot: ClusterSnapshot,
  known: ManifestIndex,
  replaced: readonly WorkloadUsage[],
  isInTheWay: (held: HeldHostPort) => boolean,
): ChosenNodes {
  const { workloads } = known
  const priority = Math.max(...workloads.map((workload) => priorityOf(workload, known)))
  const staysOnNode = (group: { readonly priority: number }): boolean => group.priority >= priority
  const ownByNode = groupBy(
    replaced.flatMap(({ onNodes }) => onNodes),
    ({ node }) => node,
  )
  const available = snapshot.nodes.filter(({ acceptsPods }) => acceptsPods)
  const all = available.map(({ name, labels, taints, allocatable, requested, hostPorts = [] }): FreeNode => {
    const own = (ownByNode.get(name) ?? []).filter(staysOnNode)
    const free = Object.entries(allocatable).map(([resource, amount]) => {
      const byOthers = totalOf(requested.filter(staysOnNode), resource) - totalOf(own, resource)
      return [resource, Math.max(0, amount - Math.max(0, byOthers))]
    })
    const held = hostPorts.filter((one) => staysOnNode(one) && isInTheWay(one))
    const heldPorts = held.map(({ ip, protocol, port }) => ({ ip, protocol, port }))
    return { name, labels, taints, free: Object.fromEntries(free), heldPorts }
  })
  const running = replaced.filter(({ kind }) => kind !== 'DaemonSet').flatMap(({ onNodes }) => onNodes)
  const pods = Math.max(sum(workloads.map(({ maxReplicas }) => maxReplicas)), totalOf(running, 'pods'))
  const isWhole = all.length <= SMALL_CLUSTER
  const wanted = isWhole
    ? all
    : interleave(interchangeable(all, known).map((group) => roomiest(group, workloads, pods)))
  return {
    nodes: wanted.slice(0, MAX_SIMULATED_NODES),
    available: all.length,
    isCutShort: wanted.length > MAX_SIMULATED_NODES,
    mayPreempt: available.some(({ requested }) => !requested.every(staysOnNode)),
  }
}
