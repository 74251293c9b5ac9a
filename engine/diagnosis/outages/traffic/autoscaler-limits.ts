/** Finds why the HorizontalPodAutoscaler of an overloaded workload did not relieve it. */

import { keyOf } from '../../../api/object.ts'
import { scaleTargetTitle } from '../../../api/scale-target.ts'
import type { HorizontalPodAutoscaler } from '../../../api/types.generated.ts'
import { tolerancesOf } from '../../../controllers/podautoscaler/tolerances.ts'
import { conditionOf } from '../../../kinds/core/pod/pod-state.ts'
import { type Millis, minutes } from '../../../std/time.ts'
import type { ObservedUtilization } from '../../causes/outages/scaling.ts'
import type { RequestStage, WorkloadEvent } from './stages.ts'

export interface AutoscalerVersion {
  readonly at: Millis
  readonly autoscaler: HorizontalPodAutoscaler
}

/** A shorter overload can end before the metrics show it. */
const REACTION_TIME: Millis = minutes(1)

function observedUtilizations(versions: readonly AutoscalerVersion[]): readonly ObservedUtilization[] {
  const readings = versions.flatMap(({ autoscaler }) => autoscaler.status?.currentMetrics ?? [])
  const { spec } = versions.at(-1)!.autoscaler
  const { up } = tolerancesOf(spec)
  return (spec.metrics ?? []).flatMap(({ resource }) => {
    const target = resource?.target.averageUtilization
    if (!resource || target === undefined) return []
    const values = readings
      .filter((reading) => reading.resource?.name === resource.name)
      .flatMap((reading) => reading.resource?.current.averageUtilization ?? [])
    if (values.length === 0) return []
    const highest = Math.max(...values)
    const isTolerated = highest > target && highest / target <= 1 + up
    return { resource: resource.name, highest, target, ...(isTolerated && { tolerance: Math.round(up * 100) }) }
  })
}

export function autoscalerLimitDuring(
  { at, until, cause: { subject: workload }, load }: RequestStage,
  history: readonly AutoscalerVersion[],
  events: readonly WorkloadEvent[],
  readyCounts: readonly { readonly at: Millis; readonly ready: number }[],
): WorkloadEvent | undefined {
  const known = history.filter((version) => version.at <= until && scaleTargetTitle(version.autoscaler) === workload)
  // The versions that were current at some time during the overload.
  const versions = known.filter((_version, index) => (known[index + 1]?.at ?? Infinity) > at)
  const last = versions.at(-1)?.autoscaler
  const isLastingOverload = load !== undefined && load.rate > load.capacity && until - at >= REACTION_TIME
  if (!last || !isLastingOverload) return undefined
  const autoscaler = `HorizontalPodAutoscaler ${keyOf(last)}`
  const { maxReplicas } = last.spec
  const atMaximum = versions.find((version) => (version.autoscaler.status?.desiredReplicas ?? 0) >= maxReplicas)
  if (atMaximum) {
    // The maximum was no limit if the overload ended as soon as that many Pods were Ready.
    const nearEnd = readyCounts.findLast((point) => point.at <= until - REACTION_TIME)
    if (!nearEnd || nearEnd.ready < maxReplicas) return undefined
    return {
      at: Math.max(at, atMaximum.at),
      workload,
      change: { type: 'autoscaler-at-maximum', autoscaler, maxReplicas },
    }
  }
  const isRecentScaleUp = (event: WorkloadEvent): boolean =>
    event.workload === workload && event.change.type === 'scaled-up' && event.at >= at - REACTION_TIME
  if (events.some(isRecentScaleUp)) return undefined
  const active = conditionOf(last, 'ScalingActive')
  if (active?.status === 'False')
    return { at, workload, change: { type: 'autoscaler-inactive', autoscaler, reason: active.reason } }
  return { at, workload, change: { type: 'autoscaler-idle', autoscaler, utilizations: observedUtilizations(versions) } }
}
