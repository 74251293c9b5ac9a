/** The boxes on a figure's board: Pods, etcd members and nodes. */
import type { JSX } from 'preact'
import type { MemberRole } from '../../../ui/cluster/etcd-members.ts'
import { KindIcon } from '../../../ui/cluster/KindIcon.tsx'
import { InlineStatusIcon } from '../../../ui/cluster/StatusIcon.tsx'
import { unmetConditions } from '../file/conditions.ts'
import type {
  ComponentState,
  Detail,
  FileContent,
  FrameComponent,
  FrameContainer,
  FrameMember,
  FrameNode,
  FrameObject,
  FramePod,
  Meter,
} from '../protocol.ts'
import { type Box, isDisk } from './layout.ts'
import type { FigureStrings } from './strings.ts'
import {
  componentStateText,
  containerStateText,
  contentText,
  detailText,
  meterText,
  nodeStateText,
  noteOn,
  objectStateText,
  podStateText,
  type ViewProps,
} from './wording.ts'

/** A transition of `translate` needs no layout, unlike one of `left` and `top`. */
export const boxStyle = ({ x, y, width, height }: Box): JSX.CSSProperties => ({
  left: 0,
  translate: `${(x - width / 2).toFixed(2)}cqw ${y}px`,
  width: `${width}%`,
  height,
})

interface DetailsProps {
  readonly strings: FigureStrings
  readonly names: readonly string[]
  readonly values: readonly Detail[]
}

const fillOf = ({ amount, limit }: Meter): string => `${limit > 0 ? Math.min(100, (100 * amount) / limit) : 0}%`

const Content = ({ strings, ...file }: FileContent & { readonly strings: FigureStrings }): JSX.Element => (
  <small class={`shape-data${file.content === '' ? ' is-empty' : ''}`}>{contentText(strings, file)}</small>
)

function Details({ strings, names, values }: DetailsProps): JSX.Element {
  const lines = values.map((value, index) => {
    const name = names[index]!
    if (typeof value === 'string')
      return (
        <small key={name} data-detail={name}>
          {detailText(strings, name, value)}
        </small>
      )
    if ('content' in value) return <Content key={name} {...value} strings={strings} />
    return (
      <small
        key={name}
        data-detail={name}
        class="live-meter"
        data-kind={value.kind}
        style={{ '--fill': fillOf(value) }}
      >
        {meterText(value)}
        {value.kind === 'reserved' && <span class="if-roomy">{` ${strings.reserved}`}</span>}
      </small>
    )
  })
  return <>{lines}</>
}

interface CardProps extends ViewProps {
  readonly box: Box
}

const ContainerBox = ({
  container,
  hasMount,
  strings,
}: {
  readonly hasMount: boolean
  readonly container: FrameContainer
  readonly strings: FigureStrings
}): JSX.Element => (
  <div class={hasMount ? 'live-container has-mount' : 'live-container'} data-state={container.state}>
    <b>
      <KindIcon kind="Container" />
      {container.name} <small>{strings.containerKinds[container.kind]}</small>
    </b>
    <small>{containerStateText(strings, container)}</small>
    <samp>{container.log}</samp>
  </div>
)

/** A click on a Pod is a shortcut for the button with `onPods`, which the keyboard uses instead. */
export function PodCard({
  pod,
  box,
  figure,
  strings,
  translate,
  perform,
}: CardProps & { readonly pod: FramePod }): JSX.Element {
  const button = pod.state === 'leaving' ? undefined : figure.buttons.find(({ onPods }) => onPods)
  const click = button && { onClick: () => perform({ type: 'press', control: button.name, pod: pod.name }) }
  const prefix = /^.*-(?=\w{5}$)/.exec(pod.shortName)?.[0] ?? ''
  return (
    <div
      class={`live-card shape-pod is-${pod.state} tone-${pod.tone}${pod.isDimmed ? ' is-dimmed' : ''}${button ? ' is-clickable' : ''}`}
      style={boxStyle(box)}
      title={button ? translate(button.label) : `${pod.name}: ${pod.status}`}
      {...click}
    >
      <b class="shape-name live-pod-name">
        <KindIcon kind="Pod" />
        <span class="if-roomy">{pod.containers.length > 0 ? `Pod ${prefix}` : prefix}</span>
        <span>{pod.shortName.slice(prefix.length)}</span>
      </b>
      <Details strings={strings} names={figure.show.pods} values={pod.details} />
      <small class="live-status">
        <InlineStatusIcon health={pod.state === 'stopped' ? undefined : pod.state} />
        {pod.containers.length > 0 ? pod.status : podStateText(strings, pod)}
      </small>
      {pod.containers.slice(0, figure.show.containers).map((container) => (
        <ContainerBox
          key={container.name}
          container={container}
          hasMount={pod.volume?.mountedBy.includes(container.name) ?? false}
          strings={strings}
        />
      ))}
      {pod.volume && (
        <div class="live-volume shape-disk">
          <b>
            {strings.volume} <span class="shape-name">{pod.volume.name}</span>
          </b>
          <Content content={pod.volume.content} strings={strings} />
        </div>
      )}
    </div>
  )
}

