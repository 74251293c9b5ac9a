/**
 * Decides which fault points the next run of a search tries, and which run each point is judged by. That run is the point's first run,
 * as opposed to the repetitions that later confirm a failure (see `schedule.ts`).
 *
 * When time is short, several points share a run. `roleIn` says what a run shows about one of its points, and that role
 * decides what happens to the point:
 * - `alone`: no other fault was injected, so the point is judged by this run.
 * - `passed`: the shared run passed with this fault. The point goes to `onSharedPass`.
 * - `suspected`: the shared run failed after this fault and another, so the point is tried alone.
 * - `missed`: the run passed without injecting this fault, so the point is tried alone.
 * - `not reached`: the run failed before this fault, so the point waits for another run, which may be shared again.
 */
import type { FaultPoint } from '../../../engine/library/process-types.ts'
import type { FinishedRun } from './run.ts'
import type { Schedule } from './schedule.ts'
import { compatiblePoints, roleIn } from './shared-runs.ts'
import { unlessStopped } from './stop.ts'

export interface FirstRuns {
  /** The likeliest first. */
  readonly points: readonly FaultPoint[]
  readonly steps: readonly string[]
  readonly mayShare: (point: FaultPoint) => boolean
  readonly hasTimeFor: (runs: number) => boolean
  readonly run: (points: readonly FaultPoint[], onStart?: () => void) => Promise<FinishedRun>
  /** Tries the last point of a failed shared run alone, ahead of other first runs. */
  readonly isolate: (point: FaultPoint) => Promise<FinishedRun>
  readonly onSharedPass: (point: FaultPoint, run: FinishedRun) => void
}

/** The failure of the shared run stands unless the point also fails alone, so that neither a race nor the end of the time hides it. */
async function isolateFailure({ isolate }: FirstRuns, shared: FinishedRun): Promise<FinishedRun> {
  const alone = await unlessStopped(isolate(shared.point!))
  return alone && alone.problems.length > 0 ? alone : shared
}

/** A point that passes in a shared run goes to `onSharedPass`, and still needs a run of its own. */
export function firstRuns(plan: FirstRuns): Schedule['startNext'] {
  const { points, steps, mayShare, hasTimeFor, run, onSharedPass } = plan
  const waiting = new Set(points)
  let sharedPasses = 0

  function nextGroup(): readonly FaultPoint[] {
    const candidates = points.filter((point) => waiting.has(point))
    const isShared = mayShare(candidates[0]!) && !hasTimeFor(waiting.size + sharedPasses)
    return isShared ? compatiblePoints(candidates.filter(mayShare), steps) : candidates.slice(0, 1)
  }

  /** The run by which the point is judged. Undefined if the point passed in a shared run, or is waiting again. */
  async function runToJudge(point: FaultPoint, finished: FinishedRun): Promise<FinishedRun | undefined> {
    const role = roleIn(finished, point)
    if (role === 'alone') return finished
    if (role === 'passed') {
      sharedPasses++
      onSharedPass(point, finished)
      return undefined
    }
    // `finished.point` is the latest point that the run reached. Those that fired before it are its `earlierPoints`.
    const isLastPoint = point === finished.point
    if (role === 'suspected' && isLastPoint) return isolateFailure(plan, finished)
    // Once no point is waiting, the schedule may have stopped asking for more, so a point that waited again might never run.
    if (role === 'not reached' && waiting.size > 0) {
      waiting.add(point)
      return undefined
    }
    return run([point])
  }

  return (onStart) => {
    if (waiting.size === 0) return []
    const group = nextGroup()
    for (const point of group) waiting.delete(point)
    const running = run(group, onStart)
    return group.map(async (point) => runToJudge(point, await running))
  }
}
