/**
 * Measures the runs per CPU second of `kubefold explore` on three nodes, with all workloads and properties. The time
 * includes preparing the initial worlds.
 *
 * node tests/bench/whole-cluster-runs.ts RUNS
 */
import { tuneV8 } from '../../cli/process/tune-v8.ts'
import { formatCounterexample, search } from '../../engine/properties/search.ts'
import { presetTask } from '../../engine/properties/workloads/preset-task.ts'
import '../../engine/parts/index.ts'
import { cpuMillis, printMetrics } from './scene.ts'

tuneV8()
const [runs = 1000] = process.argv.slice(2).map(Number)
const started = cpuMillis()
const { found, facts } = search({ ...presetTask('three-nodes'), seed: 1, runs })
if (found) throw new Error(formatCounterexample(found))
printMetrics({
  runs,
  factsPerRun: Math.round(facts / runs),
  runsPerSecond: Math.round((runs * 1000) / (cpuMillis() - started)),
})
