/** The map: a live drawing of the cluster, by application or by node. */

import type { ComponentChildren, JSX, RefObject } from 'preact'
import { useContext, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { useUiState } from '../../session/use-ui-state.ts'
import { OffersWhy } from '../../session/why.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { ControlPlane, ControlPlaneToggle } from './ControlPlane.tsx'
import { failingComponentsOf, problemCountOf } from './cluster-health.ts'
import { coloursOf } from './colours.ts'
import { type Graph, graphOf, pathsThrough, withoutHealthySystem } from './graph.ts'
import { ClusterAlerts, LatestActivity, MapBar, TopicSelect, TrafficStatus } from './MapBar.tsx'
import type { MapProps, MapView } from './MapPane.tsx'
import { type MapObjects, objectId } from './model.ts'
import { NodesView } from './NodesView.tsx'
import { HighlightContext, MapContext, RecordedContext, type RecordedMoment } from './parts.tsx'
import { MAP_STRINGS } from './strings.ts'
import type { Topic } from './topics.ts'
import { useConnections, useMapObjects } from './use-map-data.ts'
import { moveFocus, usePodFlight } from './use-motion.ts'
import { useScroll } from './use-scroll.ts'
import './map.css'

const NARROW_WIDTH = 560

/** What stays the same when the user visits another tab and returns. */
interface Remembered {
  view?: MapView
  isControlPlaneOpen?: boolean
  topic?: Topic | undefined
}

const ofLiveMap: Remembered = {}
const ofRecordedMaps: Remembered = {}

const useRemembered = (): Remembered => (useContext(RecordedContext) ? ofRecordedMaps : ofLiveMap)

/** It is 0 while the map is hidden. */
function useWidth(element: RefObject<HTMLElement>): number {
  const [width, setWidth] = useState(0)
  useLayoutEffect(() => {
    const measure = (): void => setWidth(element.current?.offsetWidth ?? 0)
    const observer = new ResizeObserver(measure)
    observer.observe(element.current!)
    measure()
    return () => observer.disconnect()
  }, [])
  return width
}

interface CanvasProps {
  readonly element: RefObject<HTMLDivElement>
  readonly graph: Graph
  readonly className: string
  readonly children: ComponentChildren
}

/** Follows the pointer and the focus. Its children stay the same meanwhile, so they are not rendered again. */
function Canvas({ element, graph, className, children }: CanvasProps): JSX.Element {
  const { strings } = useContext(MapContext)
  const recorded = useContext(RecordedContext)
  const liveSelection = useUiState((state) => state.selected)
  const selection = recorded ? recorded.selected : liveSelection
  const [pointed, setPointed] = useState<string>()
  const selected = selection && objectId(selection)
  const active = pointed ?? selected
  const highlight = useMemo(
    () => ({ selected, related: active === undefined ? new Set<string>() : pathsThrough(graph, active) }),
    [graph, active, selected],
  )
  const point = ({ target }: Event): void =>
    setPointed((target as Element).closest<HTMLElement>('[data-id]')?.dataset.id)
  const leave = (): void => setPointed(undefined)
  const handlers = { onPointerOver: point, onFocusIn: point, onPointerLeave: leave, onFocusOut: leave }
  return (
    // biome-ignore lint/a11y/useSemanticElements: it groups objects, and is no part of a form
    <div ref={element} class={className} role="group" aria-label={strings.map} onKeyDown={moveFocus} {...handlers}>
      <HighlightContext.Provider value={highlight}>{children}</HighlightContext.Provider>
    </div>
  )
}

/** The control plane unfolds when a component fails. The user can fold it again until the failures change. */
function useControlPlane(
  objects: MapObjects,
  { controlPlane }: MapProps,
): readonly [isOpen: boolean, toggle: () => void] {
  const remembered = useRemembered()
  const failures = [...failingComponentsOf(objects)].sort().join()
  const [isWanted, setWanted] = useState(remembered.isControlPlaneOpen ?? controlPlane ?? false)
  const [isDismissed, setDismissed] = useState(false)
  useLayoutEffect(() => setDismissed(false), [failures])
  const isOpen = isWanted || (failures !== '' && !isDismissed)
  const toggle = (): void => {
    remembered.isControlPlaneOpen = !isOpen
    setWanted(!isOpen)
    setDismissed(isOpen)
  }
  return [isOpen, toggle]
}

/** An empty cluster shows only its nodes, so the first download does without this view. */
const LazyApplicationsView = lazyComponent(async () => (await import('./ApplicationsView.tsx')).ApplicationsView, {
  loading: () => <p class="invitation" />,
})

type DrawingProps = MapProps & {
  readonly answer: MapObjects
  readonly width: number
  readonly chooseTopic?: (topic: Topic | undefined) => void
}

function Drawing({ answer, width, chooseTopic, ...props }: DrawingProps): JSX.Element {
  const strings = MAP_STRINGS[props.language]
  const recorded = useContext(RecordedContext)
  const remembered = useRemembered()
  const showsSystem = useUiState((state) => state.system) && !recorded
  // In an exam, examining the cluster's components and trying the connections is the candidate's work.
  const offersWhy = useContext(OffersWhy)
  const all = useMemo(() => (offersWhy ? answer : { ...answer, failingComponents: [] }), [answer, offersWhy])
  const objects = useMemo(() => (showsSystem ? all : withoutHealthySystem(all, offersWhy)), [all, showsSystem])
  const liveConnections = useConnections(objects, offersWhy && width > 0 && !recorded)
  const connections = recorded?.connections ?? liveConnections
  const graph = useMemo(() => graphOf(objects, connections, strings), [objects, connections])
  const state = useMemo(() => ({ strings, colours: coloursOf(graph), tags: {}, ...objects.details }), [graph])
  const [view, setView] = useState(remembered.view ?? props.view ?? 'applications')
  const [isOpen, toggle] = useControlPlane(all, props)
  const map = useRef<HTMLDivElement>(null)
  const prepareFlight = usePodFlight(map, view)
  const choose = (chosen: MapView): void => {
    if (chosen !== view) prepareFlight()
    remembered.view = chosen
    setView(chosen)
  }
  const toggleInView = (): void => {
    map.current?.scrollTo(0, 0)
    toggle()
  }
  const problemCount = offersWhy ? problemCountOf(graph, all, strings) : 0
  useScroll(map, problemCount > 0, width)
  const isEmpty = graph.cards.length === 0
  // They are all that there is to see in an empty cluster.
  const drawsNodes = view === 'nodes' || isEmpty
  const hasNodes = objects.scene.nodes.length > 0
  return (
    <MapContext.Provider value={state}>
      <MapBar view={view} choose={choose} problemCount={problemCount}>
        {chooseTopic && offersWhy && <TopicSelect topic={props.topic} choose={chooseTopic} />}
        <ControlPlaneToggle objects={all} isOpen={isOpen} toggle={toggleInView} />
      </MapBar>
      <Canvas element={map} graph={graph} className={width < NARROW_WIDTH ? 'map narrow' : 'map'}>
        {isOpen && <ControlPlane objects={all} />}
        <ClusterAlerts objects={all} namesNodes={!drawsNodes} />
        {((isEmpty && props.topic !== 'components') || !hasNodes) && (
          <p class="invitation">
            {hasNodes ? strings.noWorkloads : all.isUninitialized ? strings.noControlPlane : strings.noNodes}
          </p>
        )}
        {drawsNodes ? (
          <NodesView cards={graph.cards} objects={objects} allWorkloads={all.workloads} showsAgents={isOpen} />
        ) : (
          <LazyApplicationsView graph={graph} />
        )}
      </Canvas>
      <TrafficStatus />
      {!recorded && <LatestActivity />}
    </MapContext.Provider>
  )
}

type RecordedMapProps = RecordedMoment & Pick<MapProps, 'language'> & { readonly objects: MapObjects }

export function RecordedMap({ language, objects, ...moment }: RecordedMapProps): JSX.Element {
  const pane = useRef<HTMLDivElement>(null)
  const width = useWidth(pane)
  return (
    <div class="map-pane" ref={pane}>
      <RecordedContext.Provider value={moment}>
        <Drawing language={language} view={undefined} controlPlane={false} answer={objects} width={width} />
      </RecordedContext.Provider>
    </div>
  )
}

export function ClusterMap(props: MapProps & { readonly pane: RefObject<HTMLElement> }): JSX.Element {
  const width = useWidth(props.pane)
  const [choices, setChoices] = useState({ ...ofLiveMap })
  // A topic that was chosen while reviewing an exam must not help with the next attempt.
  const topic = useContext(OffersWhy) ? { ...props, ...choices }.topic : undefined
  const chooseTopic = (chosen: Topic | undefined): void => {
    ofLiveMap.topic = chosen
    setChoices({ topic: chosen })
  }
  const objects = useMapObjects(width > 0, topic)
  const strings = MAP_STRINGS[props.language]
  if (typeof objects === 'object')
    return <Drawing {...props} topic={topic} chooseTopic={chooseTopic} answer={objects} width={width} />
  return <p class="opening">{objects === 'failed' ? strings.paneNotLoaded : strings.opening}</p>
}
