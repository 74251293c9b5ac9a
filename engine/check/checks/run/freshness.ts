/**
 * Keeps a monitor from accepting a truth that is left over from before a step or a fault, which are called disturbances here. Such a truth is
 * provisional until the cluster has reacted. If the reaction makes the condition false, that is a relapse, and the monitor waits again.
 *
 * Copies of the cluster show whether the condition would have become false anyway, as when a Job ends, or only because of a later step.
 *
 * The same applies to a `then` that was true from before. The `for` of a `stable` replaces the time of the reaction if
 * it is at least a minute, or longer than `within`. Runs with generated faults, or with a background script that keeps
 * changing workloads, end sooner.
 */

import type { World } from '../../../cluster/world.ts'
import { valueOfPart } from '../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { allNodes, operandsOf } from '../../../conditions/functions/syntax.ts'
import {
  CONTROLLER_TIME,
  firstStateWithout,
  hasOutdatedStatus,
  REACTION_TIME,
  type Reaction,
  reactionUntil,
  wouldHaveLasted,
} from '../../../search/reaction.ts'
import type { Millis } from '../../../std/time.ts'
import type { Expectation } from '../file/check-file.ts'
import { changedObject } from './convergence.ts'
import { satisfiedItemsIn } from './satisfaction.ts'

/** What the cluster is still reacting to. It is replaced and never changed, because copies of a run share it. */
export interface Disturbance {
  readonly reaction: Reaction
  /** The state in which the reaction was last extended. */
  readonly extendedIn?: World
  /** The state before each of the latest steps and faults whose reactions overlap. */
  readonly statesBefore: readonly Snapshot[]
}

/** Why the truth that one monitor sees is provisional. */
export interface Provisional extends Disturbance {
  /** The state before the first later disturbance, if the condition had been true throughout until then. */
  readonly undisturbed?: Snapshot
  /** Set if only some operands of an `&&` were true before, and the step itself made the others true. */
  readonly parts?: { readonly old: readonly Expectation[]; readonly added: readonly Expectation[] }
  /** Until then, it rests on a status that is about to be rewritten. */
  readonly outdatedUntil?: Millis | undefined
}

function readsOutdatedStatus({ source, readsStatus }: CelCondition, snapshot: Snapshot): boolean {
  const nodes = 'root' in source ? allNodes(source.root) : []
  const comparesGenerations = nodes.some(
    (node) => 'name' in node && ['rolledOut', 'observedGeneration'].includes(node.name),
  )
  return readsStatus && !comparesGenerations && hasOutdatedStatus(snapshot.world)
}

type WithCondition = Extract<Expectation, { readonly condition: CelCondition }>

function partsOf(expectation: WithCondition): readonly Expectation[] {
  const { condition } = expectation
  const { source } = condition
  if (!('root' in source)) return []
  return operandsOf(source.root, '_&&_').map((part) => ({
    ...expectation,
    condition: { ...condition, evaluate: (snapshot) => valueOfPart(source, part, snapshot) },
  }))
}

/** Such an expectation says itself for how long the condition must outlast the step, as in "the Pods run for another 15 seconds". */
const statesItsOwnLength = (expectation: Expectation): boolean =>
  'for' in expectation &&
  expectation.hasExplicitFor === true &&
  (expectation.for >= REACTION_TIME || expectation.for > expectation.within)

const isSatisfiedIn = (expectation: Expectation, state: Snapshot): boolean =>
  satisfiedItemsIn(expectation, state).length > 0

/** For an expectation that starts to wait for its condition now. Undefined if any state that satisfies it will be fresh. */
export function provisionalFor(
  expectation: Expectation,
  disturbance: Disturbance,
  now: Snapshot,
): Provisional | undefined {
  // The pauses of a back-off grow longer than any `for`.
  if (expectation.is === 'converges') return disturbance
  if (statesItsOwnLength(expectation)) return undefined
  if (expectation.is !== 'eventually' && expectation.is !== 'sometimes' && expectation.is !== 'when') return undefined
  const wasSatisfied = (claim: Expectation): boolean =>
    disturbance.statesBefore.some((before) => isSatisfiedIn(claim, before))
  if (wasSatisfied(expectation)) return disturbance
  if (expectation.is === 'when' || !isSatisfiedIn(expectation, now)) return undefined
  const outdatedUntil = readsOutdatedStatus(expectation.condition, now) ? now.world.now + CONTROLLER_TIME : undefined
  const parts = partsOf(expectation)
  const old = parts.filter(wasSatisfied)
  if (old.length > 0)
    return { ...disturbance, outdatedUntil, parts: { old, added: parts.filter((part) => !old.includes(part)) } }
  return outdatedUntil === undefined
    ? undefined
    : { reaction: reactionUntil(outdatedUntil), statesBefore: [], outdatedUntil }
}

const continuedTo = (start: Snapshot, world: World): Snapshot => ({
  ...start,
  world,
  trafficPeriod: start.trafficPeriod && { from: start.trafficPeriod.from, until: world.now },
})

/** Tests whether a copy of the cluster that has gone on from `start` satisfies the expectation for as many items. */
function stillSatisfies(expectation: Expectation, start: Snapshot): (world: World) => boolean {
  const { length: satisfied } = satisfiedItemsIn(expectation, start)
  return (world) => satisfiedItemsIn(expectation, continuedTo(start, world)).length >= Math.max(satisfied, 1)
}

/** Undefined if a cluster that is left alone satisfies the expectation throughout the reaction. */
const firstUnsatisfyingState = (expectation: Expectation, start: Snapshot, reaction: Reaction): World | undefined =>
  firstStateWithout(start.world, reaction, stillSatisfies(expectation, start))

/** Whether it is due to the disturbance that the condition is false again in this state. */
export function isRelapse(expectation: Expectation, provisional: Provisional, state: Snapshot): boolean {
  const { reaction, statesBefore, undisturbed, parts, outdatedUntil = -1 } = provisional
  if (undisturbed && !firstUnsatisfyingState(expectation, undisturbed, reaction)) return false
  if (state.world.now <= outdatedUntil) return true
  // If what the step made true becomes false again, the condition describes a moment of the reaction, and not its result.
  if (parts?.added.some((part) => firstUnsatisfyingState(part, state, reaction))) return false
  const lost = parts?.old.filter((part) => !isSatisfiedIn(part, state)) ?? [expectation]
  const isLeftOverFrom = (before: Snapshot): boolean =>
    lost.some((claim) => wouldHaveLasted(before.world, state.world.now, stillSatisfies(claim, before)))
  return statesBefore.toReversed().some(isLeftOverFrom)
}

/** For `converges`: whether nothing would have changed any more without a later disturbance. */
export function wouldHaveStayedQuiet({ undisturbed, reaction }: Provisional): boolean {
  if (!undisturbed) return false
  const { revision } = undisturbed.world.server.store
  return !firstStateWithout(undisturbed.world, reaction, (world) => !changedObject({ ...undisturbed, world }, revision))
}

/** A `wait` cannot watch and see, because the later steps depend on it. */
export function willRelapse(expectation: Expectation, provisional: Provisional, now: Snapshot): boolean {
  const world = firstUnsatisfyingState(expectation, now, provisional.reaction)
  return world !== undefined && isRelapse(expectation, provisional, continuedTo(now, world))
}
