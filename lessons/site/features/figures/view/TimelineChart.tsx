/** Draws a figure's recent past on one time axis: its requests, a lane for each Pod, and charts of its measures. */
import type { ComponentChildren, JSX, RefObject } from 'preact'
import { useRef } from 'preact/hooks'
import { textWidth } from '#shared/drawing/sizes.ts'
import { useWidth } from '#shared/use-width.ts'
import { type Figure, showsBoard } from '../file/figure.ts'
import type { JobRun, PodPeriod, PodState, Span, Timeline } from '../protocol.ts'
import { axisOriginOf, clientName, inputText, measureText, type ViewProps } from './wording.ts'

const MIN_NAMED_LANE = 9
const MAX_TICKS = 6
const TICK_SECONDS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200]

/** In pixels, until a script has measured it. */
const EXPECTED_TRACK_WIDTH = 480
/** In pixels, as in `timeline.css`. */
const NAME_TEXT = { size: 11, padding: 10 }
const WAIT_TEXT = { size: 10, padding: 2 }

interface ChartProps extends ViewProps {
  /** The width of the time axis in pixels. */
  readonly trackWidth: number
}

/** The percentage of the time axis that a text needs. */
const shareOf = (text: string, { size, padding }: typeof NAME_TEXT, trackWidth: number): number =>
  (100 * (textWidth(text, size) + padding)) / trackWidth

const standsAlone = (figure: Figure): boolean => !showsBoard(figure) && !figure.show.picture

/** In pixels. A timeline is small beside another drawing. */
function heightsOf(figure: Figure): Readonly<Record<'lane' | 'row' | 'chart', number>> {
  if (!standsAlone(figure)) return { lane: 11, row: 16, chart: 44 }
  const { lanes, chart } = figure.show
  return { lane: lanes > 8 ? 16 : 22, row: 22, chart: lanes > 0 || chart.length > 1 ? 76 : 120 }
}

const percentAt = ({ from, to }: Timeline, time: number): number => Math.max(0, (100 * (time - from)) / (to - from))

function spanStyle(timeline: Timeline, { from, to }: Omit<Span<unknown>, 'value'>): JSX.CSSProperties {
  const left = percentAt(timeline, from)
  return { left: `${left.toFixed(2)}%`, width: `${(percentAt(timeline, to) - left).toFixed(2)}%` }
}

interface RowProps {
  readonly label: ComponentChildren
  readonly height: number
  readonly timeline: Timeline
  readonly children: ComponentChildren
}

const Row = ({ label, height, timeline, children }: RowProps): JSX.Element => (
  <>
    <small>{label}</small>
    <div class="live-track" style={{ height }}>
      {children}
      {timeline.inputs.map((at) => (
        <hr key={at} style={{ left: `${percentAt(timeline, at)}%` }} />
      ))}
    </div>
  </>
)

/** Each lane is named after its latest Pod, if there is room. An earlier Pod in the lane has its name on its bar. */
function Lanes({ figure, frame: { timeline }, strings }: ViewProps): JSX.Element {
  const count = Math.max(figure.show.lanes, timeline.lanes.length)
  const share = 100 / count
  const height = Math.max(2, figure.show.lanes) * heightsOf(figure).lane
  const names = timeline.lanes.map((lane) => lane.at(-1)?.value.shortName)
  const isNamed = height / count >= MIN_NAMED_LANE && names.some(Boolean)
  const label = isNamed ? (
    <span class="live-lane-names" style={{ height, gridTemplateRows: `repeat(${count}, minmax(0, 1fr))` }}>
      {names.map((name, index) => (
        <span key={index}>{name}</span>
      ))}
    </span>
  ) : (
    strings.podLanes
  )
  const placeOf = (lane: number) => ({ top: `${lane * share}%`, height: `calc(${share}% - 2px)` })
  const bars = timeline.lanes.flatMap((lane, index) =>
    lane.map((span) => (
      <i
        key={`${span.value.name} ${span.from} ${span.value.state}`}
        class={`is-${span.value.state} tone-${span.value.tone}`}
        style={{ ...spanStyle(timeline, span), ...placeOf(index) }}
      >
        {isNamed && span.value.state === 'ready' && span.value.shortName !== names[index] && span.value.shortName}
      </i>
    )),
  )
  return (
    <Row label={label} height={height} timeline={timeline}>
      {bars}
      {timeline.lanes.map((lane, index) =>
        restartsIn(lane).map(({ from }) => (
          <i key={from} class="is-restart" style={{ left: `${percentAt(timeline, from)}%`, ...placeOf(index) }} />
        )),
      )}
    </Row>
  )
}

