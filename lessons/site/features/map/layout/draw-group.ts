/**
 * Gives the cards and wires of a group their coordinates. A wire bends only between two layers, where there is no card. The code is
 * written for layers that run from left to right, and swaps the axes for those that run downwards.
 */
import { sum } from '#engine/std/lists.ts'
import type { Box, Drawing, Point, Route, Size } from './drawing.ts'
import type { Group } from './groups.ts'
import { type Layers, mean, type Slot } from './layers.ts'

const SLOT_GAP = 10
const STACK_GAP = 17
/** A workload below its Service sends its calls from this much of its top, so its Pods do not move the wires. */
const TITLE_HEIGHT = 44
const PORT_SPACING = 9

const swapped = ({ x, y, width, height }: Box): Box => ({ x: y, y: x, width: height, height: width })
const middleOf = ({ y, height }: Box): number => y + height / 2

/** The cards of a slot, one above the other. */
function stacked(sizes: readonly Size[]): readonly Box[] {
  const width = Math.max(...sizes.map((size) => size.width))
  return sizes.map(({ height }, at) => ({ x: 0, y: at && sizes[0]!.height + STACK_GAP, width, height }))
}

/** Brings each slot level with its neighbours, as far as the other slots and the height of the highest layer allow. */
function topsOf({ layers }: Layers, boxesOf: (slot: Slot) => readonly Box[]): ReadonlyMap<Slot, number> {
  const roomOf = (slot: Slot): number => Math.max(0, ...boxesOf(slot).map(({ y, height }) => y + height)) + SLOT_GAP
  const anchorOf = (slot: Slot): number => (boxesOf(slot)[0]?.height ?? 0) / 2
  const total = Math.max(...layers.map((layer) => sum(layer.map(roomOf))))
  const tops = new Map<Slot, number>()
  const levelOf = (slot: Slot): number => tops.get(slot)! + anchorOf(slot)
  for (const side of [undefined, 'before', 'after', 'before', 'after'] as const)
    for (const layer of side === 'after' ? layers.toReversed() : layers) {
      const starts = [0]
      for (const slot of layer) starts.push(starts.at(-1)! + roomOf(slot))
      const slack = total - starts.at(-1)!
      const wishes = layer.map((slot, at) =>
        side ? (mean(slot[side].map(levelOf)) ?? levelOf(slot)) - anchorOf(slot) - starts[at]! : slack / 2,
      )
      for (const [at, slot] of layer.entries()) {
        // This never decreases along the layer, so no slot reaches the next one.
        const shift = (Math.max(...wishes.slice(0, at + 1)) + Math.min(...wishes.slice(at))) / 2
        tops.set(slot, starts[at]! + Math.max(0, Math.min(slack, shift)))
      }
    }
  return tops
}

interface Places {
  readonly boxes: ReadonlyMap<string, Box>
  readonly tops: ReadonlyMap<Slot, number>
  readonly columns: readonly (readonly [left: number, right: number])[]
}

/** The wires at one side of a card have points of their own, in the order of their other ends. */
function routesOf({ chains }: Layers, { boxes, tops, columns }: Places, isVertical: boolean): readonly Route[] {
  const ways = [...chains].map(([link, chain]) => {
    const isForward = chain[0]!.cards.includes(link.from)
    const [left, right] = (isForward ? [link.from, link.to] : [link.to, link.from]).map((id) => boxes.get(id)!)
    const levels = [middleOf(left!), ...chain.slice(1, -1).map((slot) => tops.get(slot)!), middleOf(right!)]
    return { link, chain, isForward, left: left!, right: right!, levels }
  })
  return ways.map((way) => {
    const portAt = (side: 'left' | 'right', next: number): number => {
      const all = ways
        .filter((other) => other[side] === way[side])
        .sort((a, b) => a.levels.at(next)! - b.levels.at(next)!)
      const spacing = Math.min(PORT_SPACING, way[side].height / all.length)
      return middleOf(way[side]) + (all.indexOf(way) - (all.length - 1) / 2) * spacing
    }
    const levels = [portAt('left', 1), ...way.levels.slice(1, -1), portAt('right', -2)]
    const edges = way.chain.flatMap(({ layer }) => columns[layer]!).slice(1, -1)
    const points = [way.left.x + way.left.width, ...edges, way.right.x].map((along, at): Point => {
      const level = levels[Math.floor(at / 2)]!
      return isVertical ? { x: level, y: along } : { x: along, y: level }
    })
    return { ...way.link, isVertical, points: way.isForward ? points : points.reverse() }
  })
}

export function drawGroup(
  group: Group,
  sorted: Layers,
  sizes: ReadonlyMap<string, Size>,
  isDownward: boolean,
  gap: number,
): Drawing {
  const turned = (box: Box): Box => (isDownward ? swapped(box) : box)
  const contents = new Map(
    sorted.layers.flat().map((slot) => [slot, stacked(slot.cards.map((id) => sizes.get(id)!)).map(turned)]),
  )
  const boxesOf = (slot: Slot): readonly Box[] => contents.get(slot)!
  const tops = topsOf(sorted, boxesOf)
  const boxes = new Map<string, Box>()
  const columns: (readonly [number, number])[] = []
  for (const layer of sorted.layers) {
    const left = (columns.at(-1)?.[1] ?? -gap) + gap
    const width = Math.max(0, ...layer.flatMap(boxesOf).map((box) => box.x + box.width))
    columns.push([left, left + width])
    for (const slot of layer)
      for (const [at, box] of boxesOf(slot).entries())
        boxes.set(slot.cards[at]!, {
          ...box,
          x: left + box.x,
          y: tops.get(slot)! + box.y,
          ...(!isDownward && { width }),
        })
  }
  const withinSlots = group.links
    .filter((link) => !sorted.chains.has(link))
    .map((link): Route => {
      const service = turned(boxes.get(link.from)!)
      const points = [0, STACK_GAP].map((down) => ({
        x: service.x + service.width / 2,
        y: service.y + service.height + down,
      }))
      return { ...link, points, isVertical: true }
    })
  const bottom = Math.max(...tops.values(), ...[...boxes.values()].map(({ y, height }) => y + height))
  const { width, height } = turned({ x: 0, y: 0, width: columns.at(-1)![1], height: bottom })
  const cards = [...boxes].map(([id, box]) => ({ id, ...turned(box) }))
  const senders = isDownward ? [] : withinSlots.map(({ to }) => to)
  const ports = new Map(
    [...boxes].map(([id, box]) => [
      id,
      senders.includes(id) ? { ...box, height: Math.min(box.height, TITLE_HEIGHT) } : box,
    ]),
  )
  return {
    width,
    height,
    cards,
    frames: [],
    routes: [...withinSlots, ...routesOf(sorted, { boxes: ports, tops, columns }, isDownward)],
  }
}
