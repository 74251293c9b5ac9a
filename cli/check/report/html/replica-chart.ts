/** Draws SVG charts of the available and desired replicas of workloads over simulated time, with outages shaded, for the HTML report. */
import { type ComponentChildren, h } from 'preact'
import { CountAxis, Legend, stepArea, stepLine } from '#shared/chart.ts'
import { timeTicks } from '#shared/format.ts'
import { el } from '#shared/markup.ts'
import type { ReplicaSeries } from '../../../../engine/check/model/runs/scenario-result.ts'
import { durationText } from '../../../../engine/check/model/runs/simulated-time.ts'
import { shortList } from '../../../../engine/check/report/wording/wording.ts'
import { counted } from '../../../../engine/std/plural.ts'
import type { Millis } from '../../../../engine/std/time.ts'
import { folded, table } from './elements.ts'

const WIDTH = 340
// The edges of the plot area, in pixels.
const LEFT = 32
const RIGHT = 320
const TOP = 10
const BOTTOM = 92
/** An outage of a few milliseconds must remain visible. */
const MIN_OUTAGE_WIDTH = 2
/** Of the charts of one change or scenario, some are folded, and the rest are rows of a table. */
const MAX_UNFOLDED = 6
const MAX_CHARTS = 30

const outageOf = ({ outages }: ReplicaSeries): Millis => outages.reduce((sum, { from, until }) => sum + until - from, 0)

/** Whether the workload had an outage, lacked replicas or was scaled, and so is worth a chart. */
const hasChanges = ({ points, outages }: ReplicaSeries): boolean =>
  outages.length > 0 || points.some(({ available, desired }) => available !== desired || desired !== points[0]!.desired)

type Point = ReplicaSeries['points'][number]

const shortfallOf = ({ available, desired }: Point): number => desired - available

const availabilityText = ({ available, desired }: Point): string => `${available} of ${desired}`

function availabilitySummary(series: ReplicaSeries): string {
  const { points, outages } = series
  const worst = points.reduce((most, point) => (shortfallOf(point) > shortfallOf(most) ? point : most))
  const last = points.at(-1)!
  const replicas =
    shortfallOf(worst) > 0 ? `At worst, ${availabilityText(worst)} available` : 'All replicas stay available'
  const ending = shortfallOf(last) > 0 ? `, and ${availabilityText(last)} at the end` : ''
  const outage = outages.length > 0 ? `Outage of ${durationText(outageOf(series))}` : 'No outage'
  return `${outage}. ${replicas}${ending}.`
}

function drawing(series: ReplicaSeries): ComponentChildren {
  const { workload, points, outages } = series
  const end = Math.max(points.at(-1)!.at, ...outages.map(({ until }) => until), 1000)
  const max = points.reduce((most, { available, desired }) => Math.max(most, available, desired), 1)
  const x = (at: Millis): number => Math.round(LEFT + (Math.max(at, 0) / end) * (RIGHT - LEFT))
  const y = (count: number): number => Math.round(BOTTOM - (count / max) * (BOTTOM - TOP))
  const spans = points.map((point, index) => ({ ...point, from: x(point.at), to: x(points[index + 1]?.at ?? end) }))
  const shaded = outages.map(({ from, until }) => ({
    from: x(from),
    to: Math.max(x(until), x(from) + MIN_OUTAGE_WIDTH),
  }))
  const available = (span: (typeof spans)[number]): number => y(span.available)
  return h(
    'svg',
    {
      viewBox: `0 0 ${WIDTH} ${BOTTOM + 20}`,
      role: 'img',
      'aria-label': `${workload}. ${availabilitySummary(series)}`,
    },
    h(CountAxis, { from: LEFT, to: RIGHT, max, y }),
    h('path', { class: 'available-area', d: stepArea(spans, () => BOTTOM, available) }),
    h('path', {
      class: 'outage',
      d: stepArea(
        shaded,
        () => BOTTOM,
        () => TOP,
      ),
    }),
    h('path', { class: 'available-line', d: stepLine(spans, available) }),
    h('path', { class: 'limit-line', d: stepLine(spans, ({ desired }) => y(desired)) }),
    timeTicks(0, end, RIGHT - LEFT).map((at) =>
      h('text', { x: x(at), y: BOTTOM + 15, 'text-anchor': 'middle' }, at === 0 ? '0' : durationText(at)),
    ),
  )
}

function chart(series: ReplicaSeries): ComponentChildren {
  const { workload, points, outages } = series
  const rows = points.map(({ at, available, desired }) => [durationText(at), available, desired])
  const failures = outages.map(({ from, until }) => `from ${durationText(from)} to ${durationText(until)}`)
  return el(
    'figure.chart',
    el('figcaption', el('code', workload)),
    drawing(series),
    el(outages.length > 0 ? 'p.chart-note.has-outage' : 'p.chart-note', availabilitySummary(series)),
    folded(
      'Values',
      table(`Replicas of ${workload}`, ['Time', 'Available', 'Desired'], rows),
      failures.length > 0 && el('p.chart-note', `Outage ${failures.join(', ')}.`),
    ),
  )
}

const LEGEND = [
  ['available-line', 'Available replicas'],
  ['limit-line', 'Desired replicas'],
  ['outage', 'Outage'],
] as const

const workloadList = (series: readonly ReplicaSeries[]): string =>
  shortList(
    series.map(({ workload }) => workload),
    200,
  )

/** The longest outages come first. A workload whose numbers never change gets a sentence instead of a chart. */
export function replicaCharts(title: string, availability: readonly ReplicaSeries[] = []): ComponentChildren {
  const all = availability.filter(({ points }) => points.length > 0)
  const eventful = all.filter(hasChanges).sort((one, other) => outageOf(other) - outageOf(one))
  const steady = all.filter((one) => !hasChanges(one))
  const charts = (from: number, to: number): ComponentChildren => el('div.charts', eventful.slice(from, to).map(chart))
  const rows = eventful.slice(MAX_CHARTS).map((one) => [one.workload, availabilitySummary(one)])
  const more = eventful.length - MAX_UNFOLDED
  return (
    all.length > 0 && [
      el('h3', title),
      eventful.length > 0 && [h(Legend, { entries: LEGEND }), charts(0, MAX_UNFOLDED)],
      more > 0 &&
        folded(
          counted(more, 'more workload'),
          charts(MAX_UNFOLDED, MAX_CHARTS),
          table(title, ['Workload', 'Result'], rows),
        ),
      steady.length > 0 && el('p.aside', `All replicas stay available: ${workloadList(steady)}.`),
    ]
  )
}