const restartsIn = (lane: readonly Span<PodPeriod>[]): readonly Span<PodPeriod>[] =>
  lane.filter(({ value }, index) => index > 0 && (value.restarts ?? 0) > (lane[index - 1]!.value.restarts ?? 0))

/** A row for each container, with its name. */
function ContainerLanes({ figure, frame: { timeline } }: ViewProps): JSX.Element {
  const rows = Array.from({ length: figure.show.lanes }, (_, index) => {
    const lane = timeline.lanes[index] ?? []
    return (
      <Row
        key={index}
        label={lane.at(-1)?.value.name.split('/')[1] ?? '\u00a0'}
        height={heightsOf(figure).row}
        timeline={timeline}
      >
        {lane.map((span) => (
          <i
            key={`${span.from} ${span.value.state}`}
            class={`is-${span.value.state} tone-0`}
            style={{ ...spanStyle(timeline, span), top: 0, height: '100%' }}
          />
        ))}
        {restartsIn(lane).map(({ from }) => (
          <i key={from} class="is-restart" style={{ left: `${percentAt(timeline, from)}%` }} />
        ))}
      </Row>
    )
  })
  return <>{rows}</>
}

function Series({
  figure,
  frame: { timeline, measures },
  translate,
  index,
}: ViewProps & { readonly index: number }): JSX.Element {
  const { measure, label, max, line } = figure.show.chart[index]!
  const percentOf = (value: number): string => `${Math.min(100, (100 * value) / max)}%`
  const heading = (
    <>
      {translate(label)} <b>{measureText(measures[measure])}</b>
    </>
  )
  const level = typeof line === 'string' ? measures[line] : line
  return (
    <Row label={heading} height={heightsOf(figure)[max === 1 ? 'row' : 'chart']} timeline={timeline}>
      {timeline.series[index]!.map((span) => (
        <i
          key={`${span.from} ${span.value}`}
          class={`is-level tone-${index}`}
          style={{ ...spanStyle(timeline, span), height: percentOf(span.value) }}
        />
      ))}
      <small class="live-scale">{max}</small>
      {level !== undefined && (
        <u style={{ bottom: percentOf(Number(level)) }}>
          {Number(level) > 0 && Number(level) < max && <small>{measureText(level)}</small>}
        </u>
      )}
    </Row>
  )
}

const MIN_LABELLED_WAIT = 5000
const OUTCOME_SIGNS = { running: '', succeeded: '✓', failed: '✗', deleted: '✗' }

interface RunProps extends ChartProps {
  readonly run: JobRun
  readonly previous: JobRun | undefined
}

/**
 * A run waits from its scheduled time, or from the failure of the one before. The length of that wait stands before the run, or after
 * it if the run is too close to the start of the axis.
 */
