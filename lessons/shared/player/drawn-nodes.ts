/** The nodes of a run in one frame, with their Pods. */
import { type NodeState, stateAt, type Track } from '#engine/check/model/runs/run-frames.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import type { Area } from '../drawing/model.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'
import { type DrawnFrame, faultOn, nodeIdOf } from './drawn-faults.ts'
import { podBox } from './drawn-pods.ts'
import { podSlotsOf, type Stay, UNSCHEDULED } from './pod-slots.ts'

/** For so long, a Pod that is gone leaves its outline. */
const OUTLINE_TIME: Millis = seconds(15)

/** With more Pods on one node, they are tiles without text. */
const MAX_NAMED_PODS = 10

/** In a larger cluster, a node is drawn only if it has a Pod or changes. */
const MAX_PLAIN_NODES = 4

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
