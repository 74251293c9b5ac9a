/** Clusters for the tests of notes. */
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { reduce } from '#engine/cluster/reduce.ts'
import { run } from '#engine/cluster/run.ts'
import type { World } from '#engine/cluster/world.ts'
import '#engine/parts/index.ts'
import { seconds } from '#engine/std/time.ts'

export const plain: World = presetWorld('one-node', 1)!
export const laptop: World = presetWorld('laptop', 1)!

/** Types each line into the main terminal, and lets ten seconds pass after it. */
export const worldAfter = (initial: World, lines: readonly string[]): World =>
  lines.reduce(
    (world, line) => run(reduce(world, { type: 'line/entered', terminal: 'main', line }), world.now + seconds(10)),
    initial,
  )
