/**
 * Draws one frame of a counterexample: its faults, requests, nodes and Pods. The command draws the violation with it, and the
 * script of the page draws the other frames, so it depends on neither Preact nor the DOM.
 */
import { amountText, latencyText, percentText } from '../../../../../engine/check/findings/checks/traffic-results.ts'
import {
  type NodeState,
  type PodState,
  type RunFrames,
  type ServiceState,
  type SourceState,
  stateAt,
  type Track,
} from '../../../../../engine/check/model/run-frames.ts'
import { counted } from '../../../../../engine/std/plural.ts'
import type { Tone } from '../../../../ui/object-card.ts'
import { nodeStateText, podStateText, reasonText, serviceStateText } from './frame-wording.ts'

/** An element such as `p.aside`. A string among its children is always text. */
export interface ViewElement {
  readonly selector: `${string}.${string}`
  readonly children: readonly (ViewElement | string)[]
}

const view = (selector: ViewElement['selector'], ...children: (ViewElement | string | false)[]): ViewElement => ({
  selector,
  children: children.filter((child) => child !== false),
})

interface Subject<State> {
  readonly label: string
  readonly state: State
  readonly hasChanged: boolean
}

const subjectsAt = <State>(tracks: readonly Track<State>[], frame: number): readonly Subject<State>[] =>
  tracks.flatMap((track) => {
    const state = stateAt(track, frame)
    const hasChanged = frame > 0 && track.changes.some((change) => change.frame === frame)
    return state === undefined ? [] : [{ label: track.label, state, hasChanged }]
  })

const changedClass = (hasChanged: boolean): string => (hasChanged ? '.has-changed' : '')

const POD_TONES: Readonly<Record<PodState['type'], Tone>> = {
  ready: 'good',
  'not-ready': 'warning',
  failing: 'bad',
  terminating: 'neutral',
  completed: 'neutral',
}

function podItem({ label, state, hasChanged }: Subject<PodState>, note?: string): ViewElement {
  return view(
    `li.frame-pod.is-${state.type}.tone-${POD_TONES[state.type]}${changedClass(hasChanged)}`,
    view('span.object-name', label),
    view('span.frame-state', [podStateText(state), note].filter(Boolean).join(', ')),
  )
}

const podList = (items: readonly ViewElement[]): ViewElement =>
  items.length > 0 ? view('ul.frame-pods', ...items) : view('p.frame-empty', 'No Pods')

const cardHeading = (title: string, status: string): ViewElement =>
  view('p.frame-heading', view('b.object-name', title), ' ', view('span.badge', status))

function nodeTone({ isDown, isReady, isCordoned }: NodeState): Tone {
  if (isDown || !isReady) return 'bad'
  return isCordoned ? 'warning' : 'good'
}

function nodeCard({ label, state, hasChanged }: Subject<NodeState>, pods: readonly Subject<PodState>[]): ViewElement {
  const items = pods.filter((pod) => pod.state.node === label).map((pod) => podItem(pod))
  return view(
    `div.frame-card.tone-${nodeTone(state)}${state.isDown ? '.is-down' : ''}${changedClass(hasChanged)}`,
    cardHeading(label, nodeStateText(state)),
    state.isDown && items.length > 0 && view('p.frame-empty', 'Stopped, but listed as:'),
    podList(items),
  )
}

function nodeCards(frames: RunFrames, frame: number): readonly ViewElement[] {
  const nodes = subjectsAt(frames.nodes, frame)
  const pods = subjectsAt(frames.pods, frame)
  const pending = pods.filter(({ state }) => state.node === undefined)
  // The node of these Pods has been deleted, has never existed, or is one of those that the recording omits.
  const elsewhere = pods.filter(
    ({ state }) => state.node !== undefined && !nodes.some(({ label }) => label === state.node),
  )
  const cardApart = (title: string, items: readonly ViewElement[]): readonly ViewElement[] =>
    items.length > 0
      ? [view('div.frame-card.is-apart.tone-warning', cardHeading(title, counted(items.length, 'Pod')), podList(items))]
      : []
  return [
    ...nodes.map((node) => nodeCard(node, pods)),
    ...cardApart(
      'Other nodes',
      elsewhere.map((pod) => podItem(pod, `bound to ${pod.state.node}`)),
    ),
    ...cardApart(
      'Not scheduled',
      pending.map((pod) => podItem(pod)),
    ),
  ]
}

const SERVICE_TONES: Readonly<Record<ServiceState['type'], Tone>> = { none: 'good', some: 'bad', all: 'bad' }

function serviceCard({ label, state, hasChanged }: Subject<ServiceState>): ViewElement {
  const items = state.backends.map(({ pod, failure }) =>
    view(
      failure ? 'li.frame-pod.is-failing.tone-bad' : 'li.frame-pod.is-ready.tone-good',
      view('span.object-name', pod),
      view('span.frame-state', failure ? `fails: ${reasonText(failure)}` : 'answers'),
    ),
  )
  return view(
    `div.frame-card.frame-requests.tone-${SERVICE_TONES[state.type]}${changedClass(hasChanged)}`,
    cardHeading(`Service ${label}`, serviceStateText(state)),
    items.length > 0 ? view('ul.frame-pods', ...items) : view('p.frame-empty', 'No Pod receives its requests'),
    state.omittedBackends > 0 && view('p.frame-empty', `and ${counted(state.omittedBackends, 'more Pod')}`),
  )
}

function sourceCard({ label, state: { rate, errorRate, latency, failure } }: Subject<SourceState>): ViewElement {
  const measure = (name: string, value: string): ViewElement =>
    view('div.frame-measure', view('dt.frame-state', name), view('dd.frame-value', value))
  const toneIfSent = failure ? 'bad' : 'good'
  const statusIfSent = failure ? `errors: ${reasonText(failure)}` : 'no errors'
  return view(
    `div.frame-card.frame-requests.tone-${latency ? toneIfSent : 'neutral'}`,
    cardHeading(label, latency ? statusIfSent : 'no requests'),
    view(
      'dl.frame-measures',
      measure('Requests/s', amountText(rate)),
      measure('Errors', percentText(errorRate)),
      measure('Median', latency ? latencyText(latency.median) : '–'),
      measure('p99', latency ? latencyText(latency.p99) : '–'),
    ),
  )
}

const cardGroup = (title: string, cards: readonly ViewElement[]): readonly ViewElement[] =>
  cards.length > 0 ? [view('p.frame-title', title), view('div.frame-cards', ...cards)] : []

function faultLine(frames: RunFrames, frame: number): readonly ViewElement[] {
  if (frames.faults.length === 0) return []
  const faults = subjectsAt(frames.faults, frame).map(({ label }) => view('span.frame-fault', label))
  const content = faults.length > 0 ? faults : [view('span.frame-empty', 'None')]
  return [view('p.frame-title', 'Active faults'), view('p.frame-faults', ...content)]
}

export const frameView = (frames: RunFrames, frame: number): readonly ViewElement[] => [
  ...faultLine(frames, frame),
  ...cardGroup('Requests in the last second', subjectsAt(frames.sources, frame).map(sourceCard)),
  ...cardGroup('Nodes and Pods', nodeCards(frames, frame)),
  ...cardGroup('Requests, as kube-proxy routes them', subjectsAt(frames.services, frame).map(serviceCard)),
]
