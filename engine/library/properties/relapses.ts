/**
 * Keeps the library's `eventually` from passing on something that was true only because the cluster had not yet reacted.
 *
 * For example, a test releases an image that does not exist, and expects that eventually all Pods are ready. Just after the step, they
 * still are, because the Deployment's controller has not yet created the new Pod. A moment later the property turns false. That is called
 * a relapse, and the property then has its time `within` to become true again.
 *
 * So a property that holds after the last step is watched until the cluster has reacted, which takes at least `REACTION_TIME`. Checks
 * follow the same rule, in `engine/check/checks/run/freshness.ts`.
 */

import type { World } from '../../cluster/world.ts'
import { newMonitor, observe } from '../../search/monitor.ts'
import type { Eventually, PropertyViolation } from '../../search/property.ts'
import { type PropertyRun, pendingViolations } from '../../search/property-run.ts'
import {
  CONTROLLER_TIME,
  firstStateWithout,
  hasOutdatedStatus,
  type Reaction,
  reactionAfter,
  reactionTo,
  reactionUntil,
  wouldHaveLasted,
} from '../../search/reaction.ts'
import { nextDue } from '../../std/agenda.ts'
import type { Millis } from '../../std/time.ts'

export interface RelapseWatch {
  /** Takes the next state, and returns whether later ones still matter. */
  readonly see: (world: World) => boolean
  /** Watches the rest of the reaction in a copy of the cluster, so that the run itself gets no longer. */
  readonly finish: (world: World) => readonly PropertyViolation[]
}

/** @param covered The names of the properties that have been false at least once. This adds to it. */
function watchProperty(
  property: Eventually,
  statesBefore: readonly World[],
  start: World,
  covered: Set<string>,
): RelapseWatch {
  const { within } = property
  const holds = (world: World): boolean => property.check(world).length === 0
  // Its `since` is the time at which the property turned false, for as long as it stays false.
  const monitor = newMonitor({ is: 'when', within }, start.now)
  /** Undefined once the cluster has finished reacting. */
  let reaction: Reaction | undefined = reactionTo(start)
  /** The state in which the property had been false for longer than `within`. */
  let overdueState: World | undefined
  const longestWatch = reactionUntil(reaction.limit + within)

  function see(world: World): boolean {
    const hasSettled = !reaction && monitor.since === undefined
    if (overdueState || hasSettled) return false
    const isTrue = holds(world)
    if (!isTrue) covered.add(property.eventually)
    // Nothing changes until the next fact, so the monitor is told of both ends of that period.
    const lastsUntil = (nextDue(world.agenda) ?? Number.POSITIVE_INFINITY) - 1
    observe(monitor, world.now, isTrue)
    const isOverdue = observe(monitor, lastsUntil, isTrue, true)
    if (isOverdue) overdueState = world
    reaction &&= reactionAfter(reaction, world, lastsUntil)
    return !overdueState
  }

  /** A property may also turn false by itself, as when a Job ends. That is no relapse. */
  function isCausedByStep(falseAt: Millis): boolean {
    const controllersWereBehind = falseAt <= start.now + CONTROLLER_TIME && hasOutdatedStatus(start)
    return controllersWereBehind || statesBefore.toReversed().some((before) => wouldHaveLasted(before, falseAt, holds))
  }

  function finish(world: World): readonly PropertyViolation[] {
    // This runs a copy of the cluster, and shows `see` each state until it returns false.
    firstStateWithout(world, longestWatch, see)
    if (!overdueState) return []
    const falseAt = monitor.since!
    if (!isCausedByStep(falseAt)) return []
    return pendingViolations(property, overdueState).map((violation) => ({ ...violation, at: falseAt + within }))
  }

  return { see, finish }
}

/**
 * Watches the user's properties, which have deadlines of their own.
 * @param statesBefore The state before each step and fault.
 * @param start A state after the last of them, in which the properties hold.
 */
export const watchRelapses = (
  { index, covered }: PropertyRun,
  statesBefore: readonly World[],
  start: World,
): readonly RelapseWatch[] =>
  index.eventually
    .filter(({ hasOwnDeadline }) => hasOwnDeadline && statesBefore.length > 0)
    .map((property) => watchProperty(property, statesBefore, start, covered))
