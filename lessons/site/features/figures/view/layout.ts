/**
 * The geometry of a figure's board. `x` is a percentage of the width and `y` is in pixels, so nothing is measured. The
 * height depends only on the figure's file, so the page never shifts.
 */
import { type Figure, serviceNameOf } from '../file/figure.ts'
import type { Frame } from '../protocol.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** `x` is the middle and `y` is the top. */
export interface Box extends Point {
  readonly width: number
  readonly height: number
}

export interface Layout {
  readonly height: number
  readonly clients: readonly Box[]
  readonly service: Box | undefined
  /** The nodes, or the entries of `show.groups` in their place. */
  readonly nodes: readonly Box[]
  /** Where Pods wait for a node. */
  readonly tray: Box | undefined
  /** For each entry of `show.objects`, a box for each object, or one for a placeholder. */
  readonly objects: readonly (readonly Box[])[]
  /** The Pods, components or etcd members, by name. */
  readonly cards: ReadonlyMap<string, Box>
}

const LINE = 15
const GAP = 7
const WIRE_LENGTH = 30
const SERVICE_HEIGHT = 28
const NODE_FOOTER = 34
const NODE_GAP = 1.5
const CARD_GAP = 1.6
const MAX_CARD_WIDTH = 32
const MAX_WIDTH_WITH_CONTAINERS = 96
/** Two lines, a border and a gap, as in board.css. */
const CONTAINER_HEIGHT = 40
const OBJECT_HEIGHT = 40
const DISK_HEIGHT = 54
const MAX_OBJECT_WIDTH = 48
const DEFAULT_CARDS_PER_ROW = 4

const bottomOf = ({ x, y, height }: Box): Point => ({ x, y: y + height })

/** Boxes of equal width that fill a row. */
function rowOf(count: number, y: number, height: number): readonly Box[] {
  const width = (100 - NODE_GAP * (count - 1)) / count
  return Array.from({ length: count }, (_, index) => ({ x: width / 2 + index * (width + NODE_GAP), y, width, height }))
}

interface Grid {
  readonly rows: number
  readonly columns: number
  readonly cardHeight: number
  readonly maxWidth?: number
}

/** Fills the rows from the top. If there are too many cards, they become narrower. */
function placeCards(names: readonly string[], area: Box, grid: Grid): readonly (readonly [string, Box])[] {
  const columns = Math.max(Math.min(grid.columns, names.length), Math.ceil(names.length / grid.rows))
  const pitch = Math.min((area.width - CARD_GAP) / columns, grid.maxWidth ?? MAX_CARD_WIDTH)
  return names.map((name, index) => {
    const row = Math.floor(index / columns)
    const inRow = Math.min(columns, names.length - row * columns)
    const x = area.x + ((index % columns) - (inRow - 1) / 2) * pitch
    return [
      name,
      { x, y: area.y + GAP + row * (grid.cardHeight + GAP), width: pitch - CARD_GAP, height: grid.cardHeight },
    ]
  })
}

export const isDisk = ({ resource }: Figure['show']['objects'][number]): boolean =>
  resource === 'persistentvolumeclaims'

/** The entries of `show.objects` share one row. A disk is as wide as a Pod, so that it stands below its own. */
function placeObjects({ show }: Figure, frame: Frame, top: number): readonly (readonly Box[])[] {
  const areas = rowOf(show.objects.length, top, 0)
  return show.objects.map((entry, index) => {
    const count = Math.max(1, frame.objects?.[index]?.length ?? 0)
    const size = isDisk(entry) ? { cardHeight: DISK_HEIGHT } : { cardHeight: OBJECT_HEIGHT, maxWidth: MAX_OBJECT_WIDTH }
    const places = Array.from({ length: count }, () => '')
    return placeCards(places, areas[index]!, { rows: 1, columns: count, ...size }).map(([, box]) => box)
  })
}

