/** Chooses the plots of a run's chart, with their lines, scales and units. */
import { amountText, latencyText, percentText } from '../../../../engine/check/findings/checks/traffic-results.ts'
import type { CountSeries, RunSeries, TrafficSeries } from '../../../../engine/check/model/runs/run-metrics.ts'

export interface PlotLine {
  readonly label: string
  readonly lineClass: string
  readonly areaClass?: string
  readonly values: readonly (number | null)[]
}

export interface Plot {
  readonly title: string
  readonly lines: readonly PlotLine[]
  /** The value at the top. */
  readonly max: number
  readonly format: (value: number) => string
}

/** The scale ends at the highest value, so that its label tells the peak, but not below `leastMax`. */
function scaledPlot(title: string, format: Plot['format'], leastMax: number, lines: readonly PlotLine[]): Plot {
  const max = Math.max(leastMax, ...lines.flatMap(({ values }) => values.map((value) => value ?? 0)))
  return { title, lines, max, format }
}

const trafficPlots = ({ name, rate, errorRate, median, p99 }: TrafficSeries): readonly Plot[] => [
  scaledPlot(`Requests of ${name} per second`, amountText, 1, [
    { label: 'Sent', lineClass: 'rate-line', values: rate },
  ]),
  scaledPlot(`Errors of ${name}`, percentText, 0.01, [
    { label: 'Failed', lineClass: 'error-line', areaClass: 'error-area', values: errorRate },
  ]),
  scaledPlot(`Latency of ${name}`, latencyText, 1, [
    { label: 'Median', lineClass: 'rate-line', values: median },
    { label: '99th percentile', lineClass: 'limit-line', values: p99 },
  ]),
]

const countPlot = (title: string, { ready, total }: CountSeries): Plot =>
  scaledPlot(title, String, 1, [
    { label: 'Ready', lineClass: 'available-line', areaClass: 'available-area', values: ready },
    { label: 'All', lineClass: 'limit-line', values: total },
  ])

export const plotsOf = ({ traffic, workloads, nodes }: RunSeries): readonly Plot[] => [
  ...traffic.flatMap(trafficPlots),
  ...workloads.map((series) => countPlot(`Replicas of ${series.workload}`, series)),
  countPlot('Nodes', nodes),
]
