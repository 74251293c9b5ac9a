/**
 * Says how wide and how high the boxes and areas of a drawing are, in pixels. `layout.ts` first asks for the width that an item wants and
 * the least that it accepts, decides on a width, and then asks for the height at that width.
 *
 * The width of a text is estimated from its characters and never measured, so the server and the browser get the same layout.
 */
import { sum } from '#engine/std/lists.ts'
import { type Area, type Box, fillsRow, type Item, isArea, isDisk, type Line } from './model.ts'

/** Between neighbours, and around the boxes of an area. */
export const GAP = 8
export const AREA_TOP = 12
/** The greatest distance between the middles of neighbours that do not need more. */
export const MAX_PITCH = 260

/** These heights are also in `drawing.css`. */
const LINE = 16
const CONTAINER = 42
const AREA_NAME = 32
const DISK_LID = 12
/** The diameter of the circle that stands for an actor, such as a controller or a kubelet. */
export const CIRCLE = 34
/** The room above an area's resident, which is the kubelet inside a node, for its arrows to the Pods. */
export const RESIDENT_TOP = 22
/** With a kubelet, the name of a node needs less room around it. */
const RESIDENT_OVERLAP = 4

const PADDING = 14
const TILE = 24
const MAX_TILE_COLUMNS = 12
const MAX_COLUMNS = 4
const WIDTHS = { least: 84, usual: 128, wrapped: 240, most: 360, withContainers: 480 }
const ACTOR_WIDTHS = { least: 150, usual: 280 }
/** The messages of `acts/wording.ts` fit this width on one line. */
const LONGEST_MESSAGE = 310
const MESSAGE_PADDING = 12
const NAME_SIZE = 14.5
const SMALL_SIZE = 12
const ICON = 20
/** Bold text is this much wider. */
const BOLD = 1.15

export const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value))

/** As a share of the font size. A Chinese character is a square. */
function characterWidth(character: string): number {
  if (character >= '\u2e80' || character === '…') return 1
  return /[A-Zmw]/.test(character) ? 0.72 : 0.55
}

export const textWidth = (text = '', size = SMALL_SIZE): number => size * sum([...text].map(characterWidth))

export const boldWidth = (text = ''): number => BOLD * textWidth(text)

/** The status of what fails is bold. */
export const statusWidth = ({ status, tone }: Item): number => (tone === 'bad' ? boldWidth : textWidth)(status)

/** Counts rows as a browser wraps them: a word that does not fit starts a new row. Each Chinese character is a word. */
function rowsOfText({ text, wraps }: Line, width: number): number {
  if (!wraps) return 1
  const room = Math.max(TILE, width - GAP)
  let used = 0
  for (const word of text.split(/(?<=[ \u2e80-\uffff])/)) {
    const taken = used % room
    if (taken > 0 && taken + textWidth(word.trimEnd()) > room) used += room - taken
    used += textWidth(word)
  }
  return Math.max(1, Math.ceil(used / room))
}

const heightOfLines = ({ lines = [] }: Item, width: number): number =>
  LINE * sum(lines.map((line) => rowsOfText(line, width)))

/** A narrow actor has its message below its circle, and not beside it. */
export const isNarrowActor = (width: number): boolean => width < ACTOR_WIDTHS.least - 2 * GAP

/** The height of an actor at this width. It has room for the longest message, so that nothing moves when the message changes. */
export function actorHeight(width: number): number {
  const room = width - MESSAGE_PADDING - (isNarrowActor(width) ? 0 : CIRCLE + GAP)
  const heading = isNarrowActor(width) ? CIRCLE : LINE
  return Math.max(CIRCLE, heading + LINE * Math.ceil(LONGEST_MESSAGE / Math.max(room, 2 * TILE)) + GAP / 2)
}

export const residentWidth = (areaWidth: number): number => Math.min(areaWidth - 2 * GAP, WIDTHS.most + 2 * GAP)

function boxHeight(box: Box, width: number): number {
  if (box.actor) return actorHeight(width)
  const texts = [box.caption, box.name, box.status].filter((text) => text !== undefined)
  const containers = box.parts?.filter(({ kind }) => kind === 'Container').length ?? 0
  const lid = isDisk(box) ? DISK_LID : 0
  return PADDING + lid + LINE * texts.length + heightOfLines(box, width) + CONTAINER * containers
}

