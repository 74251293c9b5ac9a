/**
 * The HorizontalPodAutoscaler controller. Every 15 seconds it reads the metrics, computes the desired replicas, and
 * updates the target's scale subresource.
 *
 * Upstream: pkg/controller/podautoscaler/horizontal.go
 */
import type { Key } from '../../api/object.ts'
import type { HorizontalPodAutoscaler, MetricStatus } from '../../api/types.generated.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { milliValueOfQuantity, quantityOf } from '../../std/quantity.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { asking, note } from '../ask.ts'
import { calmed, limited, type Past, remembering, type Verdict } from './behavior.ts'
import { type Chosen, chosen, type Stopped } from './chosen.ts'
import {
  AUTOSCALERS,
  type ConditionType,
  type Look,
  settled,
  warning,
  withCondition,
  withNumbers,
  write,
} from './look.ts'
import { isProblem } from './measured.ts'
import { type Answer, answerOf, isFailed } from './metric.ts'
import type { Tolerances } from './replicas.ts'
import { type Target, targetOf } from './target.ts'

const USUAL_TOLERANCE = 0.1

/** Per-autoscaler state kept between syncs. */
interface Memory {
  /** The time of the next sync. An earlier wake-up is a leftover timer of a deleted autoscaler. */
  readonly due: Millis
  readonly past?: Past
}

interface Rescaling {
  readonly from: number
  readonly to: number
  readonly why: string
  readonly metrics: readonly MetricStatus[] | null
}

function refused(look: Look, { from, metrics }: Rescaling): Look {
  const message = 'the HPA controller was unable to update the target scale: %s'
  const told = withCondition(look, 'AbleToScale', false, 'FailedUpdateScale', message)
  return withNumbers(told, from, look.status.desiredReplicas, metrics)
}

function rescale(look: Look, { resource, scale }: Target, change: Rescaling): Look {
  const { scaler, view } = look
  const { from, to, why, metrics } = change
  const { namespace, name } = scale.metadata
  const size = `New size: ${to}; reason: ${why}`
  const ask = asking(
    {
      verb: 'update',
      resource,
      subresource: 'scale',
      namespace: namespace!,
      name,
      body: { ...scale, spec: { replicas: to } },
    },
    {
      onSuccess: note(scaler, 'Normal', 'SuccessfulRescale', size),
      onRefusal: note(scaler, 'Warning', 'FailedRescale', `${size}; error: %s`),
      otherwise: write(refused(look, change)),
    },
  )
  const message = `the HPA controller was able to update the target scale to ${to}`
  const able = withCondition(look, 'AbleToScale', true, 'SucceededRescale', message)
  const numbered = withNumbers(able, from, to, metrics)
  const status = { ...numbered.status, lastScaleTime: timestamp(view.now) }
  const step = scaler.spec.behavior ? { steps: [{ change: to - from, at: view.now }] } : {}
  const past = remembering(scaler.spec, look.past!, view.now, step)
  return settled({ ...numbered, status, past, commands: [...look.commands, ask] })
}

interface Advised {
  readonly look: Look
  readonly replicas: number
  readonly title: string
  readonly metrics: readonly MetricStatus[]
}

const toleranceOf = (amount: string | undefined): number =>
  amount === undefined ? USUAL_TOLERANCE : milliValueOfQuantity(quantityOf(amount)) / 1000

function tolerancesOf({ behavior }: HorizontalPodAutoscaler['spec']): Tolerances {
  return { up: toleranceOf(behavior?.scaleUp?.tolerance), down: toleranceOf(behavior?.scaleDown?.tolerance) }
}

const UNKNOWN: MetricStatus = { type: '' }

/** The highest replica count that any metric proposes. An invalid metric blocks scaling down, but not up. */
function advised(
  begun: Look,
  { scale }: Target,
  { selector, pods }: Chosen,
): Advised | (Stopped & Pick<Advised, 'metrics'>) {
  const { view, scaler } = begun
  const { spec } = scaler
  const wanted = scale.spec?.replicas ?? 0
  const about = { now: view.now, pods, wanted, current: scale.status?.replicas ?? 0, tolerances: tolerancesOf(spec) }
  const question = { view, namespace: scaler.metadata.namespace!, selector, about }
  const answers = (spec.metrics ?? []).map((metric) => answerOf(question, metric))
  const failures = answers.filter(isFailed)
  const known = answers.filter((answer): answer is Answer => !isFailed(answer))
  const metrics = answers.map((answer) => (isFailed(answer) ? UNKNOWN : answer.status))
  const look = failures.reduce((state, { reason, problem }) => warning(state, reason, problem), begun)
  const best = known.reduce<Answer | undefined>(
    (most, one) => (most && most.replicas >= one.replicas ? most : one),
    undefined,
  )
  const [first] = failures
  if (first && (!best || best.replicas < wanted)) {
    const message = `the HPA was unable to compute the replica count: ${first.problem}`
    const problem = `invalid metrics (${failures.length} invalid out of ${answers.length}), first error is: ${first.told}`
    return { look: withCondition(look, 'ScalingActive', false, first.reason, message), problem, metrics }
  }
  const { replicas, title } = best!
  const message = `the HPA was able to successfully calculate a replica count from ${title}`
  return { look: withCondition(look, 'ScalingActive', true, 'ValidMetricFound', message), replicas, title, metrics }
}

