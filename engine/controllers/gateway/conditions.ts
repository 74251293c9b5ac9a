/** Builds Gateway API conditions. Each is always present, True or False, and carries `observedGeneration`. */
import type { KubeObject } from '../../api/object.ts'
import type { Condition } from '../../api/types.generated.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { ConditionError } from './objects.ts'

/** A desired condition. `isTrue` is its status. */
export interface ConditionSpec extends ConditionError {
  readonly type: string
  readonly isTrue: boolean
}

/** A condition that is True, with its type as the reason, unless there is an error. */
export const trueUnless = (type: string, error: ConditionError | undefined, message: string): ConditionSpec =>
  error ? { type, isTrue: false, ...error } : { type, isTrue: true, reason: type, message }

/** `lastTransitionTime` changes only with the status. */
export function conditionsOf(
  { metadata }: KubeObject,
  before: readonly Condition[] = [],
  now: Millis,
  desired: readonly ConditionSpec[],
): readonly Condition[] {
  return desired.map(({ type, isTrue, reason, message }) => {
    const status = isTrue ? 'True' : 'False'
    const old = before.find((one) => one.type === type && one.status === status)
    const lastTransitionTime = old?.lastTransitionTime ?? timestamp(now)
    return { lastTransitionTime, message, observedGeneration: metadata.generation!, reason, status, type }
  })
}
