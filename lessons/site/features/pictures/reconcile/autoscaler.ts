/** Collects the numbers behind the latest decision of a HorizontalPodAutoscaler, for a chart. */
import { keyOf } from '#engine/api/object.ts'
import type { HorizontalPodAutoscaler, MetricSpec, MetricStatus } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import type { ScalingHistory } from '#engine/controllers/podautoscaler/behavior.ts'
import { tolerancesOf } from '#engine/controllers/podautoscaler/tolerances.ts'
import { milliValueOfQuantity, quantityOf } from '#engine/std/quantity.ts'
import { getSorted } from '#engine/std/sorted.ts'

export interface MetricReading {
  readonly name: string
  /** Absent while the metric is unknown. */
  readonly current?: string
  readonly target: string
  /** The current value divided by the target. */
  readonly ratio?: number
}

export interface Decision {
  /** Of several metrics, the one that asks for the most replicas. */
  readonly metric: MetricReading
  /** The replica count that the controller found at its last sync. */
  readonly currentReplicas: number
  /** What the controller computed from the metrics, before stabilization and limits. */
  readonly recommended: number | undefined
  readonly desiredReplicas: number
  /** How far the ratio may differ from 1 without a change. */
  readonly tolerance: number
  /** The reasons of the HPA's conditions, such as `ScaleDownStabilized`. */
  readonly reasons: readonly string[]
  /** Why the controller cannot scale. */
  readonly problem: string | undefined
}

const sourceOf = <Metric extends MetricSpec | MetricStatus>(metric: Metric) =>
  (metric.resource ?? metric.containerResource ?? metric.pods ?? metric.object ?? metric.external) as
    | NonNullable<Metric['resource' | 'containerResource' | 'pods' | 'object' | 'external']>
    | undefined

const milliOf = (amount: string): number => milliValueOfQuantity(quantityOf(amount))

function readingOf(spec: MetricSpec, status: MetricStatus | undefined): MetricReading {
  const source = sourceOf(spec)!
  const name = 'name' in source ? source.name : source.metric.name
  const measured = status && sourceOf(status)?.current
  const { averageUtilization, averageValue, value } = source.target
  if (averageUtilization !== undefined) {
    const percent = measured?.averageUtilization
    const utilization = percent !== undefined && { current: `${percent}%`, ratio: percent / averageUtilization }
    return { name, target: `${averageUtilization}%`, ...utilization }
  }
  const target = averageValue ?? value ?? '0'
  const current = averageValue === undefined ? measured?.value : measured?.averageValue
  return { name, target, ...(current !== undefined && { current, ratio: milliOf(current) / milliOf(target) }) }
}

function recommendationOf(world: World, hpa: HorizontalPodAutoscaler): number | undefined {
  const controller = getSorted(world.controllers, 'horizontal-pod-autoscaler')
  const memory =
    controller && (getSorted(controller.savedStates, keyOf(hpa)) as { history?: ScalingHistory } | undefined)
  return memory?.history?.recommendations.at(-1)?.replicas
}

export function decisionOf(world: World, hpa: HorizontalPodAutoscaler): Decision {
  const { spec, status } = hpa
  const readings = (spec.metrics ?? []).map((metric, index) => readingOf(metric, status?.currentMetrics?.[index]))
  const metric = readings.toSorted((one, other) => (other.ratio ?? -1) - (one.ratio ?? -1))[0]!
  const { up, down } = tolerancesOf(spec)
  const conditions = status?.conditions ?? []
  return {
    metric,
    currentReplicas: status?.currentReplicas ?? 0,
    recommended: metric.ratio === undefined ? undefined : recommendationOf(world, hpa),
    desiredReplicas: status?.desiredReplicas ?? 0,
    tolerance: (metric.ratio ?? 1) > 1 ? up : down,
    reasons: conditions.map(({ reason = '' }) => reason),
    problem: conditions.find(({ type, status }) => /^(AbleToScale|ScalingActive)$/.test(type) && status === 'False')
      ?.message,
  }
}
