/**
 * Tracks for how long the cluster is still reacting to the steps and faults of a run, which are called disturbances
 * here.
 *
 * After a node has crashed, for example, its Pods still count as Ready until Kubernetes notices. `beginDisturbance`
 * keeps the state before the crash and starts a period of reaction. `followReactions` extends that period while the
 * cluster has unfinished work, and then ends it. `freshness.ts` says what a reaction means for the monitor of an
 * expectation.
 */

import type { World } from '../../../cluster/world.ts'
import { allWorkloads } from '../../../conditions/functions/objects.ts'
import { REACTION_TIME, type Reaction, reactionAfter, reactionTo, reactionUntil } from '../../../search/reaction.ts'
import { isSameList } from '../../../std/lists.ts'
import type { Millis } from '../../../std/time.ts'
import type { Step } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import { hasBackgroundCommand } from './commands.ts'
import type { Disturbance } from './freshness.ts'
import { withMeasuredPeriod } from './measured-period.ts'
import { snapshotOf } from './monitors.ts'

/**
 * The most states to keep from before overlapping disturbances. Each may have to be simulated again, and a long series
 * of steps must not make that quadratic.
 */
const MAX_STATES_BEFORE = 8

/**
 * Whether a reaction may last longer than `REACTION_TIME`, as for a slow rollout. Only the runs without a generated
 * fault wait that long, because the many others would take several times as long.
 */
const awaitsSlowEffects = ({ injected }: CheckRun): boolean => injected.length === 0

/** Keeps the state before a named step, for the function `at`. */
export function recordStepStart(run: CheckRun, { name }: Step): void {
  if (name !== undefined) run.stepStarts = new Map(run.stepStarts).set(name, snapshotOf(run))
}

/**
 * Starts the period of reaction again. Call it when a command, a change of rate or the fault of a step has ended,
 * because the cluster reacts to that too.
 */
export function restartReaction(run: CheckRun): void {
  const { world, statesBefore } = run
  const reaction = awaitsSlowEffects(run) ? reactionTo(world) : reactionUntil(world.now + REACTION_TIME)
  run.disturbance = { reaction, statesBefore }
}

/** Keeps the present state, and starts a period of reaction. Call it just before a step or a fault changes the cluster. */
export function beginDisturbance(run: CheckRun): void {
  const snapshot = snapshotOf(run)
  for (const monitor of run.monitors) {
    const { provisional, isReached, hasBeenFalse } = monitor
    if (!provisional || !isReached) continue
    // This expectation is met, but perhaps only by a state that is left over from before an earlier disturbance. If its
    // condition was false and then became true, it is now met for good. Otherwise, the state before this disturbance is
    // kept, to tell later which disturbance made the condition false.
    monitor.provisional = hasBeenFalse
      ? undefined
      : { undisturbed: withMeasuredPeriod(snapshot, monitor), ...provisional }
  }
  run.statesBefore = [...(run.disturbance?.statesBefore ?? []), snapshot].slice(-MAX_STATES_BEFORE)
  restartReaction(run)
}

const generationsIn = (world: World): readonly (number | undefined)[] =>
  allWorkloads({ world }).map(({ metadata }) => metadata.generation)

/**
 * Whether a background script has changed a workload since the reaction was last extended. The reaction is not extended
 * again in that case, because such a script would keep it going for ever.
 */
const hasNewBackgroundWork = ({ extendedIn }: Disturbance, world: World): boolean =>
  extendedIn !== undefined &&
  hasBackgroundCommand(world) &&
  !isSameList(generationsIn(extendedIn), generationsIn(world))

/** Returns the disturbance if the cluster is still reacting to it at `time`, with its period extended if necessary. */
function stillPendingAt<Pending extends Disturbance>(
  run: CheckRun,
  pending: Pending | undefined,
  world: World,
  time: Millis,
): Pending | undefined {
  if (!pending || time < pending.reaction.until) return pending
  const reaction =
    awaitsSlowEffects(run) && !hasNewBackgroundWork(pending, world) && reactionAfter(pending.reaction, world, time)
  return reaction ? { ...pending, reaction, extendedIn: world } : undefined
}

/** Ends or extends the reactions, once everything has happened that was due at `time`. `world` is the state then. */
export function followReactions(run: CheckRun, world: World, time: Millis): void {
  run.disturbance = stillPendingAt(run, run.disturbance, world, time)
  for (const monitor of run.monitors) monitor.provisional = stillPendingAt(run, monitor.provisional, world, time)
}

/**
 * Returns the reactions that the run must wait for, because they could still change a verdict. One is awaited for each
 * expectation that is only provisionally met. The latest is also awaited for an invariant, unless the run has a
 * generated fault or the Check sets its own `duration`.
 * @param hasInvariant Some expectation is judged for as long as the run lasts, as an `always` is.
 */
export function awaitedReactionsOf(run: CheckRun, hasInvariant: boolean): readonly Reaction[] {
  const awaited = run.monitors.flatMap(
    ({ provisional, isReached, isAbandoned }) => (isReached && !isAbandoned && provisional) || [],
  )
  if (run.disturbance && hasInvariant && awaitsSlowEffects(run) && run.check.duration === undefined)
    awaited.push(run.disturbance)
  return awaited.map(({ reaction }) => reaction)
}
