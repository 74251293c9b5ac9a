/**
 * The PostFilter entry point of DefaultPreemption. It returns early if every node's status is unresolvable, and
 * otherwise runs preemption.ts.
 *
 * Upstream: pkg/scheduler/framework/preemption/preemption.go
 */

import { defaultAlgorithm } from './algorithm.ts'
import type { CycleState } from './cycle-state.ts'
import type { SchedulerContext } from './hooks.ts'
import type { PodInfo } from './pod-info.ts'
import type { PodDisruptionBudget, PreemptionResult } from './preemption.ts'
import { formatPreemptionFailure, preempt } from './preemption.ts'
import type { FitError } from './schedule-pod.ts'

const cannotHelp = ({ spec, status }: PodInfo['pod'], { nodeToStatus }: FitError): boolean =>
  spec.preemptionPolicy !== 'Never' &&
  !status?.nominatedNodeName &&
  [...nodeToStatus.values()].every(({ failure }) => failure.unresolvable)

export function tryPreemption(
  state: CycleState,
  podInfo: PodInfo,
  fitError: FitError,
  at: SchedulerContext,
): PreemptionResult {
  if (cannotHelp(podInfo.pod, fitError))
    return { message: formatPreemptionFailure(state.snapshot.nodeInfos.size), eligible: true }
  const budgets = state.view.list<PodDisruptionBudget>('poddisruptionbudgets.policy')
  return preempt(state, podInfo, fitError, defaultAlgorithm(), budgets, at)
}
