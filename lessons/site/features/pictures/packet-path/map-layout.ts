/** Places the nodes, Pods and devices of a figure. The positions depend on the cluster alone, not on the packet's way. */
import { idOf, NETWORK, OUTSIDE_CLIENT, type Place } from './journey.ts'
import type { MapNode, NetworkMap } from './network-map.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** `x` and `y` are its top left corner. */
export interface Box extends Point {
  readonly width: number
  readonly height: number
}

export interface Station extends Box {
  readonly place: Place
  readonly node?: MapNode
  /** How far its outline reaches above its box, to enclose a Pod. */
  readonly headroom?: number
}

export interface Wire {
  readonly from: Station
  readonly to: Station
  readonly isCut?: boolean
}

export interface MapLayout {
  readonly height: number
  readonly frames: readonly (Box & { readonly node: MapNode })[]
  readonly stations: readonly Station[]
  readonly wires: readonly Wire[]
}

const NODE_GAP = 10
const POD_GAP = 7
const PADDING = 6
const POD_TOP = 24
const BOX_HEIGHT = 38
const MAX_BOX_WIDTH = 140
const SIDE_GAP = 16
/** A packet waits this far from a box, clear of its label. */
const CLEARANCE = 7
/** From the Pods to the devices. A single node has room for longer wires. */
const WIRE_LENGTHS = { oneNode: 50, severalNodes: 28 }
const NETWORK_GAP = 20

/** Spreads boxes evenly over a frame. */
function boxIn(frame: Box, y: number, index: number, count: number, gap: number, maxWidth = MAX_BOX_WIDTH): Box {
  const pitch = (frame.width - 2 * PADDING + gap) / count
  const width = Math.min(maxWidth, pitch - gap)
  return { x: frame.x + PADDING + index * pitch + (pitch - gap - width) / 2, y, width, height: BOX_HEIGHT }
}

function contentOf({ focus }: NetworkMap, frame: Box, node: MapNode) {
  const y = frame.height - PADDING - BOX_HEIGHT
  const sideKind = focus === 'host' ? 'host' : focus === 'backend' ? 'process' : undefined
  const count = sideKind ? 2 : 1
  const stationOf = (kind: Place['kind'], index: number): Station => ({
    ...boxIn(frame, y, index, count, SIDE_GAP, focus === 'bridge' || focus === 'host' ? frame.width : MAX_BOX_WIDTH),
    place: { kind, name: node.name },
    node,
  })
  const device = stationOf('device', 0)
  const side = sideKind && stationOf(sideKind, 1)
  const podWires = node.pods.map(({ name, link }, index): Wire => {
    const pod: Station = {
      ...boxIn(frame, POD_TOP, index, node.pods.length, POD_GAP),
      place: { kind: 'pod', name },
      node,
    }
    return { from: pod, to: link === 'host' && side && focus === 'host' ? side : device, isCut: link === 'down' }
  })
  // The node's network encloses the Pods above it, and covers their wires, if they all share it.
  const above = podWires.filter(({ from }) => side && from.x + from.width > side.x)
  const headroom = above.length > 0 && above.every(({ to }) => to === side) ? y - POD_TOP + PADDING : 0
  return {
    device,
    stations: [device, ...(side ? [{ ...side, headroom }] : []), ...podWires.map(({ from }) => from)],
    wires: [...podWires, ...(side ? [{ from: device, to: side }] : [])],
  }
}

export function layoutOf(map: NetworkMap, width: number): MapLayout {
  const isOneNode = map.nodes.length === 1 && !map.outside
  const frameHeight = POD_TOP + 2 * BOX_HEIGHT + WIRE_LENGTHS[isOneNode ? 'oneNode' : 'severalNodes'] + PADDING
  const pitch = (width - 2 + NODE_GAP) / map.nodes.length
  const frames = map.nodes.map((node, index) => ({
    x: 1 + index * pitch,
    y: 1,
    width: pitch - NODE_GAP,
    height: frameHeight,
    node,
  }))
  const contents = frames.map((frame) => contentOf(map, frame, frame.node))
  const stations = contents.flatMap((content) => content.stations)
  const wires = contents.flatMap((content) => content.wires)
  if (isOneNode) return { height: frameHeight + 2, frames, stations, wires }
  const y = frameHeight + NETWORK_GAP
  const outside: Station = { x: 1, y, width: 82, height: BOX_HEIGHT, place: OUTSIDE_CLIENT }
  const left = map.outside ? outside.width + 1.5 * SIDE_GAP : 1
  const height = map.outside ? BOX_HEIGHT : 28
  const network: Station = { x: left, y, width: width - left - 1, height, place: NETWORK }
  return {
    height: y + height + 2,
    frames,
    stations: [...stations, network, ...(map.outside ? [outside] : [])],
    wires: [
      ...wires,
      ...contents.map(({ device }) => ({ from: device, to: network })),
      ...(map.outside ? [{ from: outside, to: network }] : []),
    ],
  }
}

/** A wire runs between facing edges, and straight down where it can. */
export function endsOf({ from, to }: Wire): readonly [Point, Point] {
  if (from.y === to.y) {
    const y = from.y + from.height / 2
    return [
      { x: from.x + from.width, y },
      { x: to.x, y },
    ]
  }
  const x = from.x + from.width / 2
  const inset = Math.min(24, to.width / 3)
  return [
    { x, y: from.y + from.height },
    { x: Math.max(to.x + inset, Math.min(x, to.x + to.width - inset)), y: to.y },
  ]
}

export function restingPointsOf(wire: Wire): readonly [Point, Point] {
  const [start, end] = endsOf(wire)
  const share = CLEARANCE / Math.hypot(end.x - start.x, end.y - start.y)
  const towards = (a: Point, b: Point): Point => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share })
  return [towards(start, end), towards(end, start)]
}

export function connects({ from, to }: Wire, a: Place, b: Place): boolean {
  const ends = [idOf(from.place), idOf(to.place)]
  return idOf(a) !== idOf(b) && ends.includes(idOf(a)) && ends.includes(idOf(b))
}
