/** Says in words what a figure's board and timeline show. */
import type { JSX } from 'preact'
import { serviceNameOf } from '../file/figure.ts'
import type { Detail, FramePod, Span } from '../protocol.ts'
import { figureActors } from './figure-actors.ts'
import { cardsOf, shortNamesOf } from './record-cards.ts'
import { shownSteps } from './Steps.tsx'
import {
  axisOriginOf,
  clientName,
  componentStateText,
  containerStateText,
  detailText,
  measureText,
  nodeStateText,
  noteOn,
  objectStateText,
  podStateText,
  responseText,
  serviceStateText,
  type ViewProps,
} from './wording.ts'

const listed = (parts: readonly (string | false)[]): string => parts.filter(Boolean).join(', ')

const detailTexts = ({ strings }: ViewProps, names: readonly string[], values: readonly Detail[]): readonly string[] =>
  values.map((value, index) => detailText(strings, names[index]!, value))

/** `Ready 4 s → Terminating 2 s` */
function sequenceText<Value>(
  { strings, frame }: ViewProps,
  spans: readonly Span<Value>[],
  describe: (value: Value) => string,
): string {
  const secondsOf = ({ from, to }: Span<Value>): number =>
    Math.round((to - Math.max(from, frame.timeline.from)) / 100) / 10
  return spans.map((span) => `${describe(span.value)} (${strings.seconds(secondsOf(span))})`).join(' → ')
}

function podLine(props: ViewProps, pod: FramePod): string {
  const { figure, frame, strings } = props
  const past = frame.timeline.lanes.flat().filter(({ value }) => value.name === pod.name)
  return `Pod ${pod.shortName}: ${listed([
    podStateText(strings, pod),
    ...detailTexts(props, figure.show.pods, pod.details),
    ...pod.containers.map(
      (one) =>
        `${strings.containerKinds[one.kind]} ${one.name} (${listed([containerStateText(strings, one), one.log])})`,
    ),
    pod.volume !== undefined &&
      `${strings.volume} ${pod.volume.name} (${listed([pod.volume.content || strings.empty, strings.usedBy(pod.volume.mountedBy.join(', '))])})`,
    pod.isEndpoint && strings.isEndpoint,
    pod.failure !== undefined && responseText(strings, pod.failure),
    pod.isDimmed && strings.notSelected,
    past.length > 1 && sequenceText(props, past, ({ state }) => strings.pods[state]),
  ])}`
}

function Group({
  heading,
  node,
  ...props
}: ViewProps & { readonly heading: string; readonly node: string }): JSX.Element {
  const { frame, strings } = props
  const lines = [
    ...frame.components
      .filter((one) => one.node === node)
      .map((one) => `${strings.componentNames[one.component]}: ${componentStateText(strings, one)}`),
    ...frame.pods.filter((pod) => pod.node === node).map((pod) => podLine(props, pod)),
    ...frame.members
      .filter(({ name }) => name === node)
      .map(({ role, term, timeLeft }) =>
        listed([
          `etcd: ${strings.roles[role]}`,
          strings.term(term),
          timeLeft !== undefined && strings.timeLeft(timeLeft),
        ]),
      ),
  ]
  return <Section heading={heading} lines={lines.length > 0 ? lines : [strings.noPods]} />
}

function clientLine(props: ViewProps, index: number): string {
  const { figure, frame, strings } = props
  const { name, show } = figure.clients[index]!
  if (frame.measures[`${name}.served`] === undefined)
    return `${clientName(props, index)}: ${frame.clients[index]!.response}`
  return `${clientName(props, index)}: ${listed([
    `${strings.served} ${frame.measures[`${name}.served`]}`,
    `${strings.failed} ${frame.measures[`${name}.failed`]}`,
    show !== undefined && frame.clients[index]![show],
  ])}`
}

function objectLines({ figure, frame, strings, translate }: ViewProps): readonly string[] {
  return (frame.objects ?? []).flatMap((objects, index) => {
    const shown = figure.show.objects[index]!
    const label = translate(shown.label)
    if (objects.length === 0) return [`${label}: ${translate(shown.missing ?? strings.none)}`]
    return objects.map((one) =>
      listed([
        `${label} ${one.name}`,
        objectStateText(strings, one),
        one.usedBy.length > 0 && strings.usedBy(one.usedBy.join(', ')),
      ]),
    )
  })
}

