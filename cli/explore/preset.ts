/** The search of `kubefold explore` on a preset. */
import { coverageOf } from '../../engine/check/properties/coverage.ts'
import { searcherFor } from '../../engine/check/properties/search.ts'
import { presetTask } from '../../engine/check/properties/workloads/preset-task.ts'
import type { ParsedArgs } from '../command.ts'
import { presetOf, seedOf } from '../world-flags.ts'
import { sharedRun } from './history.ts'
import { propertiesFor } from './properties.ts'
import type { Target } from './search.ts'

export function presetTarget(args: ParsedArgs): Target {
  const [preset, properties, seed] = [presetOf(args), propertiesFor(args), seedOf(args)]
  const task = { ...presetTask(preset), properties, seed }
  return {
    ...searcherFor(task),
    coverage: ({ covered }) => coverageOf(properties, covered, task.begin(0)),
    shared: (found) => sharedRun(preset, found, task.recovery ?? []),
  }
}
