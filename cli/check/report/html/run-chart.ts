/**
 * Draws the requests, errors, latency, replicas and nodes of one run of a Check over one time axis. Horizontal positions are
 * percentages, so the plots fill any width while their text keeps its size.
 */
import { type ComponentChildren, h } from 'preact'
import { Legend, stepArea, stepLine } from '#shared/chart.ts'
import { timeTicks } from '#shared/format.ts'
import { el } from '#shared/markup.ts'
import type { RunMarker, RunSeries } from '../../../../engine/check/model/runs/run-metrics.ts'
import { durationText } from '../../../../engine/check/model/runs/simulated-time.ts'
import { counted } from '../../../../engine/std/plural.ts'
import { joinWords } from '../../../../engine/std/sentences.ts'
import type { Millis } from '../../../../engine/std/time.ts'
import { folded, table } from './elements.ts'
import { type Plot, type PlotLine, plotsOf } from './run-plots.ts'

const PLOT_HEIGHT = 56
/** The width of a plot on a phone, at which labels must not overlap. */
const NARROW_WIDTH = 380
/** Markers that are closer than this share of the width have one label. */
const MIN_LABEL_DISTANCE = 0.08

const percentAt = (at: Millis, { duration }: RunSeries): string => `${((100 * at) / duration).toFixed(2)}%`

interface ValueSpan {
  readonly from: Millis
  to: Millis
  readonly y: number
}

/** The parts of a line between the intervals that have no value. Equal neighbours are joined. */
function lineSegments({ values }: PlotLine, max: number, { interval, duration }: RunSeries): readonly ValueSpan[][] {
  const segments: ValueSpan[][] = [[]]
  for (const [index, value] of values.entries()) {
    if (value === null) {
      segments.push([])
      continue
    }
    const segment = segments.at(-1)!
    const y = Number((PLOT_HEIGHT * (1 - value / max)).toFixed(1))
    const to = Math.min((index + 1) * interval, duration)
    if (segment.at(-1)?.y === y) segment.at(-1)!.to = to
    else segment.push({ from: index * interval, to, y })
  }
  return segments
}

function linePaths(line: PlotLine, max: number, series: RunSeries): ComponentChildren {
  const segments = lineSegments(line, max, series)
  const top = ({ y }: ValueSpan): number => y
  return [
    line.areaClass && h('path', { class: line.areaClass, d: stepArea(segments.flat(), () => PLOT_HEIGHT, top) }),
    h('path', { class: line.lineClass, d: segments.map((segment) => stepLine(segment, top)).join('') }),
  ]
}

const markerPaths = ({ type, at, until }: RunMarker): ComponentChildren => [
  until !== undefined && h('path', { class: 'fault-period', d: `M${at} 0H${until}V${PLOT_HEIGHT}H${at}Z` }),
  h('path', { class: `marker marker-${type}`, d: `M${at} 0V${PLOT_HEIGHT}` }),
]

function rangeText({ label, values }: PlotLine, { format }: Plot): string {
  const known = values.filter((value) => value !== null)
  if (known.length === 0) return `${label}: no requests.`
  const lowest = format(Math.min(...known))
  const highest = format(Math.max(...known))
  if (lowest === highest) return `${label}: always ${lowest}.`
  return `${label}: between ${lowest} and ${highest}, and ${format(known.at(-1)!)} at the end.`
}