function stepsLine(props: ViewProps): string {
  const { strings, translate } = props
  const { steps, present } = shownSteps(props)
  const labels = steps.map((step) => `${translate(step.label)}${step === present ? ` (${strings.presentStep})` : ''}`)
  return `${strings.steps}: ${labels.join(' → ')}`
}

function groupLines({ figure, frame, strings, translate }: ViewProps): readonly string[] {
  return figure.show.groups.map(({ label }, index) => {
    const names = frame.pods.filter(({ group }) => group === index).map(({ shortName }) => shortName)
    return `${translate(label)}: ${listed(names) || strings.noPods}`
  })
}

function runLines({ figure, frame, strings, translate }: ViewProps): readonly string[] {
  const { runs = [] } = frame.timeline
  const origin = axisOriginOf(frame.timeline)
  const { lanes, runs: label = '' } = figure.show
  return runs.slice(-lanes).map(({ number, from, to, outcome }) => {
    const period = [from, to].map((at) => strings.seconds(Math.round((at - origin) / 1000)))
    return `${translate(label)} ${number}: ${strings.outcomes[outcome]} (${period.join(' → ')})`
  })
}

function recordLines(props: ViewProps): readonly string[] {
  const { figure, frame, strings } = props
  const cards = figure.show.records.flat().flatMap((resource) => cardsOf(props, resource).flatMap((card) => card ?? []))
  return cards.map(({ kind, name, fullName, status = '', lines = [], isOutdated = false, isRecord }) => {
    const owned = shortNamesOf(frame, frame.records.find((one) => one.kind === kind && one.name === fullName)?.pods)
    return `${isRecord ? `${kind} ${name}` : name}: ${listed([
      status,
      ...lines.map(({ text }) => text),
      owned.length > 0 && strings.owns(owned),
      isOutdated && strings.outdated,
    ])}`
  })
}

const actorLines = (props: ViewProps): readonly string[] =>
  figureActors(props)
    .filter(({ box }) => box.emphasis !== 'hidden')
    .map(({ node, box }) => `${node === undefined ? box.name : `${box.name} (${node})`}: ${box.status}`)

function Section({
  heading,
  lines,
}: {
  readonly heading: string
  readonly lines: readonly string[]
}): JSX.Element | null {
  if (lines.length === 0) return null
  return (
    <li>
      {heading}
      <ul>
        {lines.map((line, index) => (
          <li key={index}>{line}</li>
        ))}
      </ul>
    </li>
  )
}

export function TextTwin(props: ViewProps): JSX.Element {
  const { figure, frame, strings, translate } = props
  const service = serviceNameOf(figure)
  return (
    <ul class="live-twin">
      {figure.show.steps.length > 0 && <li>{stepsLine(props)}</li>}
      <Section heading={strings.records} lines={recordLines(props)} />
      <Section heading={strings.actors} lines={actorLines(props)} />
      {figure.clients.map(({ name }, index) => (
        <li key={name}>{clientLine(props, index)}</li>
      ))}
      {service && <li>{`Service ${service}: ${serviceStateText(props)}`}</li>}
      {frame.nodes.map((node) => {
        const state = listed([
          nodeStateText(strings, node),
          noteOn(props, node).text,
          ...detailTexts(props, figure.show.nodes, node.details),
        ])
        return <Group key={node.name} {...props} node={node.name} heading={`${node.name}: ${state}`} />
      })}
      {figure.show.pending && <Group {...props} node="" heading={strings.unscheduled} />}
      {[...groupLines(props), ...objectLines(props), ...runLines(props)].map((line) => (
        <li key={line}>{line}</li>
      ))}
      {figure.show.chart.map(({ measure, label }, index) => (
        <li
          key={measure}
        >{`${translate(label)}: ${sequenceText(props, frame.timeline.series[index]!, measureText)}`}</li>
      ))}
    </ul>
  )
}
