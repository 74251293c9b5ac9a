/**
 * Keeps a monitor from accepting a truth that is left over from before a step or a fault, which are called disturbances here. Such a truth is
 * provisional until the cluster has reacted. If the condition becomes false in that time, the monitor waits for it again.
 *
 * Only the disturbance itself can take the evidence away. Copies of the cluster show whether the condition would have become false anyway,
 * as when a Job ends, or only because of a later step.
 */
import type { Deployment } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import { allWorkloads, type Snapshot } from '../../../conditions/functions/objects.ts'
import { allNodes } from '../../../conditions/functions/syntax.ts'
import { firstStateWithout, type Reaction, reactionUntil } from '../../../search/reaction.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import type { Expectation } from '../file/check-file.ts'
import { satisfiedItemsIn } from './satisfaction.ts'

/** What the cluster is still reacting to. It is replaced and never changed, because copies of a run share it. */
export interface Disturbance {
  readonly reaction: Reaction
  /** The state before each of the latest steps and faults whose reactions overlap. */
  readonly statesBefore: readonly Snapshot[]
}

/** Why the truth that one monitor sees is provisional. Without `statesBefore`, it rests on a status that is about to be rewritten. */
export interface Provisional extends Disturbance {
  /** The state before the first later disturbance, if the condition had been true throughout until then. */
  readonly undisturbed?: Snapshot
}

/** The time in which controllers react to a new spec and to each other. No container starts that quickly. */
const CONTROLLER_TIME: Millis = 250

/** In a copy of the cluster, the same thing happens at nearly the same time. */
const TOLERANCE: Millis = seconds(1)

function readsOutdatedStatus({ source, readsStatus }: CelCondition, snapshot: Snapshot): boolean {
  const nodes = 'root' in source ? allNodes(source.root) : []
  const comparesGenerations = nodes.some(
    (node) => 'name' in node && ['rolledOut', 'observedGeneration'].includes(node.name),
  )
  const isOutdated = ({ metadata, status }: Deployment): boolean => status?.observedGeneration !== metadata.generation
  return readsStatus && !comparesGenerations && (allWorkloads(snapshot) as readonly Deployment[]).some(isOutdated)
}

/** For an expectation that starts to wait for its condition now. Undefined if any state that satisfies it will be fresh. */
export function provisionalFor(
  expectation: Expectation,
  disturbance: Disturbance,
  now: Snapshot,
): Provisional | undefined {
  if (expectation.is === 'converges') return disturbance
  if (expectation.is !== 'eventually' && expectation.is !== 'sometimes' && expectation.is !== 'when') return undefined
  const isSatisfiedIn = (state: Snapshot): boolean => satisfiedItemsIn(expectation, state).length > 0
  if (disturbance.statesBefore.some(isSatisfiedIn)) return disturbance
  if (expectation.is === 'when' || !readsOutdatedStatus(expectation.condition, now) || !isSatisfiedIn(now))
    return undefined
  return { reaction: reactionUntil(now.world.now + CONTROLLER_TIME), statesBefore: [] }
}

/** When a copy of the cluster that is left alone stops satisfying the expectation. Undefined if it does not during the reaction. */
function relapseTime(expectation: Expectation, start: Snapshot, reaction: Reaction): Millis | undefined {
  const { length: satisfied } = satisfiedItemsIn(expectation, start)
  const holds = (world: World): boolean => {
    const trafficPeriod = start.trafficPeriod && { from: start.trafficPeriod.from, until: world.now }
    return satisfiedItemsIn(expectation, { ...start, world, trafficPeriod }).length >= Math.max(satisfied, 1)
  }
  return firstStateWithout(start.world, reaction, holds)?.now
}

/** Whether it is due to the disturbance that the condition is false again at `time`. */
export function isRelapse(
  expectation: Expectation,
  { reaction, statesBefore, undisturbed }: Provisional,
  time: Millis,
): boolean {
  if (expectation.is === 'converges') return true
  if (undisturbed && relapseTime(expectation, undisturbed, reaction) === undefined) return false
  const wouldHaveLasted = (before: Snapshot): boolean =>
    relapseTime(expectation, before, reactionUntil(time + TOLERANCE)) === undefined
  return statesBefore.length === 0 || statesBefore.toReversed().some(wouldHaveLasted)
}

/** A `wait` cannot watch and see, because the later steps depend on it. */
export function willRelapse(expectation: Expectation, provisional: Provisional, now: Snapshot): boolean {
  const time = relapseTime(expectation, now, provisional.reaction)
  return time !== undefined && isRelapse(expectation, provisional, time)
}
