/** The benchmark goal of `--jobs`. It counts runs in real time, so it needs two idle cores. */
import { spawnSync } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import type { Goal, Measured, OnProgress } from './goal.ts'

const COMMAND = fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url))

const TIME = '30s'

function runsPerSecond(jobs: number): number {
  const argv = [COMMAND, 'explore', '--json', `--time=${TIME}`, `--jobs=${jobs}`]
  const { stdout, status } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
  if (status !== 0) throw new Error(`kubefold ${argv.slice(1).join(' ')} exited with ${status}`)
  const { runs, seconds } = JSON.parse(stdout) as { runs: number; seconds: number }
  return runs / seconds
}

function compareJobs(rounds: number, onProgress: OnProgress): Measured {
  if (availableParallelism() < 2) return { value: undefined, details: 'not measured: this machine has one core' }
  const rates = Array.from({ length: rounds }, (_none, round) =>
    [1, 2].map((jobs) => {
      onProgress(`explore --jobs ${jobs}, round ${round + 1} of ${rounds}`)
      return runsPerSecond(jobs)
    }),
  )
  const [one, two] = [0, 1].map((side) => Math.max(...rates.map((round) => round[side]!))) as [number, number]
  return { value: two / one, details: `whole-cluster runs per second: ${two.toFixed(1)} against ${one.toFixed(1)}` }
}

export const JOBS_GOAL: Goal = {
  name: 'jobs',
  title: 'explore with two jobs against one',
  unit: 'x',
  must: 1.6,
  stretch: 1.85,
  better: 'higher',
  measure: async ({ rounds }, onProgress) => compareJobs(rounds, onProgress),
}
