/** The objects of one frame, in the shapes of the course's Map. */
import { type ComponentChildren, h } from 'preact'
import { amountText, latencyText, percentText } from '#engine/check/findings/checks/traffic-results.ts'
import type { MomentSubject } from '#engine/check/model/recorded-run.ts'
import {
  type NodeState,
  type PodState,
  type RunFrames,
  type ServiceState,
  type SourceState,
  stateAt,
  type Track,
} from '#engine/check/model/run-frames.ts'
import { getOwn } from '#engine/std/own.ts'
import { el, prose } from '../markup.ts'
import { classes, kindIcon, sign } from './parts.ts'
import { shortName } from './pod-names.ts'
import { occupantOf, type Slot, UNSCHEDULED } from './pod-slots.ts'
import type { PlayerStrings } from './strings.ts'

export interface Scene {
  readonly frames: RunFrames
  readonly frame: number
  /** The frame of the previous moment, with which this one is compared. */
  readonly since: number
  readonly subjects: readonly MomentSubject[]
  readonly podTones: ReadonlyMap<string, string>
  readonly strings: PlayerStrings
}

/** The label of a Service ends with its port, which a subject may leave out. */
export const isNamedBy = (subject: MomentSubject, kind: string, label: string): boolean =>
  subject.kind === kind && (label === subject.key || label.startsWith(`${subject.key}:`))

const highlight = ({ subjects }: Scene, kind: string, label: string): string | false =>
  subjects.some((subject) => isNamedBy(subject, kind, label)) && 'is-subject'

function changeMark<State>({ frame, since, strings }: Scene, track: Track<State>): ComponentChildren {
  const then = stateAt(track, since)
  if (JSON.stringify(then) === JSON.stringify(stateAt(track, frame))) return undefined
  return then
    ? el('span.player-changed', el('span.player-spoken', strings.changed))
    : el('span.player-changed.is-new', strings.isNew)
}

const reasonText = ({ strings }: Scene, reason: string): string =>
  getOwn<string>(strings.reasons, reason) ?? reason.replaceAll('-', ' ')

/** The end of a name tells Pods apart, so a name that does not fit loses its namespace, and then its middle. */
function nameOf(label: string): ComponentChildren {
  const [, namespace, head, tail] = /^(?:([^/]*)\/)?(.*?)(-[^-]{1,6})?$/s.exec(shortName(label))!
  return h(
    'span',
    { class: 'shape-name', title: label },
    namespace && [el('span.player-namespace', namespace), '/'],
    el('span', head),
    tail,
  )
}

