/**
 * HorizontalPodAutoscaler scaling behavior: stabilization windows, and the policies that limit the rate of scaling.
 *
 * Upstream: pkg/controller/podautoscaler/horizontal.go (normalizeDesiredReplicas…)
 */
import type { HorizontalPodAutoscalerSpec, HPAScalingPolicy, HPAScalingRules } from '../../api/types.generated.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'

/** A replica count that the metrics recommended. */
export interface Advice {
  readonly replicas: number
  readonly at: Millis
}

/** A past change in replicas. Negative for a scale-down. */
export interface Step {
  readonly change: number
  readonly at: Millis
}

/** Recent recommendations (`advice`) and scale events (`steps`). */
export interface Past {
  readonly advice: readonly Advice[]
  readonly steps: readonly Step[]
}

export interface Wish {
  readonly now: Millis
  readonly current: number
  readonly replicas: number
}

/** A replica count, with the reason and message for its condition. */
export interface Verdict {
  readonly replicas: number
  readonly reason: string
  readonly message: string
}

/** The default scale-down stabilization window. */
const USUAL_CALM = minutes(5)

const UP = {
  reason: 'ScaleUpStabilized',
  message: 'recent recommendations were lower than current one, applying the lowest recent recommendation',
}
const DOWN = {
  reason: 'ScaleDownStabilized',
  message: 'recent recommendations were higher than current one, applying the highest recent recommendation',
}
const READY = { reason: 'ReadyForNewScale', message: 'recommended size matches current size' }

const calmOf = (rules: HPAScalingRules | undefined, otherwise: Millis): Millis =>
  rules?.stabilizationWindowSeconds === undefined ? otherwise : seconds(rules.stabilizationWindowSeconds)

const since = (advice: readonly Advice[], { now, replicas }: Wish, calm: Millis): readonly number[] => [
  replicas,
  ...advice.filter(({ at }) => at > now - calm).map((one) => one.replicas),
]

/** Applies the stabilization windows to the recommendation. */
export function calmed({ behavior }: HorizontalPodAutoscalerSpec, { advice }: Past, wish: Wish): Verdict {
  const { current, replicas } = wish
  const highest = Math.max(...since(advice, wish, calmOf(behavior?.scaleDown, USUAL_CALM)))
  const lowest = Math.min(...since(advice, wish, calmOf(behavior?.scaleUp, 0)))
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

const changed = (steps: readonly Step[], from: Millis): number =>
  steps.reduce((sum, { at, change }) => (at > from ? sum + change : sum), 0)

/** The limit of one policy, relative to the replicas at the start of its period. */
function reach({ type, value, periodSeconds }: HPAScalingPolicy, { steps }: Past, wish: Wish, direction: 1 | -1) {
  const start = wish.current - changed(steps, wish.now - seconds(periodSeconds))
  if (type === 'Pods') return start + direction * value
  const share = start * (1 + (direction * value) / 100)
  return direction > 0 ? Math.ceil(share) : Math.trunc(share)
}

/** Combines the policies according to `selectPolicy`. */
function limitOf(rules: HPAScalingRules, past: Past, wish: Wish, direction: 1 | -1): number {
  const { selectPolicy, policies = [] } = rules
  if (selectPolicy === 'Disabled') return wish.current
  const reached = policies.map((policy) => reach(policy, past, wish, direction))
  const isFarthest = selectPolicy !== 'Min'
  const farthest = isFarthest === direction > 0 ? Math.max(...reached) : Math.min(...reached)
  return direction > 0 ? Math.max(farthest, wish.current) : Math.min(farthest, wish.current)
}

/** Without `behavior`, the replicas may double, or grow to four. */
const usualLimit = (current: number): number => Math.max(2 * current, 4)

function limitedUp({ behavior, maxReplicas }: HorizontalPodAutoscalerSpec, past: Past, wish: Wish): Verdict {
  const limit = behavior ? limitOf(behavior.scaleUp ?? {}, past, wish, 1) : usualLimit(wish.current)
  const most = Math.min(maxReplicas, limit)
  if (wish.replicas <= most) return { ...WITHIN, replicas: wish.replicas }
  return { ...(maxReplicas > limit ? TOO_FAST_UP : TOO_MANY), replicas: most }
}

function limitedDown({ behavior, minReplicas = 1 }: HorizontalPodAutoscalerSpec, past: Past, wish: Wish): Verdict {
  const limit = behavior ? limitOf(behavior.scaleDown ?? {}, past, wish, -1) : minReplicas
  const least = Math.max(minReplicas, limit)
  if (wish.replicas >= least) return { ...WITHIN, replicas: wish.replicas }
  return { ...(minReplicas < limit ? TOO_FAST_DOWN : TOO_FEW), replicas: least }
}

/** Applies the rate limits, `minReplicas` and `maxReplicas`. */
export function limited(spec: HorizontalPodAutoscalerSpec, past: Past, wish: Wish): Verdict {
  if (wish.replicas > wish.current) return limitedUp(spec, past, wish)
  if (wish.replicas < wish.current) return limitedDown(spec, past, wish)
  return { ...WITHIN, replicas: wish.replicas }
}

/** The maximum `periodSeconds` of a policy. */
const LONGEST = minutes(30)

/** Drops expired history and appends the new entries. */
export function remembering(
  { behavior }: HorizontalPodAutoscalerSpec,
  { advice, steps }: Past,
  now: Millis,
  more: Partial<Past>,
): Past {
  const calm = Math.max(calmOf(behavior?.scaleDown, USUAL_CALM), calmOf(behavior?.scaleUp, 0))
  return {
    advice: [...advice.filter(({ at }) => at > now - calm), ...(more.advice ?? [])],
    steps: [...steps.filter(({ at }) => at > now - LONGEST), ...(more.steps ?? [])],
  }
}
