/**
 * Finds the path of each link in a drawing, once `layout.ts` has placed the boxes. A path is a list of points in pixels, and y grows
 * downwards. It must not cross a box, because that box would seem to be one of its ends.
 *
 * The boxes stand in horizontal bands, with free space between the bands. So a path runs straight while it is in a band, and bends only in
 * the free space. Take a link from a client to a Pod, with a Service in the band between them. It leaves the bottom of the client, curves
 * to a point beside the Service, runs straight down past it, and curves to the top of the Pod.
 *
 * Start reading at `wayBetween`, which chooses among the cases: down, up, across one band, or from the circle of an actor.
 */
import { type Item, isArea, type Link } from './model.ts'
import { CIRCLE, clamp, GAP, RESIDENT_TOP } from './sizes.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Rectangle extends Point {
  readonly width: number
  readonly height: number
}

export interface Place extends Rectangle {
  readonly item: Item
  /** The index of its band. */
  readonly band: number
}

/** A row, or a part of a row that was too long. */
export interface Band {
  readonly top: number
  readonly bottom: number
  /** Without the boxes inside areas. */
  readonly places: readonly Place[]
}

export interface Placement {
  readonly width: number
  readonly bands: readonly Band[]
  /** All areas and boxes by their IDs, in the order of reading. */
  readonly places: ReadonlyMap<string, Place>
}

/** The path of a link. */
interface Way {
  readonly points: readonly Point[]
  /** Where a label, a barrier or a button has room. */
  readonly middle: Point
  /** Set if it runs across at that point: the width that is free for a label. */
  readonly span?: number
}

export interface Route extends Way {
  readonly link: Link
}

const CURVE_STEPS = 16
/** How far a link without a target reaches below its band. */
const OPEN_END = 22
const ARCH_HEIGHT = 26

export const middleOf = ({ x, width }: Rectangle): number => x + width / 2
export const bottomOf = ({ y, height }: Rectangle): number => y + height
const rightOf = ({ x, width }: Rectangle): number => x + width
const halfway = (a: Point, b: Point): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 })
const reversed = (way: Way): Way => ({ ...way, points: way.points.toReversed() })
const straight = (from: Point, to: Point): Way => ({ points: [from, to], middle: halfway(from, to) })

/** A Bézier curve that leaves and arrives vertically, with both control points at the height `level`. */
function curve(from: Point, to: Point, level = (from.y + to.y) / 2): readonly Point[] {
  return Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS
    return {
      x: from.x + (to.x - from.x) * t * t * (3 - 2 * t),
      y: from.y * (1 - t) ** 3 + level * 3 * t * (1 - t) + to.y * t ** 3,
    }
  })
}

/** Whether a box lies on a horizontal or vertical line. */
const isObstructed = ({ places }: Placement, a: Point, b: Point): boolean =>
  [...places.values()].some(
    (place) =>
      !isArea(place.item) &&
      place.item.emphasis !== 'hidden' &&
      place.x < Math.max(a.x, b.x) &&
      rightOf(place) > Math.min(a.x, b.x) &&
      place.y < Math.max(a.y, b.y) &&
      bottomOf(place) > Math.min(a.y, b.y),
  )

/** From a box straight to the top or the bottom of its band. If another box is in the way, as in a grid of Pods, it leaves by its left side. */
function exitFromBand(
  placement: Placement,
  place: Place,
  edge: 'top' | 'bottom',
  x = middleOf(place),
): readonly Point[] {
  const start = { x, y: edge === 'top' ? place.y : bottomOf(place) }
  const end = { x, y: placement.bands[place.band]![edge] }
  if (isArea(place.item) || !isObstructed(placement, start, end)) return [start, end]
  const y = place.y + place.height / 2
  const beside = place.x - Math.min(GAP / 2, place.width / 22)
  return [
    { x: place.x, y },
    { x: beside, y: y + (edge === 'top' ? -GAP : GAP) },
    { x: beside, y: end.y },
  ]
}

