/**
 * Selects the Pods of an autoscaler's target, and detects selectors that overlap with another autoscaler's.
 *
 * Upstream: pkg/controller/podautoscaler/horizontal.go (validateAndParseSelector)
 */
import { type Key, keyOf } from '../../api/object.ts'
import { matchesLabels, type Selector } from '../../api/selector.ts'
import type { HorizontalPodAutoscaler, Pod } from '../../api/types.generated.ts'
import { AUTOSCALERS, type Look, warning, withCondition } from './look.ts'
import { isProblem, type Problem } from './measured.ts'
import { podsBy, selectorIn, type Target, targetOf } from './target.ts'

type Scaler = HorizontalPodAutoscaler

const isBefore = (one: Scaler, other: Scaler): boolean => {
  const [a, b] = [one, other].map(({ metadata }) => `${metadata.creationTimestamp} ${metadata.name}`)
  return a! < b!
}

/** Whether the autoscaler has reached selector validation, which registers its selector. */
const hasAsked = ({ status }: Scaler): boolean =>
  status?.conditions?.some(({ type }) => type === 'ScalingActive') ?? false

/** A target outside the replica bounds is rescaled before its selector is read. */
function isWithin({ spec: { minReplicas = 1, maxReplicas } }: Scaler, { scale }: Target): boolean {
  const replicas = scale.spec?.replicas ?? 0
  return replicas >= minReplicas && replicas <= maxReplicas
}

/** Whether `other` has registered its selector by now. On its first sync, an autoscaler does not see newer ones. */
function knows(one: Scaler, other: Scaler, target: Target): boolean {
  if (other.status?.conditions) return hasAsked(other) && (hasAsked(one) || isBefore(other, one))
  return isBefore(other, one) && isWithin(other, target)
}

/** Other autoscalers that select one of these Pods. */
function rivals({ view, scaler }: Look, pods: readonly Pod[]): readonly HorizontalPodAutoscaler[] {
  const all = view.list<HorizontalPodAutoscaler>(AUTOSCALERS, scaler.metadata.namespace)
  return all.filter((other) => {
    const target = other.metadata.uid === scaler.metadata.uid ? '' : targetOf(view, other)
    if (isProblem(target) || !target.scale.status?.selector || !knows(scaler, other, target)) return false
    const selector = selectorIn(target.scale)
    return !isProblem(selector) && pods.some(({ metadata }) => matchesLabels(selector, metadata.labels))
  })
}

/** Upstream lists them from a set, in random order. */
function inAnyOrder({ view, scaler }: Look, keys: readonly Key[]): readonly Key[] {
  const drawn = keys.map((key) => ({ key, at: view.draw('rival', key, keyOf(scaler), view.now) }))
  return drawn.sort((a, b) => a.at - b.at).map(({ key }) => key)
}

export interface Chosen {
  readonly selector: Selector
  readonly pods: readonly Pod[]
}

/** The sync ends early. The condition and the Event are already recorded. */
export interface Stopped {
  readonly look: Look
  readonly problem: Problem
}

function stopped(look: Look, reason: string, problem: Problem, message = problem, event = reason): Stopped {
  return { look: withCondition(warning(look, event, problem), 'ScalingActive', false, reason, message), problem }
}

/** Returns the target's Pods, or fails if the selector is missing, invalid or ambiguous. */
export function chosen(look: Look, { scale }: Target): Chosen | Stopped {
  const text = scale.status?.selector
  const missing = "the HPA target's scale is missing a selector"
  if (!text) return stopped(look, 'InvalidSelector', 'selector is required', missing, 'SelectorRequired')
  const selector = selectorIn(scale)
  if (isProblem(selector)) {
    const problem = `couldn't convert selector into a corresponding internal selector object: ${selector}`
    return stopped(look, 'InvalidSelector', problem)
  }
  const pods = podsBy(look.view, look.scaler.metadata.namespace!, selector)
  const others = rivals(look, pods)
  if (others.length === 0) return { selector, pods }
  const names = inAnyOrder(look, [look.scaler, ...others].map(keyOf))
  const problem = `pods by selector ${text} are controlled by multiple HPAs: [${names.join(' ')}]`
  return stopped(look, 'AmbiguousSelector', problem)
}
