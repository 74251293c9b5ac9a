/** Records a session as the page does, for the tests and the benchmark of `kubefold grade`. */

import { applyAction, beginHistory, type ReplayRecording, sharedFrom } from '../../engine/cluster/history.ts'
import { run, runUntil } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { hasPrompt } from '../../engine/grading/setup.ts'
import { type Millis, minutes } from '../../engine/std/time.ts'

/** Types each line at the prompt, after `pause`. */
export function recordSession(
  { preset, seed }: Pick<ReplayRecording, 'preset' | 'seed'>,
  initial: World,
  lines: readonly string[],
  pause: Millis = 1000,
): ReplayRecording {
  let history = beginHistory(preset, seed, initial)
  for (const line of lines) {
    const world = run(history.world, history.world.now + pause)
    history = applyAction({ ...history, world }, { type: 'line/entered', terminal: 'main', line })
    history = { ...history, world: runUntil(history.world, hasPrompt, history.world.now + minutes(10)) }
  }
  return sharedFrom(history)
}