function giveUp({ look, problem }: Stopped, current: number, metrics: readonly MetricStatus[] | null): Look {
  const numbered = withNumbers(look, current, look.status.desiredReplicas, metrics)
  return warning(settled(numbered), 'FailedComputeMetricsReplicas', problem)
}

const withVerdict = (look: Look, type: ConditionType, isTrue: boolean, { reason, message }: Verdict): Look =>
  withCondition(look, type, isTrue, reason, message)

function byMetrics(look: Look, target: Target, from: number): Look {
  const found = chosen(look, target)
  if ('problem' in found) return giveUp(found, from, null)
  const advice = advised(look, target, found)
  if ('problem' in advice) return giveUp(advice, from, advice.metrics)
  const { spec } = look.scaler
  const { metrics, replicas, title } = advice
  const wish = { now: look.view.now, current: from, replicas }
  const calm = calmed(spec, look.past!, wish)
  const verdict = limited(spec, look.past!, { ...wish, replicas: calm.replicas })
  const able = withVerdict(advice.look, 'AbleToScale', true, calm)
  const judged = withVerdict(able, 'ScalingLimited', verdict.replicas !== calm.replicas, verdict)
  const past = remembering(spec, look.past!, wish.now, { advice: [{ replicas, at: wish.now }] })
  const next = { ...judged, past }
  if (verdict.replicas === from) return settled(withNumbers(next, from, from, metrics))
  const why = replicas > from ? `${title} above target` : replicas < from ? 'All metrics below target' : ''
  return rescale(next, target, { from, to: verdict.replicas, why, metrics })
}

const OFF = 'scaling is disabled since the replica count of the target is zero'

function scaled(look: Look, target: Target): Look {
  const { minReplicas = 1, maxReplicas } = look.scaler.spec
  const from = target.scale.spec?.replicas ?? 0
  if (from === 0 && minReplicas !== 0)
    return settled(withNumbers(withCondition(look, 'ScalingActive', false, 'ScalingDisabled', OFF), 0, 0, null))
  const outside = (to: number, why: string): Look => rescale(look, target, { from, to, why, metrics: null })
  if (from > maxReplicas) return outside(maxReplicas, 'Current number of replicas above Spec.MaxReplicas')
  if (from < minReplicas) return outside(minReplicas, 'Current number of replicas below Spec.MinReplicas')
  return byMetrics(look, target, from)
}

/** Drops the last scale event if the scale update failed. */
function whatBecame(past: Past, { spec, status }: HorizontalPodAutoscaler): Past {
  const isRefused = status?.conditions?.some(({ reason }) => reason === 'FailedUpdateScale')
  return isRefused && spec.behavior ? { ...past, steps: past.steps.slice(0, -1) } : past
}

function looked(view: View, scaler: HorizontalPodAutoscaler, past: Past | undefined): Look {
  const status = scaler.status ?? { desiredReplicas: 0 }
  const begun: Look = { view, scaler, status, commands: [], ...(past && { past }) }
  const target = targetOf(view, scaler)
  if (isProblem(target)) {
    const message = `the HPA controller was unable to get the target's current scale: ${target}`
    return settled(
      withCondition(warning(begun, 'FailedGetScale', target), 'AbleToScale', false, 'FailedGetScale', message),
    )
  }
  const message = "the HPA controller was able to get the target's current scale"
  const able = withCondition(begun, 'AbleToScale', true, 'SucceededGetScale', message)
  const first: Past = { advice: [{ replicas: target.scale.spec?.replicas ?? 0, at: view.now }], steps: [] }
  return scaled({ ...able, past: past ? whatBecame(past, scaler) : first }, target)
}

const remember = (value: Memory | undefined): Command => ({ do: 'remember', value })

/** Only creation and deletion enqueue an autoscaler. Its first sync follows one period later. */
const newOnes = ({ key, before, after }: Change): readonly Key[] => (before && after ? [] : [key])

export const autoscalerLookingEvery = (period: Millis): Controller => ({
  name: 'horizontal-pod-autoscaler',
  workers: 5,
  asksBeyond: true,
  watches: { [AUTOSCALERS]: newOnes },
  reconcile: (view, key, memory) => {
    const scaler = view.get<HorizontalPodAutoscaler>(AUTOSCALERS, key)
    if (!scaler) return [remember(undefined)]
    const { due, past } = (memory as Memory | undefined) ?? { due: undefined }
    if (due !== undefined && view.now < due) return []
    const again: Command = { do: 'lookAgain', after: period }
    const next = view.now + period
    if (due === undefined) return [remember({ due: next }), again]
    const look = looked(view, scaler, past)
    return [remember({ due: next, ...(look.past && { past: look.past }) }), again, ...look.commands]
  },
})

export const horizontalPodAutoscalerController = autoscalerLookingEvery(seconds(15))