export function layoutOf(figure: Figure, frame: Frame): Layout {
  const { show } = figure
  const clientHeight = figure.clients.some((client) => client.show) ? 26 + LINE : 26
  const clients = rowOf(figure.clients.length, 0, clientHeight)
  const serviceTop = clientHeight + (clients.length > 1 ? WIRE_LENGTH : WIRE_LENGTH / 2)
  const service = serviceNameOf(figure) ? { x: 50, y: serviceTop, width: 0, height: SERVICE_HEIGHT } : undefined
  const above = service ?? clients[0]
  const nodeTop = above ? bottomOf(above).y + WIRE_LENGTH * (service ? 1 : 1.5) : 0

  const cardHeight = 10 + LINE * (show.members ? 3 : 2 + show.pods.length) + CONTAINER_HEIGHT * show.containers
  const maxWidth = show.containers > 0 ? MAX_WIDTH_WITH_CONTAINERS : MAX_CARD_WIDTH
  const nodeLines = show.nodes.length + (show.nodeNotes ? 1 : 0)
  const footer = (frame.nodes.length > 1 ? NODE_FOOTER : NODE_FOOTER - 10) + (LINE + 2) * nodeLines
  const nodeHeight = GAP + show.rows * (cardHeight + GAP) + footer
  const nodes = rowOf(show.groups.length || frame.nodes.length, nodeTop, nodeHeight)
  const [tray] = show.pending ? rowOf(1, nodeTop + nodeHeight + GAP, cardHeight + 2 * GAP + LINE) : []

  const namesOn = (node: string): readonly string[] =>
    [
      ...[...frame.components, ...frame.pods].filter((one) => one.node === node),
      ...frame.members.filter(({ name }) => name === node),
    ].map(({ name }) => name)
  const columns = show.columns ?? Math.max(1, Math.floor(DEFAULT_CARDS_PER_ROW / nodes.length))
  // A Pod has the same size in every group, so that the groups can be compared.
  const widest = show.groups.length > 0 ? (nodes[0]!.width - CARD_GAP) / columns : maxWidth
  const contents =
    show.groups.length > 0
      ? show.groups.map((_group, index) => frame.pods.filter(({ group }) => group === index).map(({ name }) => name))
      : frame.nodes.map(({ name }) => namesOn(name))
  const cards = new Map([
    ...contents.flatMap((names, index) =>
      placeCards(names, nodes[index]!, { rows: show.rows, columns, cardHeight, maxWidth: widest }),
    ),
    ...(tray ? placeCards(namesOn(''), tray, { rows: 1, columns: DEFAULT_CARDS_PER_ROW, cardHeight }) : []),
  ])
  const bottom = tray ? bottomOf(tray).y : nodeTop + nodeHeight
  const objects = placeObjects(figure, frame, bottom)
  const height = Math.max(bottom, ...objects.flat().map((box) => bottomOf(box).y))
  return { height, clients, service, nodes, tray, objects, cards }
}

const CURVE_STEPS = 20

/** The points of a curve that leaves and arrives vertically. */
const curve = (from: Point, to: Point): readonly Point[] =>
  Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS
    return {
      x: from.x + (to.x - from.x) * t * t * (3 - 2 * t),
      y: from.y + (to.y - from.y) * t * (1.5 - 1.5 * t + t * t),
    }
  })

export const wireToService = (client: Box, service: Box): readonly Point[] => curve(bottomOf(client), service)

/** Ends inside the disk, whose top is round. */
export const wireToDisk = (pod: Box, disk: Box): readonly Point[] =>
  curve(bottomOf(pod), { x: disk.x, y: disk.y + GAP })

/** Joins two cards in one row. */
export const wireBetween = (left: Box, right: Box): readonly Point[] => [
  { x: left.x + left.width / 2, y: left.y + left.height / 2 },
  { x: right.x - right.width / 2, y: right.y + right.height / 2 },
]

/**
 * Curves to the edge of the card's node, and then runs straight down. It passes beside any cards above, which would
 * otherwise seem to get the requests. Without a card, it ends in the open.
 */
export function wireToCard({ nodes }: Layout, from: Box, card: Box | undefined): readonly Point[] {
  const start = bottomOf(from)
  if (!card) return [start, { x: start.x, y: start.y + WIRE_LENGTH / 2 }]
  const nodeTop = nodes[0]!.y
  if (card.y === nodeTop + GAP) return [...curve(start, { x: card.x, y: nodeTop }), card]
  const beside = card.x - (card.width + CARD_GAP) / 2
  const above = card.y - GAP / 2
  return [...curve(start, { x: beside, y: nodeTop }), { x: beside, y: above }, { x: card.x, y: above }, card]
}

/** Each client arrives at its own point of the card, so that the failures of one do not cover the requests of another. */
export const wireFromClient = (layout: Layout, client: Box, card: Box | undefined): readonly Point[] =>
  wireToCard(layout, client, card && { ...card, x: card.x + (card.width * (client.x - 50)) / 100 })
