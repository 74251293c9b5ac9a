/** If no new Pod of a workload can start, a spare replica keeps it up only until that one is replaced too. */

import { isDeleting } from '../../../api/object.ts'
import { podsByWorkload } from '../../../cluster/pod-workloads.ts'
import type { World } from '../../../cluster/world.ts'
import { isNodeUp } from '../../../diagnosis/lookup/cluster-state.ts'
import { isReadyReplica } from '../../deploy/monitor/workload.ts'
import type { RunCause } from '../../model/runs/run-cause.ts'
import { diagnosedCause } from '../causes/words/diagnosed.ts'
import { runCauseOf } from '../causes/words/run-cause.ts'

/** @param world The cluster after the time for a recovery. A Pod that lacks a working node does not count, as replicas do help with that. */
export function lastingFaultOf(world: World, workload: string): RunCause | undefined {
  const pods = podsByWorkload(world).get(workload) ?? []
  const placed = pods.filter((pod) => !isDeleting(pod) && pod.spec.nodeName && isNodeUp(world, pod.spec.nodeName))
  const cause = pods.some(isReadyReplica) ? undefined : diagnosedCause(world, placed)
  return cause && runCauseOf(cause)
}
