import type { World } from '../../../cluster/world.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { allNodes } from '../../../conditions/functions/syntax.ts'
import {
  CONTROLLER_TIME,
  firstStateWithout,
  hasOutdatedStatus,
  type Reaction,
  reactionUntil,
  wouldHaveLasted,
} from '../../../search/reaction.ts'
import type { Millis } from '../../../std/time.ts'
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

function readsOutdatedStatus({ source, readsStatus }: CelCondition, snapshot: Snapshot): boolean {
  const nodes = 'root' in source ? allNodes(source.root) : []
  const comparesGenerations = nodes.some(
    (node) => 'name' in node && ['rolledOut', 'observedGeneration'].includes(node.name),
  )
  return readsStatus && !comparesGenerations && hasOutdatedStatus(snapshot.world)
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

/** Tests whether a copy of the cluster that has gone on from `start` satisfies the expectation for as many items. */
function stillSatisfies(expectation: Expectation, start: Snapshot): (world: World) => boolean {
  const { length: satisfied } = satisfiedItemsIn(expectation, start)
  return (world) => {
    const trafficPeriod = start.trafficPeriod && { from: start.trafficPeriod.from, until: world.now }
    return satisfiedItemsIn(expectation, { ...start, world, trafficPeriod }).length >= Math.max(satisfied, 1)
  }
}

/** Undefined if a cluster that is left alone satisfies the expectation throughout the reaction. */
const relapseTime = (expectation: Expectation, start: Snapshot, reaction: Reaction): Millis | undefined =>
  firstStateWithout(start.world, reaction, stillSatisfies(expectation, start))?.now

/** Whether it is due to the disturbance that the condition is false again at `time`. */
export function isRelapse(
  expectation: Expectation,
  { reaction, statesBefore, undisturbed }: Provisional,
  time: Millis,
): boolean {
  if (expectation.is === 'converges') return true
  if (undisturbed && relapseTime(expectation, undisturbed, reaction) === undefined) return false
  return (
    statesBefore.length === 0 ||
    statesBefore.toReversed().some((before) => wouldHaveLasted(before.world, time, stillSatisfies(expectation, before)))
  )
}

/** A `wait` cannot watch and see, because the later steps depend on it. */
export function willRelapse(expectation: Expectation, provisional: Provisional, now: Snapshot): boolean {
  const time = relapseTime(expectation, now, provisional.reaction)
  return time !== undefined && isRelapse(expectation, provisional, time)
}
