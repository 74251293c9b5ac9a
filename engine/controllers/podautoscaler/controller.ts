/**
 * The HorizontalPodAutoscaler controller. Every 15 seconds it reads the metrics, computes the desired replicas, and
 * updates the target's scale subresource.
 *
 * Upstream: pkg/controller/podautoscaler/horizontal.go
 */

import type { Key } from '../../api/object.ts'
import { AUTOSCALERS } from '../../api/scale-target.ts'
import type { HorizontalPodAutoscaler } from '../../api/types.generated.ts'
import type { Change, Command, Controller } from '../../client/controller.ts'
import { lazyPart } from '../../std/part.ts'
import { type Millis, seconds } from '../../std/time.ts'
import type { ScalingHistory } from './behavior.ts'

const reconciler = lazyPart<typeof import('./reconcile.ts')>('programs')

/** Per-autoscaler state kept between syncs. */
interface SavedState {
  /** The time of the next sync. An earlier wake-up is a leftover timer of a deleted autoscaler. */
  readonly nextSyncAt: Millis
  readonly history?: ScalingHistory
}

const saveState = (value: SavedState | undefined): Command => ({ kind: 'saveState', value })

/** Only creation and deletion enqueue an autoscaler. Its first sync follows one period later. */
const createdOrDeletedKeys = ({ key, before, after }: Change): readonly Key[] => (before && after ? [] : [key])

export const autoscalerWithSyncPeriod = (period: Millis): Controller => ({
  name: 'horizontal-pod-autoscaler',
  workers: 5,
  readsAggregatedApis: true,
  watches: { [AUTOSCALERS]: createdOrDeletedKeys },
  reconcile: (view, key, savedState) => {
    const hpa = view.get<HorizontalPodAutoscaler>(AUTOSCALERS, key)
    if (!hpa) return [saveState(undefined)]
    const { nextSyncAt, history } = (savedState as SavedState | undefined) ?? { nextSyncAt: undefined }
    if (nextSyncAt !== undefined && view.now < nextSyncAt) return []
    const requeue: Command = { kind: 'requeueAfter', after: period }
    const next = view.now + period
    if (nextSyncAt === undefined) return [saveState({ nextSyncAt: next }), requeue]
    const sync = reconciler().reconcileAutoscaler(view, hpa, history)
    return [saveState({ nextSyncAt: next, ...(sync.history && { history: sync.history }) }), requeue, ...sync.commands]
  },
})

export const horizontalPodAutoscalerController = autoscalerWithSyncPeriod(seconds(15))
