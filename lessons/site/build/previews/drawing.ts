/** Draws a figure's frame for a preview image: its nodes, with their Pods or etcd members, below its Service. */
import { iconOf, outlineOf } from '#shared/kind-shapes.ts'
import { type Figure, serviceNameOf } from '../../features/figures/file/figure.ts'
import type { Frame, FramePod, PodState } from '../../features/figures/protocol.ts'

/** The light theme of `lessons/shared/palette.css`. */
export const COLOURS = {
  paper: '#fbfaf6',
  panel: '#ffffff',
  shade: '#f2f0e8',
  line: '#dcd8cb',
  ink: '#232c35',
  soft: '#4c5863',
  accent: '#0b7a66',
  unready: '#8a5700',
  starting: '#1d6cb5',
  failing: '#c43d1e',
  leaving: '#7d4bab',
} as const

export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** One line of text, in the middle of its box. */
export interface Label extends Box {
  readonly text: string
}

export interface Drawing {
  /** SVG elements without any text. */
  readonly shapes: string
  readonly labels: readonly Label[]
}

interface Card {
  readonly name: string
  readonly colour: string
  readonly isEndpoint: boolean
}

interface Column {
  readonly name: string
  readonly cards: readonly Card[]
}

const PANEL: Box = { x: 640, y: 64, width: 504, height: 502 }
const MIDDLE = PANEL.x + PANEL.width / 2
const GAP = 12
const MARGIN = 20
const CARD_HEIGHT = 56
const NODE_NAME_HEIGHT = 48
const ICON_SIZE = 22
/** At the largest size of a label. */
const CHARACTER_WIDTH = 11.5
const MAX_NODES = 3
const MAX_CARDS = 3
const MAX_NODE_WIDTH = 280
const CLIENT: Box = { x: MIDDLE - 64, y: PANEL.y + 24, width: 128, height: 42 }
const SERVICE: Box = { x: MIDDLE - 120, y: PANEL.y + 104, width: 240, height: 50 }

const TONES = [COLOURS.starting, COLOURS.leaving]
const STATE_COLOURS: Partial<Record<PodState, string>> = { failing: COLOURS.failing, unready: COLOURS.unready }

const cardOf = ({ shortName, state, tone, isEndpoint }: FramePod): Card => ({
  name: shortName,
  colour: STATE_COLOURS[state] ?? TONES[tone % TONES.length]!,
  isEndpoint,
})

/** Empty if no node has anything on it. */
function columnsOf({ nodes, pods, members, components }: Frame): readonly Column[] {
  const processCard = (name: string): Card => ({ name, colour: COLOURS.leaving, isEndpoint: false })
  if (members.length > 0) return members.map(({ name }) => ({ name, cards: [processCard('etcd')] }))
  const columns = nodes.map(({ name }) => ({
    name,
    cards: [
      ...components.filter(({ node }) => node === name).map(({ component }) => processCard(component)),
      ...pods.filter(({ node }) => node === name).map(cardOf),
    ],
  }))
  const used = columns.filter(({ cards }) => cards.length > 0)
  return used.length > 0 && columns.length <= MAX_NODES ? columns : used
}

const rectangle = ({ x, y, width, height }: Box, radius: number, paint: string): string =>
  `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="${radius}" ${paint}/>`

const outlined = (fill: string, stroke: string, width = 2): string =>
  `fill="${fill}" stroke="${stroke}" stroke-width="${width}"`

/** A wire downwards from the middle of the panel, with a request halfway. */
function wire(top: number, x: number, bottom: number): string {
  const y = (top + bottom) / 2
  const path = `M${MIDDLE} ${top}C${MIDDLE} ${y} ${x} ${y} ${x} ${bottom}`
  return `<path d="${path}" ${outlined('none', COLOURS.accent, 3)} stroke-opacity="0.5"/>
    <circle cx="${(MIDDLE + x) / 2}" cy="${y}" r="8" fill="${COLOURS.accent}"/>`
}

const combined = (parts: readonly Drawing[]): Drawing => ({
  shapes: parts.map(({ shapes }) => shapes).join(''),
  labels: parts.flatMap(({ labels }) => labels),
})

