/** Gives each moment of a story its frame. */
import type { World } from '../../../../cluster/world.ts'
import type { Moment } from '../../../model/runs/recorded-run.ts'
import type { RunFrames } from '../../../model/runs/run-frames.ts'

type ToldMoment = Omit<Moment, 'frame'> & { readonly world: World }

/** A moment shows the end of its instant, unless the violation comes first. */
export function framedMoments(
  moments: readonly ToldMoment[],
  { times, violationFrame }: RunFrames,
  start: World,
): readonly Moment[] {
  const violation = moments.findIndex(({ type }) => type === 'violation')
  return moments.map(({ world, ...moment }, index) => {
    if (moment.type === 'start') return { ...moment, frame: 0 }
    if (moment.type === 'end') return { ...moment, frame: times.length - 1 }
    const frame = Math.max(
      0,
      times.findLastIndex((at) => at <= world.now - start.now),
    )
    if (violationFrame === undefined) return { ...moment, frame }
    if (index === violation) return { ...moment, frame: violationFrame }
    return { ...moment, frame: index < violation ? Math.min(frame, violationFrame) : Math.max(frame, violationFrame) }
  })
}
