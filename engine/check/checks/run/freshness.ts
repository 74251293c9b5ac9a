/**
 * Keeps an expectation from being met by a state that is only left over from before a step or a fault.
 *
 * Suppose that a Check crashes a node, and expects `eventually: ready`. Just after the crash, the Pods on that node
 * still count as Ready, because Kubernetes has not noticed yet. That must not pass the Check. This file has three terms
 * for what happens instead:
 *
 * - A step or a fault is a disturbance. The cluster reacts to it for a minute or more (`disturbances.ts`).
 * - A condition that was true before the disturbance is only provisionally true during that reaction
 *   (`provisionalFor`).
 * - If the reaction makes it false, that is a relapse (`isRelapse`), and the monitor waits for it to become true again.
 *
 * A condition may also become false for another reason, as when a Job ends, or only because of a later step. To tell
 * those cases apart, a copy of the cluster is run on without the disturbance.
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
  /** Set if the condition reads a status that a controller is about to rewrite. That will have happened by this time. */
  readonly outdatedUntil?: Millis | undefined
}

/**
 * Whether the condition reads a status that its controller has not yet updated to the latest spec. A condition with
 * `rolledOut()` or `observedGeneration` does not count, because it tests for that itself.
 */
function readsOutdatedStatus({ source, readsStatus }: CelCondition, snapshot: Snapshot): boolean {
  const nodes = 'root' in source ? allNodes(source.root) : []
  const comparesGenerations = nodes.some(
    (node) => 'name' in node && ['rolledOut', 'observedGeneration'].includes(node.name),
  )
  return readsStatus && !comparesGenerations && hasOutdatedStatus(snapshot.world)
}

type WithCondition = Extract<Expectation, { readonly condition: CelCondition }>

/** Returns one expectation for each operand of an `&&`, so that each can be evaluated by itself. */
function partsOf(expectation: WithCondition): readonly Expectation[] {
  const { condition } = expectation
  const { source } = condition
  if (!('root' in source)) return []
  return operandsOf(source.root, '_&&_').map((part) => ({
    ...expectation,
    condition: { ...condition, evaluate: (snapshot) => valueOfPart(source, part, snapshot) },
  }))
}

/**
 * Whether the expectation says itself for how long its condition must outlast the step, as in "the Pods run for another
 * 15 seconds". That takes an explicit `for` which is at least `REACTION_TIME`, or longer than `within`.
 */
const statesItsOwnLength = (expectation: Expectation): boolean =>
  'for' in expectation &&
  expectation.hasExplicitFor === true &&
  (expectation.for >= REACTION_TIME || expectation.for > expectation.within)

const isSatisfiedIn = (expectation: Expectation, state: Snapshot): boolean =>
  satisfiedItemsIn(expectation, state).length > 0

/**
 * Decides whether an expectation that starts to wait for its condition now must distrust a state that satisfies it.
 * Undefined if it need not. There are three reasons for distrust:
 *
 * 1. The condition was true before the disturbance.
 * 2. It is true now, and some operands of its `&&` were true before.
 * 3. It is true now, but reads a status that is about to be rewritten.
 */
export function provisionalFor(
  expectation: Expectation,
  disturbance: Disturbance,
  now: Snapshot,
): Provisional | undefined {
  // A `converges` is always distrusted. A cluster may seem quiet only because it is in a back-off, whose pauses grow
  // longer than any `for`.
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

/** The snapshot `start` with a later world. A measurement of traffic then covers the time up to that world. */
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

/**
 * Runs a copy of the cluster on from `start`, without further steps or faults, and returns the first state that does
 * not satisfy the expectation. Undefined if it stays satisfied throughout the reaction.
 */
const firstUnsatisfyingState = (expectation: Expectation, start: Snapshot, reaction: Reaction): World | undefined =>
  firstStateWithout(start.world, reaction, stillSatisfies(expectation, start))

/** Whether the disturbance is the reason why a provisionally true condition is false in this state. */
export function isRelapse(expectation: Expectation, provisional: Provisional, state: Snapshot): boolean {
  const { reaction, statesBefore, undisturbed, parts, outdatedUntil = -1 } = provisional
  const isDueToLaterDisturbance = undisturbed && !firstUnsatisfyingState(expectation, undisturbed, reaction)
  if (isDueToLaterDisturbance) return false
  const restedOnOutdatedStatus = state.world.now <= outdatedUntil
  if (restedOnOutdatedStatus) return true
  // If what the step made true becomes false again, the condition describes a moment of the reaction, and not its
  // result.
  if (parts?.added.some((part) => firstUnsatisfyingState(part, state, reaction))) return false
  // It is a relapse if something that is false now would still be true in a cluster that had not been disturbed.
  const nowFalse = parts?.old.filter((part) => !isSatisfiedIn(part, state)) ?? [expectation]
  const wouldStillHoldFrom = (before: Snapshot): boolean =>
    nowFalse.some((claim) => wouldHaveLasted(before.world, state.world.now, stillSatisfies(claim, before)))
  return statesBefore.toReversed().some(wouldStillHoldFrom)
}

/** For `converges`: whether nothing would have changed any more without a later disturbance. */
export function wouldHaveStayedQuiet({ undisturbed, reaction }: Provisional): boolean {
  if (!undisturbed) return false
  const { revision } = undisturbed.world.server.store
  return !firstStateWithout(undisturbed.world, reaction, (world) => !changedObject({ ...undisturbed, world }, revision))
}

/**
 * Predicts a relapse on a copy of the cluster. A `wait` needs that, because the later steps begin as soon as it is met,
 * so it cannot watch the reaction itself.
 */
export function willRelapse(expectation: Expectation, provisional: Provisional, now: Snapshot): boolean {
  const world = firstUnsatisfyingState(expectation, now, provisional.reaction)
  return world !== undefined && isRelapse(expectation, provisional, continuedTo(now, world))
}
