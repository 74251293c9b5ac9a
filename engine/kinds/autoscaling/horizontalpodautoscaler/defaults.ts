/**
 * Defaults for HorizontalPodAutoscalers: a target of 80% CPU utilization, and the scale-up and scale-down policies.
 *
 * Upstream: pkg/apis/autoscaling/v2/defaults.go
 */
import { defaulter } from '../../../api/defaulting.ts'
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerBehavior,
  HorizontalPodAutoscalerSpec,
  HPAScalingRules,
  MetricSpec,
} from '../../../api/types.generated.ts'

export const DEFAULT_CPU_UTILIZATION = 80

export const cpuUtilizationMetric = (averageUtilization: number): MetricSpec => ({
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } },
})

const hundredPercentPolicy = { type: 'Percent', value: 100, periodSeconds: 15 } as const

const scaleUpDefaults: HPAScalingRules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, hundredPercentPolicy],
}

const scaleDownDefaults: HPAScalingRules = { selectPolicy: 'Max', policies: [hundredPercentPolicy] }

const behavior = defaulter<HorizontalPodAutoscalerBehavior>(
  { scaleUp: scaleUpDefaults, scaleDown: scaleDownDefaults },
  { scaleUp: defaulter(scaleUpDefaults), scaleDown: defaulter(scaleDownDefaults) },
)

const spec = defaulter<HorizontalPodAutoscalerSpec>(
  {
    minReplicas: 1,
    metrics: ({ metrics }) => (metrics?.length ? metrics : [cpuUtilizationMetric(DEFAULT_CPU_UTILIZATION)]),
  },
  { behavior },
)

export const defaultAutoscaler = defaulter<HorizontalPodAutoscaler>({}, { spec })
