/**
 * The node IPAM controller assigns each node the next free /24 as its Pod CIDR. Allocation is round-robin, so a
 * released CIDR is not reused immediately.
 *
 * Upstream: pkg/controller/nodeipam/ipam/range_allocator.go, pkg/controller/nodeipam/ipam/cidrset
 * Left out: IPv6, mask sizes other than /24, and exhausting 10.244.0.0/16. After 256 nodes, allocation continues at
 * 10.245.0.0, and then at 10.112.0.0, above the Service CIDR.
 */
import { isDeleting, type Key } from '../../api/object.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { resourceAggregate } from '../../client/incremental-aggregate.ts'
import type { Node } from '../../kinds/core/node/node.ts'
import { patch } from '../requests.ts'

const [FIRST, LAST, BEHIND_SERVICES] = [244, 255, 112]

/** 10.244.0.0 to 10.255.255.0, and 10.112.0.0 to 10.243.255.0. */
const MAX_CIDRS = (LAST + 1 - BEHIND_SERVICES) * 256

function cidrAt(number: number): string {
  const second = FIRST + (number >> 8)
  return `10.${second <= LAST ? second : second - LAST - 1 + BEHIND_SERVICES}.${number & 255}.0/24`
}

/** All nodes share one queue key, because they share the allocation cursor. */
const ALL: Key = 'nodes'

/** The first free CIDR from `start`. Undefined if all are in use. */
function nextFree(taken: readonly Pick<ReadonlySet<string>, 'has'>[], start: number): number | undefined {
  for (let i = 0; i < MAX_CIDRS; i++) {
    const number = (start + i) % MAX_CIDRS
    if (!taken.some((ranges) => ranges.has(cidrAt(number)))) return number
  }
  return undefined
}

function assign(node: Node, podCIDR: string): Command {
  const command = patch('nodes', node, 'strategic', { spec: { podCIDR, podCIDRs: [podCIDR] } })
  return { ...command, tolerate: ['NotFound'] }
}

interface CidrUsage {
  /** The number of nodes that use each CIDR. It exceeds one only after manual assignment. */
  readonly taken: Map<string, number>
  /** Nodes without a CIDR, by name. */
  readonly waiting: Map<Key, Node>
}

const cidrUsageOf = resourceAggregate<Node, CidrUsage>(
  'nodes',
  () => ({ taken: new Map(), waiting: new Map() }),
  ({ taken, waiting }, before, after) => {
    const [old, now] = [before?.spec?.podCIDR, after?.spec?.podCIDR]
    if (now) taken.set(now, (taken.get(now) ?? 0) + 1)
    if (old && taken.get(old) === 1) taken.delete(old)
    else if (old) taken.set(old, taken.get(old)! - 1)
    const { name } = (after ?? before)!.metadata
    if (after && !now && !isDeleting(after)) waiting.set(name, after)
    else waiting.delete(name)
  },
)

function reconcile(view: View, _key: Key, memory: unknown): readonly Command[] {
  const { taken, waiting } = cidrUsageOf(view)
  if (waiting.size === 0) return []
  const assigned = new Set<string>()
  let next = (memory as number | undefined) ?? 0
  const commands: Command[] = []
  for (const name of [...waiting.keys()].sort()) {
    const number = nextFree([taken, assigned], next)
    if (number === undefined) break
    assigned.add(cidrAt(number))
    next = number + 1
    commands.push(assign(waiting.get(name)!, cidrAt(number)))
  }
  return [{ do: 'remember', value: next }, ...commands]
}

export const nodeIpamController: Controller = {
  name: 'node-ipam-controller',
  identity: 'node-controller',
  eventSource: 'cidrAllocator',
  workers: 1,
  watches: { nodes: ({ after }) => (after && !(after as Node).spec?.podCIDR ? [ALL] : []) },
  reconcile,
}
