/** Draws the objects of an application and their references for the HTML report. */
import { type ComponentChildren, h } from 'preact'
import { ClusterDrawing } from '#shared/drawing/drawing.ts'
import type { Box, Link, LinkType } from '#shared/drawing/model.ts'
import { el } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import { Scroll } from '#shared/table.ts'
import type {
  ApplicationGraph,
  GraphEdge,
  GraphNode,
  Presence,
} from '../../../../engine/check/model/results/graph-result.ts'
import type { ReadableNode } from '../../../../engine/check/report/wording/advice.ts'
import { counted } from '../../../../engine/std/plural.ts'
import { LEVEL_TONES } from './elements.ts'
import { groupsOf } from './graph-groups.ts'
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

/** In pixels. The page has no script to measure it, so `page.css` keeps a drawing at least this wide. */
const WIDTH = 480

/** More boxes side by side would cut their names short. */
const MAX_COLUMNS = 3

/** `default/web` */
const namespacedName = ({ object, kind }: GraphNode): string => object.slice(kind.length + 1)

function boxOf(node: GraphNode, showsNamespace: boolean): Box {
  const { object, kind, presence } = node
  const [tone = 'neutral', status] = marksOf(node)[0] ?? []
  const plain = presence === 'declared' ? 'normal' : 'gone'
  const name = showsNamespace ? namespacedName(node) : namespacedName(node).replace(/^[^/]*\//, '')
  // Every object is a record, also one whose custom kind is called `Volume`. Only a Service keeps its shape.
  const isRecord = kind !== 'Service'
  return {
    id: object,
    kind,
    isRecord,
    caption: kind,
    name,
    fullName: object,
    status,
    tone: tone === 'neutral' ? plain : tone,
  }
}

const LINK_TYPES: Readonly<Record<GraphEdge['relation'], LinkType>> = {
  'attaches to': 'open',
  'routes to': 'open',
  calls: 'open',
  scrapes: 'open',
  selects: 'open',
  'grants to': 'grant',
  uses: 'reference',
  scales: 'reference',
  'applies to': 'reference',
}

const linkOf = ({ from, to, relation, isBlocked }: GraphEdge): Link => ({
  id: `${from} ${relation} ${to}`,
  from,
  to,
  type: isBlocked ? 'blocked' : LINK_TYPES[relation],
  label: isBlocked ? 'NetworkPolicy' : undefined,
})

/** A row that is too long continues below. */
const wrappedRow = <Item>(row: readonly Item[], columns: number): readonly (readonly Item[])[] =>
  Array.from({ length: Math.ceil(row.length / columns) }, (_, index) =>
    row.slice(index * columns, (index + 1) * columns),
  )

export function graphFigure(name: string, graph: ApplicationGraph): ComponentChildren {
  const { groups, edges, omitted } = groupsOf(graph)
  const namespaces = new Set(groups.flat(2).flatMap((node) => /^[^/]*\//.exec(namespacedName(node))?.[0] ?? []))
  const drawings = groups.map((group) => {
    const nodes = group.flat()
    const ids = new Set(nodes.map(({ object }) => object))
    const rows = group.flatMap((row) =>
      wrappedRow(
        row.map((node) => boxOf(node, namespaces.size > 1)),
        MAX_COLUMNS,
      ),
    )
    const links = edges.filter(({ from, to }) => ids.has(from) && ids.has(to)).map(linkOf)
    const { object: label } = nodes.find(({ isWorkload }) => isWorkload) ?? nodes[0]!
    return h(ClusterDrawing, { drawing: { rows, links }, label, language: 'en', expectedWidth: WIDTH })
  })
  return (
    groups.length > 0 && [
      h(Scroll, { label: `Graph of ${name}` }, el('div.graph', drawings)),
      omitted > 0 && el('p.aside', `Only in the table: ${counted(omitted, 'more object')}.`),
    ]
  )
}
