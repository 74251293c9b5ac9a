/** The conditions of Gateway API's objects: each is always there, true or not, and tells of which generation it speaks. */
import type { KubeObject } from '../../api/object.ts'
import type { Condition } from '../../api/types.generated.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { Refusal } from './objects.ts'

/** What is said now, by type: the reason and the message, and whether it is true. */
export interface Said extends Refusal {
  readonly type: string
  readonly holds: boolean
}

/** It holds, for the reason that bears its own name, unless something speaks against it. */
export const holdsUnless = (type: string, against: Refusal | undefined, message: string): Said =>
  against ? { type, holds: false, ...against } : { type, holds: true, reason: type, message }

/** The time of a condition is that of the last change of its status. */
export function conditionsOf(
  { metadata }: KubeObject,
  before: readonly Condition[] = [],
  now: Millis,
  said: readonly Said[],
): readonly Condition[] {
  return said.map(({ type, holds, reason, message }) => {
    const status = holds ? 'True' : 'False'
    const old = before.find((one) => one.type === type && one.status === status)
    const lastTransitionTime = old?.lastTransitionTime ?? timestamp(now)
    return { lastTransitionTime, message, observedGeneration: metadata.generation!, reason, status, type }
  })
}
