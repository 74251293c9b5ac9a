/** The pieces that both views of the map are made of: selectable objects, Pods, and the lines that say what is broken. */
import { type ComponentChildren, createContext, type JSX } from 'preact'
import { useContext } from 'preact/hooks'
import type { Frame, WhyQuestion } from '../../session/messages.ts'
import { askWhy } from '../../session/panes.ts'
import { type Selection, select } from '../../session/state.ts'
import { OffersWhy } from '../../session/why.ts'
import { InlineStatusIcon } from '../../ui/cluster/StatusIcon.tsx'
import type { Wire } from './graph.ts'
import { type MapConnections, type MapPod, type ObjectName, objectId, podId } from './model.ts'
import { MAP_STRINGS, type MapStrings, symptomText } from './strings.ts'
import { hasTag, type Tag, type TagsById, type Topic } from './topics.ts'

interface MapState {
  readonly strings: MapStrings
  readonly colours: ReadonlyMap<string, number>
  readonly topic?: Topic
  readonly tags: TagsById
}

interface Highlight {
  /** The ID of the object in the inspector. */
  readonly selected: string | undefined
  /** The paths through the object that is pointed at, focused or selected. */
  readonly related: ReadonlySet<string | Wire>
}

/** What a map of a recorded moment uses in place of the page's cluster. */
export interface RecordedMoment {
  readonly connections: MapConnections
  readonly traffic: Frame['traffic'] | undefined
  readonly selected: Selection | undefined
  readonly select: (object: Selection) => void
  readonly askWhy: (question: Extract<WhyQuestion, { type: 'object' }>) => void
}

export const RecordedContext = createContext<RecordedMoment | undefined>(undefined)

export const MapContext = createContext<MapState>({ strings: MAP_STRINGS.en, colours: new Map(), tags: {} })

/** It changes with each move of the pointer, so only the parts that show it subscribe to it. */
export const HighlightContext = createContext<Highlight>({ selected: undefined, related: new Set() })

export const colourStyle = (colour: number | undefined): string =>
  colour === undefined ? '' : `--colour: var(--app-${colour})`

interface ClickableProps {
  readonly object: Pick<ObjectName, 'resource' | 'key'>
  /** The tooltip. A screen reader reads it after the visible text. */
  readonly label: string
  readonly className: string
  readonly style?: string
  /** Only the arrow keys lead to it. */
  readonly isSkipped?: boolean
  readonly children: ComponentChildren
}

/** A button that opens an object in the inspector. */
export function Clickable({ object, label, className, style, isSkipped, children }: ClickableProps): JSX.Element {
  const { selected, related } = useContext(HighlightContext)
  const open = useContext(RecordedContext)?.select ?? select
  const id = objectId(object)
  return (
    <button
      type="button"
      class={`clickable ${className}${related.has(id) ? ' related' : ''}`}
      style={style}
      data-id={id}
      title={label}
      aria-pressed={id === selected}
      tabIndex={isSkipped ? -1 : 0}
      onClick={() => open({ resource: object.resource, key: object.key })}
    >
      {children}
    </button>
  )
}

/** Lets a line break between the parts of an image's name, or of a status such as `CreateContainerConfigError`. */
export const breakable = (text: string): ComponentChildren =>
  text
    .split(/(?<=[:/_])(?!\d)|(?<=[a-z]\.)|(?<=[a-z]{4})(?=[A-Z][a-z]{3})/)
    .map((part, at) => [at > 0 && <wbr key={at} />, part])

const MAX_TAGS = 8

export function Tags({ tags = [] }: { readonly tags: readonly Tag[] | undefined }): JSX.Element | null {
  const { strings } = useContext(MapContext)
  if (tags.length === 0) return null
  const shown = tags.slice(0, MAX_TAGS)
  return (
    <span class="tags">
      {shown.map(({ field, value, isLink, isWarning, health, share }, at) => (
        <span
          key={at}
          class={`tag${isLink ? ' is-link' : ''}${isWarning ? ' is-warning' : ''}${share === undefined ? '' : share < 0.9 ? ' meter' : ' meter high'}`}
          style={share === undefined ? undefined : `--share: ${100 * share}%`}
        >
          {health && <InlineStatusIcon health={health} />}
          {field && <i>{breakable(field)} </i>}
          <span>{breakable(value)}</span>
          {(health === 'failing' || health === 'unready') && <span class="visually-hidden"> {strings.notReady}</span>}
        </span>
      ))}
      <More count={tags.length - shown.length} />
    </span>
  )
}

interface PodChipProps {
  readonly pod: MapPod
  /** The tags that are written on its workload. */
  readonly shared?: readonly Tag[] | undefined
  readonly colour?: number | undefined
  readonly isOld?: boolean
  readonly isSkipped?: boolean
  /** Its place on the map does not tell its node. */
  readonly namesNode?: boolean
}

/** Below this, a container is idle. */
export const MIN_MILLI_CPU = 15

