/** Paints the drawing of a figure for a preview image, which can have neither HTML nor style sheets. */
import { layoutOf } from '#shared/drawing/layout.ts'
import { isArea } from '#shared/drawing/model.ts'
import { type Place, pathOf, type Rectangle, type Route } from '#shared/drawing/routes.ts'
import { outlineOf } from '#shared/kind-shapes.ts'
import { type Figure, textIn } from '../../features/figures/file/figure.ts'
import type { Frame } from '../../features/figures/protocol.ts'
import { figureDrawing } from '../../features/figures/view/figure-drawing.ts'
import { FIGURE_STRINGS } from '../../features/figures/view/strings.ts'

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

/** One line of text, in the middle of its box. */
export interface Label extends Rectangle {
  readonly text: string
}

export interface Drawing {
  /** SVG elements without any text. */
  readonly shapes: string
  readonly labels: readonly Label[]
}

const PANEL: Rectangle = { x: 640, y: 64, width: 504, height: 502 }
const MARGIN = 20
/** The drawing is laid out as on a phone, and enlarged. */
const LAYOUT_WIDTH = 340
const AREA_NAME_HEIGHT = 32

function colourOf({ item }: Place): string {
  if (item.tone === 'bad') return COLOURS.failing
  if (item.tone === 'warning') return COLOURS.unready
  if (item.kind === 'Pod') return !isArea(item) && item.colour ? COLOURS.leaving : COLOURS.starting
  return item.kind === 'Service' ? COLOURS.accent : COLOURS.soft
}

function shapeOf(place: Place): string {
  const { item } = place
  const d = outlineOf(item.kind === 'Service' ? 'Service' : 'Pod', place)
  if (isArea(item)) return `<path d="${d}" fill="${COLOURS.shade}"/>`
  const colour = colourOf(place)
  return `<path d="${d}" fill="${COLOURS.panel}"/><path d="${d}" fill="${colour}" fill-opacity="0.13" stroke="${colour}"/>`
}

const wireOf = ({ points }: Route): string => `<path d="${pathOf(points)}" fill="none" stroke="${COLOURS.accent}"/>`

/** It has only the names of things. Undefined if the frame has nothing on any node. */
export function drawingOf(figure: Figure, frame: Frame): Drawing | undefined {
  if (!frame.pods.some(({ node }) => node) && frame.members.length + frame.components.length === 0) return undefined
  // The font may lack the signs in a client's label.
  const clients = figure.clients.map((client) => ({ ...client, label: undefined }))
  const rows = Math.max(2, figure.show.rows)
  const show = { ...figure.show, rows, pods: [], nodes: [], objects: [], records: [], containers: 0, pending: false }
  const drawing = figureDrawing({
    figure: { ...figure, clients, show },
    frame: { ...frame, activity: undefined, nodes: frame.nodes.map((node) => ({ ...node, details: [] })) },
    language: 'en',
    strings: FIGURE_STRINGS.en,
    translate: (text) => textIn(text, 'en'),
  })
  const layout = layoutOf(drawing, LAYOUT_WIDTH)
  const places = [...layout.places.values()].filter(({ item }) => item.kind !== 'Row')
  const scale = Math.min((PANEL.width - 2 * MARGIN) / layout.width, (PANEL.height - 2 * MARGIN) / layout.height)
  const left = PANEL.x + (PANEL.width - scale * layout.width) / 2
  const top = PANEL.y + (PANEL.height - scale * layout.height) / 2
  const labelOf = ({ item, x, y, width, height }: Place): Label => {
    const room = isArea(item) ? AREA_NAME_HEIGHT : height
    return {
      text: item.name,
      x: left + scale * x,
      y: top + scale * (y + height - room),
      width: scale * width,
      height: scale * room,
    }
  }
  const parts = [...places.map(shapeOf), ...layout.routes.map(wireOf)]
  const shapes = `<path d="${outlineOf('Node', PANEL)}" fill="${COLOURS.panel}" stroke="${COLOURS.line}" stroke-width="2"/>
    <g transform="translate(${left} ${top}) scale(${scale})" stroke-width="2">${parts.join('')}</g>`
  return { shapes, labels: places.map(labelOf) }
}
