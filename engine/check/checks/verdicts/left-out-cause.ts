/** Keeps a field that the simulation lacks, such as a new kind of probe, from becoming the cause of a broken Check. */
import { rootCauseOfRun } from '../../findings/checks/check-broken.ts'
import type { LeftOutCause } from '../../findings/checks/unmodelled.ts'
import { leftOutFieldBehind, leftOutFieldText } from '../../model/objects/left-out-field.ts'
import type { RunCause } from '../../model/runs/run-cause.ts'
import type { InitialState, Violation } from '../run/check-run.ts'
import { objectsBehind } from '../warnings/objects-behind.ts'

/** Undefined if the violation stands. If its cause names no object, every object that the expectation depends on is considered. */
export function leftOutCauseOf(initial: InitialState, violation: Violation, cause: RunCause): LeftOutCause | undefined {
  const { leftOutFields = [] } = initial
  if (leftOutFields.length === 0) return undefined
  const { object } = rootCauseOfRun(cause)
  const blamed = object ? [object] : objectsBehind(violation.monitor.expectation, initial, violation.snapshot.world)
  const [leftOut] = [...blamed].flatMap((title) => leftOutFieldBehind(leftOutFields, title, cause.field ?? []) ?? [])
  return leftOut && { type: 'left-out-field', subject: leftOutFieldText(leftOut) }
}
