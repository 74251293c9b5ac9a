/** Lengthens a run of a Check until nodes have stopped coming and going, so that no expectation holds only because the run was short. */
import { isAboveMinimum } from '../../../cluster/node-pools/instances.ts'
import { RECHECK_TIMEOUT } from '../../../cluster/node-pools/scale-down.ts'
import type { Autoscaler } from '../../../cluster/node-pools/state.ts'
import { isUpgrading } from '../../../cluster/node-pools/upgrade.ts'
import { advance, type Run } from '../../../search/runner.ts'
import { sortedValues } from '../../../std/sorted.ts'
import { hours, minutes } from '../../../std/time.ts'
import type { Step } from '../file/check-file.ts'
import type { StepProblem } from './step-problem.ts'

/** Time for a HorizontalPodAutoscaler to scale down by default, and then for the node autoscaler to look at a node again. */
const QUIET_PERIOD = minutes(6) + RECHECK_TIMEOUT
/** Time to see what the last change of the nodes does to the Pods. */
const AFTERMATH = minutes(2)

/** Returns a problem if the upgrade has failed. */
export function awaitNodeUpgrade(run: Run, steps: readonly Step[]): readonly StepProblem[] {
  if (!run.world.nodeUpgrade) return []
  while (!run.isStopped && isUpgrading(run.world))
    advance(run, run.world.now + minutes(1), () => !isUpgrading(run.world))
  advance(run, run.world.now + AFTERMATH)
  const failure = run.world.nodeUpgrade?.failure
  if (!failure) return []
  const path = steps.findLast((step) => 'fault' in step && step.fault === 'NodeUpgrade')?.path
  const isEvictionRefused = run.world.nodeUpgrade.refusals.size > 0
  return [{ kind: 'unfinished', path, cause: { type: 'upgrade-unfinished', failure, isEvictionRefused } }]
}

const hasPendingChange = ({ unneededSince, removals, members }: Autoscaler): boolean =>
  unneededSince.size > 0 ||
  removals.size > 0 ||
  sortedValues(members).some(({ requestedAt }) => requestedAt !== undefined)

const canShrink = (autoscaler: Autoscaler): boolean =>
  autoscaler.pools.some((_, pool) => isAboveMinimum(autoscaler, pool))

export function awaitAutoscaler(run: Run): void {
  if (!run.world.autoscaler) return
  // A CronJob can make a pool grow and shrink for ever, so the wait is limited to an hour and two such cycles.
  const cycles = run.world.autoscaler.pools.map((pool) => pool.startup + pool.delayAfterAdd + pool.unneededTime)
  const limit = run.world.now + hours(1) + 2 * Math.max(...cycles)
  let changedAt = run.world.now
  advance(run, limit, () => {
    const { autoscaler, now } = run.world
    if (hasPendingChange(autoscaler!)) changedAt = now
    return now - changedAt >= (canShrink(autoscaler!) ? QUIET_PERIOD : AFTERMATH)
  })
}
