/** The room in zone b, where another team requests most of the only node. */

import { ZONE_LABEL } from '../../../engine/api/well-known-names.ts'
import { nodeOf } from '../../../engine/check/deploy/monitor/workload.ts'
import { allPods, type World } from '../../../engine/cluster/world.ts'
import { sum } from '../../../engine/std/lists.ts'
import { MACHINES } from '../cluster.ts'
import type { TrialCause } from '../result.ts'
import { BUDGET } from '../sale-settings.ts'
import { requestedCpu } from '../trials/sale-usage.ts'
import { podsBehind } from '../trials/shop.ts'

const NODE_OF_ZONE_B = MACHINES.find(({ labels }) => labels[ZONE_LABEL] === 'b')!

/** A CPU request for `web` that fits into zone b, and into the budget after the sale. */
export const SUGGESTED_REQUEST = BUDGET.milliCpu / BUDGET.pods

export function freeCpuInZoneB(world: World): number {
  const pods = allPods(world).filter((pod) => nodeOf(pod) === NODE_OF_ZONE_B.name)
  return NODE_OF_ZONE_B.milliCpu! - sum(pods.map(requestedCpu))
}

/** A rule that only prefers to spread the Pods gives way where they do not fit. */
export function noRoomInZone(world: World): TrialCause | undefined {
  const pods = podsBehind(world, 'web')
  const prefersSpread = pods[0]?.spec.topologySpreadConstraints?.some(
    ({ topologyKey, whenUnsatisfiable }) => topologyKey === ZONE_LABEL && whenUnsatisfiable === 'ScheduleAnyway',
  )
  if (!prefersSpread || pods.some((pod) => nodeOf(pod) === NODE_OF_ZONE_B.name)) return undefined
  const values = { request: requestedCpu(pods[0]!), free: freeCpuInZoneB(world), suggested: SUGGESTED_REQUEST }
  return values.request > values.free ? { says: 'no-room-in-zone', values } : undefined
}
