/** Ends a run in which the loops of containers take too many rounds. What the rest of it would have shown is not known. */
import type { Fact } from '../../../cluster/fact.ts'
import type { World } from '../../../cluster/world.ts'
import { isWakeUp, RUN_WAKE_UPS } from '../../deploy/readiness/pacing.ts'
import type { CheckRun } from './check-run.ts'

export const hasExceededLoopLimit = ({ wakeUps }: CheckRun): boolean => wakeUps > RUN_WAKE_UPS.max

/** Takes one fact, which led from `before` to the world of the run. A run that is continued after its violation keeps its verdicts. */
export function countWakeUp(run: CheckRun, before: World, fact: Fact): void {
  if (run.violation || !isWakeUp(before, fact)) return
  run.wakeUps++
  if (!hasExceededLoopLimit(run)) return
  run.isStopped = true
  for (const monitor of run.monitors) monitor.unmodelled ??= { type: 'endless-run', limit: RUN_WAKE_UPS }
}
