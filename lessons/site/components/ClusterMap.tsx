/** The live cluster map: control plane, workloads, Services, nodes and their Pods. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { showPane } from '../page/connection.ts'
import { chipsOf, type Layout, layoutOf } from '../page/map-layout.ts'
import { wiresOf } from '../page/map-wires.ts'
import { relatedPods, selectedServices } from '../page/related.ts'
import type { Strings } from '../page/strings.ts'
import { useScene, useUiState } from '../page/use-shown.ts'
import type { ActivityEntry, Scene } from '../worker/scene.ts'
import { Frame, type MapElementProps } from './Frame.tsx'
import { ControlPlane, IngressBox, ServiceBox, Workload } from './MapCards.tsx'
import { Chip, NodeFrame, Plugs, Wires } from './MapNodes.tsx'

function useSize() {
  const element = useRef<HTMLDivElement>(null)
  const [size, setSize] = useState({ width: 640, height: 320 })
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const { width, height } = entry!.contentRect
      if (width > 0) setSize({ width: Math.floor(width), height: Math.floor(height) })
    })
    observer.observe(element.current!)
    return () => observer.disconnect()
  }, [])
  return [element, size] as const
}

/** The writes of the last 1.5 seconds of simulated time. */
const recentActivity = ({ happenings }: Scene, now: number): readonly ActivityEntry[] =>
  happenings.filter(({ at }) => at > now - 1500)

export function ClusterMap({ words }: { readonly words: Strings }) {
  const [element, { width, height }] = useSize()
  const scene = useScene()
  const selected = useUiState((shown) => shown.selected)
  const second = useUiState((shown) => Math.floor((shown.frame?.now ?? 0) / 500) * 500)
  const layout = useMemo(() => scene && layoutOf(scene, width, height), [scene, width, height])
  return (
    <div class="map-pane">
      <div class="map" ref={element}>
        {layout && scene ? (
          <MapSvg layout={layout} scene={scene} now={second} words={words} selected={selected} />
        ) : (
          <p class="opening">{words.opening}</p>
        )}
      </div>
      <LatestActivity happening={scene?.happenings.at(-1)} words={words} />
    </div>
  )
}

/** Shows the latest write and its author. Clicking it opens the activity log. */
function LatestActivity({
  happening,
  words,
}: {
  readonly happening: ActivityEntry | undefined
  readonly words: Strings
}) {
  if (!happening) return null
  return (
    <button type="button" class="last-happening" title={words.log} onClick={() => showPane('log')}>
      <span>{happening.who}</span> {happening.what}
    </button>
  )
}

type PictureProps = MapElementProps & { readonly layout: Layout; readonly scene: Scene; readonly now: number }

function EmptyState({ layout, scene, words }: PictureProps) {
  const isIdle = layout.workloads.length + layout.ingresses.length + layout.services.length + scene.pods.length === 0
  const middle = layout.width / 2
  return (
    <g>
      {layout.nodes.length === 0 && (
        <text x={middle} y={layout.height / 2} class="empty" text-anchor="middle">
          {words.noNodes}
        </text>
      )}
      {isIdle && (
        <text x={middle} y={layout.control.y + layout.control.height + 27} class="empty" text-anchor="middle">
          {words.noWorkloads}
        </text>
      )}
    </g>
  )
}

function UnscheduledTray({ layout: { tray }, words }: PictureProps) {
  if (!tray) return null
  return (
    <g>
      <Frame box={tray} radius={9} className="tray" />
      <text x={tray.x + 14} y={tray.y + 17} class="caption">
        {words.unscheduled}
      </text>
    </g>
  )
}

export function MapSvg(props: PictureProps) {
  const { layout, scene, now, words, selected } = props
  const recent = recentActivity(scene, now)
  const fresh = new Set(recent.map(({ resource, key }) => `${resource} ${key}`))
  const related = relatedPods(scene, selected)
  const wires = wiresOf(layout)
  const highlightedServices = selectedServices(scene, selected)
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG group of selectable elements
    <svg viewBox={`0 0 ${layout.width} ${layout.height}`} role="group" aria-label={words.map}>
      <ControlPlane
        words={words}
        parts={scene.parts}
        box={layout.control}
        awake={new Set(recent.map(({ who }) => who))}
      />
      {layout.nodes.map((box) => (
        <NodeFrame key={box.node.name} box={box} words={words} selected={selected} />
      ))}
      <EmptyState {...props} />
      <Wires wires={wires} chosen={highlightedServices} />
      <UnscheduledTray {...props} />
      {layout.workloads.map((card) => (
        <Workload key={card.deployment?.key ?? card.rows[0]!.set.key} card={card} words={words} selected={selected} />
      ))}
      {layout.ingresses.map((card) => (
        <IngressBox key={card.ingress.key} card={card} words={words} selected={selected} />
      ))}
      {layout.services.map((card, at) => (
        <ServiceBox key={card.service.key} card={card} lane={at % 3} words={words} selected={selected} />
      ))}
      {chipsOf(layout).map((chip) => (
        <Chip
          key={chip.pod.key}
          chip={chip}
          words={words}
          selected={selected}
          related={related.has(chip.pod.key)}
          fresh={fresh.has(`pods ${chip.pod.key}`)}
        />
      ))}
      <Plugs wires={wires} chosen={highlightedServices} />
    </svg>
  )
}
