/** Charts a rollout: old and new Pods stacked between the Deployment's limits, and failing requests below. */

import { CountAxis, Legend, type Span, stepArea, stepLine } from '#shared/chart.ts'
import { shortDuration, timeTicks } from '#shared/format.ts'
import { Table } from '#shared/table.ts'
import type { Language } from '../../../platform/language.ts'
import { Cursor, pointerHandlers } from '../chart.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import { Stepper, useLatestStep } from '../Stepper.tsx'
import type { RolloutData, RolloutState } from './data.ts'
import { percent, ROLLOUT_STRINGS, totalOf } from './strings.ts'
import '../pictures.css'

/** From bottom to top. Terminating Pods do not count toward `maxSurge`, so they are drawn last. */
const LAYERS = ['newReady', 'oldReady', 'oldUnready', 'newUnready', 'terminating'] as const

const LEFT = 26
const RIGHT = 46
const TOP = 18
const PODS_BOTTOM = 136
const REQUESTS = { top: 158, bottom: 180 }

type StateSpan = Span & RolloutState

const stacked = (state: RolloutState, layers: number): number =>
  LAYERS.slice(0, layers).reduce((sum, layer) => sum + state[layer], 0)
const upperLimit = ({ replicas, maxSurge }: RolloutState): number => replicas + maxSurge
const lowerLimit = ({ replicas, maxUnavailable }: RolloutState): number => replicas - maxUnavailable

interface PartProps {
  readonly spans: readonly StateSpan[]
  readonly language: Language
}

function Pods({ spans, language }: PartProps) {
  const strings = ROLLOUT_STRINGS[language]
  const last = spans.at(-1)!
  const max = Math.max(1, ...spans.flatMap((span) => [upperLimit(span), totalOf(span) + span.terminating]))
  const y = (count: number) => Math.round(PODS_BOTTOM - (count / max) * (PODS_BOTTOM - TOP))
  const isBandThin = y(lowerLimit(last)) - y(upperLimit(last)) < 12
  return (
    <>
      <CountAxis from={LEFT} to={last.to} max={max} y={y} />
      {LAYERS.map((layer, level) => (
        <path
          key={layer}
          class={`rollout-${layer}`}
          d={stepArea(
            spans,
            (span) => y(stacked(span, level)),
            (span) => y(stacked(span, level + 1)),
          )}
        />
      ))}
      {!last.isRecreate && (
        <>
          <path class="limit-line" d={stepLine(spans, (span) => y(upperLimit(span)))} />
          <path class="limit-line" d={stepLine(spans, (span) => y(lowerLimit(span)))} />
          <text class="chart-label" x={last.to + 5} y={y(upperLimit(last))} dy={isBandThin ? '-0.1em' : '0.35em'}>
            {`${strings.max} ${upperLimit(last)}`}
          </text>
          <text class="chart-label" x={last.to + 5} y={y(lowerLimit(last))} dy={isBandThin ? '0.9em' : '0.35em'}>
            {`${strings.min} ${lowerLimit(last)}`}
          </text>
        </>
      )}
    </>
  )
}

/** A failure of a few milliseconds must remain visible. */
const MIN_FAILURE_WIDTH = 2

function Requests({ spans, service, language }: PartProps & { readonly service: string }) {
  const { top, bottom } = REQUESTS
  const widened = spans.map((span) => ({ ...span, to: Math.max(span.to, span.from + MIN_FAILURE_WIDTH) }))
  return (
    <>
      <text x={LEFT} y={top - 5}>
        {ROLLOUT_STRINGS[language].requests(service)}
      </text>
      <path
        class="rollout-served"
        d={stepArea(
          spans,
          () => bottom,
          ({ traffic }) => (traffic ? top : bottom),
        )}
      />
      <path
        class="rollout-failing"
        d={stepArea(
          widened,
          () => bottom,
          ({ traffic }) => bottom - (traffic?.failing ?? 0) * (bottom - top),
        )}
      />
    </>
  )
}

const serviceOf = ({ samples }: RolloutData): string | undefined =>
  samples.findLast(({ value }) => value.traffic)?.value.traffic?.service

