/**
 * Each node gets a range of addresses for its Pods: the next free /24 of the cluster's range, going round, so that a range is not used
 * again at once after its node has gone.
 *
 * Upstream: pkg/controller/nodeipam/ipam/range_allocator.go, pkg/controller/nodeipam/ipam/cidrset
 * Left out: IPv6, other sizes than /24; ranges beyond 10.244.0.0/16 (256 nodes) go on in 10.245.0.0 and upwards, and then from 10.112.0.0,
 * behind the addresses of Services.
 */
import { isDeleting, type Key } from '../../api/object.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { tallying } from '../../client/following.ts'
import type { Node } from '../../kinds/core/node/node.ts'
import { patch } from '../ask.ts'

const [FIRST, LAST, BEHIND_SERVICES] = [244, 255, 112]

/** 10.244.0.0 to 10.255.255.0, and 10.112.0.0 to 10.243.255.0. */
const RANGES = (LAST + 1 - BEHIND_SERVICES) * 256

function rangeOf(number: number): string {
  const second = FIRST + (number >> 8)
  return `10.${second <= LAST ? second : second - LAST - 1 + BEHIND_SERVICES}.${number & 255}.0/24`
}

/** All nodes are one piece of work, because what is kept is where to go on. */
const ALL: Key = 'nodes'

/** Going on from `start`, the first that no node has; undefined when all are taken. */
function nextFree(taken: readonly Pick<ReadonlySet<string>, 'has'>[], start: number): number | undefined {
  for (let i = 0; i < RANGES; i++) {
    const number = (start + i) % RANGES
    if (!taken.some((ranges) => ranges.has(rangeOf(number)))) return number
  }
  return undefined
}

function assign(node: Node, podCIDR: string): Command {
  const command = patch('nodes', node, 'strategic', { spec: { podCIDR, podCIDRs: [podCIDR] } })
  return { ...command, tolerate: ['NotFound'] }
}

interface Ranges {
  /** How many nodes have a range: one, unless somebody gave it to another by hand. */
  readonly taken: Map<string, number>
  /** Nodes without one, by name. */
  readonly waiting: Map<Key, Node>
}

const rangesOfNodes = tallying<Node, Ranges>(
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
  const { taken, waiting } = rangesOfNodes(view)
  if (waiting.size === 0) return []
  const given = new Set<string>()
  let next = (memory as number | undefined) ?? 0
  const commands: Command[] = []
  for (const name of [...waiting.keys()].sort()) {
    const number = nextFree([taken, given], next)
    if (number === undefined) break
    given.add(rangeOf(number))
    next = number + 1
    commands.push(assign(waiting.get(name)!, rangeOf(number)))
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
