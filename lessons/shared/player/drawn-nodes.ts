/** The nodes of a run in one frame, with their Pods. */
import { type NodeState, type PodState, type RunFrames, stateAt } from '#engine/check/model/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { unique } from '#engine/std/lists.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import type { Area, Box, Tone } from '../drawing/model.ts'
import { DRAWING_STRINGS, type DrawingStrings } from './drawing-strings.ts'
import { type DrawnFrame, faultOn } from './drawn-faults.ts'
import { podSlotsOf, type Stay, UNSCHEDULED } from './pod-slots.ts'
import { shortNameOf } from './short-names.ts'

/** For so long, a Pod that is gone leaves its outline. */
const OUTLINE_TIME: Millis = seconds(30)

/** With more Pods on one node, they are tiles without text. */
const MAX_NAMED_PODS = 10

/** In a larger cluster, a node is drawn only if it has a Pod or changes. */
const MAX_PLAIN_NODES = 4

type PodLook = keyof DrawingStrings['pods']

const TONES: Readonly<Partial<Record<PodLook, Tone>>> = {
  ready: 'normal',
  'not-ready': 'warning',
  starting: 'warning',
  restarting: 'warning',
  completed: 'idle',
  terminating: 'gone',
  evicted: 'gone',
  preempted: 'gone',
  gone: 'gone',
}

/** What all frames have in common: the revisions of each workload, the oldest first, and whether Pods need room for a note. */
const podTraitsOf = memoize(({ pods }: RunFrames) => {
  const states = pods
    .flatMap(({ changes }) => changes)
    .sort((one, other) => one.frame - other.frame)
    .flatMap(({ state }) => state ?? [])
  const revisions = unique(states.map(({ revision = '' }) => revision))
  const byWorkload = [...groupBy(revisions, (revision) => revision.split(' ')[0]!).values()]
  return { revisions, byWorkload, hasNotes: states.some(({ note }) => note) }
})

function lookOf(
  { run, frame }: DrawnFrame,
  { pod, until }: Stay,
  state: PodState,
  node: NodeState | undefined,
): PodLook {
  const { type, status } = state
  if (frame >= until) return status === 'evicted' || status === 'preempted' ? status : 'gone'
  if (node?.isDown) return 'down'
  const fails = run.frames.links
    .map((link) => stateAt(link, frame))
    .some((link) => link?.to === pod.label && link.type === 'failing')
  return status ?? (type === 'ready' && fails ? 'deaf' : type)
}

function podBox(at: DrawnFrame, slot: readonly Stay[], node: NodeState | undefined): Box | undefined {
  const { run, frame, language } = at
  const { times, violationFrame = -1 } = run.frames
  const stay = slot.findLast(({ from }) => from <= frame)
  if (!stay) return undefined
  const { pod, until } = stay
  const isGone = frame >= until
  const isForgotten = frame > violationFrame && times[frame]! - times[until]! > OUTLINE_TIME
  if (isGone && (isForgotten || stay.node === UNSCHEDULED)) return undefined
  const strings = DRAWING_STRINGS[language]
  const state = stateAt(pod, Math.min(frame, until - 1))!
  const look = lookOf(at, stay, state, node)
  const isSlow = look === 'ready' && faultOn(at, pod.label) === 'NetworkDelay'
  const text = look === 'failing' || stay.node === UNSCHEDULED ? state.statusText : strings.pods[look]
  const { revision = '' } = state
  const { revisions, byWorkload, hasNotes } = podTraitsOf(run.frames)
  const versions = byWorkload.find((own) => own.includes(revision))!
  const version = versions.length > 1 && strings.versions[versions[0] === revision ? 'old' : 'new']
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
    status: [version, isSlow ? strings.faults.NetworkDelay : text].filter(Boolean).join(' · '),
    tone: isSlow ? 'changed' : (TONES[look] ?? 'bad'),
    colour: revisions.indexOf(revision),
    emphasis: isBlamed && !isGone ? 'strong' : undefined,
    lines: hasNotes ? [{ text: state.note?.[language] ?? '' }] : undefined,
  }
}

function nodeStatus(at: DrawnFrame, name: string, state: NodeState | undefined): Pick<Area, 'status' | 'tone'> {
  const { nodes, faults } = DRAWING_STRINGS[at.language]
  if (!state) return { status: nodes.absent, tone: 'gone' }
  if (state.isDown) return { status: nodes.down, tone: 'bad' }
  const fault = faultOn(at, name)
  const effect = fault && faults[fault]
  if (!state.isReady) return { status: effect ?? nodes.notReady, tone: 'bad' }
  if (effect || state.isCordoned) return { status: effect ?? nodes.cordoned, tone: 'changed' }
  return { status: '' }
}

export function nodeAreas(at: DrawnFrame): readonly Area[] {
  const { run, frame, language } = at
  const { nodes, pods, parts } = run.frames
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
  const showsAll = concerned.length === 0 ? parts.length === 0 : nodes.length <= MAX_PLAIN_NODES || pods.length === 0
  const isDense = all.some(({ slots }) => slots.length > MAX_NAMED_PODS)
  return (showsAll ? all : concerned).map(({ name, slots, track }) => {
    const state = track && stateAt(track, frame)
    const boxes = slots.map((slot) => podBox(at, slot, state))
    if (name === UNSCHEDULED)
      return { id: 'Unscheduled Pods', kind: 'Area', name: DRAWING_STRINGS[language].unscheduled, boxes, isDense }
    return {
      id: name,
      kind: 'Node',
      name,
      caption: state?.note?.[language],
      boxes,
      isDense,
      ...(track && nodeStatus(at, name, state)),
    }
  })
}
