/**
 * Fits the view by application to its pane. A plan says how much detail the cards have, how the groups are drawn, and at which scale. The
 * best plan whose drawing fits is chosen. This folder uses no DOM.
 */
import { sum } from '#engine/std/lists.ts'
import { drawGroup } from './draw-group.ts'
import { type Drawing, moved, packed, type Size } from './drawing.ts'
import type { Group, Section } from './groups.ts'
import { type Layers, layersOf } from './layers.ts'

/** How the cards look. map.css reads `pods` as `data-size`, and `cards` as `data-cards`. A wide card is lower, and a terse one names no kind. */
const DETAILS = [
  { pods: 'full', cards: 'wide', gap: 52, cost: 0 },
  { pods: 'full', cards: '', gap: 52, cost: 0.7 },
  { pods: 'short', cards: 'wide', gap: 46, cost: 2.5 },
  { pods: 'short', cards: '', gap: 36, cost: 3 },
  { pods: 'icon', cards: 'wide', gap: 36, cost: 6.5 },
  { pods: 'icon', cards: '', gap: 30, cost: 6.5 },
  { pods: 'icon', cards: 'terse wide', gap: 24, cost: 10 },
  { pods: 'icon', cards: 'terse', gap: 24, cost: 10 },
] as const

export type Detail = (typeof DETAILS)[number]

/** A limit wraps a long layer into several. */
const FORMS = [
  { isDownward: false, stacks: false, limit: Infinity, cost: 0 },
  { isDownward: false, stacks: true, limit: Infinity, cost: 0.7 },
  { isDownward: true, stacks: true, limit: Infinity, cost: 2 },
  ...[5, 3, 2].map((limit) => ({ isDownward: false, stacks: true, limit, cost: 7 })),
  ...[5, 3, 2, 1].map((limit) => ({ isDownward: true, stacks: true, limit, cost: 8 })),
]

/** In a pane that is wider than a phone, calls run from left to right whenever they can. */
const PHONE_WIDTH = 415
const DOWNWARD_COST = 12

/** Below the last one, text is hard to read, and the pane scrolls instead. */
const SCALES = [1.5, 1.3, 1.2, 1.1, 1, 0.95, 0.9, 0.85]

/** The plan in use is given up only for one that is this much better. */
const COSTS_OF_CHANGE = { form: 1.5, detail: 1, scale: 0.8 }

const PLANS = DETAILS.flatMap((detail) => FORMS.flatMap((form) => SCALES.map((scale) => ({ detail, form, scale }))))

type Plan = (typeof PLANS)[number]

/** The sizes of the cards by their IDs. Those of the frames' titles are there too, by the first namespace of each. */
export type Sizes = ReadonlyMap<string, Size>

export interface Layout extends Drawing {
  readonly plan: Plan
  readonly scale: number
}

const MAX_FITTED_CARDS = 80
const PADDING = 8
const GROUP_GAP = 12

/** Single cards of a similar width get the same one, so that they line up. */
function evened(groups: readonly Drawing[]): readonly Drawing[] {
  const width = Math.max(...groups.map((group) => (group.cards.length === 1 ? group.width : 0)))
  return groups.map((group) =>
    group.cards.length === 1 && group.width > 0.75 * width
      ? { ...group, width, cards: [{ ...group.cards[0]!, width }] }
      : group,
  )
}

/** Only a section with a title has a frame. */
function drawSection(
  { namespaces: [id = ''] }: Section,
  groups: readonly Drawing[],
  sizes: Sizes,
  room: Size,
): Drawing {
  const items = evened(groups).map((group) => () => group)
  const title = sizes.get(id)
  if (!title) return packed(items, room, GROUP_GAP)
  const inner = packed(items, { ...room, width: room.width - 2 * PADDING }, GROUP_GAP)
  const size = {
    width: Math.max(title.width, inner.width + 2 * PADDING),
    height: title.height + inner.height + PADDING,
  }
  return { ...moved(inner, { x: PADDING, y: title.height }), ...size, frames: [{ id, x: 0, y: 0, ...size }] }
}

function remembering<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new Map<Key, Value>()
  return (key) => known.get(key) ?? known.set(key, compute(key)).get(key)!
}

/** @param measure It is asked at most once for each detail. */
export function fitLayout(
  sections: readonly Section[],
  measure: (detail: Detail) => Sizes,
  pane: Size,
  current?: Plan,
): Layout {
  const sizesAt = remembering(measure)
  const drawer = remembering(({ stacks, limit, isDownward }: Plan['form']) => {
    const sorted = remembering((group: Group): Layers => layersOf(group, stacks, limit, isDownward))
    return remembering((detail: Detail) =>
      sections.map(({ groups }) =>
        groups.map((group) =>
          drawGroup(group, sorted(group), sizesAt(detail), isDownward, isDownward ? 28 : detail.gap),
        ),
      ),
    )
  })
  const groupsOf = ({ form, detail }: Plan) => drawer(form)(detail)
  const roomAt = ({ scale }: Plan): Size => ({ width: pane.width / scale, height: pane.height / scale })
  const draw = (plan: Plan): Layout => {
    const items = sections.map(
      (section, at) => (room: Size) => drawSection(section, groupsOf(plan)[at]!, sizesAt(plan.detail), room),
    )
    const drawing = packed(items, roomAt(plan), PADDING)
    return { ...drawing, plan, scale: Math.min(plan.scale, pane.width / drawing.width) }
  }
  const fits = (plan: Plan): boolean => {
    const room = roomAt(plan)
    const isInside = ({ width, height }: Size): boolean => width <= room.width && height <= room.height
    const groups = groupsOf(plan).flat()
    const area = sum(groups.map(({ width, height }) => width * height))
    return area <= room.width * room.height && groups.every(isInside) && isInside(draw(plan))
  }
  const costOf = (plan: Plan): number =>
    plan.detail.cost +
    plan.form.cost +
    (plan.form.isDownward && pane.width > PHONE_WIDTH ? DOWNWARD_COST : 0) +
    (1 - plan.scale) * (plan.scale < 1 ? 60 : 5) +
    sum(
      (['form', 'detail', 'scale'] as const).map((part) =>
        plan[part] === current?.[part] ? 0 : COSTS_OF_CHANGE[part],
      ),
    )
  const cost = remembering(costOf)
  // Each detail costs the browser a layout, which is not worth trying for very many cards.
  const hasTooManyCards =
    sections.flatMap(({ groups }) => groups.flatMap(({ applications }) => applications.flat())).length >
    MAX_FITTED_CARDS
  const best = !hasTooManyCards && PLANS.toSorted((a, b) => cost(a) - cost(b)).find(fits)
  if (best) return draw(best)
  const smallest = PLANS.filter(({ detail, scale }) => detail.cards.includes('terse') && scale === SCALES.at(-1))
  return smallest.map(draw).sort((a, b) => b.scale - a.scale || a.height - b.height)[0]!
}
