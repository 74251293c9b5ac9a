/** The benchmark goals of `kubefold serve`: one client against it and against a real control plane, in real time. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { measureRates, type Rates, WORKLOADS } from '../../tests/bench/api-client.ts'
import type { Goal, Measured, OnProgress } from './goal.ts'

const COMMAND = fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url))
const ORACLE = process.env.ORACLE ?? fileURLToPath(new URL('../../../shared/oracle', import.meta.url))
const KUBE = process.env.KUBE ?? join(ORACLE, 'kube')

/** The first of the control plane's five ports. */
const PORT = '23790'

type Rounds = readonly (readonly [ours: Rates, real: Rates])[]

async function runRounds(rounds: number, onProgress: OnProgress): Promise<Rounds> {
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'kubefold-bench-'))
  const ours = join(folder, 'kubefold.kubeconfig')
  const argv = [COMMAND, 'serve', '--port=0', `--write-kubeconfig=${ours}`]
  const server = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    onProgress('starting both servers')
    await once(server.stdout, 'readable')
    if (!existsSync(ours)) throw new Error('kubefold serve did not start')
    const env = { ...process.env, KUBE }
    const real = execFileSync(join(ORACLE, 'up.sh'), [folder, PORT], { env, encoding: 'utf8' }).trim()
    const results: [Rates, Rates][] = []
    for (let round = 1; round <= rounds; round++) {
      onProgress(`round ${round} of ${rounds}`)
      results.push([await measureRates(ours, `round-${round}`), await measureRates(real, `round-${round}`)])
    }
    return results
  } finally {
    server.kill()
    execFileSync(join(ORACLE, 'down.sh'), [folder])
    rmSync(folder, { recursive: true, force: true })
  }
}

/** All four goals come from one run. */
let measured: Promise<Rounds> | undefined

async function compare(workload: keyof Rates, rounds: number, onProgress: OnProgress): Promise<Measured> {
  const missing = [join(ORACLE, 'up.sh'), KUBE].find((file) => !existsSync(file))
  if (missing) return { value: undefined, details: `not measured: ${missing} is absent (set ORACLE and KUBE)` }
  measured ??= runRounds(rounds, onProgress)
  const results = await measured
  const best = (side: 0 | 1): number => Math.max(...results.map((round) => round[side][workload]))
  return { value: best(0) / best(1), details: `a second: ${best(0).toFixed(0)} against ${best(1).toFixed(0)}` }
}

const TITLES: Readonly<Record<keyof Rates, string>> = {
  creates: 'creates',
  gets: 'gets',
  list: 'lists of 3,000 objects',
  'watched-creates': 'creates under 20 watches',
}

export const SERVE_GOALS: readonly Goal[] = WORKLOADS.map((name) => ({
  name,
  title: `${TITLES[name]} against a real API server`,
  unit: 'x',
  must: 1.5,
  stretch: 3,
  better: 'higher',
  measure: ({ rounds }, onProgress) => compare(name, rounds, onProgress),
}))
