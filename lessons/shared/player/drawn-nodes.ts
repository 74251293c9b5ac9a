/**
 * Draws the nodes of a recorded run in one frame. Each node is an area with a status, and holds a box for each of its Pods.
 *
 * For example, just after `kubectl drain node-2` in a cluster with two zones, the areas are:
 *
 *     zone a  node-1            [web A  Ready]
 *     zone b  node-2  drained   [web B  Evicted]    only an outline, which stays for a while
 *     Without a node            [web C  Pending]
 *
 * Which nodes are drawn, and in which order, is decided from the whole run. So nothing moves when the reader goes to another frame.
 */
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import { type NodeState, stateAt, type Track } from '#engine/check/model/runs/run-frames.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import type { Area } from '../drawing/model.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'
import { type DrawnFrame, faultOn, nodeIdOf } from './drawn-faults.ts'
import { podBox } from './drawn-pods.ts'
import { type PodOnNode, podSlotsOf, type Slot, UNSCHEDULED } from './pod-slots.ts'

/** A deleted Pod is drawn as an outline for this long. */
const OUTLINE_TIME: Millis = seconds(15)

/** If any node needs room for more Pods than this, all Pods are drawn as small tiles without text. */
const MAX_NAMED_PODS = 10

/** Up to this size of cluster, even the nodes on which nothing happens are drawn. */
const MAX_NODES_OF_SMALL_CLUSTER = 4

/** A node during the whole run. */
interface NodeInRun {
  /** `UNSCHEDULED` stands for the area of the Pods that have no node. */
  readonly name: string
  readonly slots: readonly Slot[]
  /** Undefined for `UNSCHEDULED`, and for a node that the recording has left out although it has Pods. */
  readonly history: Track<NodeState> | undefined
}

const nodesOf = ({ frames }: RecordedRun): readonly NodeInRun[] =>
  [...podSlotsOf(frames)].map(([name, slots]) => ({
    name,
    slots,
    history: frames.nodes.find(({ label }) => label === name),
  }))

function isInvolved({ markers }: RecordedRun, { name, slots, history }: NodeInRun): boolean {
  const hasPods = slots.length > 0
  const changesState = (history?.changes.length ?? 0) > 1
  // The target of a network partition is two nodes, as in `node-1 node-2`.
  const isTargetOfFault = markers.some(({ fault }) => fault?.target.split(' ').includes(name))
  return hasPods || changesState || isTargetOfFault
}

/** The nodes of one zone are neighbours. A run without Pods is about its nodes, and so shows them all. */
function nodesToDraw(run: RecordedRun, nodes: readonly NodeInRun[]): readonly NodeInRun[] {
  const showsAll = run.frames.nodes.length <= MAX_NODES_OF_SMALL_CLUSTER || run.frames.pods.length === 0
  const shown = showsAll ? nodes : nodes.filter((node) => isInvolved(run, node))
  const byZone = groupBy(shown, ({ history }) => history?.changes[0]?.state?.zone ?? '')
  return [...byZone.values()].flat()
}

/**
 * Whether a deleted Pod is still drawn as an outline, which it is for 15 seconds. If it was lost to a fault or an eviction, the outline
 * stays until the frame at which an expectation breaks, which it may explain.
 */
function hasOutline(at: DrawnFrame, { pod, node, until }: PodOnNode): boolean {
  if (node === UNSCHEDULED) return false
  const { times, violationFrame = -1 } = at.run.frames
  if (times[at.frame]! - times[until]! <= OUTLINE_TIME) return true
  const wasDisrupted = faultOn(at, pod.label) !== undefined || stateAt(pod, until - 1)!.status !== undefined
  return wasDisrupted && at.frame <= violationFrame
}

/** The Pod that is in the slot now, or else the last one, if it still has an outline. */
function occupantOf(at: DrawnFrame, slot: Slot): PodOnNode | undefined {
  const latest = slot.findLast(({ from }) => from <= at.frame)
  if (!latest) return undefined
  return at.frame < latest.until || hasOutline(at, latest) ? latest : undefined
}

/** A fault such as a drain says more than the `NotReady` or `cordoned` that it causes, so its word is preferred. */
function nodeStatus(at: DrawnFrame, history: Track<NodeState>): Pick<Area, 'status' | 'tone'> {
  const state = stateAt(history, at.frame)
  const { nodes, faults } = DRAWING_STRINGS[at.language]
  if (!state) return { status: nodes.absent, tone: 'gone' }
  if (state.isDown) return { status: nodes.down, tone: 'bad' }
  const fault = faultOn(at, history.label)
  const faultText = fault && faults[fault]
  if (!state.isReady) return { status: faultText ?? nodes.notReady, tone: 'bad' }
  if (faultText || state.isCordoned) return { status: faultText ?? nodes.cordoned, tone: 'changed' }
  const wasDown = history.changes.some((change) => change.frame < at.frame && change.state?.isDown)
  return { status: wasDown ? nodes.rebooted : '' }
}

/** The area of the Pods that have no node. While it is empty, it is hidden but keeps its place. */
const unscheduledArea = ({ language }: DrawnFrame, boxes: Area['boxes']): Area => ({
  id: 'Unscheduled Pods',
  kind: 'Area',
  name: DRAWING_STRINGS[language].unscheduled,
  tone: 'idle',
  emphasis: boxes.some(Boolean) ? undefined : 'hidden',
  boxes,
})

function areaOf(at: DrawnFrame, { name, slots, history }: NodeInRun): Area {
  const state = history && stateAt(history, at.frame)
  const boxes = slots.map((slot) => occupantOf(at, slot)).map((occupant) => occupant && podBox(at, occupant, state))
  if (name === UNSCHEDULED) return unscheduledArea(at, boxes)
  return {
    id: nodeIdOf(at.run, name),
    kind: 'Node',
    name,
    caption: state?.zone === undefined ? undefined : DRAWING_STRINGS[at.language].zone(state.zone),
    boxes,
    ...(history && nodeStatus(at, history)),
  }
}

export function nodeAreas(at: DrawnFrame): readonly Area[] {
  const nodes = nodesOf(at.run)
  const isDense = nodes.some(({ slots }) => slots.length > MAX_NAMED_PODS)
  return nodesToDraw(at.run, nodes).map((node) => ({ ...areaOf(at, node), isDense }))
}