/** A `Row` has no frame, so a link can pass between its boxes. */
function obstaclesIn({ places }: Placement, band: Band): readonly Place[] {
  return band.places.flatMap((place) => {
    const { item } = place
    if (!isArea(item) || item.kind !== 'Row') return place
    return item.boxes.flatMap((box) => (box && places.get(box.id)) ?? [])
  })
}

/** The place nearest to `wanted` at which a link can pass these obstacles. */
function freeXNear(places: readonly Place[], wanted: number): number {
  const index = places.findIndex((place) => place.x - GAP / 2 < wanted && wanted < rightOf(place) + GAP / 2)
  const place = places[index]
  if (!place) return wanted
  const before = places[index - 1]
  const after = places[index + 1]
  if (wanted < middleOf(place)) return Math.max(place.x - 2 * GAP, before ? (rightOf(before) + place.x) / 2 : 0)
  return rightOf(place) + Math.min(2 * GAP, after ? (after.x - rightOf(place)) / 2 : 2 * GAP)
}

/** Links from different sides arrive at different points of a Pod, so that the failures of one do not cover another. */
function arrivalX({ width }: Placement, from: Place, to: Place): number {
  const distance = middleOf(from) - middleOf(to)
  return Math.abs(distance) < to.width / 3 ? middleOf(from) : middleOf(to) + (distance / width) * (to.width / 2)
}

/** To a lower band, past the boxes of all bands in between. `start` and `finish` are the x at which it leaves and arrives. */
function wayDown(
  placement: Placement,
  from: Place,
  to: Place,
  start = middleOf(from),
  finish = arrivalX(placement, from, to),
): Way {
  const arrival = exitFromBand(placement, to, 'top', finish).toReversed()
  const end = arrival[0]!
  const points = [...exitFromBand(placement, from, 'bottom', start)]
  for (const band of placement.bands.slice(from.band + 1, to.band)) {
    const x = clamp(freeXNear(obstaclesIn(placement, band), halfway(points.at(-1)!, end).x), 0, placement.width)
    points.push(...curve(points.at(-1)!, { x, y: band.top }), { x, y: band.bottom })
  }
  return { points: [...points, ...curve(points.at(-1)!, end), ...arrival], middle: halfway(points.at(-1)!, end) }
}

/**
 * To a higher band, such as from a Pod to the Service that it calls. The links that leave the Service start in the middle of its bottom edge,
 * and this one must not be taken for one of them. So it curves to the side of the box, or, if that is not free, ends off the middle.
 */
function wayUp(placement: Placement, from: Place, to: Place): Way {
  const side = middleOf(from) <= middleOf(to) ? -1 : 1
  const end = { x: middleOf(to) + (side * to.width) / 2, y: to.y + to.height / 2 }
  const inset = Math.min(2 * GAP, from.width / 2)
  const start = { x: clamp(end.x + side * 6 * GAP, from.x + inset, rightOf(from) - inset), y: from.y }
  const corner = { x: start.x, y: end.y }
  const isBeside = from.band === to.band + 1 && side * (start.x - end.x) > 2 * GAP
  const isFree =
    !isObstructed(placement, start, corner) && !isObstructed(placement, corner, { ...end, x: end.x + side })
  if (!isBeside || !isFree) return reversed(wayDown(placement, to, from, middleOf(to) + (side * to.width) / 4, start.x))
  const points = Array.from({ length: CURVE_STEPS + 1 }, (_, step) => ({
    x: start.x + (end.x - start.x) * (step / CURVE_STEPS) ** 3,
    y: end.y + (start.y - end.y) * (1 - step / CURVE_STEPS) ** 3,
  }))
  return { points, middle: points[CURVE_STEPS / 4]! }
}

