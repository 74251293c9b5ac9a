/**
 * Draws one item of a drawing at the place that `layout.ts` has given it. An item is a box, such as a Pod with its name and status, or an
 * area that holds boxes, such as a node. Its text is HTML inside the SVG, and `drawing.css` derives its shape and colour from `data-`
 * attributes. Where a box is too narrow, its text first becomes smaller, and is then replaced by a sign such as ✓.
 */
import { type ComponentChildren, h } from 'preact'
import { iconOf, kindNamed, outlineOf } from '../kind-shapes.ts'
import { el } from '../markup.ts'
import { actorContent } from './actor.ts'
import { type Attributes, type Canvas, described, placed, sign, stretched } from './canvas.ts'
import { describeItem } from './descriptions.ts'
import {
  type Area,
  type Box,
  type Item,
  isArea,
  isDisk,
  type Line,
  type Part,
  shapeOfItem,
  type Tone,
} from './model.ts'
import type { Place } from './routes.ts'
import { clamp, GAP, isNarrowActor, statusWidth, textWidth } from './sizes.ts'

const COLOURS = 6
const MIN_WIDTH_FOR_TEXT = 28
const MIN_WIDTH_FOR_LARGE_TEXT = 84

/** What stands for the status on a box that is too small for words. */
const TILE_SIGNS: Readonly<Record<Tone, string>> = {
  normal: '',
  good: '✓',
  warning: '!',
  bad: '✕',
  changed: '↻',
  idle: '–',
  gone: '',
}

/** Spaces keep the texts of a box apart for whatever reads them without their layout. */
const spaced = (...texts: readonly ComponentChildren[]): ComponentChildren =>
  texts.flat().map((text) => text && [text, ' '])

function line({ text, tone, fill, isData, wraps }: Line): ComponentChildren {
  const meter =
    fill !== undefined &&
    h('svg', null, h('rect', { width: `${Math.round(100 * clamp(fill, 0, 1))}%`, height: '100%' }))
  const classes = ['drawing-line', meter && 'is-meter', isData && 'is-data', wraps && 'is-wrapped']
  return h(
    'span',
    { class: classes.filter(Boolean).join(' '), 'data-ink': tone },
    meter,
    meter ? el('span', text) : text,
  )
}

/** The icon beside the text of a box. A Pod, a Service, a node or a disk gets none, because its shape already shows the kind. */
function icon(item: Item): ComponentChildren {
  if (['Pod', 'Service', 'Node'].includes(item.kind) || isDisk(item) || !kindNamed(item.kind)) return null
  return h(
    'svg',
    { class: 'drawing-icon', viewBox: '0 0 16 16' },
    iconOf(item.kind).map((d) => h('path', { d })),
  )
}

const part = ({ kind, name, caption, status, tone = 'normal', lines, mountsVolume }: Part): ComponentChildren =>
  h(
    'span',
    { class: `drawing-${kind.toLowerCase()}${mountsVolume ? ' has-mount' : ''}`, 'data-ink': tone },
    spaced(
      el('span.drawing-name', el('span.drawing-caption', caption), ' ', name),
      status && el('span.drawing-status', status),
      lines?.map(line),
    ),
  )

/**
 * Splits a name into its start and its end, such as `web` and `-55dzf`, so that the CSS can cut off the start's last letters and keep the
 * end, in which Pods differ. If the name already has an ellipsis, that belongs to the start, or a cut name would show two.
 */
function podName(name: string): ComponentChildren {
  const start = /^.+(?=-\w{1,5}$| \w{1,2}$)|^.+…(?=\w{1,5}$)/.exec(name)?.[0] ?? ''
  return el('span.drawing-name.is-split', el('span', start), el('span', name.slice(start.length)))
}

/** The width of the smallest text, as a share of the usual width. */
const TIGHT_TEXT = 0.76

/**
 * The status to write on a box. A Pod that is too narrow for it gets a sign such as ✓, and its tooltip still has the word. A failure is
 * never replaced, because even the start of its name says more than a sign.
 */
function fittingStatus(box: Box, width: number): string | undefined {
  const isCut = box.kind === 'Pod' && box.tone !== 'bad' && TIGHT_TEXT * statusWidth(box) > width - GAP / 2
  return isCut ? TILE_SIGNS[box.tone ?? 'normal'] || '·' : box.status
}

