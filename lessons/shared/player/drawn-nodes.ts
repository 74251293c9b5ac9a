/** The nodes of a run in one frame, with their Pods. */
import { type NodeState, type PodState, type RunFrames, stateAt, type Track } from '#engine/check/model/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { distinctBy } from '#engine/std/lists.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import type { Area, Box, Tone } from '../drawing/model.ts'
import { DRAWING_STRINGS, type DrawingStrings } from './drawing-strings.ts'
import { type DrawnFrame, faultOn, nodeIdOf } from './drawn-faults.ts'
import { podSlotsOf, type Stay, UNSCHEDULED } from './pod-slots.ts'
import { shortNameOf } from './short-names.ts'

/** For so long, a Pod that is gone leaves its outline. */
const OUTLINE_TIME: Millis = seconds(15)

/** With more Pods on one node, they are tiles without text. */
const MAX_NAMED_PODS = 10

/** In a larger cluster, a node is drawn only if it has a Pod or changes. */
const MAX_PLAIN_NODES = 4

type PodLook = keyof DrawingStrings['pods']

const TONES: Readonly<Partial<Record<PodLook, Tone>>> = {
  ready: 'normal',
  restarted: 'normal',
  'not-ready': 'warning',
  starting: 'warning',
  restarting: 'warning',
  completed: 'idle',
  terminating: 'gone',
  evicted: 'gone',
  preempted: 'gone',
  gone: 'gone',
}

/** The revisions of all workloads, each with the frame of its first Pod, the oldest first. */
const revisionsOf = memoize(({ pods }: RunFrames): readonly { readonly revision: string; readonly frame: number }[] => {
  const all = pods.flatMap(({ changes }) =>
    changes.flatMap(({ frame, state }) => (state ? { frame, revision: state.revision ?? '' } : [])),
  )
  return distinctBy(
    all.sort((one, other) => one.frame - other.frame),
    ({ revision }) => revision,
  )
})

const hasNotes = memoize(({ pods }: RunFrames): boolean =>
  pods.some(({ changes }) => changes.some(({ state }) => state?.note)),
)

/** Undefined until a workload has had Pods of two revisions. */
function versionOf({ run, frame }: DrawnFrame, revision: string): 'old' | 'new' | undefined {
  const own = revisionsOf(run.frames).filter(
    (one) => one.frame <= frame && one.revision.split(' ')[0] === revision.split(' ')[0],
  )
  if (own.length < 2) return undefined
  return own.at(-1)!.revision === revision ? 'new' : 'old'
}

function lookOf(
  { run, frame }: DrawnFrame,
  { pod, from, until }: Stay,
  state: PodState,
  node: NodeState | undefined,
): PodLook {
  const { type, status } = state
  if (frame >= until) return status === 'evicted' || status === 'preempted' ? status : 'gone'
  if (node?.isDown) return 'down'
  if (status) return status
  if (type === 'not-ready') {
    const firstReady = pod.changes.find((change) => change.frame >= from && change.state?.type === 'ready')
    return firstReady && firstReady.frame > frame ? 'starting' : type
  }
  if (type !== 'ready') return type
  const links = run.frames.links.map((link) => stateAt(link, frame))
  const failing = links.find((link) => link?.to === pod.label && link.type === 'failing')
  if (failing) return failing.isUnreachable ? 'unreachable' : 'deaf'
  if (links.some((link) => link?.to === pod.label && link.isSlow)) return 'slow'
  return state.restarts > 0 ? 'restarted' : 'ready'
}

/** The outline of a Pod that a fault or an eviction took away stays until the violation. */
function shownStay(at: DrawnFrame, slot: readonly Stay[]): Stay | undefined {
  const { run, frame } = at
  const { times, violationFrame = -1 } = run.frames
  const stay = slot.findLast(({ from }) => from <= frame)
  if (!stay || frame < stay.until) return stay
  const { pod, node, until } = stay
  const wasHit = faultOn(at, pod.label) ?? stateAt(pod, until - 1)!.status
  const isRecent = times[frame]! - times[until]! <= OUTLINE_TIME
  return node !== UNSCHEDULED && (isRecent || (wasHit && frame <= violationFrame)) ? stay : undefined
}