function plotDrawing(plot: Plot, series: RunSeries): ComponentChildren {
  const { title, lines, max, format } = plot
  const { duration, markers } = series
  const description = [`${title}.`, ...lines.map((line) => rangeText(line, plot))].join(' ')
  const entries = lines.map(({ lineClass, label }) => [lineClass, label] as const)
  const axisLabel = (y: number, text: string) => h('text', { x: -6, y, dy: '0.35em', 'text-anchor': 'end' }, text)
  return [
    el('div.plot-title', el('b', title), lines.length > 1 && h(Legend, { entries })),
    h(
      'svg',
      { class: 'plot', height: PLOT_HEIGHT, role: 'img', 'aria-label': description },
      axisLabel(0, format(max)),
      axisLabel(PLOT_HEIGHT, '0'),
      h(
        'svg',
        { viewBox: `0 0 ${duration} ${PLOT_HEIGHT}`, preserveAspectRatio: 'none' },
        h('path', { class: 'chart-grid', d: `M0 0H${duration}M0 ${PLOT_HEIGHT}H${duration}` }),
        markers.map(markerPaths),
        lines.map((line) => linePaths(line, max, series)),
      ),
    ),
  ]
}

interface AxisLabel {
  readonly at: Millis
  readonly text: string
}

const labelRow = (labels: readonly AxisLabel[], series: RunSeries, textClass?: string): ComponentChildren =>
  h(
    'svg',
    { class: 'plot', height: 18, 'aria-hidden': true },
    labels.map(({ at, text }) =>
      h('text', { class: textClass, x: percentAt(at, series), y: 14, 'text-anchor': 'middle' }, text),
    ),
  )

/** The numbers that the markers have in the list above the plots. */
function markerLabels({ markers, duration }: RunSeries): readonly AxisLabel[] {
  const labels: { readonly at: Millis; readonly first: number; text: string }[] = []
  for (const [index, { at }] of markers.entries()) {
    const last = labels.at(-1)
    if (last && at - last.at < MIN_LABEL_DISTANCE * duration) last.text = `${last.first}–${index + 1}`
    else labels.push({ at, first: index + 1, text: String(index + 1) })
  }
  return labels
}

const markerItem = ({ type, at, message }: RunMarker): ComponentChildren =>
  el('li', el(`b.marker-${type}`, type), ` at ${durationText(at)}: ${message}`)

/** The text alternative. An interval in which nothing changes has no row. */
function valueTable(title: string, plots: readonly Plot[], { nodes, interval }: RunSeries): ComponentChildren {
  const columns = plots.flatMap(({ title: plotTitle, lines }) =>
    lines.map(({ label }) => (lines.length > 1 ? `${plotTitle}: ${label}` : plotTitle)),
  )
  const cells = nodes.total.map((_count, index) =>
    plots.flatMap(({ lines, format }) =>
      lines.map(({ values }) => (values[index] === null ? '–' : format(values[index]!))),
    ),
  )
  const rows = cells.flatMap((row, index) =>
    row.join() === cells[index - 1]?.join() ? [] : [[durationText(index * interval), ...row]],
  )
  return table(title, ['Time', ...columns], rows)
}

function resolutionNote({ interval, omitted }: RunSeries): string {
  const counts = [
    [omitted.traffic, 'more traffic source'],
    [omitted.workloads, 'more workload'],
    [omitted.markers, 'later step'],
  ] as const
  const missing = counts.filter(([count]) => count > 0).map(([count, noun]) => counted(count, noun))
  const note = `Time counts from when the manifests were ready. Each value covers ${durationText(interval)}.`
  return missing.length > 0 ? `${note} Not shown: ${joinWords(missing, 'and')}.` : note
}

export function runChart(title: string, series: RunSeries): ComponentChildren {
  const plots = plotsOf(series)
  const hasMarkers = series.markers.length > 0
  const times = timeTicks(0, series.duration, NARROW_WIDTH).map((at) => ({ at, text: durationText(at) }))
  return el(
    'figure.chart.run-chart',
    el('figcaption', title),
    hasMarkers && el('ol.markers', series.markers.map(markerItem)),
    hasMarkers && labelRow(markerLabels(series), series, 'chart-label'),
    plots.map((plot) => plotDrawing(plot, series)),
    labelRow(times, series),
    el('p.chart-note', resolutionNote(series)),
    folded('Values', valueTable(title, plots, series)),
  )
}
