/**
 * Charts desired against observed Pods, with the controller's actions and, for an autoscaler, its metric and formula. A span is the
 * horizontal extent of one sample.
 */

import { CountAxis, Legend, type Span, stepArea, stepLine } from '#shared/chart.ts'
import { clockTime, shortDuration, timeTicks } from '#shared/format.ts'
import { Table } from '#shared/table.ts'
import type { Language } from '../../../platform/language.ts'
import { Cursor, pointerHandlers } from '../chart.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import { Stepper, useLatestStep } from '../Stepper.tsx'
import type { ReconcileData, ReconcileState } from './data.ts'
import { Formula } from './Formula.tsx'
import { RECONCILE_STRINGS } from './strings.ts'
import '../pictures.css'

const LEFT = 26
const RIGHT = 14
const TOP = 18
const METRIC_HEIGHT = 50

interface StateSpan extends Span, ReconcileState {
  /** The Pods that a controller added or removed at the start of the span. */
  readonly action: number
}

const previousOf = ({ samples, earlier }: ReconcileData, index: number) => samples[index - 1]?.value ?? earlier

function changeText(data: ReconcileData, index: number, language: Language): string {
  const strings = RECONCILE_STRINGS[language]
  const { value, controller } = data.samples[index]!
  const before = previousOf(data, index)
  if (!before) return ''
  const added = value.observed - before.observed
  if (value.desired !== before.desired) return strings.desiredChanged(before.desired, value.desired)
  if (added !== 0 && controller)
    return strings[added > 0 ? 'created' : 'deleted'](strings.who(controller), Math.abs(added))
  if (added !== 0) return added > 0 ? strings.gained : strings.lost
  if (value.ready !== before.ready) return value.ready > before.ready ? strings.becameReady : strings.becameUnready
  return strings.measured
}

function comparison({ desired, observed, ready, decision }: ReconcileState, language: Language): string {
  const strings = RECONCILE_STRINGS[language]
  if (observed !== desired)
    return observed < desired ? strings.tooFew(desired - observed) : strings.tooMany(observed - desired)
  return ready < observed ? strings.waiting(ready, observed) : decision ? '' : strings.converged
}

const lengthsOf = ({ samples, end }: ReconcileData): readonly number[] =>
  samples.map(({ at }, index) => (samples[index + 1]?.at ?? end) - at)

/** A controller reacts within milliseconds and then waits for minutes, so widths grow with the logarithm of the time. */
const stretched = (length: number): number => 4 + Math.log10(1 + Math.min(length, 10_000))

function spansOf(data: ReconcileData, width: number, isToScale: boolean): readonly StateSpan[] {
  const weights = lengthsOf(data).map((length) => (isToScale ? length + 0.001 : stretched(length)))
  const unit = (width - LEFT - RIGHT) / weights.reduce((sum, weight) => sum + weight)
  let edge = LEFT
  return data.samples.map(({ value, controller }, index) => {
    const from = Math.round(edge)
    edge += weights[index]! * unit
    const action = controller ? value.observed - (previousOf(data, index) ?? value).observed : 0
    return { ...value, action, from, to: Math.round(edge) }
  })
}

function Counts({ spans, bottom }: { readonly spans: readonly StateSpan[]; readonly bottom: number }) {
  const isAutoscaler = spans[0]!.decision !== undefined
  const counts = Math.max(1, ...spans.flatMap(({ desired, observed }) => [desired, observed]))
  // A recommendation far above the limits would flatten the other lines.
  const max = Math.min(2 * counts, Math.max(counts, ...spans.map(({ decision }) => decision?.recommended ?? 0)))
  const y = (count: number) => Math.round(bottom - (Math.min(count, max) / max) * (bottom - TOP))
  const recommended = spans.filter(({ decision }) => decision?.recommended !== undefined)
  return (
    <>
      <CountAxis from={LEFT} to={spans.at(-1)!.to} max={max} y={y} />
      <path
        class="reconcile-ready"
        d={stepArea(
          spans,
          () => bottom,
          ({ ready }) => y(ready),
        )}
      />
      <path
        class="reconcile-gap"
        d={stepArea(
          spans,
          ({ observed }) => y(observed),
          ({ desired }) => y(desired),
        )}
      />
      <path class="recommended-line" d={stepLine(recommended, ({ decision }) => y(decision!.recommended!))} />
      <path class="observed-line" d={stepLine(spans, ({ observed }) => y(observed))} />
      <path class="desired-line" d={stepLine(spans, ({ desired }) => y(desired))} />
      {spans.map(
        ({ action, from, observed }, index) =>
          action !== 0 &&
          !isAutoscaler && (
            <g key={index} class="reconcile-action" transform={`translate(${from} ${y(observed)})`}>
              <circle r="7" />
              <path d={action > 0 ? 'M-3.5 0h7M0 -3.5v7' : 'M-3.5 0h7'} />
            </g>
          ),
      )}
    </>
  )
}