function widthOfTexts(item: Item): number {
  const { caption, name, lines = [] } = item
  const title = textWidth(name, NAME_SIZE) + (item.kind === 'Pod' ? 0 : ICON)
  const heading = isArea(item) ? textWidth(caption) + title : Math.max(textWidth(caption) + ICON, title)
  const margin = (item.kind === 'Service' ? 3 : 2) * GAP
  const ofLines = lines.map(({ text, wraps }) => Math.min(textWidth(text), wraps ? WIDTHS.wrapped - margin : Infinity))
  return clamp(Math.max(heading, statusWidth(item), ...ofLines) + margin, WIDTHS.usual, WIDTHS.most)
}

function cellWidth({ boxes, grid, isDense }: Area): number {
  if (isDense) return TILE
  if (grid?.containers) return WIDTHS.withContainers
  return grid?.width ?? Math.max(WIDTHS.usual, ...boxes.map((box) => (box ? wantedWidth(box) : 0)))
}

/** The width of an item that has enough room. */
export function wantedWidth(item: Item): number {
  if (!isArea(item) && item.actor) return ACTOR_WIDTHS.usual
  if (!isArea(item)) return item.parts?.length ? WIDTHS.withContainers : widthOfTexts(item)
  const columns = item.grid?.columns ?? Math.min(item.boxes.length, item.isDense ? MAX_TILE_COLUMNS : MAX_COLUMNS)
  return Math.max(widthOfTexts(item), GAP + columns * (cellWidth(item) + GAP))
}

/** A row continues below rather than make an item narrower than this. */
export function leastWidth(item: Item): number {
  if (!isArea(item)) return item.actor ? ACTOR_WIDTHS.least : WIDTHS.least + 2 * GAP
  if (!item.grid) return WIDTHS.least + 2 * GAP
  return item.kind === 'Row' ? item.grid.columns * (WIDTHS.least + GAP) : 2 * TILE
}

/** The places for the boxes of an area. */
export interface Cells {
  readonly rows: number
  readonly columns: number
  /** The distance between the middles of neighbours. */
  readonly pitch: number
  readonly width: number
  readonly height: number
}

/** Without a fixed grid, the boxes take as few rows as possible, and fill them evenly. Five boxes of which four fit get three columns. */
function columnsOf({ boxes: { length }, grid, isDense }: Area, width: number): number {
  if (length === 0) return 1
  if (grid) return Math.max(Math.min(grid.columns, length), Math.ceil(length / grid.rows))
  const fitting = Math.max(1, Math.floor((width - GAP) / ((isDense ? TILE : WIDTHS.least) + GAP)))
  return Math.ceil(length / Math.ceil(length / fitting))
}

function cellHeight({ boxes, grid, isDense }: Area, width: number): number {
  if (isDense) return TILE
  if (grid) return PADDING + LINE * grid.lines + CONTAINER * (grid.containers ?? 0)
  return Math.max(0, ...boxes.map((box) => (box ? boxHeight(box, width) : PADDING + 2 * LINE)))
}

/** A box gets the width that it wants, or less if its column is narrower. In a node, the boxes spread out over the free width. */
export function cellsOf(area: Area, areaWidth: number): Cells {
  const columns = columnsOf(area, areaWidth)
  const room = (areaWidth + (area.kind === 'Row' ? GAP : -GAP)) / columns
  const share = area.grid?.keepsWidth ? room * Math.min(1, columns / area.grid.columns) : room
  const width = Math.min(cellWidth(area), share - Math.min(GAP, share / 12))
  const pitch = Math.min(room, Math.max(width + GAP, fillsRow(area) && !area.isDense ? MAX_PITCH : 0))
  const rows = area.grid?.rows ?? Math.ceil(area.boxes.length / columns)
  return { rows, columns, pitch, width, height: cellHeight(area, width) }
}

export function heightOf(item: Item, width: number): number {
  if (!isArea(item)) return boxHeight(item, width)
  const { rows, height } = cellsOf(item, width)
  const content = rows * (height + GAP) - GAP
  if (item.kind === 'Row') return Math.max(0, content)
  const resident = item.resident ? RESIDENT_TOP + actorHeight(residentWidth(width)) - RESIDENT_OVERLAP : 0
  const lines = item.lines?.length ? heightOfLines(item, width) + GAP / 2 : 0
  return AREA_TOP + content + resident + AREA_NAME + lines
}
