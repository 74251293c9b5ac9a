/**
 * Sets up the search on a preset (a named starting cluster). `kubefold explore` runs random simulations to find violations of properties
 * (invariants). The Target runs and shrinks them, measures coverage, and makes the content of a replay link (`shared`).
 */
import { coverageOf } from '../../engine/properties/coverage.ts'
import { swarmWorld } from '../../engine/properties/random-plans.ts'
import { searcherFor } from '../../engine/properties/search.ts'
import { presetTask } from '../../engine/properties/workloads/preset-task.ts'
import { groupOfWorld } from '../../engine/properties/workloads/worlds.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { presetOf, seedOf } from '../arguments/world-flags.ts'
import { sharedRun } from './history.ts'
import { propertiesFor } from './properties.ts'
import type { Target } from './search.ts'

export function presetTarget(args: ParsedArgs): Target {
  const preset = presetOf(args)
  const properties = propertiesFor(args)
  const seed = seedOf(args)
  const task = { ...presetTask(preset), properties, seed }
  return {
    ...searcherFor(task),
    // Runs that start from related worlds form a group, which a thread prepares once.
    groupOf: (run) => groupOfWorld(swarmWorld(task, run) ?? 0),
    coverage: ({ covered }) => coverageOf(properties, covered, task.begin(0)),
    shared: (found) => sharedRun(preset, found, task.recovery ?? []),
  }
}
