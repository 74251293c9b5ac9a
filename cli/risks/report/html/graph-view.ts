/** Draws the graph of an application with the health of its parts in one frame. It runs in the command and in the page. */
import { type ComponentChildren, h } from 'preact'
import { ClusterDrawing } from '#shared/drawing/drawing.ts'
import type { Drawing, Item } from '#shared/drawing/model.ts'
import { el } from '#shared/markup.ts'
import { Scroll } from '#shared/table.ts'
import type { Health } from '../../../../engine/check/model/risks/risk-report.ts'

interface GraphState {
  readonly healthOf: (card: string) => Health
  readonly targets: readonly string[]
  readonly lasting: { readonly status: string; readonly cards: readonly string[] } | undefined
}

const TONES = { up: 'good', degraded: 'warning', down: 'bad' } as const

/** Only a box with room for a status has a health. */
function withHealth(box: Item, { healthOf, targets, lasting }: GraphState): Item {
  const health = box.status === undefined ? undefined : healthOf(box.id)
  return {
    ...box,
    ...(targets.includes(box.id) && { emphasis: 'strong' }),
    ...(health && { status: health, tone: TONES[health] }),
    ...(health !== 'down' && lasting?.cards.includes(box.id) && { status: lasting.status, tone: 'bad' }),
  }
}

const drawingIn = ({ rows, links }: Drawing, state: GraphState): Drawing => ({
  rows: rows.map((row) => row.map((box) => withHealth(box, state))),
  links: links.map((link) => (state.healthOf(link.to!) === 'down' ? { ...link, type: 'failing' } : link)),
})

/** Without `state`, no box has a health. */
export function graphView(graph: Drawing, state?: GraphState): ComponentChildren {
  const drawing = state ? drawingIn(graph, state) : graph
  const label = 'The entry points, workloads and calls of the application'
  return el(
    'div.call-graph',
    h(Scroll, { label: 'Graph of the application' }, h(ClusterDrawing, { drawing, label, language: 'en' })),
    state &&
      el(
        'p.chart-note',
        'A halo marks what the experiment hits. A degraded workload has unready Pods or failing requests.',
      ),
  )
}
