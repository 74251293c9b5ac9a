/** Chooses a few frames that show a figure in the middle of its action. */
import type { PlayedClaim } from '../../lessons/site/features/figures/claims.ts'
import type { Frame } from '../../lessons/site/features/figures/protocol.ts'

const COUNT = 4

/** Frames with the same summary differ only in their numbers, such as the time. */
const summaryOf = ({ pods, nodes, members, picture, narration, measures, activity }: Frame): string =>
  JSON.stringify([
    measures.after,
    narration,
    picture?.stage,
    pods.map(({ name, node, state }) => [name, node, state]),
    nodes.map(({ isReady, fault }) => [isReady, fault]),
    members.map(({ role }) => role),
    activity?.steps.at(-1)?.number,
    activity?.waits[0]?.reason,
  ])

/** One frame for each stretch in which the summary stays the same: that of its act, or else its middle one. */
function scenesOf({ frames }: PlayedClaim): readonly Frame[] {
  const stretches: Frame[][] = []
  for (const frame of frames) {
    const last = stretches.at(-1)
    if (last && summaryOf(last[0]!) === summaryOf(frame)) last.push(frame)
    else stretches.push([frame])
  }
  return stretches.map((stretch) => {
    const first = stretch[0]!
    const showsAct = first.activity?.isActing && first.activity.waits.length === 0
    return showsAct ? first : stretch[Math.floor(stretch.length / 2)]!
  })
}

/** They are spread evenly over the claim in which the most happens. */
export function storyFrames(played: readonly PlayedClaim[]): readonly Frame[] {
  const scenes = played.map(scenesOf).toSorted((a, b) => b.length - a.length)[0]!
  return Array.from({ length: COUNT }, (_, index) => scenes[Math.round((index * (scenes.length - 1)) / (COUNT - 1))]!)
}
