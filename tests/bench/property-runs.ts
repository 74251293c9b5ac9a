/**
 * Measures property-test runs per CPU second. Each run forks a small cluster in mid-rollout with a new seed, injects a
 * fault, and checks every invariant over 200 facts. Real searches last minutes, so the benchmark warms up the JIT
 * compiler for 15 seconds and then reports the best second as one line of JSON.
 *
 * node tests/bench/property-runs.ts SECONDS
 */

import { tuneV8 } from '../../cli/process/tune-v8.ts'
import type { Fact } from '../../engine/cluster/fact.ts'
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { run, settle } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { PROPERTIES } from '../../engine/properties/cluster.ts'
import { FAULT_EFFECTS } from '../../engine/properties/fired-faults.ts'
import { indexProperties } from '../../engine/search/property.ts'
import { startRun } from '../../engine/search/property-run.ts'
import { advance, perform } from '../../engine/search/runner.ts'
import '../../engine/parts/index.ts'
import { minutes } from '../../engine/std/time.ts'
import { cpuMillis, create, deployment, printMetrics, service } from './scene.ts'

const FACTS_PER_RUN = 200
const PODS = 10
/** Far enough into the rollout that every component has work to do. */
const MIDDLE_OF_ROLLOUT = 300

const FAULTS: readonly Fact[] = [
  { type: 'machine/crashed', machine: 'node-1' },
  { type: 'component/crashed', client: 'replicaset-controller', restartAfter: 500 },
  { type: 'component/crashed', client: 'kube-scheduler', restartAfter: 500 },
  { type: 'requests/lost', client: 'deployment-controller', count: 2 },
  { type: 'watch/stalled', client: 'endpointslice-controller' },
]

function createInitialWorld(): World {
  const settled = settle(newCluster({ machines: nodes(3) }), minutes(5))
  const withDeployment = create(settled, 'deployments.apps', 'default', deployment('web', PODS))
  const withService = create(withDeployment, 'services', 'default', service('web'))
  return run(withService, withService.now + MIDDLE_OF_ROLLOUT)
}

tuneV8()
const list = indexProperties(PROPERTIES)
const prepared = createInitialWorld()

/** Executes one run and returns the number of facts processed. */
function runOnce(seed: number): number {
  const checked = startRun(list, { ...prepared, seed }, FAULT_EFFECTS)
  perform(checked, FAULTS[seed % FAULTS.length]!)
  advance(checked, Number.MAX_SAFE_INTEGER, () => checked.facts >= FACTS_PER_RUN)
  const { facts, violations } = checked
  if (violations.length > 0) throw new Error(`seed ${seed}: ${JSON.stringify(violations[0])}`)
  return facts
}

/** Runs are batched because reading the CPU time has a cost. */
const BATCH_SIZE = 20

function runFor(
  millis: number,
  firstSeed: number,
): { readonly runs: number; readonly facts: number; readonly cpuMs: number } {
  const started = cpuMillis()
  let runs = 0
  let facts = 0
  while (cpuMillis() - started < millis)
    for (let left = BATCH_SIZE; left > 0; left--) facts += runOnce(firstSeed + runs++)
  return { runs, facts, cpuMs: cpuMillis() - started }
}

const WARMUP_MILLIS = 15_000

const [secondsOfCpu = 10] = process.argv.slice(2).map(Number)
let { runs, facts } = runFor(WARMUP_MILLIS, 1)
let runsPerSecond = 0
for (let second = 0; second < secondsOfCpu; second++) {
  const round = runFor(1000, 1 + runs)
  runs += round.runs
  facts += round.facts
  runsPerSecond = Math.max(runsPerSecond, Math.round((round.runs * 1000) / round.cpuMs))
}
printMetrics({ runs, factsPerRun: Math.round(facts / runs), runsPerSecond })
