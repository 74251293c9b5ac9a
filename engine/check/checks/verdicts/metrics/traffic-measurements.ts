/** Measures the requests of each source over a whole run. */
import { sum } from '../../../../std/lists.ts'
import { type Millis, minutes } from '../../../../std/time.ts'
import { sourceNamed, type TrafficState } from '../../../../traffic/state.ts'
import { failurePeriods, latencyQuantile, summarize, type TrafficPeriod } from '../../../../traffic/statistics.ts'
import type { TrafficFailures, TrafficResult, TrafficSeries } from '../../../model/runs/run-metrics.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { chanceOf, NEGLIGIBLE_COUNT } from '../../run/races.ts'
import { intervalsOf } from './intervals.ts'

export const periodOfRun = ({
  initial,
  world,
}: Pick<CheckRun, 'world'> & { readonly initial: Pick<CheckRun, 'world'> }): TrafficPeriod => ({
  from: initial.world.now,
  until: world.now,
})

const ratesIn = (state: TrafficState, name: string, intervals: readonly TrafficPeriod[]): readonly number[] =>
  intervals.map(({ from, until }) => (1000 * summarize(state, name, from, until).sent) / (until - from))

const latenciesIn = (
  state: TrafficState,
  name: string,
  quantile: number,
  intervals: readonly TrafficPeriod[],
): TrafficSeries['p99'] =>
  intervals.map(({ from, until }) => latencyQuantile(state, name, quantile, from, until)?.time ?? null)

export const trafficSeriesOf = (
  state: TrafficState,
  name: string,
  intervals: readonly TrafficPeriod[],
): TrafficSeries => ({
  name,
  rate: ratesIn(state, name, intervals),
  errorRate: intervals.map(({ from, until }) => summarize(state, name, from, until).errorRate),
  median: latenciesIn(state, name, 0.5, intervals),
  p99: latenciesIn(state, name, 0.99, intervals),
})

/** An error rate below this share of a run's highest one is background, such as the rare timeouts of a busy server. */
const BACKGROUND_SHARE = 0.01

/** The periods in which requests failed noticeably. A request that is aborted counts in the totals only. */
export function incidentPeriods(state: TrafficState, name: string, run: TrafficPeriod): readonly TrafficPeriod[] {
  const highest = Math.max(
    0,
    ...intervalsOf(run).map(({ from, until }) => summarize(state, name, from, until).errorRate),
  )
  // The period of an abort begins a millisecond early, which would put the failures before their cause.
  const aborts = new Set(sourceNamed(state, name)!.aborted.map(({ at }) => at))
  return failurePeriods(state, name, run.until, highest * BACKGROUND_SHARE)
    .map(({ from, until }) => ({ from: aborts.has(from + 1) ? from + 1 : from, until }))
    .filter(({ from, until }) => from < until)
}

/** A shorter time without failures may be only a pause, as between two restarts of a container. */
export const RECOVERY_TIME: Millis = minutes(2)

/** Whether the time since the last period is like an earlier pause. A back-off doubles its pauses. */
function endsInPause(periods: readonly TrafficPeriod[], end: Millis): boolean {
  const quiet = end - periods.at(-1)!.until
  return (
    quiet < RECOVERY_TIME && periods.slice(1).some(({ from }, index) => quiet <= 2 * (from - periods[index]!.until))
  )
}

function failuresOf(state: TrafficState, name: string, run: TrafficPeriod): TrafficFailures | undefined {
  const periods = incidentPeriods(state, name, run)
  const last = periods.at(-1)
  if (!last) return undefined
  const summaries = periods.map(({ from, until }) => summarize(state, name, from, until))
  // Failures also stop when nothing more is sent, which is no recovery.
  const hasLaterRequests = summarize(state, name, last.until, run.until).sent > 0
  const isRecurring = hasLaterRequests && endsInPause(periods, run.until)
  return {
    from: periods[0]!.from - run.from,
    until: last.until - run.from,
    periods: periods.length,
    duration: sum(periods.map(({ from, until }) => until - from)),
    errorRate: sum(summaries.map(({ failed }) => failed)) / sum(summaries.map(({ sent }) => sent)),
    hasEnded: hasLaterRequests && !isRecurring,
    ...(isRecurring && { isRecurring }),
  }
}

function trafficResultOf(state: TrafficState, name: string, run: TrafficPeriod): TrafficResult {
  const { sent, failed } = summarize(state, name, run.from, run.until)
  const intervals = intervalsOf(run)
  const latencies = latenciesIn(state, name, 0.99, intervals).filter((time) => time !== null)
  const failures = failed > 0 && failuresOf(state, name, run)
  return {
    name,
    sent,
    failed,
    peakRate: Math.max(0, ...ratesIn(state, name, intervals)),
    ...(latencies.length > 0 && {
      latency: { first: latencies[0]!, worst: Math.max(...latencies), last: latencies.at(-1)! },
    }),
    ...(failures && { failures }),
  }
}

/** In the order of the Check's sources. Undefined if it has none. */
export const trafficResultsOf = (run: CheckRun): readonly TrafficResult[] | undefined =>
  run.check.traffic?.map(({ name }) => {
    const mayFail = chanceOf(run.races!, run.world, name)
    return { ...trafficResultOf(run.world.traffic!, name, periodOfRun(run)), ...(mayFail && { mayFail }) }
  })

const failsForCertain = (result: TrafficResult): boolean =>
  !result.mayFail && (result.failures !== undefined || result.failed >= NEGLIGIBLE_COUNT)

/** For each source, the run with more failed requests, and the higher latency of the two. A certain failure in either rules out `mayFail`. */
export const worstTrafficResults = (
  known: readonly TrafficResult[] | undefined,
  added: readonly TrafficResult[],
): readonly TrafficResult[] =>
  added.map((next, index) => {
    const previous = known?.[index] ?? next
    const { latency } = (next.latency?.worst ?? -1) > (previous.latency?.worst ?? -1) ? next : previous
    const { mayFail: _, ...worse } = next.failed > previous.failed ? next : previous
    const mayFail = ![previous, next].some(failsForCertain) && (previous.mayFail ?? next.mayFail)
    return { ...worse, ...(latency && { latency }), ...(mayFail && { mayFail }) }
  })