function RunMarks({ frame: { timeline, tones }, strings, trackWidth, run, previous }: RunProps): JSX.Element | null {
  if (run.to < timeline.from) return null
  const placeAt = (at: number): JSX.CSSProperties => ({ '--at': `${percentAt(timeline, at)}%` })
  const isScheduled = run.due !== undefined
  const since = run.due ?? (previous?.outcome === 'failed' ? previous.to : run.from)
  const hasWaited = run.from - since >= MIN_LABELLED_WAIT
  const seconds = Math.round((run.from - since) / 1000)
  const length = strings[isScheduled ? 'late' : 'seconds'](seconds)
  const fitsBefore = shareOf(length, WAIT_TEXT, trackWidth) <= percentAt(timeline, run.due ?? run.from)
  return (
    <>
      {hasWaited && (
        <span class="live-wait" style={spanStyle(timeline, { from: since, to: run.from })}>
          {fitsBefore && <small>{length}</small>}
        </span>
      )}
      <i class={`is-ready tone-${tones[0]?.tone ?? 0}`} style={{ ...spanStyle(timeline, run), height: '100%' }} />
      {run.skipped
        ?.filter((at) => at >= timeline.from)
        .map((at) => (
          <b key={at} class="live-due" style={placeAt(at)}>
            ◇
          </b>
        ))}
      {run.due !== undefined && (
        <b class="live-due" style={placeAt(run.due)}>
          ◆
        </b>
      )}
      <b class={`live-outcome is-${run.outcome}-run`} style={placeAt(run.to)}>
        {OUTCOME_SIGNS[run.outcome]}
        {hasWaited && !fitsBefore && <small>{isScheduled ? length : strings.waited(seconds)}</small>}
      </b>
    </>
  )
}

/** A row for each of the latest runs. */
function RunLanes(props: ChartProps): JSX.Element {
  const { figure, frame, translate } = props
  const { timeline } = frame
  const { runs = [] } = timeline
  const { lanes, runs: label = '' } = figure.show
  const first = Math.max(0, runs.length - lanes)
  const rows = Array.from({ length: lanes }, (_, row) => first + row).map((index) => (
    <Row
      key={index}
      label={runs[index] ? `${translate(label)} ${runs[index].number}` : '\u00a0'}
      height={heightsOf(figure).row}
      timeline={timeline}
    >
      {runs[index] && <RunMarks {...props} run={runs[index]} previous={runs[index - 1]} />}
    </Row>
  ))
  return <>{rows}</>
}

function RunLegend({ frame: { timeline, tones }, strings }: ViewProps): JSX.Element {
  const { runs = [] } = timeline
  const outcomes = new Set(runs.map(({ outcome }) => outcome).filter((outcome) => outcome !== 'running'))
  return (
    <div class="live-legend">
      {runs.some(({ due }) => due !== undefined) && <small>{`◆ ${strings.due}`}</small>}
      {runs.some(({ skipped }) => skipped?.length) && <small>{`◇ ${strings.skipped}`}</small>}
      <small>
        <i class={`is-ready tone-${tones[0]?.tone ?? 0}`} />
        {strings.outcomes.running}
      </small>
      {[...outcomes].map((outcome) => (
        <small key={outcome}>
          <b class={`is-${outcome}-run`}>{OUTCOME_SIGNS[outcome]}</b> {strings.outcomes[outcome]}
        </small>
      ))}
    </div>
  )
}

/** Later inputs do not move the zero, and the time before it has no labels. */
function Axis({
  frame: { timeline },
  strings,
  element,
}: ViewProps & { readonly element: RefObject<HTMLDivElement> }): JSX.Element {
  const origin = axisOriginOf(timeline)
  const step = TICK_SECONDS.find((seconds) => seconds * 1000 * MAX_TICKS >= timeline.to - timeline.from) ?? 3600
  const first = Math.max(0, Math.ceil((timeline.from - origin) / (step * 1000)))
  const ticks = Array.from({ length: MAX_TICKS + 1 }, (_, index) => (first + index) * step)
    .map((seconds) => ({ seconds, left: percentAt(timeline, origin + seconds * 1000) }))
    .filter(({ left }) => left < 96)
  return (
    <div class="live-axis" ref={element}>
      {ticks.map(({ seconds, left }) => (
        <small key={seconds} style={{ left: `${left}%` }}>
          {step < 60 ? strings.seconds(seconds) : strings.minutes(seconds / 60)}
        </small>
      ))}
    </div>
  )
}

/**
 * Names the latest input, on the left of its line if that side has more room and the name needs it. An earlier input has its name only
 * if all of it fits.
 */
