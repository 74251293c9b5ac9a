/** The lines above and below the map: the choice of view, what is wrong with the cluster itself, traffic, and the latest write. */
import type { ComponentChildren, JSX } from 'preact'
import { useContext, useRef } from 'preact/hooks'
import { showPane } from '../../session/panes.ts'
import { useScene, useUiState } from '../../session/use-ui-state.ts'
import { OffersWhy } from '../../session/why.ts'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import { InlineStatusIcon } from '../../ui/cluster/StatusIcon.tsx'
import { CLUSTER_DNS, hasDnsFailed, nodeProblems } from './cluster-health.ts'
import type { MapView } from './MapPane.tsx'
import type { MapObjects } from './model.ts'
import { nodeName } from './NodesView.tsx'
import { Clickable, MapContext, Problems, RecordedContext, shownProblems } from './parts.tsx'
import { fill, type MapStrings } from './strings.ts'
import { TOPICS, type Topic } from './topics.ts'
import { PROBLEM_MARKS } from './use-scroll.ts'

interface MapBarProps {
  readonly view: MapView
  readonly choose: (view: MapView) => void
  /** The number of objects that are unhealthy, some of which may be scrolled out of sight. */
  readonly problemCount: number
  readonly children: ComponentChildren
}

export function MapBar({ view, choose, problemCount, children }: MapBarProps): JSX.Element {
  const { strings } = useContext(MapContext)
  const visited = useRef(-1)
  const focusNext = (pane: Element): void => {
    const all = pane.querySelectorAll(`${PROBLEM_MARKS}, [aria-expanded="false"] .light.down`)
    const card = all[++visited.current % all.length]?.parentElement
    card?.querySelector<HTMLElement>('button')?.focus({ preventScroll: true })
    card?.scrollIntoView({ block: 'nearest' })
  }
  const showNext = ({ currentTarget }: { readonly currentTarget: HTMLElement }): void => {
    const pane = currentTarget.closest('.map-pane')!
    // Only the view by application has a card for every object that is counted.
    if (view === 'applications') focusNext(pane)
    else {
      choose('applications')
      requestAnimationFrame(() => focusNext(pane))
    }
  }
  const label = fill(strings.nextProblem, { count: problemCount })
  return (
    <div class="map-bar">
      <fieldset class="views" aria-label={strings.view}>
        {(['applications', 'nodes'] as const).map((name) => (
          <button key={name} type="button" aria-pressed={name === view} onClick={() => choose(name)}>
            {strings[name]}
          </button>
        ))}
      </fieldset>
      {problemCount > 0 && (
        <button type="button" class="next-problem" title={label} onClick={showNext}>
          <InlineStatusIcon health="failing" />
          {problemCount} <span>{strings.problemCount}</span>
        </button>
      )}
      {children}
    </div>
  )
}

interface TopicProps {
  readonly topic: Topic | undefined
  readonly choose: (topic: Topic | undefined) => void
}

export function TopicSelect({ topic, choose }: TopicProps): JSX.Element {
  const { strings } = useContext(MapContext)
  return (
    <select
      aria-label={strings.topic}
      title={strings.topic}
      value={topic ?? ''}
      onChange={({ currentTarget }) => choose(TOPICS.find((one) => one === currentTarget.value))}
    >
      <option value="">{strings.noTopic}</option>
      {TOPICS.map((one) => (
        <option key={one} value={one}>
          {strings.topics[one]}
        </option>
      ))}
    </select>
  )
}

interface AlertsProps {
  /** With those of the system. */
  readonly objects: MapObjects
  /** The view does not draw the nodes. */
  readonly namesNodes: boolean
}

/** What breaks every application, and has no card of its own. */
export function ClusterAlerts({ objects, namesNodes }: AlertsProps): JSX.Element | null {
  const { strings } = useContext(MapContext)
  const offersWhy = useContext(OffersWhy)
  const isDnsDown = offersWhy && hasDnsFailed(objects)
  const nodes = (namesNodes ? objects.scene.nodes : [])
    .map((node) => ({ node, problems: shownProblems(nodeProblems(node, objects, strings), offersWhy, strings) }))
    .filter(({ node, problems }) => problems.length > 0 || node.cordoned)
  if (nodes.length === 0 && !isDnsDown) return null
  return (
    <div class="alerts">
      {nodes.map(({ node, problems }) => (
        <div key={node.name} class={problems.length > 0 ? 'alert unhealthy' : 'alert'}>
          <Clickable
            object={nodeName(node)}
            label={[`${strings.node} ${node.name}`, ...problems, ...(node.cordoned ? [strings.cordoned] : [])].join(
              ', ',
            )}
            className="node-title"
          >
            <span class="name">
              <KindIcon kind="Node" /> {node.name}
            </span>
            {node.cordoned && <span class="detail state">{strings.cordoned}</span>}
          </Clickable>
          <Problems object={nodeName(node)} problems={problems} />
        </div>
      ))}
      {isDnsDown && (
        <div class="alert unhealthy">
          <Problems object={CLUSTER_DNS} problems={[strings.dnsDown]} />
        </div>
      )}
    </div>
  )
}

/** One line for each source of traffic, because Pods can be Ready while every request fails. */
export function TrafficStatus(): JSX.Element | null {
  const { strings } = useContext(MapContext)
  const recorded = useContext(RecordedContext)
  const live = useUiState((state) => state.frame?.traffic)
  const sources = recorded ? recorded.traffic : live
  if (!sources?.length) return null
  return (
    <div class="traffic-status">
      {sources.map(({ name, rate, errorPercent, p99 }) => (
        <div key={name} data-failing={errorPercent > 0}>
          {strings.recentTraffic} · {name} · {rate}/s · {strings.trafficErrors} {errorPercent}% · p99 {p99}
        </div>
      ))}
    </div>
  )
}

/** Names the author of a write as the map does, and not by its field manager, such as `kubectl-client-side-apply`. */
function actorLabel(actor: string, strings: MapStrings): string {
  if (actor === 'kube-controller-manager') return strings.controllers
  if (actor === 'kube-scheduler' || actor === 'default-scheduler') return strings.scheduler
  return actor.startsWith('kubectl-') ? 'kubectl' : actor
}

/** Shows the latest write and its author. Clicking it opens the activity log. */
export function LatestActivity(): JSX.Element | null {
  const { strings } = useContext(MapContext)
  const latest = useScene()?.activity.at(-1)
  if (!latest) return null
  return (
    <button type="button" class="last-activity" title={strings.log} onClick={() => showPane('log')}>
      {latest.actor && <span>{actorLabel(latest.actor, strings)} · </span>}
      {latest.change}
    </button>
  )
}
