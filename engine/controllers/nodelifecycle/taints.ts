/**
 * Translates node conditions to NoSchedule and NoExecute taints, which the scheduler and the taint eviction controller
 * act on.
 *
 * Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go (doNoScheduleTaintingPass,
 * doNoExecuteTaintingPass)
 */
import type { Command } from '../../client/controller.ts'
import {
  NOT_READY,
  type Node,
  readyConditionOf,
  type Taint,
  taintsOf,
  UNREACHABLE,
} from '../../kinds/core/node/node.ts'
import { memoize } from '../../std/cache.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import { patch } from '../requests.ts'

/** The NoSchedule taint for each condition and status. */
const CONDITION_TAINTS: readonly (readonly [type: string, status: string, key: string])[] = [
  ['Ready', 'False', NOT_READY],
  ['Ready', 'Unknown', UNREACHABLE],
  ['MemoryPressure', 'True', 'node.kubernetes.io/memory-pressure'],
  ['DiskPressure', 'True', 'node.kubernetes.io/disk-pressure'],
  ['NetworkUnavailable', 'True', 'node.kubernetes.io/network-unavailable'],
  ['PIDPressure', 'True', 'node.kubernetes.io/pid-pressure'],
]

const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable'

const MANAGED_KEYS: ReadonlySet<string> = new Set([...CONDITION_TAINTS.map(([, , key]) => key), UNSCHEDULABLE])

function desiredKeys({ spec, status }: Node): ReadonlySet<string> {
  const desired = new Set<string>()
  for (const { type, status: conditionStatus } of status?.conditions ?? [])
    for (const [condition, value, key] of CONDITION_TAINTS)
      if (type === condition && conditionStatus === value) desired.add(key)
  if (spec?.unschedulable) desired.add(UNSCHEDULABLE)
  return desired
}

/** The resourceVersion guards against concurrent taint changes. */
function patchTaints(node: Node, taints: readonly Taint[]): Command {
  const { resourceVersion } = node.metadata
  return patch('nodes', node, 'strategic', {
    metadata: { resourceVersion },
    spec: { taints: taints.length > 0 ? taints : null },
  })
}

const sameKeys = (taints: readonly Taint[], keys: ReadonlySet<string>): boolean =>
  taints.length === keys.size && taints.every(({ key }) => keys.has(key))

/** Reconciles the NoSchedule taints. Returns undefined if they are up to date. */
export function syncNoScheduleTaints(node: Node, now: Millis): Command | undefined {
  const desired = desiredKeys(node)
  const isManaged = ({ key, effect }: Taint) => effect === 'NoSchedule' && MANAGED_KEYS.has(key)
  const present = taintsOf(node).filter(isManaged)
  if (sameKeys(present, desired)) return undefined
  const retained = taintsOf(node).filter((taint) => !isManaged(taint) || desired.has(taint.key))
  const missing = [...desired].filter((key) => !present.some((taint) => taint.key === key))
  const timeAdded = timestamp(now)
  return patchTaints(node, [...retained, ...missing.map((key) => ({ key, effect: 'NoSchedule', timeAdded }))])
}

/** The NoExecute taint key for the node's Ready status. Undefined if it is Ready. */
export function noExecuteTaintKey(node: Node): string | undefined {
  const status = readyConditionOf(node)?.status
  if (status === 'Unknown') return UNREACHABLE
  return status === 'False' ? NOT_READY : undefined
}

const NO_EXECUTE_KEYS: ReadonlySet<string> = new Set([UNREACHABLE, NOT_READY])

const isNoExecuteTaint = ({ key, effect }: Taint): boolean => effect === 'NoExecute' && NO_EXECUTE_KEYS.has(key)

export const needsNoExecuteTaint = memoize((node: Node): boolean => {
  const key = noExecuteTaintKey(node)
  return key !== undefined && !taintsOf(node).some((taint) => isNoExecuteTaint(taint) && taint.key === key)
})

/** Adds the NoExecute taint, replacing the other one if present. */
export function addNoExecuteTaint(node: Node, now: Millis): Command {
  const others = taintsOf(node).filter((taint) => !isNoExecuteTaint(taint))
  return patchTaints(node, [
    ...others,
    { key: noExecuteTaintKey(node)!, effect: 'NoExecute', timeAdded: timestamp(now) },
  ])
}

/** Removes the NoExecute taint from a Ready node. Returns undefined if there is none. */
export function removeNoExecuteTaint(node: Node): Command | undefined {
  if (readyConditionOf(node)?.status !== 'True' || !taintsOf(node).some(isNoExecuteTaint)) return undefined
  return patchTaints(
    node,
    taintsOf(node).filter((taint) => !isNoExecuteTaint(taint)),
  )
}
