/** Gives each Pod a slot on its node for as long as it is there, so that nothing moves when the reader goes to another frame. */
import type { PodState, RunFrames, Track } from '#engine/check/model/run-frames.ts'

/** The frames in which a Pod is on one node, from `from` to just before `until`. */
interface Stay {
  readonly pod: Track<PodState>
  readonly node: string
  readonly from: number
  readonly until: number
}

export type Slot = readonly Stay[]

/** The node of the Pods that have none. */
export const UNSCHEDULED = ''

const staysOf = (pod: Track<PodState>): readonly Stay[] =>
  pod.changes
    .map(({ frame, state }) => ({ from: frame, node: state && (state.node ?? UNSCHEDULED) }))
    .filter(({ node }, index, all) => node !== all[index - 1]?.node)
    .flatMap(({ from, node }, index, all) =>
      node === undefined ? [] : { pod, node, from, until: all[index + 1]?.from ?? Number.POSITIVE_INFINITY },
    )

/** The slots of each node. Where the Pods named in `first` can, they get the first slots. */
export function podSlotsOf(
  { nodes, pods }: RunFrames,
  first: ReadonlySet<string>,
): ReadonlyMap<string, readonly Slot[]> {
  const byNode = new Map<string, Stay[][]>(nodes.map(({ label }) => [label, []]))
  for (const stay of pods.flatMap(staysOf).sort((one, other) => one.from - other.from)) {
    const slots = byNode.get(stay.node) ?? []
    const free = slots.find((slot) => slot.at(-1)!.until <= stay.from)
    if (free) free.push(stay)
    else byNode.set(stay.node, [...slots, [stay]])
  }
  const rankOf = (slot: Slot): number => Number(!slot.some(({ pod }) => first.has(pod.label)))
  for (const slots of byNode.values()) slots.sort((one, other) => rankOf(one) - rankOf(other))
  return byNode
}

export const occupantOf = (slot: Slot, frame: number): Track<PodState> | undefined =>
  slot.find(({ from, until }) => from <= frame && frame < until)?.pod
