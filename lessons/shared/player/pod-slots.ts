/** Gives each Pod a slot on its node for as long as it is there, so that nothing moves when the reader goes to another frame. */
import type { PodState, RunFrames, Track } from '#engine/check/model/runs/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import { type Millis, seconds } from '#engine/std/time.ts'

/** The frames in which a Pod is on one node, from `from` to just before `until`. */
export interface Stay {
  readonly pod: Track<PodState>
  readonly node: string
  readonly from: number
  readonly until: number
}

/** The node of the Pods that have none. */
export const UNSCHEDULED = ''

/** Every new Pod is unscheduled for an instant. During so short a wait, it is drawn on the node that it will get. */
const SHORT_WAIT: Millis = seconds(1)

const staysOf = (pod: Track<PodState>, times: RunFrames['times']): readonly Stay[] =>
  pod.changes
    .map(({ frame, state }, index) => {
      const next = pod.changes.slice(index).find((later) => !later.state || later.state.node)
      const isSoon = next && times[next.frame]! - times[frame]! <= SHORT_WAIT
      return { from: frame, node: state && (isSoon ? next.state?.node : UNSCHEDULED) }
    })
    .filter(({ node }, index, all) => node !== all[index - 1]?.node)
    .flatMap(({ from, node }, index, all) =>
      node === undefined ? [] : { pod, node, from, until: all[index + 1]?.from ?? Number.POSITIVE_INFINITY },
    )

/** The slots of each node. A slot has its stays in the order of time. */
export const podSlotsOf = memoize(
  ({ nodes, pods, times }: RunFrames): ReadonlyMap<string, readonly (readonly Stay[])[]> => {
    const byNode = new Map<string, Stay[][]>(nodes.map(({ label }) => [label, []]))
    for (const stay of pods.flatMap((pod) => staysOf(pod, times)).sort((one, other) => one.from - other.from)) {
      const slots = byNode.get(stay.node) ?? []
      const free = slots.find((slot) => slot.at(-1)!.until <= stay.from)
      if (free) free.push(stay)
      else byNode.set(stay.node, [...slots, [stay]])
    }
    return byNode
  },
)
