/** The sentences that say what happened to the requests of a Check's traffic. */

import type { Millis } from '../../../std/time.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { TrafficFailures, TrafficResult } from '../../model/runs/run-metrics.ts'
import { durationText, TICK } from '../../model/runs/simulated-time.ts'

/** `12,345` */
export const withThousandsSeparators = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',')

/** `0.25`, `12` or `12,345` */
export const amountText = (amount: number): string =>
  amount < 10 ? String(Number(amount.toPrecision(2))) : withThousandsSeparators(Math.round(amount))

/** Traffic is simulated as a rate, so a number of requests can have a fraction. */
export const requestCountText = (amount: number): string =>
  amount < 0.5 ? 'less than 1' : amountText(Math.round(amount))

export function percentText(share: number): string {
  const percent = 100 * share
  if (percent > 0 && percent < 0.01) return '<0.01%'
  return `${percent > 99 ? Number(percent.toFixed(1)) : amountText(percent)}%`
}

/** In milliseconds, unless the time would round to a whole second or more. */
export const latencyText = (time: Millis): string => (time < 999.5 ? `${amountText(time)}ms` : durationText(time))

function failureLength({ duration, periods, hasEnded }: TrafficFailures): string {
  const time = duration < TICK ? latencyText(duration) : durationText(duration)
  return `${hasEnded ? '' : 'at least '}${time}${periods > 1 ? ` in ${periods} periods` : ''}`
}

/** Whether the number of failed requests rounds to at least one. */
const hasFailedRequests = ({ failed }: TrafficResult): boolean => failed >= 0.5

function recoverySentence({ until, hasEnded, isRecurring }: TrafficFailures): string {
  const time = durationText(until)
  if (isRecurring) return `The failures were still recurring when the run ended, most recently at ${time}.`
  return hasEnded ? `It recovered at ${time}.` : `It had not recovered by the last request, at ${time}.`
}

function failureSentences(result: TrafficResult): string {
  const { name, sent, failed, failures } = result
  if (!failures)
    return `${hasFailedRequests(result) ? requestCountText(failed) : 'None'} of the ${amountText(sent)} requests of ${name} failed.`
  const share = `${percentText(failures.errorRate)} of the requests of ${name} failed for ${failureLength(failures)}`
  return `${share} (${requestCountText(failed)} in all). ${recoverySentence(failures)}`
}

function latencySentence(
  { name, failures }: TrafficResult,
  { first, worst, last }: NonNullable<TrafficResult['latency']>,
): string {
  const subject = `The 99th percentile latency of ${name}`
  if (latencyText(worst) === latencyText(first)) return `${subject} was at most ${latencyText(worst)}.`
  // Requests that fail at once would look like a recovery.
  const ending = failures && !failures.hasEnded ? '' : `, and was ${latencyText(last)} at the end`
  return `${subject} rose from ${latencyText(first)} to ${latencyText(worst)}${ending}.`
}

const CHANCES = {
  race: 'they lose a race with a Pod that starts or stops',
  connections: 'a kept connection is on a Pod that does not answer',
} as const

const raceLines = ({ name, mayFail }: TrafficResult): readonly string[] =>
  mayFail ? [`Requests of ${name} may fail: they fail only if ${CHANCES[mayFail]}, so real runs differ.`] : []

/** What the users of one source saw in a counterexample. */
export const userImpactLines = (result: TrafficResult): readonly string[] =>
  result.latency
    ? [failureSentences(result), ...raceLines(result), latencySentence(result, result.latency)]
    : [`The traffic ${result.name} sent no request.`]

/** Only the harm: the failed requests, or else a rise in latency. */
export function harmLines(result: TrafficResult): readonly string[] {
  const { latency, failures } = result
  if (failures || hasFailedRequests(result)) return [failureSentences(result), ...raceLines(result)]
  return latency && latencyText(latency.worst) !== latencyText(latency.first) ? [latencySentence(result, latency)] : []
}

function worstFailuresText(result: TrafficResult): string {
  const { failures, failed } = result
  if (failures) return `${percentText(failures.errorRate)} failed for ${failureLength(failures)}`
  return `${hasFailedRequests(result) ? requestCountText(failed) : 'none'} failed`
}

function worstTrafficLine(result: TrafficResult): string {
  const { name, sent, peakRate, latency } = result
  if (!latency) return `Traffic ${name}: no request was sent.`
  const load = `${amountText(sent)} requests in a run, up to ${amountText(peakRate)} a second`
  const worst = `${worstFailuresText(result)}, and the 99th percentile latency was ${latencyText(latency.worst)}`
  return `Traffic ${name}: ${load}. At worst, ${worst}.`
}

/**
 * The lines for each source of a Check that no run broke. None for a broken Check, whose finding describes the traffic.
 */
export const heldTrafficLines = ({
  traffic = [],
  counterexample,
}: Pick<CheckResult, 'traffic' | 'counterexample'>): readonly string[] =>
  counterexample ? [] : traffic.flatMap((result) => [worstTrafficLine(result), ...raceLines(result)])
