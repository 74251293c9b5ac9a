/** Builds Gateway API conditions. Each is always present, True or False, and carries `observedGeneration`. */
import type { KubeObject } from '../../api/object.ts'
import type { Condition } from '../../api/types.generated.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { Refusal } from './objects.ts'

/** A desired condition. `holds` is its status. */
export interface Said extends Refusal {
  readonly type: string
  readonly holds: boolean
}

/** A condition that is True, with its type as the reason, unless there is an error. */
export const holdsUnless = (type: string, against: Refusal | undefined, message: string): Said =>
  against ? { type, holds: false, ...against } : { type, holds: true, reason: type, message }

/** `lastTransitionTime` changes only with the status. */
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
