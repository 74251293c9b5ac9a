/**
 * Draws the steps that followed a command, in one lane per component, with arrows for writes to the API server and watch events from it.
 * Steps have no numbers, which would compete with those of the lesson's lists.
 */
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Actor } from '#engine/cluster/acts/act.ts'
import { Legend } from '#shared/chart.ts'
import { shortDuration } from '#shared/format.ts'
import { Table } from '#shared/table.ts'
import type { Language } from '../../../platform/language.ts'
import { isEarlyLesson } from '../../../session/early-lesson.ts'
import type { PictureView, ViewProps } from '../picture.ts'
import { Sentence, Stepper } from '../Stepper.tsx'
import type { TimelineData } from './data.ts'
import {
  CHIP_HEIGHT,
  type Columns,
  chainOf,
  chipWidth,
  columnsOf,
  isSameActor,
  isWatched,
  type Lane,
  lanesOf,
  UPRIGHT_CHIP_WIDTH,
} from './layout.ts'
import { PLAIN_TIMELINE_STRINGS } from './plain-strings.ts'
import type { Step } from './step.ts'
import { controllerName, sentenceOf, TIMELINE_STRINGS } from './strings.ts'
import '../pictures.css'

const AXIS_HEIGHT = 18
/** A step that follows its cause later than this was triggered by a timer. */
const WATCH_DELAY = 1500
const TIME_WIDTH = 40

const wordingFor = (language: Language) => (isEarlyLesson() ? PLAIN_TIMELINE_STRINGS : TIMELINE_STRINGS)[language]

function laneLabel(actor: Actor | undefined, language: Language): readonly [string, string] {
  const strings = wordingFor(language)
  if (!actor) return [strings.apiServer, strings.stores]
  if (actor.name === 'kube-scheduler') return [strings.scheduler, '']
  if (actor.role === 'controller') return [controllerName(actor.name), strings.controller]
  return actor.role === 'kubelet' ? ['kubelet', actor.name] : [actor.name, '']
}

interface LabelProps {
  readonly lanes: readonly Lane[]
  readonly current: Step
  readonly language: Language
}

const LaneLabels = ({ lanes, current, language }: LabelProps) => (
  <div class="timeline-labels" aria-hidden="true">
    {lanes.map((lane) => {
      const [name, note] = laneLabel(lane.actor, language)
      const classes = [
        lane.group,
        lane.isIdle && 'idle',
        !lane.actor && 'api',
        isSameActor(lane.actor, current.actor) && 'current',
      ]
      const style = { top: `${lane.y - lane.height / 2}px`, height: `${lane.height}px` }
      return (
        <div key={name + note} class={classes.filter(Boolean).join(' ')} style={style} title={`${name} ${note}`}>
          <b>{name}</b> <span>{note}</span>
        </div>
      )
    })}
  </div>
)

interface Geometry extends Columns {
  readonly steps: readonly Step[]
  readonly radius: number
  readonly apiY: number
  readonly bottom: number
  readonly x: (index: number) => number
  readonly y: (index: number) => number
}

interface StepProps {
  readonly geometry: Geometry
  readonly index: number
}

/** The watch event that triggered a step, or the line from the component's previous step. */
function CauseArrow({ geometry: { steps, x, y, apiY, radius, isUpright, chipHeight }, index }: StepProps) {
  const { cause } = steps[index]!
  if (cause === undefined) return null
  const from = x(cause)
  const to = x(index) - radius - 1
  const level = y(index)
  if (!isWatched(steps, steps[index]!))
    return y(cause) === level ? <path class="local-line" d={`M${from + radius} ${level}H${to}`} /> : null
  const side = Math.sign(level - apiY)
  const bend = isUpright ? 2 : 8
  const start = `M${from + (isUpright ? 6 : 14)} ${apiY + (side * chipHeight) / 2}`
  return (
    <>
      <path
        class="watch-line"
        d={`${start}V${level - side * bend}q0 ${side * bend} ${bend} ${side * bend}H${to - 4}`}
      />
      <path class="watch-head" d={`M${to} ${level}l-6 -3.5v7z`} />
    </>
  )
}

