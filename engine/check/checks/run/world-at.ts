/** Finds the state of the cluster at one time of a run, whether or not an expectation has broken by then. */
import type { World } from '../../../cluster/world.ts'
import type { Millis } from '../../../std/time.ts'
import type { CheckFile } from '../file/check-file.ts'
import type { CheckRun, GeneratedStep, InitialState } from './check-run.ts'
import { runOnce } from './run.ts'

/** `at` counts from the start of the run. */
export function worldDuringRun(
  check: CheckFile,
  initial: InitialState,
  added: readonly GeneratedStep[],
  at: Millis,
): World {
  // The waits decide when the steps happen.
  const expect = check.steps.flatMap((step) => ('wait' in step ? step.wait : []))
  const end = initial.world.now + at
  let started: CheckRun
  let { world } = initial
  runOnce({ ...check, expect, duration: at + 1 }, initial, added, {
    onStart(run) {
      started = run
    },
    onFact(_before, after) {
      if (after.now > end) started.isStopped = true
      else world = after
    },
  })
  return world
}
