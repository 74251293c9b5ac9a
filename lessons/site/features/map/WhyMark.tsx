/** The map's one "Why?" button, below the object that is nearest to the cause. */
import type { JSX } from 'preact'
import type { Layout } from '../../../shared/drawing/layout.ts'
import { askWhy } from '../../session/panes.ts'
import type { Selection } from '../../session/state.ts'
import type { MapContext } from './view/context.ts'
import { ID_SEPARATOR } from './view/links.ts'
import { mainSuspect } from './view/suspect.ts'

export function objectWithId(id: string): Selection {
  const [resource = '', ...key] = id.split(ID_SEPARATOR)[0]!.split(' ')
  return { resource, key: key.join(' ') }
}

export function WhyMark({
  context,
  layout,
}: {
  readonly context: MapContext
  readonly layout: Layout
}): JSX.Element | null {
  const { strings, cards } = context
  const items = layout.bands.flatMap(({ places }) => places).map(({ item }) => item)
  const suspect = mainSuspect(context, items)
  if (!suspect) return null
  const { x, y, width, height } = layout.places.get(suspect.item.id)!
  const object = objectWithId(suspect.id)
  const card = cards.find(({ id }) => id === suspect.item.id)
  return (
    <button
      type="button"
      class="why-mark"
      style={{ right: `${layout.width - x - width}px`, top: `${y + height}px` }}
      aria-label={`${strings.why} ${card ? `${card.kind} ${card.key}` : object.key}: ${strings.unhealthy}`}
      onClick={() => askWhy({ type: 'object', ...object })}
    >
      {strings.why}
    </button>
  )
}
