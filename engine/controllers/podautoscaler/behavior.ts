/**
 * HorizontalPodAutoscaler scaling behavior: stabilization windows, and the policies that limit the rate of scaling.
 *
 * Upstream: pkg/controller/podautoscaler/horizontal.go (normalizeDesiredReplicas…)
 */
import type { HorizontalPodAutoscalerSpec, HPAScalingPolicy, HPAScalingRules } from '../../api/types.generated.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { scaleDownWindowOf, scaleUpWindowOf } from './stabilization-window.ts'

/** A replica count that the metrics recommended. */
export interface Recommendation {
  readonly replicas: number
  readonly at: Millis
}

/** A past change in replicas. Negative for a scale-down. */
export interface ScaleEvent {
  readonly change: number
  readonly at: Millis
}

/** The recent past, on which stabilization windows and scaling policies depend. */
export interface ScalingHistory {
  readonly recommendations: readonly Recommendation[]
  readonly scaleEvents: readonly ScaleEvent[]
}

export interface ScaleRequest {
  readonly now: Millis
  readonly current: number
  readonly replicas: number
}

/** A replica count, with the reason and message for its condition. */
export interface NormalizedReplicas {
  readonly replicas: number
  readonly reason: string
  readonly message: string
}

const UP = {
  reason: 'ScaleUpStabilized',
  message: 'recent recommendations were lower than current one, applying the lowest recent recommendation',
}
const DOWN = {
  reason: 'ScaleDownStabilized',
  message: 'recent recommendations were higher than current one, applying the highest recent recommendation',
}
const READY = { reason: 'ReadyForNewScale', message: 'recommended size matches current size' }

const recommendationsWithin = (
  recommendations: readonly Recommendation[],
  { now, replicas }: ScaleRequest,
  window: Millis,
): readonly number[] => [replicas, ...recommendations.filter(({ at }) => at > now - window).map((one) => one.replicas)]

/** Applies the stabilization windows to the recommendation. */
export function stabilizeRecommendation(
  { behavior }: HorizontalPodAutoscalerSpec,
  { recommendations }: ScalingHistory,
  request: ScaleRequest,
): NormalizedReplicas {
  const { current, replicas } = request
  const highest = Math.max(...recommendationsWithin(recommendations, request, scaleDownWindowOf(behavior)))
  const lowest = Math.min(...recommendationsWithin(recommendations, request, scaleUpWindowOf(behavior)))
  const stable = behavior ? Math.min(Math.max(current, lowest), highest) : highest
  if (stable === replicas) return { ...READY, replicas }
  return { ...(behavior && replicas >= current ? UP : DOWN), replicas: stable }
}

const TOO_FEW = {
  reason: 'TooFewReplicas',
  message: 'the desired replica count is less than the minimum replica count',
}
const TOO_MANY = {
  reason: 'TooManyReplicas',
  message: 'the desired replica count is more than the maximum replica count',
}
const TOO_FAST_UP = {
  reason: 'ScaleUpLimit',
  message: 'the desired replica count is increasing faster than the maximum scale rate',
}
const TOO_FAST_DOWN = {
  reason: 'ScaleDownLimit',
  message: 'the desired replica count is decreasing faster than the maximum scale rate',
}
const WITHIN = { reason: 'DesiredWithinRange', message: 'the desired count is within the acceptable range' }

const replicaChangeSince = (scaleEvents: readonly ScaleEvent[], from: Millis): number =>
  scaleEvents.reduce((sum, { at, change }) => (at > from ? sum + change : sum), 0)

/** The limit of one policy, relative to the replicas at the start of its period. */
function policyLimit(
  { type, value, periodSeconds }: HPAScalingPolicy,
  { scaleEvents }: ScalingHistory,
  request: ScaleRequest,
  direction: 1 | -1,
) {
  const start = request.current - replicaChangeSince(scaleEvents, request.now - seconds(periodSeconds))
  if (type === 'Pods') return start + direction * value
  const share = start * (1 + (direction * value) / 100)
  return direction > 0 ? Math.ceil(share) : Math.trunc(share)
}

/** Combines the policies according to `selectPolicy`. */
function limitOf(rules: HPAScalingRules, history: ScalingHistory, request: ScaleRequest, direction: 1 | -1): number {
  const { selectPolicy, policies = [] } = rules
  if (selectPolicy === 'Disabled') return request.current
  const limits = policies.map((policy) => policyLimit(policy, history, request, direction))
  const selectsMax = selectPolicy !== 'Min'
  const selected = selectsMax === direction > 0 ? Math.max(...limits) : Math.min(...limits)
  return direction > 0 ? Math.max(selected, request.current) : Math.min(selected, request.current)
}

/** Without `behavior`, the replicas may double, or grow to four. */
const defaultScaleUpLimit = (current: number): number => Math.max(2 * current, 4)

function limitScaleUp(
  { behavior, maxReplicas }: HorizontalPodAutoscalerSpec,
  history: ScalingHistory,
  request: ScaleRequest,
): NormalizedReplicas {
  const limit = behavior ? limitOf(behavior.scaleUp ?? {}, history, request, 1) : defaultScaleUpLimit(request.current)
  const max = Math.min(maxReplicas, limit)
  if (request.replicas <= max) return { ...WITHIN, replicas: request.replicas }
  return { ...(maxReplicas > limit ? TOO_FAST_UP : TOO_MANY), replicas: max }
}

function limitScaleDown(
  { behavior, minReplicas = 1 }: HorizontalPodAutoscalerSpec,
  history: ScalingHistory,
  request: ScaleRequest,
): NormalizedReplicas {
  const limit = behavior ? limitOf(behavior.scaleDown ?? {}, history, request, -1) : minReplicas
  const min = Math.max(minReplicas, limit)
  if (request.replicas >= min) return { ...WITHIN, replicas: request.replicas }
  return { ...(minReplicas < limit ? TOO_FAST_DOWN : TOO_FEW), replicas: min }
}

/** Applies the rate limits, `minReplicas` and `maxReplicas`. */
export function applyScalingLimits(
  spec: HorizontalPodAutoscalerSpec,
  history: ScalingHistory,
  request: ScaleRequest,
): NormalizedReplicas {
  if (request.replicas > request.current) return limitScaleUp(spec, history, request)
  if (request.replicas < request.current) return limitScaleDown(spec, history, request)
  return { ...WITHIN, replicas: request.replicas }
}

/** The maximum `periodSeconds` of a policy. */
const MAX_POLICY_PERIOD = minutes(30)

/** Drops expired history and appends the new entries. */
export function updateHistory(
  { behavior }: HorizontalPodAutoscalerSpec,
  { recommendations, scaleEvents }: ScalingHistory,
  now: Millis,
  added: Partial<ScalingHistory>,
): ScalingHistory {
  const window = Math.max(scaleDownWindowOf(behavior), scaleUpWindowOf(behavior))
  return {
    recommendations: [...recommendations.filter(({ at }) => at > now - window), ...(added.recommendations ?? [])],
    scaleEvents: [...scaleEvents.filter(({ at }) => at > now - MAX_POLICY_PERIOD), ...(added.scaleEvents ?? [])],
  }
}
