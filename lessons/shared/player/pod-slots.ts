/**
 * Gives each Pod of a recorded run a fixed place in the drawing of its node, so that it does not move when other Pods come and go. Such a
 * place is a slot, and a later Pod reuses one that has become free.
 *
 * Suppose that node-1 runs `web A` and `web B`, and that `web C` replaces `web A`. The node then has two slots. The first holds `web A`
 * and later `web C`, and the second holds `web B` throughout.
 */
import type { PodState, RunFrames, Track } from '#engine/check/model/runs/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import { type Millis, seconds } from '#engine/std/time.ts'

/** The frames in which a Pod is on one node. A Pod has several of these if it was Pending first, or if its StatefulSet created it again. */
export interface PodOnNode {
  readonly pod: Track<PodState>
  readonly node: string
  readonly from: number
  /** The first frame in which it is no longer there. Infinite if it stays to the end. */
  readonly until: number
}

/** The Pods that use one place in the drawing, in the order of time. */
export type Slot = readonly PodOnNode[]

/** Stands for the node of a Pod that has none. */
export const UNSCHEDULED = ''

/** Every new Pod is unscheduled for an instant. During so short a wait, it is drawn on the node that it will get. */
const SHORT_WAIT: Millis = seconds(1)

/** Where a Pod is drawn from its change with this index on. Undefined if it does not exist, or is deleted before it is worth drawing. */
function drawnNodeOf({ changes }: Track<PodState>, index: number, times: RunFrames['times']): string | undefined {
  const { frame, state } = changes[index]!
  if (!state) return undefined
  if (state.node) return state.node
  const bindingOrDeletion = changes.slice(index).find((later) => !later.state || later.state.node)
  const isShortWait = bindingOrDeletion && times[bindingOrDeletion.frame]! - times[frame]! <= SHORT_WAIT
  return isShortWait ? bindingOrDeletion.state?.node : UNSCHEDULED
}

function periodsOnNodes(pod: Track<PodState>, times: RunFrames['times']): readonly PodOnNode[] {
  const positions = pod.changes.map(({ frame }, index) => ({ from: frame, node: drawnNodeOf(pod, index, times) }))
  const moves = positions.filter(({ node }, index) => node !== positions[index - 1]?.node)
  return moves.flatMap(({ from, node }, index) =>
    node === undefined ? [] : { pod, node, from, until: moves[index + 1]?.from ?? Number.POSITIVE_INFINITY },
  )
}

/** The slots of each node, by its name. Each Pod takes the first slot that is free when it arrives. */
export const podSlotsOf = memoize(({ nodes, pods, times }: RunFrames): ReadonlyMap<string, readonly Slot[]> => {
  const slotsByNode = new Map<string, PodOnNode[][]>(nodes.map(({ label }) => [label, []]))
  const arrivals = pods.flatMap((pod) => periodsOnNodes(pod, times)).sort((one, other) => one.from - other.from)
  for (const arrival of arrivals) {
    const slots = slotsByNode.get(arrival.node) ?? []
    const free = slots.find((slot) => slot.at(-1)!.until <= arrival.from)
    if (free) free.push(arrival)
    else slotsByNode.set(arrival.node, [...slots, [arrival]])
  }
  return slotsByNode
})
