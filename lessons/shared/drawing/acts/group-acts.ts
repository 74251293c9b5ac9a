/** Decides which acts are told together, as in "creates web B and web C". It needs no cluster, so it also serves a recorded run. */
import type { Act, Action } from '#engine/cluster/acts/act.ts'
import { jsonEquals } from '#engine/std/json-value.ts'
import type { Millis } from '#engine/std/time.ts'
import { castNameOf } from './cast.ts'

interface Group {
  readonly acts: readonly Act[]
}

/** What follows an act within this time is drawn with it, such as the binding of a new Pod in a drawing without a scheduler. */
export const IMMEDIATE: Millis = 100

/** One message can cover acts of these types although their details differ, such as the nodes of two Pods. */
const COLLECTIVE_TYPES: readonly Action['type'][] = ['create', 'delete', 'bind', 'start']

const areAlike = (a: Action, b: Action): boolean =>
  a.type === b.type && (COLLECTIVE_TYPES.includes(a.type) || jsonEquals(a, b))

function continuesStep({ acts }: Group, act: Act, maxGap: Millis): boolean {
  const last = acts.at(-1)!
  return (
    areAlike(last.action, act.action) &&
    last.subject.kind === act.subject.kind &&
    castNameOf(last.actor) === castNameOf(act.actor) &&
    act.at - last.at <= maxGap
  )
}

/**
 * The index of the step that the act belongs to, or -1. The chains of several Pods overlap, so that need not be the last step. But an
 * act never moves in front of one that may have caused it, which is one on the same object or on another kind.
 */
export function stepFor(steps: readonly Group[], act: Act, maxGap = IMMEDIATE): number {
  const index = steps.findLastIndex((step) => continuesStep(step, act, maxGap))
  const mayHaveCaused = ({ subject }: Act): boolean =>
    subject.kind !== act.subject.kind || subject.key === act.subject.key
  return steps.slice(index + 1).some(({ acts }) => acts.some(mayHaveCaused)) ? -1 : index
}