function WriteArrow({ geometry: { steps, x, y, apiY, isUpright, chipHeight }, index }: StepProps) {
  const { revision, kind } = steps[index]!
  if (revision === undefined) return null
  const side = Math.sign(y(index) - apiY)
  const width = isUpright ? UPRIGHT_CHIP_WIDTH : chipWidth(steps[index]!)
  const tip = apiY + side * (chipHeight / 2 + 1)
  return (
    <>
      <path class="write-line" d={`M${x(index)} ${y(index)}V${tip + side * 4}`} />
      <path class="write-head" d={`M${x(index)} ${tip}l-3.5 ${side * 6}h7z`} />
      <rect class="chip" x={x(index) - width / 2} y={apiY - chipHeight / 2} width={width} height={chipHeight} rx="4" />
      <text class="chip-text" transform={`translate(${x(index)} ${apiY}) rotate(${isUpright ? -90 : 0})`} dy="0.33em">
        {kind}
      </text>
    </>
  )
}

/** The steps under which the time is written, because it has changed and there is room for it. */
function timedSteps({ steps, x, edges }: Geometry): readonly number[] {
  const timed = [0]
  for (const [index, { at }] of steps.entries()) {
    const last = timed.at(-1)!
    const hasRoom = x(index) - x(last) >= TIME_WIDTH && x(index) + TIME_WIDTH / 2 <= edges.at(-1)!
    if (hasRoom && shortDuration(at) !== shortDuration(steps[last]!.at)) timed.push(index)
  }
  return timed
}

function Marker({ geometry, index }: StepProps) {
  const { steps, x, y, bottom, radius } = geometry
  const { action, at } = steps[index]!
  const time = shortDuration(at)
  const isProblem = action === 'warning' || action === 'fault'
  return (
    <>
      <rect
        class={isProblem ? 'marker problem' : 'marker'}
        x={x(index) - radius}
        y={y(index) - radius}
        width={2 * radius}
        height={2 * radius}
        rx={isProblem ? 2 : radius}
      />
      {timedSteps(geometry).includes(index) && (
        <text class="time" x={Math.max(x(index), TIME_WIDTH / 3)} y={bottom + 13}>
          {time}
        </text>
      )}
    </>
  )
}

interface LanesProps extends StepProps {
  readonly lanes: readonly Lane[]
  readonly width: number
  readonly label: string
  /** The names of the stopped components, and the word that marks their lanes. */
  readonly stopped: readonly string[]
  readonly stoppedLabel: string
  readonly select: (index: number) => void
}

function Lanes({ geometry, index: current, lanes, width, label, stopped, stoppedLabel, select }: LanesProps) {
  const { steps, edges, bottom } = geometry
  const api = lanes.find(({ actor }) => !actor)!
  const chain = chainOf(steps, current)
  const stateOf = (index: number) =>
    index === current ? 'current' : chain.has(index) ? 'chain' : index < current ? 'past' : 'future'
  const layer = (Part: typeof CauseArrow, isDrawn: (index: number) => boolean = () => true) =>
    steps.map(
      (_step, index) =>
        isDrawn(index) && (
          <g key={index} class={stateOf(index)}>
            <Part geometry={geometry} index={index} />
          </g>
        ),
    )
  const choose = ({ clientX, currentTarget }: MouseEvent) => {
    const offset = Math.max(0, clientX - (currentTarget as Element).getBoundingClientRect().left)
    select(steps.findLastIndex((_step, index) => edges[index]! <= offset))
  }
  const column = edges[current + 1]! - edges[current]!
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the buttons below select the same steps
    <svg width={width} height={bottom + AXIS_HEIGHT} role="img" aria-label={label} onClick={choose}>
      <rect class="api-band" y={api.y - api.height / 2} width={width} height={api.height} />
      {lanes.map(({ actor, y }) => actor && <path key={y} class="chart-grid" d={`M0 ${y}H${width}`} />)}
      <rect class="current-column" x={edges[current]} width={column} height={bottom + AXIS_HEIGHT} rx="6" />
      {lanes
        .filter(({ actor }) => actor && stopped.includes(actor.name))
        .map(({ y }) => (
          <g key={y} class="stopped-lane">
            <rect y={y - CHIP_HEIGHT / 2} width={width} height={CHIP_HEIGHT} rx="4" />
            <text x="8" y={y} dy="0.33em">
              ✕ {stoppedLabel}
            </text>
          </g>
        ))}
      {layer(CauseArrow, (index) => !chain.has(index))}
      {layer(WriteArrow)}
      {layer(CauseArrow, (index) => chain.has(index))}
      {layer(Marker)}
    </svg>
  )
}