function podBox(at: DrawnFrame, stay: Stay, node: NodeState | undefined): Box {
  const { run, frame, language } = at
  const { pod, until } = stay
  const isGone = frame >= until
  const strings = DRAWING_STRINGS[language]
  const state = stateAt(pod, Math.min(frame, until - 1))!
  const look = lookOf(at, stay, state, node)
  const isSlow = look === 'ready' && faultOn(at, pod.label) === 'NetworkDelay'
  const text = look === 'failing' || stay.node === UNSCHEDULED ? state.statusText : strings.pods[look]
  const tone = isSlow ? 'changed' : (TONES[look] ?? 'bad')
  const { revision = '' } = state
  const version = versionOf(at, revision)
  const isBlamed = run.moments.some(
    (moment) =>
      moment.type === 'violation' && moment.frame === frame && moment.subjects.some(({ key }) => key === pod.label),
  )
  // The replica of a StatefulSet may be back on another node.
  const isSuperseded = pod.changes.some((change) => change.state && until <= change.frame && change.frame <= frame)
  return {
    id: isSuperseded ? `${pod.label} until ${until}` : pod.label,
    kind: 'Pod',
    name: shortNameOf(pod.label, run) ?? pod.label.replace(/^.*\/| .*$/g, ''),
    fullName: pod.label,
    status: [version && strings.versions[version], isSlow ? strings.faults.NetworkDelay : text]
      .filter(Boolean)
      .join(' · '),
    // If no other part shows the violation, the Pod has to.
    tone: isBlamed && run.frames.parts.every((part) => stateAt(part, frame)?.status !== 'bad') ? 'bad' : tone,
    colour: revisionsOf(run.frames).findIndex((one) => one.revision === revision),
    emphasis: isBlamed && !isGone ? 'strong' : undefined,
    lines: hasNotes(run.frames) ? [{ text: state.note?.[language] ?? '' }] : undefined,
  }
}

function nodeStatus(at: DrawnFrame, track: Track<NodeState>): Pick<Area, 'status' | 'tone'> {
  const state = stateAt(track, at.frame)
  const { nodes, faults } = DRAWING_STRINGS[at.language]
  if (!state) return { status: nodes.absent, tone: 'gone' }
  if (state.isDown) return { status: nodes.down, tone: 'bad' }
  const fault = faultOn(at, track.label)
  const effect = fault && faults[fault]
  if (!state.isReady) return { status: effect ?? nodes.notReady, tone: 'bad' }
  if (effect || state.isCordoned) return { status: effect ?? nodes.cordoned, tone: 'changed' }
  const wasDown = track.changes.some((change) => change.frame < at.frame && change.state?.isDown)
  return { status: wasDown ? nodes.rebooted : '' }
}

/** It is no node, so it has only an outline, and only while a Pod waits in it. */
const unscheduledArea = ({ language }: DrawnFrame, boxes: Area['boxes']): Area => ({
  id: 'Unscheduled Pods',
  kind: 'Area',
  name: DRAWING_STRINGS[language].unscheduled,
  tone: 'idle',
  emphasis: boxes.some(Boolean) ? undefined : 'hidden',
  boxes,
})

export function nodeAreas(at: DrawnFrame): readonly Area[] {
  const { run, frame, language } = at
  const { nodes, pods } = run.frames
  const all = [...podSlotsOf(run.frames)].map(([name, slots]) => ({
    name,
    slots,
    track: nodes.find(({ label }) => label === name),
  }))
  const concerned = all.filter(
    ({ name, slots, track }) =>
      slots.length > 0 ||
      track!.changes.length > 1 ||
      run.markers.some(({ fault }) => fault?.target.split(' ').includes(name)),
  )
  const showsAll = nodes.length <= MAX_PLAIN_NODES || pods.length === 0
  const isDense = all.some(({ slots }) => slots.length > MAX_NAMED_PODS)
  const byZone = groupBy(showsAll ? all : concerned, ({ track }) => track?.changes[0]?.state?.note?.en ?? '')
  return [...byZone.values()].flat().map(({ name, slots, track }) => {
    const state = track && stateAt(track, frame)
    const boxes = slots.map((slot) => shownStay(at, slot)).map((stay) => stay && podBox(at, stay, state))
    if (name === UNSCHEDULED) return { ...unscheduledArea(at, boxes), isDense }
    return {
      id: nodeIdOf(run, name),
      kind: 'Node',
      name,
      caption: state?.note?.[language],
      boxes,
      isDense,
      ...(track && nodeStatus(at, track)),
    }
  })
}
