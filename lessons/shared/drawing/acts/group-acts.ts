/**
 * Decides which acts a drawing tells in one message. Such a group of acts is a step. When a Deployment gets two more Pods, the acts may
 * come in this order, within a few milliseconds:
 *
 *     create web B,  bind web B,  create web C,  bind web C
 *
 * They become two steps: "creates web B and web C", and then "chooses nodes for web B and web C". This needs only the acts, and no cluster,
 * so it also serves a recorded run.
 */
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
 * The index of the step that the act joins, or -1 if it starts a new one. It may join a step before the last, as "create web C" does above,
 * and is then told earlier than it happened. That must not put an effect before its cause. So it may only overtake acts on other objects
 * of its own kind, such as other Pods.
 */
export function stepFor(steps: readonly Group[], act: Act, maxGap = IMMEDIATE): number {
  const index = steps.findLastIndex((step) => continuesStep(step, act, maxGap))
  const mayHaveCaused = ({ subject }: Act): boolean =>
    subject.kind !== act.subject.kind || subject.key === act.subject.key
  return steps.slice(index + 1).some(({ acts }) => acts.some(mayHaveCaused)) ? -1 : index
}
