/** Derives from a run when each workload and each source of traffic was up, for the graph of the HTML report. */
import type { SpreadStage } from '../../../diagnosis/outages/traffic/stages.ts'
import type { Millis } from '../../../std/time.ts'
import { summarize } from '../../../traffic/statistics.ts'
import type { CheckRun } from '../../checks/run/check-run.ts'
import type { CountPoint } from '../../checks/verdicts/metrics/replica-counts.ts'
import type { RunWatch } from '../../checks/verdicts/metrics/run-watch.ts'
import { incidentPeriods, periodOfRun } from '../../checks/verdicts/metrics/traffic-measurements.ts'
import type { ApplicationModel } from '../../model/risks/application-model.ts'
import type { Health, HealthTrack } from '../../model/risks/risk-report.ts'

const MAX_CHANGES = 40

/** From this share of failed requests, a source counts as down. */
const DOWN_SHARE = 0.9

function changesOf(times: readonly Millis[], healthAt: (at: Millis) => Health): HealthTrack['changes'] {
  const states = times.toSorted((one, other) => one - other).map((at) => ({ at, health: healthAt(at) }))
  return states.filter(({ health }, index) => health !== (states[index - 1]?.health ?? 'up')).slice(0, MAX_CHANGES)
}

/** A workload whose Pods are ready is degraded while requests fail in it or on their way through it. */
function workloadTrack(name: string, points: readonly CountPoint[], stages: readonly SpreadStage[]): HealthTrack {
  const failing = stages
    .filter((stage) => stage.type === 'requests')
    .filter(({ cause, backends = [] }) => [cause.subject, ...(cause.via ?? []), ...backends].includes(name))
  const usual = points[0]?.at === 0 ? points[0].ready : 0
  const healthAt = (time: Millis): Health => {
    const ready = points.findLast(({ at }) => at <= time)?.ready ?? 0
    if (ready === 0 && usual > 0) return 'down'
    return ready < usual || failing.some(({ at, until }) => at <= time && time < until) ? 'degraded' : 'up'
  }
  const times = [...points.map(({ at }) => at), ...failing.flatMap(({ at, until }) => [at, until])]
  return { name, type: 'workload', changes: changesOf(times, healthAt) }
}

function sourceTrack(run: CheckRun, name: string): HealthTrack {
  const state = run.world.traffic!
  const whole = periodOfRun(run)
  const periods = incidentPeriods(state, name, whole)
  const healthAt = (time: Millis): Health => {
    const period = periods.find(({ from, until }) => from <= whole.from + time && whole.from + time < until)
    if (!period) return 'up'
    return summarize(state, name, period.from, period.until).errorRate >= DOWN_SHARE ? 'down' : 'degraded'
  }
  const times = periods.flatMap(({ from, until }) => (until < whole.until ? [from, until] : [from]))
  const sinceStart = times.map((at) => at - whole.from)
  return { name, type: 'source', changes: changesOf(sinceStart, healthAt) }
}

export function healthTracksOf(
  model: ApplicationModel,
  run: CheckRun,
  { counts }: RunWatch,
  stages: readonly SpreadStage[],
): readonly HealthTrack[] {
  const start = run.initial.world.now
  const pointsOf = (workload: string): readonly CountPoint[] =>
    (counts.workloads.get(workload) ?? []).map((point) => ({ ...point, at: point.at - start }))
  return [
    ...model.workloads.map(({ workload }) => workloadTrack(workload, pointsOf(workload), stages)),
    ...(run.check.traffic ?? []).map(({ name }) => sourceTrack(run, name)),
  ].filter(({ changes }) => changes.length > 0)
}
