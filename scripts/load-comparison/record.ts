/**
 * `node scripts/load-comparison/record.ts SERIES` measures a real server under load, and writes tests/load/recordings/SERIES.json.
 * It needs root, cgroup v1, and k6 on the PATH. docs/accuracy.md has the tolerances.
 *
 * - Server: one Node.js thread takes requests in order, answers 503 when its queue is full, and finishes requests whose
 *   client has gone. Its cgroup has a CFS quota with a period of 100 ms. Throughput includes the requests that are
 *   answered after the last one is sent.
 * - Load: k6 1.2.3 sends a fixed number of requests at independent random times, without waiting for responses. These
 *   are Poisson arrivals whose total is known, so they vary a little less than free ones.
 * - Cost: the model gets the cgroup's CPU usage divided by the requests of a separate run. Capacity is the limit
 *   divided by that cost. The runs at 95 % used slightly less CPU, or 92 to 94 % of the limit.
 * - Machine of the recordings: two x86-64 cores and loopback, with two runs at a time. Other work raised the load
 *   average to at most 3.3, so the server and k6 had the highest CPU weight. In each run, k6 sent 99 % of the requests
 *   at most 4 ms late.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { cpus, loadavg, release } from 'node:os'
import { RECORDING_VERSION, type Recording, type Run, recordingFile, type Setup } from '../../tests/load/recording.ts'
import { SERIES } from './series.ts'
import { type Measure, withTestbed } from './testbed.ts'

const LOADS = [0.5, 0.8, 0.95, 1.2]
const RETRIES = [0, 1]
const CALIBRATION = { load: 0.7, seconds: 15 }

/** Returns the CPU time of one request, as a user would get it from the container's metrics. */
async function calibrate(measure: Measure, setup: Setup, keepAlive: boolean): Promise<number> {
  const { load, seconds } = CALIBRATION
  const requests = Math.round((load * seconds * setup.limitMillicores) / setup.handlerCpuMs)
  const plan = { requests, seconds, keepAlive, retries: 0, timeoutMs: setup.timeoutMs, seed: setup.seed }
  await measure(plan) // Warms up the server's JIT compiler.
  const { usedCpuMs, served } = await measure(plan)
  return Number((usedCpuMs / served).toFixed(3))
}

async function recordRuns(measure: Measure, setup: Setup, keepAlive: boolean): Promise<Run[]> {
  const { seconds, timeoutMs } = setup
  const requestCpuMs = await calibrate(measure, setup, keepAlive)
  const runs: Run[] = []
  for (const load of LOADS) {
    for (const retries of RETRIES) {
      const requests = Math.round((load * seconds * setup.limitMillicores) / requestCpuMs)
      const seed = setup.seed + 2 * runs.length + (keepAlive ? 2 : 1)
      const result = await measure({ requests, seconds, timeoutMs, retries, keepAlive, seed })
      const run = { load, retries, keepAlive, requestCpuMs, ...result, loadAverage: loadavg()[0] ?? 0 }
      console.log(JSON.stringify(run))
      runs.push(run)
    }
  }
  return runs
}

const series = process.argv[2] ?? ''
const setup = SERIES.get(series)
if (setup === undefined) {
  console.error(`usage: node scripts/load-comparison/record.ts ${[...SERIES.keys()].join('|')}`)
  process.exit(2)
}
const environment = {
  cpu: `${cpus().length} x ${cpus()[0]?.model}`,
  kernel: `Linux ${release().split('-')[0]}`,
  node: process.version,
  generator: execFileSync('k6', ['version'], { encoding: 'utf8' }).split(' ', 2).join(' '),
}
const runs = await Promise.all(
  [false, true].map((keepAlive) => withTestbed(setup, (measure) => recordRuns(measure, setup, keepAlive))),
)
const recording: Recording = { version: RECORDING_VERSION, environment, setup, runs: runs.flat() }
writeFileSync(recordingFile(series), `${JSON.stringify(recording, null, 2)}\n`)