function Explanation({
  steps,
  index,
  language,
}: {
  readonly steps: readonly Step[]
  readonly index: number
  readonly language: Language
}) {
  const strings = wordingFor(language)
  const step = steps[index]!
  return (
    <>
      {isWatched(steps, step) && step.at - steps[step.cause!]!.at < WATCH_DELAY && (
        <span class="aside">{strings.saw(steps[step.cause!]!.kind)} </span>
      )}
      <Sentence text={sentenceOf(step, strings)} />
      {Object.hasOwn(strings.definitions, step.kind) && <span class="aside"> {strings.definitions[step.kind]}</span>}
      {step.revision !== undefined && <span class="aside"> {strings.stored(step.revision)}</span>}
    </>
  )
}

function Timeline({ data: { steps, omitted, expected, stopped }, language, width, stage }: ViewProps<TimelineData>) {
  const strings = wordingFor(language)
  const [chosen, select] = useState(0)
  const index = Math.min(stage ?? chosen, steps.length - 1)
  const scroller = useRef<HTMLElement>(null)
  const isNarrow = width < 440
  const labelWidth = isNarrow ? 104 : 158
  const columns = columnsOf(steps, width - labelWidth, stage !== undefined)
  const { edges } = columns
  const lanes = lanesOf(steps, expected, columns.chipHeight)
  const geometry: Geometry = {
    ...columns,
    steps,
    radius: columns.isUpright ? 5 : 7,
    apiY: lanes.find(({ actor }) => !actor)!.y,
    bottom: lanes.at(-1)!.y + lanes.at(-1)!.height / 2,
    x: (at) => (edges[at]! + edges[at + 1]!) / 2,
    y: (at) => lanes.find(({ actor }) => isSameActor(actor, steps[at]!.actor))!.y,
  }
  useEffect(() => scroller.current?.scrollTo({ left: geometry.x(index) - (width - labelWidth) * 0.62 }), [index, width])
  return (
    <>
      <div
        class={isNarrow ? 'timeline chart narrow' : 'timeline chart'}
        style={{ gridTemplateColumns: `${labelWidth}px minmax(0, 1fr)` }}
      >
        <LaneLabels lanes={lanes} current={steps[index]!} language={language} />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
        <section class="timeline-lanes" ref={scroller} tabIndex={0} aria-label={strings.title}>
          <Lanes
            geometry={geometry}
            index={index}
            lanes={lanes}
            select={select}
            stopped={stopped}
            stoppedLabel={strings.stopped}
            label={strings.title}
            width={Math.max(width - labelWidth, edges.at(-1)!)}
          />
        </section>
      </div>
      <Stepper {...{ language, index, select }} count={steps.length} showsNumber={false}>
        <Explanation {...{ steps, index, language }} />
      </Stepper>
      <Legend
        entries={[
          ['write-line', strings.write],
          ['watch-line', strings.watch],
          ...Object.entries(strings.groups).map(([group, label]) => [`group-${group}`, label] as const),
        ]}
      />
      {omitted > 0 && <p class="chart-note">{strings.omitted(omitted)}</p>}
    </>
  )
}

function Text({ data: { steps, omitted }, language }: ViewProps<TimelineData>) {
  const strings = wordingFor(language)
  const rows = steps.map((step) => [
    shortDuration(step.at).replace(' ', '\u00a0'),
    <Sentence key="sentence" text={sentenceOf(step, strings)} />,
    step.cause === undefined ? '' : <Sentence key="cause" text={sentenceOf(steps[step.cause]!, strings)} />,
  ])
  return (
    <>
      <Table label={strings.title} columns={[strings.time, strings.step, strings.cause]} rows={rows} />
      {omitted > 0 && <p class="chart-note">{strings.omitted(omitted)}</p>}
    </>
  )
}

export const view: PictureView<TimelineData> = {
  Graphic: (props) => <Timeline key={props.data.command.id} {...props} />,
  Text,
  subjectLabel: { en: 'Command', 'zh-cn': '命令' },
  empty: {
    en: 'Run a command that changes the cluster. Each step that follows appears here, in the lane of the component that takes it.',
    'zh-cn': '运行一条会改变集群的命令。随后的每个步骤都会显示在执行它的组件所在的泳道中。',
  },
  emptyCommand: 'kubectl create deployment demo --image=nginx:1.27',
}