/** Neighbours are joined directly. Others are joined by an arch above their band, or below the first one. */
function wayAcross(placement: Placement, left: Place, right: Place): Way {
  const top = Math.max(left.y, right.y)
  const bottom = Math.min(bottomOf(left), bottomOf(right))
  const start = { x: rightOf(left), y: (top + bottom) / 2 }
  const end = { x: right.x, y: start.y }
  if (top < bottom && end.x - start.x > 2 * GAP && !isObstructed(placement, start, end))
    return { ...straight(start, end), span: end.x - start.x }
  const edge = left.band === 0 ? 'bottom' : 'top'
  const departure = exitFromBand(placement, left, edge, middleOf(left) + left.width / 4)
  const arrival = exitFromBand(placement, right, edge, middleOf(right) - right.width / 4).toReversed()
  const arch = curve(departure.at(-1)!, arrival[0]!, arrival[0]!.y + (edge === 'top' ? -ARCH_HEIGHT : ARCH_HEIGHT))
  return { points: [...departure, ...arch, ...arrival], middle: arch[CURVE_STEPS / 2]! }
}

/** From the bottom of a box to a point below it in the same area, past the boxes in between. */
function wayDownInArea(placement: Placement, from: Place, end: Point): readonly Point[] {
  const level = end.y - RESIDENT_TOP
  const start = { x: clamp(end.x, from.x + 2 * GAP, rightOf(from) - 2 * GAP), y: bottomOf(from) }
  const isFree = !isObstructed(placement, start, { x: start.x, y: level })
  const departure = isFree ? [start] : exitFromBand(placement, from, 'bottom').slice(0, -1)
  const corner = { x: departure.at(-1)!.x, y: Math.max(level + GAP, departure.at(-1)!.y) }
  return [...departure, ...curve(corner, end)]
}

/** From an actor, such as a kubelet, to what it acts on. The path starts at the actor's circle, which is at the top left of its place. */
function wayFromActor(placement: Placement, actor: Place, to: Place): Way {
  const x = actor.x + CIRCLE / 2
  const top = { x, y: actor.y }
  if (to.band > actor.band) {
    const way = wayDown(placement, actor, to, x, middleOf(to))
    return { ...way, points: [{ x, y: actor.y + CIRCLE }, ...way.points] }
  }
  if (to.band < actor.band) {
    const departure = clamp(x, to.x + 2 * GAP, rightOf(to) - 2 * GAP)
    return reversed(wayDown(placement, to, actor, departure, x))
  }
  // The target is in the same band. It is above the actor, as a Pod is above its kubelet, or else beside it.
  if (bottomOf(to) <= actor.y) return { points: wayDownInArea(placement, to, top).toReversed(), middle: top }
  const left = { x: actor.x, y: actor.y + CIRCLE / 2 }
  const end = { x: rightOf(to), y: left.y }
  if (end.x <= left.x && !isObstructed(placement, left, end)) return straight(left, end)
  const below = { x: middleOf(to), y: bottomOf(to) }
  // It first goes down past the boxes in between, or its arch would cut their corners.
  const corner = { x, y: Math.max(actor.y + CIRCLE, below.y) }
  const level = placement.bands[actor.band]!.bottom + ARCH_HEIGHT
  return { points: [{ x, y: actor.y + CIRCLE }, ...curve(corner, below, level)], middle: below }
}

/** The path from one place to another. Without `to`, it ends in the free space below the band. */
export function wayBetween(placement: Placement, from: Place, to: Place | undefined): Way {
  if (!to) {
    const points = exitFromBand(placement, from, 'bottom')
    const middle = { x: points.at(-1)!.x, y: points.at(-1)!.y + OPEN_END }
    return { points: [...points, middle], middle }
  }
  if (!isArea(from.item) && from.item.actor) return wayFromActor(placement, from, to)
  if (from.band === to.band)
    return from.x <= to.x ? wayAcross(placement, from, to) : reversed(wayAcross(placement, to, from))
  return from.band < to.band ? wayDown(placement, from, to) : wayUp(placement, from, to)
}

/** A link is left out if one of its ends is not drawn. */
export function routesOf(placement: Placement, links: readonly Link[]): readonly Route[] {
  return links.flatMap((link) => {
    const ends = [link.from, link.to].filter((id) => id !== undefined).map((id) => placement.places.get(id))
    if (link.emphasis === 'hidden' || ends.some((end) => !end || end.item.emphasis === 'hidden')) return []
    return { link, ...wayBetween(placement, ends[0]!, ends[1]) }
  })
}

export const pathOf = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${Number(x.toFixed(1))} ${Number(y.toFixed(1))}`).join('L')}`
