/** Extends the period in which generated faults start by the time for which the `wait` steps of a Check wait. */
import type { CheckFile } from '../file/check-file.ts'
import type { InitialState } from '../run/check-run.ts'
import { runOnce } from '../run/run.ts'

/** Measures that time in a run without generated faults. `initial` is undefined if the manifests are not ready. */
export function withWaitingTime(check: CheckFile, initial: InitialState | undefined): CheckFile {
  if (!initial || !check.faults || !check.steps.some((step) => 'wait' in step)) return check
  return { ...check, waitingTime: runOnce(check, initial, []).waitingTime }
}
