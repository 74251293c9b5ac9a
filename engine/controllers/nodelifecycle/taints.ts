/**
 * Translates node conditions to NoSchedule and NoExecute taints, which the scheduler and the taint eviction controller
 * act on.
 *
 * Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go (doNoScheduleTaintingPass,
 * doNoExecuteTaintingPass)
 */
import {
  DISK_PRESSURE_TAINT,
  MEMORY_PRESSURE_TAINT,
  NETWORK_UNAVAILABLE_TAINT,
  NOT_READY_TAINT,
  PID_PRESSURE_TAINT,
  UNREACHABLE_TAINT,
  UNSCHEDULABLE_TAINT,
} from '../../api/well-known-names.ts'
import type { Command } from '../../client/controller.ts'
import { type Node, readyConditionOf, type Taint, taintsOf } from '../../kinds/core/node/node.ts'
import { memoize } from '../../std/cache.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import { patch } from '../requests.ts'

/** The NoSchedule taint for each condition and status. */
const CONDITION_TAINTS: readonly (readonly [type: string, status: string, key: string])[] = [
  ['Ready', 'False', NOT_READY_TAINT],
  ['Ready', 'Unknown', UNREACHABLE_TAINT],
  ['MemoryPressure', 'True', MEMORY_PRESSURE_TAINT],
  ['DiskPressure', 'True', DISK_PRESSURE_TAINT],
  ['NetworkUnavailable', 'True', NETWORK_UNAVAILABLE_TAINT],
  ['PIDPressure', 'True', PID_PRESSURE_TAINT],
]

const MANAGED_KEYS: ReadonlySet<string> = new Set([...CONDITION_TAINTS.map(([, , key]) => key), UNSCHEDULABLE_TAINT])

function desiredKeys({ spec, status }: Node): ReadonlySet<string> {
  const desired = new Set<string>()
  for (const { type, status: conditionStatus } of status?.conditions ?? [])
    for (const [condition, value, key] of CONDITION_TAINTS)
      if (type === condition && conditionStatus === value) desired.add(key)
  if (spec?.unschedulable) desired.add(UNSCHEDULABLE_TAINT)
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
  if (status === 'Unknown') return UNREACHABLE_TAINT
  return status === 'False' ? NOT_READY_TAINT : undefined
}

const NO_EXECUTE_KEYS: ReadonlySet<string> = new Set([UNREACHABLE_TAINT, NOT_READY_TAINT])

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
