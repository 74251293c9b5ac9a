/** Builds the time series of a run of a Check, from which a report draws its chart. */
import { type RunMarker, type RunSeries, SERIES_LIMITS } from '../../../model/runs/run-metrics.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { intervalLengthOf, intervalsOf } from './intervals.ts'
import { countSeriesOf } from './replica-counts.ts'
import type { RunWatch } from './run-watch.ts'
import { periodOfRun, trafficSeriesOf } from './traffic-measurements.ts'

/**
 * The workloads that served requests, and then the others of the manifests. Within each group, those whose number of
 * Pods changed come first.
 */
function chartedWorkloads({ counts, servingWorkloads, ownWorkloads }: RunWatch): readonly string[] {
  const rank = (workload: string): number =>
    2 * Number(servingWorkloads.has(workload)) + Number(counts.workloads.get(workload)!.length > 1)
  return [...counts.workloads.keys()]
    .filter((workload) => servingWorkloads.has(workload) || ownWorkloads.has(workload))
    .sort((one, other) => rank(other) - rank(one))
}

function markersOf({ markers }: RunWatch, { violation, initial, world }: CheckRun): readonly RunMarker[] {
  const start = initial.world.now
  const shown = markers
    .slice(0, SERIES_LIMITS.markers)
    .map((marker) =>
      marker.until === undefined ? marker : { ...marker, until: Math.min(marker.until, world.now - start) },
    )
  if (violation)
    shown.push({ type: 'violation', at: violation.snapshot.world.now - start, message: violation.explanation.message })
  return shown.sort((one, other) => one.at - other.at)
}

/** Undefined for a run that took no time. */
export function runSeriesOf(watch: RunWatch, run: CheckRun): RunSeries | undefined {
  const period = periodOfRun(run)
  const intervals = intervalsOf(period)
  if (intervals.length === 0) return undefined
  const { counts, markers } = watch
  const { traffic: sources = [] } = run.check
  const workloads = chartedWorkloads(watch)
  return {
    duration: period.until - period.from,
    interval: intervalLengthOf(period),
    traffic: sources
      .slice(0, SERIES_LIMITS.traffic)
      .map(({ name }) => trafficSeriesOf(run.world.traffic!, name, intervals)),
    workloads: workloads
      .slice(0, SERIES_LIMITS.workloads)
      .map((workload) => ({ workload, ...countSeriesOf(counts.workloads.get(workload)!, intervals) })),
    nodes: countSeriesOf(counts.nodes, intervals),
    markers: markersOf(watch, run),
    omitted: {
      traffic: Math.max(0, sources.length - SERIES_LIMITS.traffic),
      workloads: Math.max(0, workloads.length - SERIES_LIMITS.workloads),
      markers: Math.max(0, markers.length - SERIES_LIMITS.markers),
    },
  }
}
