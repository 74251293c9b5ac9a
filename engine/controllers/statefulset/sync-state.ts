/**
 * The inputs of one StatefulSet sync, and its Pod readiness checks.
 *
 * Upstream: pkg/controller/statefulset/stateful_set_utils.go
 */
import type { Pod, StatefulSet } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { availableIn, isPodReady } from '../../kinds/core/pod/pod-state.ts'
import type { Millis } from '../../std/time.ts'
import type { Revisions } from './revisions.ts'

export const STATEFUL_SETS = 'statefulsets.apps'

export interface SyncState {
  readonly view: View
  readonly set: StatefulSet
  readonly revisions: Revisions
  readonly pods: readonly Pod[]
}

export const isRunningAndReady = (pod: Pod): boolean => pod.status?.phase === 'Running' && isPodReady(pod)

export const isAvailablePod = ({ spec }: StatefulSet, pod: Pod, now: Millis): boolean =>
  isRunningAndReady(pod) && availableIn(pod, spec.minReadySeconds ?? 0, now) === 0

export const isAvailable = ({ set, view }: SyncState, pod: Pod): boolean => isAvailablePod(set, pod, view.now)