function boxContent(box: Box, width: number): ComponentChildren {
  const { kind, caption, name, lines, parts = [], tone = 'normal' } = box
  const status = fittingStatus(box, width)
  if (box.actor) return actorContent(box, box.actor)
  if (width < MIN_WIDTH_FOR_TEXT) return el('span.drawing-status', TILE_SIGNS[tone])
  return spaced(
    caption && el('span.drawing-caption', icon(box), caption),
    kind === 'Pod' ? podName(name) : el('span.drawing-name', !caption && icon(box), name),
    status && el('span.drawing-status', status),
    lines?.map(line),
    parts.length > 0 &&
      el(
        'span.drawing-parts',
        el('span', parts.filter((one) => !isDisk(one)).map(part)),
        parts.filter(isDisk).map(part),
      ),
  )
}

const areaContent = ({ caption, name, status, lines = [] }: Area): ComponentChildren => [
  el(
    'span.drawing-heading',
    spaced(
      el('span.drawing-name', caption && el('span.drawing-caption', caption, ' '), name),
      status && el('span.drawing-status', status),
    ),
  ),
  lines.length > 0 && el('span.drawing-lines', spaced(lines.map(line))),
]

/** Draws the cylinder of a disk or the hexagon of a Service. Other shapes need no path, because a CSS border can draw them. */
function outline({ layout }: Canvas, place: Place): ComponentChildren {
  const { item, width, height } = place
  const shape = shapeOfItem(item)
  if (shape !== 'Disk' && shape !== 'Service') return null
  const d = outlineOf(shape, { x: 0, y: 0, width, height })
  return stretched(layout, place, h('path', { class: 'drawing-outline', d }))
}

const paintOf = (item: Item): Attributes => ({
  key: item.id,
  'data-shape': shapeOfItem(item),
  'data-outdated': (!isArea(item) && item.isOutdated) || undefined,
  'data-ink': item.tone ?? 'normal',
  'data-colour': item.colour === undefined ? undefined : item.colour % COLOURS,
  'data-emphasis': item.emphasis,
})

/** The background of an area. It is drawn separately, because it lies below the links, while the area's text lies above them. */
export const areaGround = ({ layout }: Canvas, place: Place): ComponentChildren =>
  h('rect', { class: 'drawing-ground', rx: 10, ...paintOf(place.item), ...placed(layout, place) })

/** The CSS classes that make the text of a narrow item smaller before it has to be cut off. */
function textSizeClasses({ item, width }: Place): string {
  if (shapeOfItem(item) === 'Actor') return isNarrowActor(width) ? ' is-stacked' : ''
  const { name, lines = [] } = item
  const widest = Math.max(statusWidth(item), ...lines.map(({ text, wraps }) => (wraps ? 0 : textWidth(text))))
  const hasSmallName = width < Math.max(MIN_WIDTH_FOR_LARGE_TEXT, textWidth(name, 14) + GAP)
  const classes = [
    hasSmallName && ' has-small-name',
    (hasSmallName || width < widest) && ' is-narrow',
    width < 0.9 * widest && ' is-tight',
  ]
  return classes.filter(Boolean).join('')
}

export function drawItem(canvas: Canvas, place: Place): ComponentChildren {
  const { layout } = canvas
  const { item, x, y, width } = place
  const attributes = {
    class: `${isArea(item) ? 'drawing-area' : 'drawing-box'}${textSizeClasses(place)}`,
    'data-kind': item.kind,
    'data-tone': item.tone ?? 'normal',
  }
  const content = isArea(item) ? areaContent(item) : boxContent(item, width)
  const corner = isArea(item) ? { x: x + width - 13, y: y + place.height - 15 } : { x: x + width - 4, y: y + 3 }
  const action = item.actions?.[0]
  return h(
    'g',
    { class: 'drawing-item', 'data-item': item.id, ...paintOf(item) },
    outline(canvas, place),
    h(
      'foreignObject',
      placed(layout, place),
      described(canvas, item, describeItem(item, canvas.language), attributes, content),
    ),
    action && sign(layout, corner, action.isImmediate ? 'remove' : 'menu', canvas.buttonFor(item)),
  )
}