function Summary({ data, language }: ViewProps<RolloutData>) {
  const strings = ROLLOUT_STRINGS[language]
  const losses = (data.failingFor > 0 || !data.isFailingNow) && (
    <b class={data.failingFor > 0 ? 'has-failures' : ''}>{strings.losses(data)}</b>
  )
  return (
    <p class="rollout-summary">
      {strings.progress(data)}{' '}
      {data.revision === 1 || data.completedAt === 0
        ? strings.howToStart
        : serviceOf(data)
          ? losses
          : strings.noService}
      {data.isFailingNow && <b class="has-failures"> {strings.failingNow}</b>}
    </p>
  )
}

function Limits({ state, language }: { readonly state: RolloutState; readonly language: Language }) {
  const strings = ROLLOUT_STRINGS[language]
  return <p class="chart-note">{state.isRecreate ? strings.recreate : strings.limits(state)}</p>
}

function Chart(props: ViewProps<RolloutData>) {
  const { data, language, width } = props
  const { samples } = data
  const strings = ROLLOUT_STRINGS[language]
  const [index, select] = useLatestStep(samples.length)
  const end = Math.max(data.end, 1)
  const x = (at: number) => Math.round(LEFT + (at / end) * (width - LEFT - RIGHT))
  const spans = samples.map(({ at, value }, step) => ({ ...value, from: x(at), to: x(samples[step + 1]?.at ?? end) }))
  const service = serviceOf(data)
  const bottom = service ? REQUESTS.bottom : PODS_BOTTOM
  const current = spans[index]!
  const layers = LAYERS.filter((layer) => layer !== 'oldUnready' || spans.some(({ oldUnready }) => oldUnready > 0))
  return (
    <div class="chart">
      <Summary {...props} />
      <svg width={width} height={bottom + 18} role="img" aria-label={strings.title} {...pointerHandlers(spans, select)}>
        <Pods spans={spans} language={language} />
        {service && <Requests spans={spans} service={service} language={language} />}
        {timeTicks(0, end, width).map((at) => (
          <text key={at} x={x(at)} y={bottom + 14} text-anchor="middle">
            {at === 0 ? '0' : shortDuration(at)}
          </text>
        ))}
        <Cursor x={(current.from + current.to) / 2} top={TOP - 10} bottom={bottom} />
      </svg>
      <Legend
        entries={[
          ...layers.map((layer) => [`rollout-${layer}`, strings[layer], current[layer]] as const),
          ...(current.traffic ? [['rollout-failing', strings.failing, percent(current.traffic.failing)] as const] : []),
        ]}
      />
      <Stepper {...{ language, index, select }} count={samples.length}>
        <span class="aside">{shortDuration(samples[index]!.at)} · </span>
        {strings.state(current)} {current.traffic && strings.traffic(current.traffic)}
      </Stepper>
      <Limits state={current} language={language} />
    </div>
  )
}

function Text(props: ViewProps<RolloutData>) {
  const strings = ROLLOUT_STRINGS[props.language]
  const { samples } = props.data
  const last = samples.at(-1)!.value
  const rows = samples.map(({ at, value }) => [
    shortDuration(at).replace(' ', '\u00a0'),
    ...LAYERS.map((layer) => value[layer]),
    value.traffic ? percent(value.traffic.failing) : '–',
  ])
  return (
    <>
      <Summary {...props} />
      <Limits state={last} language={props.language} />
      <Table
        label={strings.title}
        columns={[strings.time, ...LAYERS.map((layer) => strings[layer]), strings.failing]}
        rows={rows}
      />
    </>
  )
}

function Controls({ data, language, setOptions }: ViewProps<RolloutData | undefined>) {
  if (!data || data.revisions.length < 2) return null
  const choose = (value: string) => setOptions({ to: Number(value) === data.revisions.at(-1) ? '' : value })
  return (
    <label>
      <span>{ROLLOUT_STRINGS[language].revision}</span>
      <select value={data.revision} onChange={({ currentTarget }) => choose(currentTarget.value)}>
        {data.revisions.map((revision) => (
          <option key={revision} value={revision}>
            {revision}
          </option>
        ))}
      </select>
    </label>
  )
}

export const view: PictureView<RolloutData> = {
  Graphic: (props) => <Chart key={`${props.options.subject} ${props.data.revision}`} {...props} />,
  Text,
  Controls,
  empty: {
    en: 'There is no Deployment yet. Create one, then change its Pod template to start a rollout.',
    'zh-cn': '还没有 Deployment。先创建一个，再修改它的 Pod 模板来触发滚动更新。',
  },
  emptyCommand: 'kubectl create deployment demo --image=nginx:1.27 --replicas=4',
}
