/**
 * Computes where the boxes and areas of a drawing go at a given width, in pixels. It measures nothing, so it also runs on a server.
 *
 * A drawing is a list of rows, such as a client, then a Service, then three nodes. They are placed from top to bottom:
 *
 * 1. A row that does not fit is split into bands. On a phone, three nodes may become a band of two and a band of one.
 * 2. The items of a band get their widths (`widthsOf`).
 * 3. Each item has a place that it would like, such as a disk below its Pod, and gets as near as its neighbours allow (`leftEdges`).
 * 4. The boxes inside an area, such as the Pods of a node, are put in a grid (`placeBoxes`).
 *
 * At the end, `routes.ts` finds a path for each link. `sizes.ts` says how large things are.
 */
import { sum } from '#engine/std/lists.ts'
import { type Area, type Drawing, fillsRow, type Item, isArea, type Link, type Rows } from './model.ts'
import { type Band, bottomOf, middleOf, type Place, type Placement, type Route, routesOf } from './routes.ts'
import {
  AREA_TOP,
  actorHeight,
  CIRCLE,
  cellsOf,
  clamp,
  GAP,
  heightOf,
  leastWidth,
  MAX_PITCH,
  RESIDENT_TOP,
  residentWidth,
  textWidth,
  wantedWidth,
} from './sizes.ts'

export interface Layout extends Placement {
  readonly height: number
  readonly routes: readonly Route[]
  /** Where the panel of a drawing's `knowledge` ends. */
  readonly panelBottom?: number | undefined
}

const LINK_LENGTH = 36
const MAX_LABEL_WIDTH = 110
/** Room for the heading of the records, or of what really runs. */
const HEADING = 22
const ACTOR_NAME_SIZE = 13
const NARROWEST_COLUMN = 60

const mean = (numbers: readonly number[]): number => sum(numbers) / numbers.length

/** The gap between the items of a row. It is wider if a link joins two of them, so that the link and its label have room. */
function gapIn(row: readonly Item[], links: readonly Link[]): number {
  const ids = new Set<string | undefined>(row.filter((item) => !fillsRow(item)).map(({ id }) => id))
  // The links of actors come and go, and must not move anything.
  const within = links.filter(({ from, to, type }) => ids.has(from) && ids.has(to) && type !== 'act' && type !== 'wait')
  return Math.max(GAP, ...within.map(({ label }) => clamp(textWidth(label) + 2 * GAP, LINK_LENGTH, MAX_LABEL_WIDTH)))
}

const isActor = (item: Item): boolean => !isArea(item) && item.actor !== undefined

/** The least width of an item in this row. An actor needs room for its whole name, and an area beside an actor for all of its columns. */
function roomFor(item: Item, row: readonly Item[]): number {
  if (isActor(item)) return Math.max(leastWidth(item), CIRCLE + GAP + textWidth(item.name, ACTOR_NAME_SIZE))
  const columns = isArea(item) && row.some(isActor) ? (item.grid?.columns ?? 0) : 0
  return Math.max(leastWidth(item), columns * NARROWEST_COLUMN)
}

/** Divides a row that is too long into parts of about the same length. */
function wrapped(row: readonly Item[], width: number, gap: number): readonly (readonly Item[])[] {
  const widest = Math.max(0, ...row.map((item) => roomFor(item, row)))
  const fitting = Math.max(1, Math.floor((width + gap) / (widest + gap)))
  const count = Math.ceil(row.length / fitting)
  const length = Math.ceil(row.length / count)
  return Array.from({ length: count }, (_, index) => row.slice(index * length, (index + 1) * length))
}

/** Narrow items get what they want, and the others share the rest equally. In 500 pixels, wishes for 100, 300 and 400 get 100, 200 and 200. */
function widthsOf(items: readonly Item[], room: number): readonly number[] {
  const wanted = items.map((item) => (fillsRow(item) ? room : wantedWidth(item)))
  const sorted = wanted.toSorted((a, b) => a - b)
  // What each of the others gets if the `count` narrowest items get what they want.
  const shareAfter = (count: number): number => (room - sum(sorted.slice(0, count))) / (sorted.length - count)
  const limit = Math.max(...sorted.map((_, count) => shareAfter(count)))
  return wanted.map((width) => Math.min(width, limit))
}

/**
 * The left edges that bring the items nearest to these middles, in their order and without overlap. If two disks both want to be below
 * the same Pod, for example, they end up side by side, with the gap between them below the Pod.
 *
 * The items are first packed against the left edge, and each then wants to shift right by some distance. One that wants to shift further
 * than its right neighbour would run into it. Such neighbours form a group, which shifts by the mean of what its members want.
 */
