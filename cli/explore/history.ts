/**
 * Converts a counterexample of `kubefold explore` to the content of a share link, which the browser playground replays.
 * Its plan is a timed list of facts, `broken` lists the violations, and the `recovery` facts undo the faults.
 *
 * The `after` of each entry of the plan is the delay since the previous one.
 */

import type { Fact } from '../../engine/cluster/fact.ts'
import { advanceHistory, applyAction, type ReplayRecording, sharedFrom } from '../../engine/cluster/history.ts'
import type { Counterexample } from '../../engine/properties/search.ts'
import { initialHistory } from '../../engine/properties/workloads/worlds.ts'

/** A counterexample in the form of a share link, up to the moment of the violation. */
export function sharedRun(
  preset: string,
  { seed, plan, broken }: Counterexample,
  recovery: readonly Fact[],
): ReplayRecording {
  let history = initialHistory(preset, seed)
  const until = broken[0]?.at ?? history.world.now
  for (const { after, fact } of plan) {
    if (history.world.now + after > until) break
    history = applyAction(advanceHistory(history, history.world.now + after), fact)
  }
  const planned = plan.reduce((time, { after }) => time + after, initialHistory(preset, seed).world.now)
  // The faults are undone at the end of the plan, so the link includes that only if the violation comes no earlier.
  if (planned <= until) history = recovery.reduce((reached, fact) => applyAction(reached, fact), history)
  return { ...sharedFrom(history), until: Math.max(until, history.world.now) }
}