const joined = (...parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ')

function statusLine(...parts: readonly (string | false | undefined)[]): ComponentChildren {
  const text = joined(...parts)
  return h('p', { class: 'player-status', title: text }, text)
}

const POD_LOOKS = {
  ready: ['is-ready', 'holds'],
  'not-ready': ['is-unready', 'waiting'],
  failing: ['is-failing', 'broken'],
  terminating: ['is-leaving', 'idle'],
  completed: ['is-done', 'idle'],
} as const

/** `isStale`: the API does not know yet what has happened to the Pod. */
export function podStatusText(
  strings: PlayerStrings,
  { type, statusText, restarts }: PodState,
  isStale = false,
): string {
  const readiness = type === 'ready' ? strings.ready : strings.notReady
  const reported = statusText === 'Running' ? readiness : statusText
  const status = type === 'terminating' ? 'Terminating' : reported
  return joined(isStale ? strings.stale(status) : status, restarts > 0 && strings.restarts(restarts))
}

const failsRequests = ({ frames, frame }: Scene, label: string): boolean =>
  frames.services.some((track) => stateAt(track, frame)?.backends.some(({ pod, failure }) => pod === label && failure))

const isUnready = ({ frames, frame }: Scene, pod: string): boolean =>
  frames.pods.some((track) => track.label === pod && stateAt(track, frame)?.type !== 'ready')

/** A Pod that has been deleted since the previous moment leaves its outline. */
function podCard(scene: Scene, slot: Slot, isNodeDown: boolean): ComponentChildren {
  const former = occupantOf(slot, scene.since)
  const pod = occupantOf(slot, scene.frame) ?? (former && !stateAt(former, scene.frame) ? former : undefined)
  if (!pod) return el('div.player-slot')
  const state = stateAt(pod, scene.frame)
  const isStale = isNodeDown || (state?.type === 'ready' && failsRequests(scene, pod.label))
  const [look, type] = POD_LOOKS[state ? (isStale ? 'failing' : state.type) : 'terminating']
  return h(
    'div',
    {
      class: classes('player-slot shape-pod', look, scene.podTones.get(pod.label), highlight(scene, 'Pod', pod.label)),
    },
    el('p.player-object', sign(type), nameOf(pod.label)),
    statusLine(state ? podStatusText(scene.strings, state, isStale) : scene.strings.gone),
    state?.note && statusLine(state.note[scene.strings.language]),
    changeMark(scene, pod),
  )
}

export function nodeStatusText(strings: PlayerStrings, { isDown, isReady, isCordoned }: NodeState): string {
  const condition = isReady ? isDown && strings.stillReady : 'NotReady'
  return joined(isDown && strings.down, condition, isCordoned && strings.cordoned)
}

export function nodeCard(scene: Scene, name: string, slots: readonly Slot[]): ComponentChildren {
  const track = scene.frames.nodes.find(({ label }) => label === name)
  const state = track && stateAt(track, scene.frame)
  const look = state
    ? classes((state.isDown || !state.isReady) && 'is-lost', state.isCordoned && 'is-cordoned')
    : 'is-tray'
  return h(
    'div',
    { class: classes('player-node shape-node', look, highlight(scene, 'Node', name)) },
    el(
      'div.player-object',
      name === UNSCHEDULED ? scene.strings.unscheduled : [kindIcon('Node'), nameOf(name)],
      state ? statusLine(nodeStatusText(scene.strings, state)) : track && statusLine(scene.strings.absent),
    ),
    state?.note && statusLine(state.note[scene.strings.language]),
    el(
      'div.player-pods',
      slots.map((slot) => podCard(scene, slot, state?.isDown ?? false)),
    ),
    track && changeMark(scene, track),
  )
}

export function serviceCard(scene: Scene, track: Track<ServiceState>): ComponentChildren {
  const { strings } = scene
  const state = stateAt(track, scene.frame)
  const look = state ? state.type !== 'none' && 'is-failing' : 'is-missing'
  const backends = state?.backends.map(({ pod, failure }) =>
    el(
      'span.player-object',
      sign(failure ? 'broken' : 'holds'),
      nameOf(pod),
      failure
        ? el('b', reasonText(scene, failure))
        : isUnready(scene, pod) && el('span.player-status', strings.stillEndpoint),
    ),
  )
  return h(
    'div',
    { class: classes('player-service', look) },
    h(
      'div',
      { class: classes('shape-service', look, highlight(scene, 'Service', track.label)) },
      el('p.player-object', kindIcon('Service'), el('span.player-spoken', 'Service '), nameOf(track.label)),
      statusLine(state ? strings.services[state.type] : strings.absent),
      changeMark(scene, track),
    ),
    backends &&
      el(
        'p.player-backends',
        backends.length > 0 ? backends.slice(0, 3) : el('b', strings.reasons['no-endpoints']),
        backends.length > 3 && el('span', strings.omitted.pods(backends.length - 3 + state!.omittedBackends)),
      ),
  )
}

export function sourceCard(scene: Scene, track: Track<SourceState>): ComponentChildren {
  const { strings } = scene
  const { rate = 0, errorRate = 0, latency, failure } = stateAt(track, scene.frame) ?? {}
  const result = failure
    ? `${strings.errors(percentText(errorRate))} · ${reasonText(scene, failure)}`
    : strings.noErrors
  return h(
    'div',
    { class: classes('player-card player-source', failure && 'is-failing') },
    el(
      'div.player-object',
      kindIcon('Client'),
      nameOf(track.label),
      latency && statusLine(strings.rate(amountText(rate)), `p99 ${latencyText(latency.p99)}`),
    ),
    el('p.player-object', latency ? [sign(failure ? 'broken' : 'holds'), result] : strings.noRequests),
  )
}

/** The Pods that wait for the scheduler, in a single line. */
export function pendingLine(scene: Scene, slots: readonly Slot[]): ComponentChildren {
  const names = slots.flatMap((slot) => occupantOf(slot, scene.frame)?.label ?? [])
  const pods = names.map((name) =>
    h('span', { class: classes('shape-pod is-unready', highlight(scene, 'Pod', name)) }, nameOf(name)),
  )
  return el('p.player-pending', names.length > 0 && [scene.strings.unscheduled, pods])
}

/**
 * An object that the frames do not record, such as a Role. `told` is the latest of its `mentions` so far. The other details are hidden, and
 * keep the card at one size.
 */
export function subjectCard(
  scene: Scene,
  mentions: readonly MomentSubject[],
  told: MomentSubject | undefined,
  button: ComponentChildren,
): ComponentChildren {
  const { kind, key } = mentions[0]!
  const details = [...new Set(mentions.flatMap(({ detail }) => detail ?? []))]
  return h(
    'div',
    { class: classes('player-card', !told && 'is-untold', highlight(scene, kind, key)) },
    el('p.player-object', kindIcon(kind), el('span.player-status', kind), ' ', nameOf(key), button),
    details.map((detail) =>
      el(detail === told?.detail ? 'p.player-detail' : 'p.player-detail.is-hidden', prose(detail)),
    ),
  )
}
