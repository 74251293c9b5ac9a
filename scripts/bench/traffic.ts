/**
 * The benchmark goals of the traffic model. Each figure is the CPU time of a whole command.
 *
 * The Check simulates one hour on 10 Services that call each other, with 100 Pods that have readiness and liveness
 * probes. The rate is constant, no fault occurs, and the busiest Service uses 80 % of its CPU limit. The cost depends
 * on how often the cluster changes, because each change of an endpoint rebuilds the call graph. For `--before`, use a
 * clone at commit 61edd2fcc, which has no traffic model.
 */
import { TRAFFIC_MANIFESTS, trafficCheck } from '../../tests/bench/traffic.ts'
import { type Command, compare, inputFile, installedCommand } from './check.ts'
import { goalAgainstBefore, shopCheckArguments } from './command.ts'
import type { Goal } from './goal.ts'

const HIGH_RATE = 10_000
const LOW_RATE = 10

const check = (name: string, file: string): Command => ({
  name,
  argv: [process.execPath, installedCommand(), 'check', file, '--jobs=1'],
  mustPass: true,
})

const manifests = (): string => inputFile('traffic-manifests.yaml', TRAFFIC_MANIFESTS)

const hourAt = (rate: number): Command =>
  check(`an hour at ${rate}/s`, inputFile(`traffic-${rate}.yaml`, trafficCheck(rate)))

const ratio = { unit: 'x', better: 'lower' } as const
const unchangedCost = { better: 'lower', must: 1.05, stretch: 1 } as const

export const TRAFFIC_GOALS: readonly Goal[] = [
  {
    ...ratio,
    name: 'traffic-hour',
    title: `an hour of 100 Pods at ${HIGH_RATE} requests/s against check`,
    must: 3,
    stretch: 2,
    measure: async ({ rounds }, onProgress) =>
      compare(hourAt(HIGH_RATE), check('check', manifests()), rounds, onProgress),
  },
  {
    ...ratio,
    name: 'traffic-rate',
    title: `an hour at ${HIGH_RATE} requests/s against ${LOW_RATE}`,
    must: 1.2,
    stretch: 1.05,
    measure: async ({ rounds }, onProgress) => compare(hourAt(HIGH_RATE), hourAt(LOW_RATE), rounds, onProgress),
  },
  goalAgainstBefore(
    { ...unchangedCost, name: 'traffic-none', title: 'check on 100 Pods without traffic against --before' },
    () => ['check', manifests()],
    { mustPass: true },
  ),
  goalAgainstBefore(
    { ...unchangedCost, name: 'traffic-none-search', title: 'a Check with faults and no traffic against --before' },
    shopCheckArguments,
    { mustPass: true },
  ),
]