const shape = (kind: string, box: Box, paint: string): string => `<path d="${outlineOf(kind, box)}" ${paint}/>`

/** The icon of a kind and a name after it, in the middle of a box. */
function caption(kind: string, text: string, colour: string, box: Box): Drawing {
  const width = Math.min(box.width - ICON_SIZE - GAP, text.length * CHARACTER_WIDTH + GAP)
  const x = box.x + (box.width - width - ICON_SIZE + GAP / 2) / 2
  const [body, lines] = iconOf(kind)
  const place = `translate(${x} ${box.y + (box.height - ICON_SIZE) / 2}) scale(${ICON_SIZE / 16})`
  return {
    shapes: `<g transform="${place}" ${outlined('none', colour, 1.35)} stroke-linecap="round" stroke-linejoin="round">
      <path d="${body}" fill="${colour}" fill-opacity="0.18"/><path d="${lines}"/></g>`,
    labels: [{ ...box, x: x + ICON_SIZE, width, text }],
  }
}

const drawObject = (kind: string, text: string, colour: string, box: Box): Drawing =>
  combined([
    { shapes: shape(kind, box, `fill="${COLOURS.panel}"`), labels: [] },
    { shapes: shape(kind, box, `${outlined(colour, colour, 3)} fill-opacity="0.13"`), labels: [] },
    caption(kind, text, colour, box),
  ])

function drawNode({ name, cards }: Column, box: Box, hasService: boolean): Drawing {
  const isServed = hasService && cards.some(({ isEndpoint }) => isEndpoint)
  const node: Drawing = {
    shapes:
      shape('Node', box, outlined(COLOURS.shade, COLOURS.line)) +
      shape('Node', { ...box, y: box.y + box.height, height: 5 }, outlined(COLOURS.line, COLOURS.line)) +
      (isServed ? wire(SERVICE.y + SERVICE.height, box.x + box.width / 2, box.y + GAP) : ''),
    labels: [],
  }
  const footer = { ...box, y: box.y + box.height - NODE_NAME_HEIGHT, height: NODE_NAME_HEIGHT }
  const drawCard = (card: Card, row: number): Drawing => {
    const y = box.y + GAP + row * (CARD_HEIGHT + GAP)
    const place = { x: box.x + 8, y, width: box.width - 16, height: CARD_HEIGHT }
    return drawObject('Pod', card.name, card.colour, place)
  }
  return combined([node, caption('Node', name, COLOURS.soft, footer), ...cards.slice(0, MAX_CARDS).map(drawCard)])
}

const drawService = (name: string): Drawing =>
  combined([
    { shapes: wire(CLIENT.y + CLIENT.height, MIDDLE, SERVICE.y), labels: [] },
    caption('Client', 'Client', COLOURS.ink, CLIENT),
    drawObject('Service', `Service ${name}`, COLOURS.accent, SERVICE),
  ])

/** It shows at most three nodes with three Pods each. Undefined if the frame has nothing on any node. */
export function drawingOf(figure: Figure, frame: Frame): Drawing | undefined {
  const columns = columnsOf(frame).slice(0, MAX_NODES)
  if (columns.length === 0) return undefined
  const hasEndpoints = columns.some(({ cards }) => cards.some(({ isEndpoint }) => isEndpoint))
  const service = hasEndpoints ? serviceNameOf(figure) : undefined
  const step = Math.min(MAX_NODE_WIDTH, Math.floor((PANEL.width - 2 * MARGIN + GAP) / columns.length))
  const left = MIDDLE - (step * columns.length - GAP) / 2
  const height = MAX_CARDS * (CARD_HEIGHT + GAP) + NODE_NAME_HEIGHT
  const y = PANEL.y + (service ? PANEL.height - MARGIN - height : (PANEL.height - height) / 2)
  return combined([
    { shapes: rectangle(PANEL, 24, outlined(COLOURS.panel, COLOURS.line)), labels: [] },
    ...columns.map((column, index) =>
      drawNode(column, { x: left + index * step, y, width: step - GAP, height }, service !== undefined),
    ),
    ...(service ? [drawService(service)] : []),
  ])
}