function InputNames(props: ChartProps): JSX.Element {
  const { timeline } = props.frame
  const inputs = (timeline.namedInputs ?? []).map((input) => {
    const text = inputText(props, input)
    const left = percentAt(timeline, input.at)
    return { key: `${input.at} ${input.name}`, text, left, right: left + shareOf(text, NAME_TEXT, props.trackWidth) }
  })
  const last = inputs.at(-1)
  if (!last) return <div class="live-input" />
  const isBefore = last.right > 100 && last.left > 50
  const lastBegins = isBefore ? last.left - (last.right - last.left) : last.left
  const earlier = inputs
    .slice(0, -1)
    .filter(({ right }, index) => right <= Math.min(inputs[index + 1]!.left, lastBegins))
  return (
    <div class="live-input">
      {[...earlier, last].map(({ key, text, left }) =>
        key === last.key && isBefore ? (
          <small key={key} class="is-before" style={{ right: `${100 - left}%`, maxWidth: `${left}%` }}>
            {text}
          </small>
        ) : (
          <small key={key} style={{ left: `${left}%`, maxWidth: `${100 - left}%` }}>
            {text}
          </small>
        ),
      )}
    </div>
  )
}

const LEGEND_ORDER: readonly PodState[] = [
  'ready',
  'waiting',
  'starting',
  'unready',
  'failing',
  'leaving',
  'done',
  'stopped',
]

/** Names only the states that are in view. If Pods differ in colour, it names the colours instead of `ready`. */
function Legend({ figure, frame: { timeline, tones }, strings }: ViewProps): JSX.Element {
  const namesOf = (state: PodState): readonly string[] => {
    if (state !== 'ready') return [strings.pods[state]]
    if (figure.show.containers > 0) return [strings.running]
    return tones.length > 1 ? tones.map(({ name }) => name) : [strings.pods.ready]
  }
  const seen = new Set(timeline.lanes.flat().map(({ value }) => value.state))
  return (
    <div class="live-legend">
      {LEGEND_ORDER.filter((state) => seen.has(state)).flatMap((state) =>
        namesOf(state).map((name, at) => (
          <small key={name}>
            <i class={`is-${state} tone-${figure.show.containers > 0 ? 0 : (tones[at]?.tone ?? 0)}`} />
            {name}
          </small>
        )),
      )}
      {timeline.lanes.some((lane) => restartsIn(lane).length > 0) && (
        <small>
          <i class="is-restart" />
          {strings.restart}
        </small>
      )}
    </div>
  )
}

function PodRows(props: ChartProps): JSX.Element {
  const { runs, containers } = props.figure.show
  if (runs !== undefined) return <RunLanes {...props} />
  return containers > 0 ? <ContainerLanes {...props} /> : <Lanes {...props} />
}

export function TimelineChart(props: ViewProps): JSX.Element {
  const { figure, frame, strings } = props
  const { clients, show } = figure
  const { timeline } = frame
  const axis = useRef<HTMLDivElement>(null)
  const trackWidth = useWidth(axis, EXPECTED_TRACK_WIDTH)
  return (
    <div class={standsAlone(figure) ? 'live-timeline is-large' : 'live-timeline'} aria-hidden="true">
      {figure.settings.length + figure.buttons.length > 0 && <InputNames {...props} trackWidth={trackWidth} />}
      {clients.map(({ name }, index) => (
        <Row
          key={name}
          label={clients.length > 1 ? clientName(props, index) : strings.requests}
          height={heightsOf(figure).row}
          timeline={timeline}
        >
          {timeline.failures[index]!.map((span) => (
            <i
              key={`${span.from} ${span.value}`}
              class={span.value ? 'is-failed' : 'is-served'}
              style={spanStyle(timeline, span)}
            />
          ))}
        </Row>
      ))}
      {show.lanes > 0 && <PodRows {...props} trackWidth={trackWidth} />}
      {show.chart.map(({ measure }, index) => (
        <Series key={measure} {...props} index={index} />
      ))}
      <Axis {...props} element={axis} />
      {show.lanes > 0 && (show.runs === undefined ? <Legend {...props} /> : <RunLegend {...props} />)}
    </div>
  )
}
