/**
 * The map: a live drawing of the page's cluster. `view/` translates the worker's answers to the model of the shared
 * drawing, and `acts/` shows who did what after the learner's last command.
 *
 * It shows each workload with its Pods, below the Services that lead to them. Alt+2 reaches it, the arrow keys move,
 * and Enter opens an object in the inspector, which names the kubectl command for each thing that it shows.
 *
 * An object without red text can still have a problem. The map reads statuses, Events and logs, and tests whether
 * connections can be opened. It sends no HTTP request, so it does not notice a wrong response. It never shows the
 * values of a Secret.
 */
import type { JSX, RefObject } from 'preact'
import { useContext, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { PageKind } from '../../session/page-kind.ts'
import { useIsDump, useUiState } from '../../session/use-ui-state.ts'
import { OffersWhy } from '../../session/why.ts'
import { withoutClues } from './acts/actors.ts'
import { MapActs } from './acts/MapActs.tsx'
import { divided, undivided } from './acts/room.ts'
import { useMapScene } from './acts/use-map-scene.ts'
import { MapDrawing } from './MapDrawing.tsx'
import type { MapProps } from './MapPane.tsx'
import { MAP_STRINGS } from './strings.ts'
import { useSubject } from './subject.ts'
import { useConnections } from './use-map-data.ts'
import { mapContextOf } from './view/context.ts'
import type { Room } from './view/fit.ts'

/** Undefined while the map is hidden. */
function usePaneSize(element: RefObject<HTMLElement>): Room | undefined {
  const [size, setSize] = useState<Room>()
  useLayoutEffect(() => {
    const pane = element.current!
    const measure = (): void =>
      setSize(pane.offsetWidth ? { width: pane.offsetWidth, height: pane.offsetHeight } : undefined)
    // A change of size within the observer's own callback would be reported as an error.
    const observer = new ResizeObserver(() => requestAnimationFrame(measure))
    observer.observe(pane)
    measure()
    return () => observer.disconnect()
  }, [])
  return size
}

/** On these pages, the learner is to find a fault, and the map must not find it first. */
const SEARCHES: readonly PageKind[] = ['drill', 'scenario', 'practice']

export function ClusterMap(props: MapProps & { readonly pane: RefObject<HTMLElement> }): JSX.Element {
  const { language, controlPlane: showsControlPlane = false } = props
  const strings = MAP_STRINGS[language]
  const size = usePaneSize(props.pane)
  const { view, topic } = useSubject(props)
  const offersHelp = useContext(OffersWhy)
  const isDump = useIsDump()
  const hidesClues = SEARCHES.includes(props.kind)
  const showsSystem = useUiState((state) => state.system)
  const traffic = useUiState((state) => state.frame?.traffic)
  const room = useMemo(
    () => size && (offersHelp && !isDump ? divided(size, { view, topic }) : undivided(size)),
    [size, view, topic, offersHelp, isDump],
  )
  const showsActs = room !== undefined && room.actors !== 'none'
  const { scene, ...steppers } = useMapScene(size !== undefined, topic, showsActs)
  const { objects, activity } = typeof scene === 'object' ? scene : {}
  // In an exam, trying the connections is the candidate's work.
  const connections = useConnections(objects, offersHelp && size !== undefined)
  // Every frame has new numbers for the traffic. They are drawn with the next answer of the worker.
  const context = useMemo(
    () =>
      objects &&
      mapContextOf({ objects, connections, traffic, strings, offersHelp, hidesClues, showsSystem, showsControlPlane }),
    [objects, connections, traffic?.length, offersHelp, showsSystem],
  )
  const step = activity?.isActing ? activity.steps.at(-1) : undefined
  const drawing = useMemo(
    () =>
      context &&
      room && <MapDrawing context={context} step={step} view={view} pane={room.drawing} language={language} />,
    [context, room, step],
  )
  if (!drawing) return <p class="opening">{scene === 'failed' ? strings.paneNotLoaded : strings.opening}</p>
  const shownActivity = hidesClues && activity ? withoutClues(activity) : activity
  return (
    <div class="map-and-actors" data-actors={room!.actors}>
      {drawing}
      {showsActs && <MapActs activity={shownActivity} language={language} places={room.places} {...steppers} />}
    </div>
  )
}
