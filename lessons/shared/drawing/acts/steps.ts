/**
 * Divides the acts of a run into the numbered steps in which a drawing plays them. Acts of one type that one kind of actor performs in
 * quick succession are one step, such as "creates web B and web C".
 */

import type { Act, Action } from '#engine/cluster/acts/act.ts'
import { actsOf } from '#engine/cluster/acts/acts.ts'
import type { Transition } from '#engine/cluster/replay-steps.ts'
import type { World } from '#engine/cluster/world.ts'
import { jsonEquals } from '#engine/std/json-value.ts'
import type { Millis } from '#engine/std/time.ts'
import { castNameOf } from './cast.ts'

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

/** What follows an act within this time is drawn with it, such as the binding of a new Pod in a drawing without a scheduler. */
const IMMEDIATE: Millis = 100

/** One message can cover acts of these types although their details differ, such as the nodes of two Pods. */
const COLLECTIVE_TYPES: readonly Action['type'][] = ['create', 'delete', 'bind', 'start', 'restart']

const areAlike = (a: Action, b: Action): boolean =>
  a.type === b.type && (COLLECTIVE_TYPES.includes(a.type) || jsonEquals(a, b))

function continuesStep({ acts }: ActStep, act: Act): boolean {
  const last = acts.at(-1)!
  return (
    areAlike(last.action, act.action) &&
    last.subject.kind === act.subject.kind &&
    castNameOf(last.actor) === castNameOf(act.actor) &&
    act.at - last.at <= IMMEDIATE
  )
}

/**
 * The index of the step that the act belongs to, or -1. The chains of several Pods overlap, so that need not be the last step. But an
 * act never moves in front of one that may have caused it, which is one on the same object or on another kind.
 */
function stepFor(steps: readonly ActStep[], act: Act): number {
  const index = steps.findLastIndex((step) => continuesStep(step, act))
  const mayHaveCaused = ({ subject }: Act): boolean =>
    subject.kind !== act.subject.kind || subject.key === act.subject.key
  return steps.slice(index + 1).some(({ acts }) => acts.some(mayHaveCaused)) ? -1 : index
}

/** `isShown` chooses the acts that matter to a drawing. The first step gets the number after `lastNumber`. */
export function stepsIn(
  transitions: Iterable<Transition>,
  isShown: (act: Act, transition: Transition) => boolean,
  lastNumber = 0,
): readonly StepInRun[] {
  const steps: { number: number; acts: Act[]; before: World; after: World }[] = []
  for (const transition of transitions) {
    const { before, after } = transition
    for (const act of actsOf(transition).filter((candidate) => isShown(candidate, transition))) {
      const index = stepFor(steps, act)
      if (index < 0) steps.push({ number: lastNumber + steps.length + 1, acts: [act], before, after })
      else {
        steps[index]!.acts.push(act)
        for (const step of steps.slice(index)) step.after = after
      }
    }
    const last = steps.at(-1)
    if (last && after.now - last.acts.at(-1)!.at <= IMMEDIATE) last.after = after
  }
  return steps
}