function leftEdges(
  middles: readonly number[],
  widths: readonly number[],
  gap: number,
  width: number,
): readonly number[] {
  const packed = widths.map((_, index) => sum(widths.slice(0, index)) + index * gap)
  const slack = width - packed.at(-1)! - widths.at(-1)!
  const groups: number[][] = []
  for (const [index, middle] of middles.entries()) {
    const shifts = [middle - widths[index]! / 2 - packed[index]!]
    while (groups.length > 0 && mean(groups.at(-1)!) > mean(shifts)) shifts.push(...groups.pop()!)
    groups.push(shifts)
  }
  return groups
    .flatMap((shifts) => shifts.map(() => clamp(mean(shifts), 0, slack)))
    .map((shift, index) => packed[index]! + shift)
}

/** Places the boxes of an area in a centred grid, and below them the actor that runs in the area, such as a kubelet. */
function placeBoxes(area: Area, place: Place): readonly Place[] {
  const { rows, columns, pitch, width, height } = cellsOf(area, place.width)
  const top = place.y + (area.kind === 'Row' ? 0 : AREA_TOP)
  const boxes = area.boxes.flatMap((item, index) => {
    const x = middleOf(place) + ((index % columns) - (columns - 1) / 2) * pitch - width / 2
    const y = top + Math.floor(index / columns) * (height + GAP)
    return item ? { item, x, y, width, height, band: place.band } : []
  })
  if (!area.resident) return boxes
  const resident: Place = {
    item: area.resident,
    x: middleOf(place) - residentWidth(place.width) / 2,
    y: top + rows * (height + GAP) - GAP + RESIDENT_TOP,
    width: residentWidth(place.width),
    height: actorHeight(residentWidth(place.width)),
    band: place.band,
  }
  return [...boxes, resident]
}

/** Two bands of nodes follow each other closely. Between any others there is room for links, whether or not there are any at the moment. */
function spaceBetween(above: Band, items: readonly Item[]): number {
  const isClose = items.every(fillsRow) && above.places.every(({ item }) => fillsRow(item) && item.kind !== 'Row')
  return isClose ? 2 * GAP : LINK_LENGTH
}

/** A part of the drawing with rows of its own: the panel "What Kubernetes knows", or the rest below it. */
interface Section {
  readonly top: number
  /** Kept free on both sides. */
  readonly margin: number
  readonly spaceBetween: (above: Band, items: readonly Item[]) => number
}

/** The section "What Kubernetes knows". Its rows leave room only for the arrows from actors, such as controllers, to the records. */
const PANEL: Section = { top: HEADING, margin: GAP, spaceBetween: () => 2 * GAP }

/** Places the items of one band, which is a row or the part of one that fits the width. */
function placeRow(
  { width: fullWidth, bands, places }: Placement,
  items: readonly Item[],
  gap: number,
  top: number,
  margin: number,
): Band {
  const width = fullWidth - 2 * margin
  const widths = widthsOf(items, width - gap * (items.length - 1))
  const pitch = Math.min(MAX_PITCH, width / items.length)
  const middles = items.map(({ under = [], at }, index) => {
    const above = under.flatMap((id) => places.get(id) ?? [])
    if (above.length > 0) return mean(above.map(middleOf)) - margin
    return at === undefined ? width / 2 + (index - (items.length - 1) / 2) * pitch : at * width
  })
  const lefts = leftEdges(middles, widths, gap, width)
  const heights = items.map((item, index) => heightOf(item, widths[index]!))
  const tallest = Math.max(...heights)
  const placed = items.map((item, index): Place => {
    const height = fillsRow(item) ? tallest : heights[index]!
    // A wide gap means that links run across the row. They are level if the items are centred vertically.
    const y = gap > GAP ? top + (tallest - height) / 2 : top
    return { item, x: margin + lefts[index]!, y, width: widths[index]!, height, band: bands.length }
  })
  return { top, bottom: Math.max(...placed.map(bottomOf)), places: placed }
}

export function layoutOf({ knowledge, rows, links }: Drawing, width: number): Layout {
  const bands: Band[] = []
  const places = new Map<string, Place>()
  const placement = { width, bands, places }

  /** Returns the bottom of the section. */
  function placeSection(sectionRows: Rows, { top, margin, spaceBetween }: Section): number {
    let above: Band | undefined
    for (const row of sectionRows) {
      const gap = gapIn(row, links)
      for (const items of wrapped(row, width - 2 * margin, gap)) {
        above = placeRow(placement, items, gap, above ? above.bottom + spaceBetween(above, items) : top, margin)
        bands.push(above)
        const all = above.places.flatMap((place) =>
          isArea(place.item) ? [place, ...placeBoxes(place.item, place)] : place,
        )
        for (const place of all) places.set(place.item.id, place)
      }
    }
    return above?.bottom ?? top
  }

  const panelBottom = knowledge && placeSection(knowledge, PANEL) + GAP
  const bottom = placeSection(rows, { top: panelBottom ? panelBottom + HEADING : 0, margin: 0, spaceBetween })
  const routes = routesOf(placement, links)
  const height = Math.max(bottom, ...routes.map(({ middle }) => middle.y + AREA_TOP))
  return { ...placement, routes, panelBottom, height: Math.ceil(height) }
}