interface ObjectProps extends CardProps {
  /** The index in `show.objects`. */
  readonly entry: number
  /** Undefined for the placeholder of an entry that matches nothing. */
  readonly object: FrameObject | undefined
}

export function ObjectBox({ entry, object, box, figure, frame, strings, translate }: ObjectProps): JSX.Element {
  const shown = figure.show.objects[entry]!
  const podShape = object?.state ? `shape-pod is-${object.state}` : 'is-plain'
  const isBad = shown.badIf.some((conditions) => unmetConditions(frame.measures, conditions).length === 0)
  const shape = `${isDisk(shown) ? 'shape-disk' : podShape}${object ? '' : ' is-missing'}${isBad ? ' is-bad' : ''}`
  return (
    <div class={`live-card live-object ${shape}`} style={boxStyle(box)}>
      <b>
        {!isDisk(shown) && <KindIcon kind={shown.resource} />}
        <span class={object && 'live-kind'}>{translate(shown.label)} </span>
        <span class="shape-name">{object?.name}</span>
      </b>
      {object?.content === undefined ? (
        <small class="live-status">
          {object ? objectStateText(strings, object) : translate(shown.missing ?? strings.none)}
        </small>
      ) : (
        <Content content={object.content} strings={strings} />
      )}
    </div>
  )
}

const ROLE_CLASSES: Readonly<Record<MemberRole, string>> = {
  leads: 'is-ready is-leader',
  follows: 'is-ready',
  asks: 'is-unready',
  learns: 'is-starting',
  off: 'is-stopped',
}

/** In milliseconds, at which the meter is full. */
const LONGEST_ELECTION_TIMEOUT = 2000

export const MemberCard = ({ member, box, strings }: CardProps & { readonly member: FrameMember }): JSX.Element => (
  <div class={`live-card shape-pod tone-0 ${ROLE_CLASSES[member.role]}`} style={boxStyle(box)}>
    {member.timeLeft === undefined ? (
      <small>etcd</small>
    ) : (
      <small class="live-meter" style={{ '--fill': `${(100 * member.timeLeft) / LONGEST_ELECTION_TIMEOUT}%` }}>
        {strings.timeLeft(member.timeLeft)}
      </small>
    )}
    <b>{strings.roles[member.role]}</b>
    <small>{strings.term(member.term)}</small>
  </div>
)

const COMPONENT_CLASSES: Readonly<Record<ComponentState, string>> = {
  serving: 'is-ready',
  noQuorum: 'is-unready',
  active: 'is-ready is-leader',
  standby: 'is-standby',
  stopped: 'is-stopped',
}

/** In milliseconds, at which the meter is full. */
const LEASE_DURATION = 15_000

export function ComponentCard({
  component,
  box,
  strings,
}: CardProps & { readonly component: FrameComponent }): JSX.Element {
  const { state, sinceRenewal } = component
  const meter = sinceRenewal !== undefined && {
    class: 'live-meter',
    style: { '--fill': `${(100 * sinceRenewal) / LEASE_DURATION}%` },
  }
  return (
    <div class={`live-card shape-pod tone-1 ${COMPONENT_CLASSES[state]}`} style={boxStyle(box)}>
      <b>{strings.componentNames[component.component]}</b>
      <small class="live-status" {...meter}>
        {componentStateText(strings, component)}
      </small>
    </div>
  )
}

export function NodeBox(props: CardProps & { readonly node: FrameNode }): JSX.Element {
  const { node, box, figure, strings } = props
  const note = figure.show.nodeNotes && noteOn(props, node)
  const isLost = node.fault !== undefined || !node.isReady
  return (
    <div
      class={`live-node shape-node${isLost ? ' is-lost' : ''}${node.isCordoned ? ' is-cordoned' : ''}`}
      style={boxStyle(box)}
    >
      {note && <small class={note.bad ? 'live-node-note is-bad' : 'live-node-note'}>{note.text}</small>}
      <Details strings={strings} names={figure.show.nodes} values={node.details} />
      <div>
        <b class="shape-name">
          <KindIcon kind="Node" />
          {node.name}
        </b>
        <small class="live-status">{nodeStateText(strings, node)}</small>
      </div>
    </div>
  )
}
