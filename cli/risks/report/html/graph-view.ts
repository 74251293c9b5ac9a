/** Draws the graph of an application with the health of its parts in one frame. It runs in the command and in the page. */
import { type ComponentChildren, h } from 'preact'
import { el } from '#shared/markup.ts'
import { type CardProps, ObjectCard, type Tone } from '#shared/object-card.ts'
import { Scroll } from '#shared/table.ts'
import type { Health } from '../../../../engine/check/model/risk-report.ts'

interface GraphCard {
  readonly id: string
  readonly title: string
  readonly props: CardProps
  readonly details: readonly string[]
  readonly hasHealth: boolean
  /** Absent if it neither calls nor is called. */
  readonly box: { readonly x: number; readonly y: number; readonly width: number } | undefined
}

export interface GraphDrawing {
  readonly width: number
  readonly height: number
  readonly cards: readonly GraphCard[]
  readonly wires: readonly { readonly to: string; readonly path: string }[]
}

interface GraphState {
  readonly healthOf: (card: string) => Health
  readonly targets: readonly string[]
  readonly lasting: { readonly status: string; readonly cards: readonly string[] } | undefined
}

const HEALTHS: Readonly<Record<Health, { readonly tone: Tone; readonly status: string }>> = {
  up: { tone: 'good', status: '✓ up' },
  degraded: { tone: 'warning', status: '! degraded' },
  down: { tone: 'bad', status: '✕ down' },
}

/** In pixels. A wider graph scrolls, because its text would be too small if it were scaled to fit. */
const MAX_SCALED_WIDTH = 1300

function card({ id, title, props, details, hasHealth }: GraphCard, state: GraphState | undefined): ComponentChildren {
  const health = hasHealth ? state?.healthOf(id) : undefined
  const lasting = health !== 'down' &&
    state?.lasting?.cards.includes(id) && { tone: 'bad' as const, status: state.lasting.status }
  return h(
    'div',
    { class: state?.targets.includes(id) ? 'call-node is-target' : 'call-node', title, 'data-health': health },
    h(
      ObjectCard,
      { ...props, ...(health && HEALTHS[health]), ...lasting },
      details.length > 0 && details.map((line) => el('span', line)),
    ),
  )
}

/** Without `state`, no card has a health. */
export function graphView({ width, height, cards, wires }: GraphDrawing, state?: GraphState): ComponentChildren {
  const image = {
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
    class: width > MAX_SCALED_WIDTH && 'is-wide',
    role: 'img',
    'aria-label': 'The entry points, workloads and calls of the application. The section Model lists them.',
  }
  const connected = cards.flatMap((one) => (one.box ? [h('foreignObject', one.box, card(one, state))] : []))
  const unconnected = cards.filter(({ box }) => !box).map((one) => card(one, state))
  const paths = wires.map(({ to, path }) => h('path', { class: 'wire', d: path, 'data-health': state?.healthOf(to) }))
  return el(
    'div.graph',
    h(
      Scroll,
      { label: 'Graph of the application' },
      connected.length > 0 && h('svg', image, paths, connected),
      unconnected.length > 0 && el('div.cards', unconnected),
    ),
    connected.length > 0 &&
      el('label.graph-fit', h('input', { type: 'checkbox' }), 'Shrink the graph to see all of it'),
    el(
      'p.chart-note',
      'An arrow is a call. A dashed outline marks what the experiment hits directly. A workload is degraded while some of its Pods are not ready, or while requests fail in it.',
    ),
  )
}
