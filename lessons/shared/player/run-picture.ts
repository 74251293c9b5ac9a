/**
 * The picture in the middle of the player, at one time of a recorded run. From top to bottom, it has a clock, the drawing of the cluster
 * with the controllers and kubelets that act in it, and a list of their latest acts, such as "Scheduler: chooses node-1 for web D".
 */
import { type ComponentChildren, h } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import type { Millis } from '#engine/std/time.ts'
import { ActClock } from '../drawing/acts/act-clock.ts'
import { ActList } from '../drawing/acts/act-list.ts'
import { ClusterDrawing, type DrawingProps } from '../drawing/drawing.ts'
import { type Drawing, isArea, itemsOf } from '../drawing/model.ts'
import { el } from '../markup.ts'
import { useWidth } from '../use-width.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'
import { type DrawnInstant, roomIn, speakersAt, withActors } from './drawn-cast.ts'
import { castOf } from './run-cast.ts'
import { drawingOf } from './run-drawing.ts'

export interface RunPictureProps
  extends DrawnInstant,
    Pick<DrawingProps, 'label' | 'isPaused' | 'onAction' | 'expectedWidth'> {
  /** The reader has stepped to the act at this time. It is undefined until a script has run, and the clock is then left out. */
  readonly onTime: ((time: Millis) => void) | undefined
  /** Keeps room for actors even if this run has none. The picture then keeps its size when the reader adds a fault, and so gets another run. */
  readonly keepsRoom?: boolean
  /** Adds what the reader can click. */
  readonly adapt?: (drawing: Drawing) => Drawing
}

/** In pixels, until a script has measured it. */
const USUAL_WIDTH = 640

/** `player.css` keeps room for this many lines. */
const LISTED_STEPS = 4

export function RunPicture(props: RunPictureProps): ComponentChildren {
  const { run, frame, now, language, label, isPaused, onAction, onTime, keepsRoom, adapt } = props
  const { expectedWidth = USUAL_WIDTH } = props
  const element = useRef<HTMLDivElement>(null)
  const width = useWidth(element, expectedWidth)
  const cluster = useMemo(() => drawingOf(run, frame, language), [run.frames, frame, language])
  const room = roomIn(cluster, width)
  const cast = useMemo(() => castOf(run, room), [run.frames, room.central, room.hasKubelets])
  const speakers = speakersAt(props, keepsRoom ? { ...cast, hasKubelets: room.hasKubelets } : cast, cluster)
  // A single actor would push the Service beside it out of the middle.
  const places = keepsRoom || cast.central.length > 0 ? room.central : 0
  const drawing = withActors(adapt?.(cluster) ?? cluster, speakers, places)

  const { context } = speakers
  const { activity } = context
  const previous = cast.steps.findLast(({ at }) => at < now)
  const next = cast.steps[activity.steps.length]
  const hasActs = keepsRoom || speakers.actors.length > 0
  const hasOutdated = itemsOf(cluster).some((item) => !isArea(item) && item.isOutdated)
  const latest = { ...activity, steps: activity.steps.slice(-LISTED_STEPS) }
  return h(
    'div',
    { class: 'player-cluster', ref: element },
    el(
      'div.player-clock',
      hasActs &&
        onTime &&
        h(ActClock, {
          language,
          activity,
          origin: 0,
          input: undefined,
          onPrevious: previous && (() => onTime(previous.at)),
          onNext: next && (() => onTime(next.at)),
        }),
      hasOutdated && el('span.player-outdated', `▨ ${DRAWING_STRINGS[language].outdated}`),
    ),
    h(ClusterDrawing, { drawing, label, language, isPaused, onAction, expectedWidth }),
    hasActs && h(ActList, { ...speakers, context: { ...context, activity: latest } }),
  )
}
