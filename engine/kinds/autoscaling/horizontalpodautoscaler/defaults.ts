/**
 * Defaults for HorizontalPodAutoscalers: a target of 80% CPU utilization, and the scale-up and scale-down policies.
 *
 * Upstream: pkg/apis/autoscaling/v2/defaults.go
 */
import { filling } from '../../../api/filling.ts'
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerBehavior,
  HorizontalPodAutoscalerSpec,
  HPAScalingRules,
  MetricSpec,
} from '../../../api/types.generated.ts'

export const USUAL_UTILIZATION = 80

export const processorMetric = (averageUtilization: number): MetricSpec => ({
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } },
})

const doubling = { type: 'Percent', value: 100, periodSeconds: 15 } as const

const up: HPAScalingRules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, doubling],
}

const down: HPAScalingRules = { selectPolicy: 'Max', policies: [doubling] }

const behavior = filling<HorizontalPodAutoscalerBehavior>(
  { scaleUp: up, scaleDown: down },
  { scaleUp: filling(up), scaleDown: filling(down) },
)

const spec = filling<HorizontalPodAutoscalerSpec>(
  { minReplicas: 1, metrics: ({ metrics }) => (metrics?.length ? metrics : [processorMetric(USUAL_UTILIZATION)]) },
  { behavior },
)

export const defaultAutoscaler = filling<HorizontalPodAutoscaler>({}, { spec })
