/** Draws a figure's recent past on one time axis: its requests, a lane for each Pod, and charts of its measures. */
import type { ComponentChildren, JSX } from 'preact'
import { type Figure, showsBoard } from '../file/figure.ts'
import type { JobRun, PodPeriod, PodState, Span, Timeline } from '../protocol.ts'
import { axisOriginOf, clientName, inputText, measureText, type ViewProps } from './wording.ts'

const MIN_NAMED_LANE = 9
const MAX_TICKS = 6
const TICK_SECONDS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200]

const standsAlone = (figure: Figure): boolean => !showsBoard(figure) && !figure.show.picture

/** In pixels. A timeline is small beside another drawing. */
function heightsOf(figure: Figure): Readonly<Record<'lane' | 'row' | 'chart', number>> {
  if (!standsAlone(figure)) return { lane: 11, row: 16, chart: 44 }
  const { lanes, chart } = figure.show
  return { lane: lanes > 8 ? 16 : 22, row: 22, chart: lanes > 0 || chart.length > 1 ? 76 : 120 }
}

export const percentAt = ({ from, to }: Timeline, time: number): number =>
  Math.max(0, (100 * (time - from)) / (to - from))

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

/** A row for each of the latest runs. A run waits from its scheduled time, or from the failure of the one before. */
function RunLanes({ figure, frame: { timeline, tones }, strings, translate }: ViewProps): JSX.Element {
  const { runs = [] } = timeline
  const { lanes, runs: label = '' } = figure.show
  const first = Math.max(0, runs.length - lanes)
  const leftOf = (at: number): JSX.CSSProperties => ({ left: `${percentAt(timeline, at)}%` })
  const marksOf = (run: JobRun, previous: JobRun | undefined): JSX.Element | null => {
    if (run.to < timeline.from) return null
    const since = run.due ?? (previous?.outcome === 'failed' ? previous.to : run.from)
    return (
      <>
        {run.from - since >= MIN_LABELLED_WAIT && (
          <span class="live-wait" style={spanStyle(timeline, { from: since, to: run.from })}>
            <small>{strings[run.due === undefined ? 'seconds' : 'late'](Math.round((run.from - since) / 1000))}</small>
          </span>
        )}
        <i class={`is-ready tone-${tones[0]?.tone ?? 0}`} style={{ ...spanStyle(timeline, run), height: '100%' }} />
        {run.skipped
          ?.filter((at) => at >= timeline.from)
          .map((at) => (
            <b key={at} class="live-due" style={leftOf(at)}>
              ◇
            </b>
          ))}
        {run.due !== undefined && (
          <b class="live-due" style={leftOf(run.due)}>
            ◆
          </b>
        )}
        <b class={`live-outcome is-${run.outcome}-run`} style={leftOf(run.to)}>
          {OUTCOME_SIGNS[run.outcome]}
        </b>
      </>
    )
  }
  const rows = Array.from({ length: lanes }, (_, row) => first + row).map((index) => (
    <Row
      key={index}
      label={runs[index] ? `${translate(label)} ${runs[index].number}` : '\u00a0'}
      height={heightsOf(figure).row}
      timeline={timeline}
    >
      {runs[index] && marksOf(runs[index], runs[index - 1])}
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
function Axis({ frame: { timeline }, strings }: ViewProps): JSX.Element {
  const origin = axisOriginOf(timeline)
  const step = TICK_SECONDS.find((seconds) => seconds * 1000 * MAX_TICKS >= timeline.to - timeline.from) ?? 3600
  const first = Math.max(0, Math.ceil((timeline.from - origin) / (step * 1000)))
  const ticks = Array.from({ length: MAX_TICKS + 1 }, (_, index) => (first + index) * step)
    .map((seconds) => ({ seconds, left: percentAt(timeline, origin + seconds * 1000) }))
    .filter(({ left }) => left < 96)
  return (
    <div class="live-axis">
      {ticks.map(({ seconds, left }) => (
        <small key={seconds} style={{ left: `${left}%` }}>
          {step < 60 ? strings.seconds(seconds) : strings.minutes(seconds / 60)}
        </small>
      ))}
    </div>
  )
}

/** As percentages of the timeline: the least room for a name, and the room for one to the left of its line. */
const MIN_NAME_WIDTH = 8
const LATE_NAME_WIDTH = 45

/** Names each input that has room. Late in the timeline, the last name stands to the left of its line. */
function InputMark(props: ViewProps): JSX.Element {
  const { timeline } = props.frame
  const inputs = timeline.namedInputs ?? []
  const lefts = inputs.map(({ at }) => percentAt(timeline, at))
  const last = lefts.at(-1) ?? 0
  const isLate = last > 100 - LATE_NAME_WIDTH
  const lastBegins = isLate ? last - LATE_NAME_WIDTH : last
  const names = inputs.map((input, index) => {
    const left = lefts[index]!
    const isLast = index === inputs.length - 1
    const isBefore = isLast && isLate
    const room = (isLast ? 100 : Math.min(lefts[index + 1]!, lastBegins)) - left
    if (!isLast && room < MIN_NAME_WIDTH) return null
    const side = isBefore
      ? { right: `${100 - left}%`, maxWidth: `${LATE_NAME_WIDTH}%` }
      : { left: `${left}%`, maxWidth: `${room}%` }
    return (
      <small key={`${input.at} ${input.name}`} class={isBefore ? 'is-before' : undefined} style={side}>
        {inputText(props, input)}
      </small>
    )
  })
  return <div class="live-input">{names}</div>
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

function PodRows(props: ViewProps): JSX.Element {
  const { runs, containers } = props.figure.show
  if (runs !== undefined) return <RunLanes {...props} />
  return containers > 0 ? <ContainerLanes {...props} /> : <Lanes {...props} />
}

export function TimelineChart(props: ViewProps): JSX.Element {
  const { figure, frame, strings } = props
  const { clients, show } = figure
  const { timeline } = frame
  return (
    <div class={standsAlone(figure) ? 'live-timeline is-large' : 'live-timeline'} aria-hidden="true">
      {figure.settings.length + figure.buttons.length > 0 && <InputMark {...props} />}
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
      {show.lanes > 0 && <PodRows {...props} />}
      {show.chart.map(({ measure }, index) => (
        <Series key={measure} {...props} index={index} />
      ))}
      <Axis {...props} />
      {show.lanes > 0 && (show.runs === undefined ? <Legend {...props} /> : <RunLegend {...props} />)}
    </div>
  )
}
