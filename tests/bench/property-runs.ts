/**
 * How many runs of a property test a second of CPU is good for: a small cluster that is being rolled out is forked with a seed of its own,
 * something goes wrong, and two hundred facts happen under the eyes of every invariant.
 * Prints one line of JSON. A search lasts minutes, so what counts is how fast it is when the compiler has done its work, which takes it a
 * quarter of a minute. Of the seconds after that the best one counts: other work on the machine can only make one worse.
 *
 *     node tests/bench/property-runs.ts SECONDS
 */
import { tuneV8 } from '../../cli/tune-v8.ts'
import { PROPERTIES } from '../../engine/check/properties/cluster.ts'
import { actMonitored, runMonitored, startMonitoring } from '../../engine/check/properties/monitor.ts'
import { indexProperties } from '../../engine/check/properties/property.ts'
import type { Fact } from '../../engine/cluster/fact.ts'
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { run, settle } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import '../../engine/parts/index.ts'
import { minutes } from '../../engine/std/time.ts'
import { cpuMillis, create, deployment, service, tell } from './scene.ts'

const FACTS_PER_RUN = 200
const PODS = 10
/** Far enough into the rollout that everybody has something to do. */
const MIDDLE_OF_ROLLOUT = 300

const DEEDS: readonly Fact[] = [
  { type: 'machine/crashed', machine: 'node-1' },
  { type: 'component/crashed', client: 'replicaset-controller', restartAfter: 500 },
  { type: 'component/crashed', client: 'kube-scheduler', restartAfter: 500 },
  { type: 'requests/lost', client: 'deployment-controller', count: 2 },
  { type: 'watch/stalled', client: 'endpointslice-controller' },
]

function begin(): World {
  const settled = settle(newCluster({ machines: nodes(3) }), minutes(5))
  const asked = create(settled, 'deployments.apps', 'default', deployment('web', PODS))
  const served = create(asked, 'services', 'default', service('web'))
  return run(served, served.now + MIDDLE_OF_ROLLOUT)
}

tuneV8()
const list = indexProperties(PROPERTIES)
const prepared = begin()

/** One run; tells how many facts happened. */
function play(seed: number): number {
  const start = startMonitoring({ ...prepared, seed })
  const struck = actMonitored(list, start, DEEDS[seed % DEEDS.length]!)
  const { facts, broken } = runMonitored(list, struck, Number.MAX_SAFE_INTEGER, FACTS_PER_RUN - 1)
  if (broken.length > 0) throw new Error(`seed ${seed}: ${JSON.stringify(broken[0])}`)
  return facts
}

/** Asking how long it took takes some time itself. */
const RUNS_AT_A_TIME = 20

function playFor(
  millis: number,
  firstSeed: number,
): { readonly runs: number; readonly facts: number; readonly cpuMs: number } {
  const started = cpuMillis()
  let [runs, facts] = [0, 0]
  while (cpuMillis() - started < millis)
    for (let left = RUNS_AT_A_TIME; left > 0; left--) facts += play(firstSeed + runs++)
  return { runs, facts, cpuMs: cpuMillis() - started }
}

const WARMING_MILLIS = 15_000

const [secondsOfCpu = 10] = process.argv.slice(2).map(Number)
let { runs, facts } = playFor(WARMING_MILLIS, 1)
let runsPerSecond = 0
for (let second = 0; second < secondsOfCpu; second++) {
  const round = playFor(1000, 1 + runs)
  runs += round.runs
  facts += round.facts
  runsPerSecond = Math.max(runsPerSecond, Math.round((round.runs * 1000) / round.cpuMs))
}
tell({ runs, factsPerRun: Math.round(facts / runs), runsPerSecond })
