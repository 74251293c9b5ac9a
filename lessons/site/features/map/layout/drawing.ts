/** A drawing is a rectangle with cards, wires and frames in it. Small ones are packed into larger ones. */
import { unique } from '#engine/std/lists.ts'
import type { Link } from './groups.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

export interface Point {
  readonly x: number
  readonly y: number
}

export type Box = Point & Size

/** The way of a wire, from its sender to its receiver. It passes each point horizontally, or else each vertically. */
export interface Route extends Link {
  readonly points: readonly Point[]
  readonly isVertical: boolean
}

export interface Drawing extends Size {
  /** In the order of reading. */
  readonly cards: readonly (Box & { readonly id: string })[]
  readonly routes: readonly Route[]
  readonly frames: readonly (Box & { readonly id: string })[]
}

export function moved(drawing: Drawing, { x, y }: Point): Drawing {
  const move = <Item extends Point>(item: Item): Item => ({ ...item, x: item.x + x, y: item.y + y })
  const routes = drawing.routes.map((route) => ({ ...route, points: route.points.map(move) }))
  return { ...drawing, cards: drawing.cards.map(move), frames: drawing.frames.map(move), routes }
}

/**
 * Puts each item at the highest place where it fits, or else where it sticks out least. An item never moves an earlier one.
 * @param items Each draws itself for the room that is left.
 */
export function packed(items: readonly ((room: Size) => Drawing)[], room: Size, gap: number): Drawing {
  const placed: (Drawing & Point)[] = []
  const excess = ({ y, height }: Box): number => Math.max(0, y + height - room.height)
  for (const draw of items) {
    const lefts = unique([0, ...placed.map(({ x, width }) => x + width + gap).filter((x) => x < room.width)])
    const options = lefts.map((x) => {
      const drawing = draw({ ...room, width: room.width - x })
      const above = placed.filter((box) => box.x < x + drawing.width + gap && x < box.x + box.width + gap)
      return { ...drawing, x, y: Math.max(0, ...above.map(({ y, height }) => y + height + gap)) }
    })
    const fitting = options.filter(({ x, width }) => x === 0 || x + width <= room.width)
    placed.push(fitting.sort((a, b) => excess(a) - excess(b) || a.y - b.y || a.x - b.x)[0]!)
  }
  const parts = placed.map((drawing) => moved(drawing, drawing))
  return {
    width: Math.max(0, ...placed.map(({ x, width }) => x + width)),
    height: Math.max(0, ...placed.map(({ y, height }) => y + height)),
    cards: parts.flatMap(({ cards }) => cards),
    routes: parts.flatMap(({ routes }) => routes),
    frames: parts.flatMap(({ frames }) => frames),
  }
}
