/** Draws the objects of an application and their references as SVG for the HTML report. */
import { type ComponentChildren, h } from 'preact'
import { Legend } from '#shared/chart.ts'
import { el } from '#shared/markup.ts'
import { ObjectCard, type Tone } from '#shared/object-card.ts'
import { Scroll } from '#shared/table.ts'
import type { ApplicationGraph, GraphEdge, GraphNode, Presence } from '../../../../engine/check/model/graph-result.ts'
import { counted } from '../../../../engine/std/plural.ts'
import type { ReadableNode } from '../advice.ts'
import { LEVEL_TONES } from './elements.ts'
import { type Card, type GraphLayout, layoutOf, namespacedName } from './graph-layout.ts'
import { ACTIONS } from './plan.ts'

const PRESENCES: Readonly<Record<Presence, readonly [Tone, string] | undefined>> = {
  declared: undefined,
  removed: undefined,
  elsewhere: ['neutral', 'defined elsewhere'],
  generated: ['neutral', 'from an operator'],
  optional: ['neutral', 'optional'],
  missing: ['warning', 'not in the input'],
}

/** What is special about an object, with the most important first. */
export function marksOf({ level, isAdvice, action, presence }: ReadableNode): readonly (readonly [Tone, string])[] {
  const finding = isAdvice ? (['neutral', 'advice'] as const) : level && ([LEVEL_TONES[level], level] as const)
  const others = [action && ACTIONS[action], PRESENCES[presence]]
  return (level === 'error' ? [finding, ...others] : [...others, finding]).filter((mark) => mark !== undefined)
}

function objectCard(node: GraphNode, name: string): ComponentChildren {
  const [tone, status] = marksOf(node)[0] ?? ['neutral', '']
  return h(ObjectCard, { kind: node.kind, name, tone, status, isMissing: node.presence !== 'declared' })
}

const card = ({ node, label, ...box }: Card): ComponentChildren =>
  h('g', null, h('title', null, node.object), h('foreignObject', box, objectCard(node, label)))

const styleOf = ({ relation, isBlocked }: GraphEdge): string => (isBlocked ? 'blocked-line' : WIRE_CLASSES[relation])

const wire = (edge: GraphLayout['wires'][number]): ComponentChildren =>
  h('path', { class: `wire ${styleOf(edge)}`, d: edge.path })

const WIRE_CLASSES = {
  'attaches to': 'traffic-line',
  'routes to': 'traffic-line',
  calls: 'traffic-line',
  scrapes: 'traffic-line',
  'grants to': 'uses-line',
  selects: 'traffic-line',
  uses: 'uses-line',
  scales: 'policy-line',
  'applies to': 'policy-line',
} as const

const LEGEND = [
  ['traffic-line', 'Sends requests to'],
  ['blocked-line', 'Blocked by a NetworkPolicy'],
  ['uses-line', 'Uses'],
  ['policy-line', 'Scales or applies to'],
] as const

/** The arrowhead of all wires. A page needs it once. */
export const arrowDefinition = (): ComponentChildren =>
  h(
    'svg',
    { class: 'definitions', 'aria-hidden': true },
    h(
      'marker',
      { id: 'arrow', refX: 7, refY: 4, markerWidth: 8, markerHeight: 8, markerUnits: 'userSpaceOnUse', orient: 'auto' },
      h('path', { d: 'M0 0.5L7 4L0 7.5Z' }),
    ),
  )

function drawing(name: string, { width, height, cards, wires }: GraphLayout): ComponentChildren {
  const description = `The references between the objects of ${name}. The table of objects lists them.`
  const entries = LEGEND.filter(([style]) => wires.some((edge) => styleOf(edge) === style))
  const image = { width, height, viewBox: `0 0 ${width} ${height}`, role: 'img', 'aria-label': description }
  return el(
    'figure.graph',
    entries.length > 0 && h(Legend, { entries }),
    h(Scroll, { label: `Graph of ${name}` }, h('svg', image, wires.map(wire), cards.map(card))),
    wires.length > 0 && el('p.aside.scroll-hint', 'Scroll sideways to see the whole graph.'),
  )
}

const MAX_UNCONNECTED = 20

/** An object without references is drawn only if it has a finding or changes. */
export function graphFigure(name: string, graph: ApplicationGraph): ComponentChildren {
  const layout = layoutOf(graph)
  const shown = layout.unconnected.filter(({ level, action }) => level || action).slice(0, MAX_UNCONNECTED)
  const omitted = layout.omitted + layout.unconnected.length - shown.length
  const drawn = layout.cards.length + shown.length
  return [
    layout.cards.length > 0 && drawing(name, layout),
    shown.length > 0 &&
      el(
        'div.cards',
        shown.map((node) => objectCard(node, namespacedName(node))),
      ),
    drawn > 0 && omitted > 0 && el('p.aside', `Only in the table: ${counted(omitted, 'more object')}.`),
  ]
}
