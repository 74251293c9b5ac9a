/** A "Why?" button on the corner of each object that shows a symptom. */
import type { JSX } from 'preact'
import type { Layout } from '../../../shared/drawing/layout.ts'
import { type Item, isArea } from '../../../shared/drawing/model.ts'
import { askWhy } from '../../session/panes.ts'
import type { Selection } from '../../session/state.ts'
import { podId, podsOf } from './model.ts'
import type { MapContext } from './view/context.ts'
import { ID_SEPARATOR } from './view/links.ts'

export function objectWithId(id: string): Selection {
  const [resource = '', ...key] = id.split(ID_SEPARATOR)[0]!.split(' ')
  return { resource, key: key.join(' ') }
}

/** The ID of the object to ask about. A failing call is that of a Pod, and a healthy node shows the symptoms of its Pods. */
function suspectOf({ cards, workloads }: MapContext, item: Item): string | undefined {
  if (!item.lines?.some(({ tone }) => tone === 'bad')) return undefined
  const card = cards.find(({ id }) => id === item.id)
  if (card?.problems.length === 0) return undefined
  if (card?.type === 'workload') return card.failingCaller ? podId(card.failingCaller) : card.id
  if (item.tone === 'bad' || !isArea(item)) return item.isSelectable ? item.id : undefined
  const unhealthy = workloads.flatMap(podsOf).flatMap(({ key, symptom }) => (symptom ? podId(key) : []))
  return item.boxes.find((box) => box && unhealthy.includes(box.id))?.id
}

export function WhyMarks({ context, layout }: { readonly context: MapContext; readonly layout: Layout }): JSX.Element {
  const { strings, cards } = context
  const marks = layout.bands
    .flatMap(({ places }) => places)
    .map(({ item, x, y, width, height }) => {
      const suspect = suspectOf(context, item)
      if (!suspect) return null
      const card = cards.find(({ id }) => id === item.id)
      const about = card ? `${card.kind} ${card.key}` : objectWithId(suspect).key
      return (
        <button
          key={item.id}
          type="button"
          class="why-mark"
          style={{ right: `${layout.width - x - width}px`, top: `${y + height}px` }}
          aria-label={`${strings.why} ${about}: ${strings.unhealthy}`}
          onClick={() => askWhy({ type: 'object', ...objectWithId(suspect) })}
        >
          {strings.why}
        </button>
      )
    })
  return <>{marks}</>
}