function Metric({
  spans,
  top,
  language,
}: {
  readonly spans: readonly StateSpan[]
  readonly top: number
  readonly language: Language
}) {
  const { metric } = spans.at(-1)!.decision!
  const ratioOf = ({ decision }: StateSpan) => decision?.metric.ratio ?? 0
  const max = Math.max(1.5, ...spans.map(ratioOf))
  const y = (ratio: number) => Math.round(top + METRIC_HEIGHT * (1 - ratio / max))
  return (
    <>
      <path class="chart-grid" d={`M${LEFT} ${y(0)}H${spans.at(-1)!.to}`} />
      <path
        class="reconcile-metric"
        d={stepArea(
          spans,
          () => y(0),
          (span) => y(ratioOf(span)),
        )}
      />
      <path class="target-line" d={`M${LEFT} ${y(1)}H${spans.at(-1)!.to}`} />
      <text class="chart-label" x={spans.at(-1)!.to} y={y(1) - 4} text-anchor="end">
        {`${metric.name} ${RECONCILE_STRINGS[language].target} ${metric.target}`}
      </text>
    </>
  )
}

const MIN_LABEL_WIDTH = 24

function timeLabels(
  data: ReconcileData,
  spans: readonly StateSpan[],
  width: number,
): readonly (readonly [number, string])[] {
  const start = data.samples[0]!.at
  const x = (at: number) => LEFT + ((at - start) / Math.max(1, data.end - start)) * (width - LEFT - RIGHT)
  if (spans[0]!.decision)
    return timeTicks(start, data.end, width).flatMap((at) => (at % 1000 === 0 ? [[x(at), clockTime(at)] as const] : []))
  const lengths = lengthsOf(data)
  return spans.flatMap(({ from, to }, index) =>
    to - from < MIN_LABEL_WIDTH ? [] : [[(from + to) / 2, shortDuration(lengths[index]!).replace(' ', '')] as const],
  )
}

/** Keeps the steps wide enough to be told apart. */
function latestSteps(data: ReconcileData, width: number): ReconcileData {
  const first = data.samples.length - Math.max(6, Math.floor(width / 46))
  if (first <= 0 || data.samples[0]!.value.decision) return data
  return { ...data, samples: data.samples.slice(first), earlier: previousOf(data, first) }
}

function legendOf({ desired, observed, ready, decision }: ReconcileState, language: Language) {
  const strings = RECONCILE_STRINGS[language]
  const counts = [
    ['desired-line', strings.desired, desired],
    ['observed-line', strings.observed, observed],
    ['reconcile-ready', strings.ready, ready],
  ] as const
  if (!decision) return [...counts, ['reconcile-gap', strings.gap, Math.abs(desired - observed)] as const]
  return [
    ...counts,
    ['recommended-line', strings.recommended, decision.recommended ?? '–'] as const,
    ['reconcile-metric', decision.metric.name, decision.metric.current ?? strings.unknown] as const,
  ]
}

function Chart({ data: all, language, width }: ViewProps<ReconcileData>) {
  const strings = RECONCILE_STRINGS[language]
  const data = latestSteps(all, width)
  const [index, select] = useLatestStep(data.samples.length)
  const { at, value } = data.samples[index]!
  const { decision } = value
  const spans = spansOf(data, width, decision !== undefined)
  const countsBottom = decision ? 106 : 140
  const bottom = decision ? countsBottom + 12 + METRIC_HEIGHT : countsBottom
  const current = spans[index]!
  return (
    <div class="chart">
      {decision && <Formula decision={decision} language={language} />}
      <svg width={width} height={bottom + 20} role="img" aria-label={strings.title} {...pointerHandlers(spans, select)}>
        <Counts spans={spans} bottom={countsBottom} />
        {decision && <Metric spans={spans} top={countsBottom + 12} language={language} />}
        {!decision && <path class="chart-grid" d={spans.map(({ to }) => `M${to} ${bottom}v16`).join('')} />}
        {timeLabels(data, spans, width).map(([x, label]) => (
          <text key={x} class="interval" x={x} y={bottom + 14} text-anchor="middle">
            {label}
          </text>
        ))}
        <Cursor x={(current.from + current.to) / 2} top={TOP - 10} bottom={bottom} />
      </svg>
      <Legend entries={legendOf(value, language)} />
      <Stepper {...{ language, index, select }} count={spans.length}>
        <span class="aside">{clockTime(at)} · </span>
        {changeText(data, index, language)} {comparison(value, language)}
      </Stepper>
      {!decision && <p class="chart-note">{strings.notToScale}</p>}
    </div>
  )
}

function Text({ data, language }: ViewProps<ReconcileData>) {
  const strings = RECONCILE_STRINGS[language]
  const { decision } = data.samples.at(-1)!.value
  const extra = decision ? [strings.metric, strings.recommended] : []
  const rows = data.samples.map(({ at, value }, index) => [
    `${clockTime(at)}.${String(Math.floor(at) % 1000).padStart(3, '0')}`,
    value.desired,
    value.observed,
    value.ready,
    ...(value.decision ? [value.decision.metric.current ?? strings.unknown, value.decision.recommended ?? '–'] : []),
    changeText(data, index, language),
  ])
  const columns = [strings.time, strings.desired, strings.observed, strings.ready, ...extra, strings.change]
  return (
    <>
      {decision && <Formula decision={decision} language={language} />}
      <Table label={strings.title} columns={columns} rows={rows} />
    </>
  )
}

export const view: PictureView<ReconcileData> = {
  Graphic: (props) => <Chart key={props.options.subject} {...props} />,
  Text,
  empty: {
    en: 'There is no workload yet. Create one, then scale it or delete one of its Pods.',
    'zh-cn': '还没有工作负载。先创建一个，再对它扩缩容或删除它的一个 Pod。',
  },
  emptyCommand: 'kubectl create deployment demo --image=nginx:1.27 --replicas=3',
}
