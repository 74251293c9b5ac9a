/** Divides the map's pane between the drawing and the actors. It depends only on the pane and the subject, and never on which components act. */
import type { MapSubject } from '../subject.ts'
import type { Topic } from '../topics.ts'
import type { Room } from '../view/fit.ts'

/** These sizes are also in `map.css`. */
const CLOCK_HEIGHT = 32
const ACTOR = { width: 236, height: 58 }

/** These topics are about a workload and its Pods. The others link further cards, which need more width. */
const NARROW_TOPICS: readonly Topic[] = [
  'labels',
  'owners',
  'jobs',
  'containers',
  'probes',
  'images',
  'resources',
  'managers',
  'components',
]
const LEAST_WIDTHS = { narrow: 440, wide: 660 }

/** A panel beside the drawing still fits above the open terminal of a small laptop. The strip above a phone's terminal has no room for actors. */
const LEAST_HEIGHTS = { beside: 230, below: 250 }

export interface Division {
  readonly actsPosition: 'beside' | 'below' | 'none'
  /** The number of actors that there is room for. */
  readonly places: number
  readonly drawing: Room
}

export const withoutActsPanel = (pane: Room): Division => ({ actsPosition: 'none', places: 0, drawing: pane })

/** Puts the panel of acts beside the drawing if that leaves the drawing wide enough, and else below it. A very low pane gets no panel. */
export function withActsPanel(pane: Room, { view, topic }: MapSubject): Division {
  if (pane.height < LEAST_HEIGHTS.beside) return withoutActsPanel(pane)
  const isNarrow = view === 'nodes' || !topic || NARROW_TOPICS.includes(topic)
  const width = pane.width - ACTOR.width
  const height = pane.height - CLOCK_HEIGHT
  if (width >= LEAST_WIDTHS[isNarrow ? 'narrow' : 'wide'])
    return { actsPosition: 'beside', places: Math.floor(height / ACTOR.height), drawing: { width, height } }
  if (pane.height < LEAST_HEIGHTS.below) return withoutActsPanel(pane)
  const places = Math.max(1, Math.floor(pane.width / ACTOR.width))
  return { actsPosition: 'below', places, drawing: { width: pane.width, height: height - ACTOR.height } }
}
