/**
 * Divides the acts of a run into the numbered steps in which a drawing plays them. An act is one thing that a part of Kubernetes does to
 * one object, such as "the ReplicaSet controller creates web B". Acts of one type that one kind of actor performs in quick succession are
 * one step, such as "creates web B and web C".
 */

import type { Act } from '#engine/cluster/acts/act.ts'
import { actsOf } from '#engine/cluster/acts/acts.ts'
import type { Transition } from '#engine/cluster/replay-steps.ts'
import type { World } from '#engine/cluster/world.ts'
import { IMMEDIATE, stepFor } from './group-acts.ts'

export interface ActStep {
  /** Counts from 1, since the reader's last input. */
  readonly number: number
  /** There is at least one. */
  readonly acts: readonly Act[]
}

export interface StepInRun extends ActStep {
  /** The cluster just before the step. */
  readonly before: World
  /** The cluster after the step and its immediate effects, but before the next step. */
  readonly after: World
}

/**
 * A transition is one fact, with the worlds before and after it. `isShown` chooses the acts that matter to a drawing. The first step gets
 * the number after `lastNumber`. Acts that are more than `maxGap` apart are never one step.
 */
export function stepsIn(
  transitions: Iterable<Transition>,
  isShown: (act: Act, transition: Transition) => boolean,
  lastNumber = 0,
  maxGap = IMMEDIATE,
): readonly StepInRun[] {
  const steps: { number: number; acts: Act[]; before: World; after: World }[] = []
  for (const transition of transitions) {
    const { before, after } = transition
    for (const act of actsOf(transition).filter((candidate) => isShown(candidate, transition))) {
      const index = stepFor(steps, act, maxGap)
      if (index < 0) steps.push({ number: lastNumber + steps.length + 1, acts: [act], before, after })
      else {
        // The act may join a step before the last. Every step from there on must then show its effect.
        steps[index]!.acts.push(act)
        for (const step of steps.slice(index)) step.after = after
      }
    }
    // What follows a step at once, and has no step of its own, is drawn with it.
    const last = steps.at(-1)
    if (last && after.now - last.acts.at(-1)!.at <= IMMEDIATE) last.after = after
  }
  return steps
}