function podLabel(pod: MapPod, isOld: boolean, offersWhy: boolean, strings: MapStrings): string {
  const symptom = pod.symptom && pod.symptom.type !== 'status' ? symptomText(pod.symptom, strings) : pod.progress
  const details = [
    `${pod.ready} ${strings.ready}`,
    pod.restarts > 0 && `${strings.restarts} ${pod.restarts}`,
    pod.node && `${strings.node} ${pod.node}`,
    isOld && strings.old,
    pod.isEvicted && strings.wasEvicted,
    pod.milliCpu >= MIN_MILLI_CPU && `CPU ${pod.milliCpu}m`,
    ...pod.claims.map(({ name }) => `PersistentVolumeClaim ${name}`),
    offersWhy ? symptom : pod.symptom && strings.unhealthy,
  ]
  return [`Pod ${pod.key}: ${pod.status}`, ...details.filter(Boolean)].join(', ')
}

/** Shown in place of the status, which stays `Running` when a Pod is not ready or its node is lost. */
function noteOf({ symptom, progress, status }: MapPod, strings: MapStrings): string {
  if (!symptom || status !== 'Running') return progress
  return symptom.type === 'nodeLost' ? strings.nodeLost : strings.notReady
}

/** The view's `data-size` decides how much of it is shown. */
export function PodChip({
  pod,
  shared,
  colour,
  isOld = false,
  isSkipped = false,
  namesNode,
}: PodChipProps): JSX.Element {
  const { strings, tags } = useContext(MapContext)
  const offersWhy = useContext(OffersWhy)
  const note = offersWhy ? noteOf(pod, strings) : pod.symptom && pod.status === 'Running' && strings.unhealthy
  const caption = [note || pod.status, namesNode && !note && pod.node, !namesNode && isOld && strings.old]
  // The end of a generated name tells Pods apart, so a small chip leaves out the stem.
  const stem = /^.*-(?=[^aeiou.-]{5}$)/.exec(pod.name)?.[0] ?? ''
  const isLost = pod.symptom?.type === 'nodeLost'
  // An evicted Pod whose containers exit with 0 has the phase Succeeded, although it did not finish its work.
  const isEvicted = pod.isEvicted && pod.health === 'done'
  const mark = isEvicted ? strings.wasEvicted : pod.restarts > 0 && `↻${pod.restarts}`
  const state =
    isLost || (pod.symptom && (pod.health === 'waiting' || pod.health === 'starting')) ? 'failing' : pod.health
  return (
    <Clickable
      object={{ resource: 'pods', key: pod.key }}
      label={podLabel(pod, isOld, offersWhy, strings)}
      className={`pod ${pod.health} shape-pod is-${state}${isOld ? ' is-old' : ''}`}
      style={colourStyle(colour)}
      isSkipped={isSkipped}
    >
      <span class="visually-hidden">Pod</span>
      <InlineStatusIcon health={isLost ? 'failing' : isEvicted ? 'leaving' : pod.health} />
      <span class="shape-name">
        <span class="stem">{stem}</span>
        <wbr />
        {pod.name.slice(stem.length)}
      </span>
      {mark && <span class="restarts">{mark}</span>}
      <span class="status">{breakable(caption.filter(Boolean).join(' · '))}</span>
      <Tags tags={tags[podId(pod.key)]?.filter((tag) => !hasTag(shared, tag))} />
      {pod.milliCpu >= MIN_MILLI_CPU && (
        <span class={pod.cpuShare >= 0.9 ? 'cpu high' : 'cpu'} style={`scale: ${Math.min(1, pod.cpuShare)} 1`} />
      )}
    </Clickable>
  )
}

/** In a larger group, the Tab key stops only at the first Pod. */
export const MAX_TAB_STOPS = 6

export const More = ({ count }: { readonly count: number }): JSX.Element | null =>
  count > 0 ? <span class="attached">+{count}</span> : null

interface ProblemsProps {
  readonly object: ObjectName
  readonly problems: readonly string[]
  /** The key of a Pod to ask about, instead of the object. */
  readonly pod?: string | undefined
}

/** An exam that withholds help says only that an object is unhealthy. */
export const shownProblems = (
  problems: readonly string[],
  offersWhy: boolean,
  strings: MapStrings,
): readonly string[] => (offersWhy || problems.length === 0 ? problems : [strings.unhealthy])

export function Problems({ object, problems, pod }: ProblemsProps): JSX.Element | null {
  const { strings } = useContext(MapContext)
  const offersWhy = useContext(OffersWhy)
  const ask = useContext(RecordedContext)?.askWhy ?? askWhy
  if (problems.length === 0) return null
  const subject = pod ? { resource: 'pods', key: pod } : { resource: object.resource, key: object.key }
  return (
    <div class="symptoms">
      {shownProblems(problems, offersWhy, strings).map((problem) => (
        <span key={problem} class="symptom">
          <InlineStatusIcon health="failing" />
          {breakable(problem)}
        </span>
      ))}
      {offersWhy && (
        <button
          type="button"
          class="why-mark"
          aria-label={`${strings.why} ${object.kind} ${object.key}: ${strings.unhealthy}`}
          onClick={() => ask({ type: 'object', ...subject })}
        >
          {strings.why}
        </button>
      )}
    </div>
  )
}
