/**
 * Hooks through which a configured scheduler adds extenders and opportunistic batching to the scheduling cycle. An
 * extender is an HTTP webhook that a KubeSchedulerConfiguration names.
 */
import type { ClientContext } from '../client/component.ts'
import type { CycleState } from './cycle-state.ts'
import type { PodInfo } from './pod-info.ts'
import type { Candidate } from './preemption-candidate.ts'
import type { ScheduleOutcome } from './schedule-pod.ts'

export interface Failed {
  readonly error: string
}

export interface SchedulerHooks {
  /** Replaces the default `schedulePod`. */
  readonly schedulePod: (state: CycleState, podInfo: PodInfo) => ScheduleOutcome
  /** Lets extenders filter the preemption candidates. */
  readonly filterCandidates: (
    state: CycleState,
    podInfo: PodInfo,
    candidates: readonly Candidate[],
  ) => readonly Candidate[] | Failed
}

export interface SchedulerContext extends ClientContext {
  readonly hooks?: SchedulerHooks
}
