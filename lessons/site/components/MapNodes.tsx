/** The lower half of the cluster map: nodes, their Pods, and the lines from Services to Pods. */
import type { ComponentChildren } from 'preact'
import { GUTTER, type NodeBox, type PodChip, truncateEnd, truncateMiddle } from '../page/map-layout.ts'
import type { Wire } from '../page/map-wires.ts'
import type { StringKey, Strings } from '../page/strings.ts'
import type { PodDisplayState, PodView } from '../worker/scene.ts'
import { Clickable } from './Clickable.tsx'
import { Frame, type MapElementProps } from './Frame.tsx'
import { Sign } from './Sign.tsx'

export const POD_STATE_LABELS: Readonly<Record<PodDisplayState, StringKey>> = {
  ready: 'lookReady',
  unready: 'lookUnready',
  starting: 'lookStarting',
  waiting: 'lookWaiting',
  failing: 'lookFailing',
  done: 'lookDone',
  leaving: 'lookLeaving',
}

/** The character widths of a chip's name and of its caption. */
const CHAR_WIDTH = 6.65
const SMALL_CHAR_WIDTH = 6.05

const STARTING_STATES: ReadonlySet<PodDisplayState> = new Set(['waiting', 'starting', 'unready'])

/** While a Pod is starting, its latest Event is more informative than its status. */
const caption = ({ look, says, lately }: PodView): string => (STARTING_STATES.has(look) && lately) || says

type ChipProps = MapElementProps & {
  readonly chip: PodChip
  /** The Pod belongs to the selected object. */
  readonly related: boolean
  /** The Pod was just updated. */
  readonly fresh: boolean
}

function ChipText({ chip }: { readonly chip: PodChip }) {
  const { pod, x, y, width } = chip
  const restarted = pod.restarts > 0 ? `↻${pod.restarts}` : ''
  const textWidth = width - 32
  return (
    <g>
      <Sign look={pod.look} x={x + 15} y={y + chip.height / 2} size={6} />
      <text x={x + 27} y={y + 14.5} class="name small">
        {truncateMiddle(pod.name, Math.floor((textWidth - (restarted ? 24 : 0)) / CHAR_WIDTH))}
      </text>
      <text x={x + 27} y={y + 27} class="says">
        {truncateEnd(caption(pod), Math.floor(textWidth / SMALL_CHAR_WIDTH))}
      </text>
      {restarted && (
        <text x={x + width - 7} y={y + 14.5} class="count small" text-anchor="end">
          {restarted}
        </text>
      )}
    </g>
  )
}

export function Chip({ chip, words, selected, related, fresh }: ChipProps) {
  const { pod, small } = chip
  const restarts = pod.restarts > 0 ? `, ${words.restarts} ${pod.restarts}` : ''
  const lately = pod.lately === '' ? '' : `. ${pod.lately}`
  return (
    <Clickable
      resource="pods"
      key_={pod.key}
      selected={selected}
      className={`pod ${pod.look}${related ? ' related' : ''}${fresh ? ' fresh' : ''}`}
      label={`Pod ${pod.key}: ${pod.says}, ${pod.ready} ${words.ready}${restarts}${lately}`}
    >
      <Frame box={chip} radius={5} className="chip" />
      {small ? (
        <Sign look={pod.look} x={chip.x + chip.width / 2} y={chip.y + chip.height / 2} size={6} />
      ) : (
        <ChipText chip={chip} />
      )}
    </Clickable>
  )
}

function nodeState({ node }: NodeBox, words: Strings): string {
  if (!node.powered) return words.powerOff
  if (!node.ready) return words.notReady
  return node.cordoned ? words.cordoned : ''
}

export function NodeFrame({ box, words, selected }: MapElementProps & { readonly box: NodeBox }) {
  const { node } = box
  const state = nodeState(box, words)
  const hasRoom = node.name.length * CHAR_WIDTH + node.address.length * SMALL_CHAR_WIDTH < box.width - 40
  const kind = node.powered && node.ready ? (node.cordoned ? 'cordoned' : 'up') : 'down'
  return (
    <Clickable
      resource="nodes"
      key_={node.name}
      selected={selected}
      className={`node ${kind}`}
      label={`${words.node} ${node.name}${state ? `, ${state}` : ''}, ${box.pods.length} ${words.pods}`}
    >
      <Frame box={box} radius={9} className="frame" />
      <text x={box.x + GUTTER} y={box.y + 20} class="name strong">
        {node.name}
      </text>
      <text x={box.x + box.width - 10} y={box.y + 20} class={state ? 'state' : 'count small'} text-anchor="end">
        {state || (hasRoom ? node.address : '')}
      </text>
      {box.pods.length === 0 && (
        <text x={box.x + box.width / 2} y={box.y + 62} class="empty" text-anchor="middle">
          {words.emptyNode}
        </text>
      )}
    </Clickable>
  )
}

const wireClass = ({ lane, ready, service }: Wire, chosen: ReadonlySet<string>): string =>
  `wire lane-${lane}${ready ? '' : ' broken'}${chosen.has(service) ? ' chosen' : ''}`

interface WiresProps {
  readonly wires: readonly Wire[]
  /** The keys of the highlighted Services. */
  readonly chosen: ReadonlySet<string>
}

/** Hidden from screen readers, because the Service's label has the same information. */
const Decorative = ({ children }: { readonly children: ComponentChildren }) => (
  // biome-ignore lint/a11y/noAriaHiddenOnFocusable: lines are not focusable
  <g aria-hidden="true">{children}</g>
)

/** Dashed lines lead to Pods that are not ready. */
export const Wires = ({ wires, chosen }: WiresProps) => (
  <Decorative>
    {wires.map((wire) => (
      <path key={`${wire.service} ${wire.path}`} d={wire.path} class={wireClass(wire, chosen)} />
    ))}
  </Decorative>
)

export const Plugs = ({ wires, chosen }: WiresProps) => (
  <Decorative>
    {wires.map((wire) => (
      <circle
        key={`${wire.service} ${wire.path}`}
        cx={wire.x}
        cy={wire.y}
        r={2.5}
        class={`plug ${wireClass(wire, chosen)}`}
      />
    ))}
  </Decorative>
)
