/** Looks for one seeded bug with the search that `kubefold explore` does. Import it after `seedBugs`. */
import '../../engine/parts/index.ts'
import type { Plan } from '../../engine/properties/random-plans.ts'
import { generate } from '../../engine/properties/random-plans.ts'
import { runPlan, type SearchTask, searcherFor } from '../../engine/properties/search.ts'
import { presetTask } from '../../engine/properties/workloads/preset-task.ts'
import { workloadsOf } from '../../engine/properties/workloads/worlds.ts'
import { indexProperties } from '../../engine/search/property.ts'
import { type SeededBug, withBugs } from './seed.ts'

export interface Finding {
  /** The number of the run that found the bug, from 0. */
  readonly run: number
  readonly violated: string
  readonly plan: Plan
  /** What the shrunk plan violates without the bug. It must be nothing. */
  readonly violatedWithoutBug: readonly string[]
}

type Task = Omit<SearchTask, 'runs'>

const SEED = 0

/** The initial worlds are built without the bug, because all bugs share them. */
function taskFor(preset: string): Task {
  const task = presetTask(preset)
  return { ...task, seed: SEED, begin: (seed) => withBugs([], () => task.begin(seed)) }
}

/** Saves the time of the runs in which the bug cannot show. */
const canShow = ({ workloads }: SeededBug, task: Task, run: number): boolean =>
  !workloads || workloadsOf(generate(task, run).seed).some(({ name }) => workloads.includes(name))

/** Enough to remove the actions that do not matter. Further attempts mostly shorten delays. */
const MAX_SHRINKS = 40

/** Does these runs until one violates the property that the bug names. `onOther` receives other violations. */
export function hunt(
  bug: SeededBug,
  runs: Iterable<number>,
  onOther: (run: number, violated: string) => void,
): Finding | undefined {
  const { preset = 'three-nodes', violates } = bug
  const task = taskFor(preset)
  const searcher = searcherFor({ ...task, maxShrinks: 0 })
  for (const run of runs) {
    const failsWithBug = (): boolean => withBugs([bug], () => searcher.run(run)).hasFailed
    if (!canShow(bug, task, run) || !failsWithBug()) continue
    // A bug in an incremental path may show only with the cache that building the world left. Such a run cannot be shrunk.
    if (!failsWithBug()) {
      onOther(run, 'a property, but not when the run is repeated')
      continue
    }
    if (searcher.run(run).hasFailed) {
      onOther(run, `${searcher.shrink(run).broken[0]!.sentence}, even without the bug`)
      continue
    }
    const violated = withBugs([bug], () => searcher.shrink(run)).broken[0]!.sentence
    if (!violated.startsWith(violates)) {
      onOther(run, violated)
      continue
    }
    const { seed, plan } = withBugs([bug], () => searcherFor({ ...task, maxShrinks: MAX_SHRINKS }).shrink(run))
    const { violations } = runPlan(indexProperties(task.properties), task.begin(seed), plan, task.recovery)
    return { run, violated, plan, violatedWithoutBug: violations.map(({ description }) => description) }
  }
  return undefined
}
