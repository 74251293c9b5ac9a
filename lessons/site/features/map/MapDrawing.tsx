/** Shows the cluster in the room that the map has. A click on an object opens the inspector. */
import type { JSX, RefObject } from 'preact'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import type { ActStep } from '../../../shared/drawing/acts/steps.ts'
import { ClusterDrawing } from '../../../shared/drawing/drawing.ts'
import type { Language } from '../../platform/language.ts'
import { select } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { StepMarks } from './acts/StepMarks.tsx'
import type { MapView } from './MapPane.tsx'
import { objectId, podsOf } from './model.ts'
import { NO_CONNECTIONS } from './use-map-data.ts'
import type { MapContext } from './view/context.ts'
import { type FittedDrawing, fittedDrawing, type Room } from './view/fit.ts'
import { noteOf } from './view/note.ts'
import { placesOfPods } from './view/rows.ts'
import { objectWithId, WhyMark } from './WhyMark.tsx'
import './map.css'

/** These sizes are also in `map.css`. */
const PADDING = 12
const NOTE_HEIGHT = 24

interface MapDrawingProps {
  readonly context: MapContext
  /** The step that is being played. */
  readonly step: ActStep | undefined
  readonly view: MapView
  readonly pane: Room
  readonly language: Language
}

/**
 * While Pods start or end, the drawing does not go back to more detail, which it might have to give up again at once. Workloads keep
 * their order, except when the worker first tells who calls whom.
 */
function useFitted(context: MapContext, view: MapView, room: Room): FittedDrawing {
  const last = useRef({ setting: '', plan: 0, order: [] as readonly string[], knowsCalls: false })
  const setting = JSON.stringify([view, context.topic, context.cards.length, room])
  return useMemo(() => {
    const isChanging = context.workloads.flatMap(podsOf).some(({ health }) => health !== 'ready' && health !== 'done')
    const knowsCalls = context.connections !== NO_CONNECTIONS
    const order = knowsCalls && !last.current.knowsCalls ? [] : last.current.order
    const fitted = fittedDrawing(
      { ...context, order },
      view,
      room,
      isChanging && setting === last.current.setting ? last.current.plan : 0,
    )
    last.current = { setting, plan: fitted.plan, order: placesOfPods(fitted.drawing), knowsCalls }
    return fitted
  }, [context, setting])
}

/** A cramped map asks for some of the terminal's height, and keeps it until it has fewer objects than when it asked. */
function useNeedsHeight(isCramped: boolean, count: number): boolean {
  const countWhenAsked = useRef(Infinity)
  if (isCramped) countWhenAsked.current = Math.min(countWhenAsked.current, count)
  return countWhenAsked.current <= count
}

/** A map that is higher than its pane scrolls to a new fault, unless the user is at work on it. */
function useFaultInView(element: RefObject<HTMLElement>): void {
  const shown = useRef<Element | null>(null)
  useEffect(() => {
    const map = element.current!
    const fault = map.querySelector('.drawing-item[data-ink="bad"]')
    if (fault && fault !== shown.current && !map.matches(':hover, :focus-within'))
      map.scrollTop += Math.max(0, fault.getBoundingClientRect().bottom + PADDING - map.getBoundingClientRect().bottom)
    shown.current = fault
  })
}

export function MapDrawing({ context, step, view, pane, language }: MapDrawingProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null)
  const note = noteOf(context)
  const room = {
    width: Math.max(1, pane.width - 2 * PADDING),
    height: pane.height - 2 * PADDING - (note ? NOTE_HEIGHT : 0),
  }
  const { drawing, zoom, isCramped } = useFitted(context, view, room)
  const needsHeight = useNeedsHeight(isCramped, context.cards.length)
  const selected = useUiState((state) => state.selected)
  useFaultInView(element)
  return (
    <div ref={element} class="map" data-needs={needsHeight ? 'height' : undefined}>
      {note && <p>{note}</p>}
      <div style={`zoom: ${zoom}`}>
        <ClusterDrawing
          drawing={drawing}
          label={context.strings.map}
          language={language}
          selected={selected && objectId(selected)}
          onSelect={(id) => select(objectWithId(id))}
          overlay={(layout) => (
            <>
              {step && <StepMarks context={context} layout={layout} step={step} />}
              {context.offersHelp && <WhyMark context={context} layout={layout} />}
            </>
          )}
        />
      </div>
    </div>
  )
}
