/**
 * The benchmark goals of `kubefold check --search-values`. Each figure is the CPU time of whole commands, with one job.
 *
 * The figures in docs/performance.md are for `--chart DIR` with `--no-ci-values`, and include simulating and shrinking.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { largeChart } from '../../tests/bench/large-chart.ts'
import { type Command, cpuSeconds } from './check.ts'
import type { Goal, Measured, OnProgress } from './goal.ts'

const KUBEFOLD = fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url))

/** The best CPU seconds of each command. `helm` is undefined if it is not on PATH. */
interface Times {
  readonly chartName: string
  readonly plain: number
  readonly search: number
  readonly helm: number | undefined
  readonly candidates: number
}

function writeChart(folder: string): string {
  for (const [path, text] of Object.entries(largeChart())) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

/** A search that gave up would be fast for the wrong reason. */
function candidatesIn(report: string): number {
  const { searches } = JSON.parse(readFileSync(report, 'utf8')) as {
    searches: readonly { candidates: number; problem?: string }[]
  }
  if (searches.length !== 1) throw new Error(`each --chart must name one chart, but ${searches.length} were searched`)
  if (searches[0]!.problem) throw new Error(`the chart was not searched: ${searches[0]!.problem}`)
  return searches[0]!.candidates
}

/** Helm exits with 1 if it cannot render the chart, which `cpuSeconds` would accept. */
function helmTemplate(chart: string): Command | undefined {
  const { error, status, stderr } = spawnSync('helm', ['template', chart], { stdio: ['ignore', 'ignore', 'pipe'] })
  if (!error && status !== 0) throw new Error(`helm template exited with ${status}: ${stderr}`)
  return error ? undefined : { name: 'helm template', argv: ['helm', 'template', chart] }
}

function measureTimes(chart: string, report: string, rounds: number, onProgress: OnProgress): Times {
  const check = (...flags: readonly string[]): Command => ({
    name: ['check', ...flags].join(' '),
    argv: [process.execPath, KUBEFOLD, 'check', chart, '--no-ci-values', '--jobs', '1', '--report', report, ...flags],
  })
  const commands = [check(), check('--search-values'), helmTemplate(chart)].filter((one) => one !== undefined)
  const times = Array.from({ length: rounds }, (_item, round) =>
    commands.map((command) => {
      onProgress(`${basename(chart)}: ${command.name}, round ${round + 1} of ${rounds}`)
      return cpuSeconds(command)
    }),
  )
  const [plain, search, helm] = commands.map((_, side) => Math.min(...times.map((round) => round[side]!)))
  return { chartName: basename(chart), plain: plain!, search: search!, helm, candidates: candidatesIn(report) }
}

/** Both goals share one measurement. */
let measured: readonly Times[] | undefined

/** A goal must hold for every chart, so the highest ratio counts. */
function worstOf(charts: readonly Times[], resultOf: (times: Times) => Measured): Measured {
  const values = charts.flatMap((times) => resultOf(times).value ?? [])
  const details = charts.map((times) => `${times.chartName}: ${resultOf(times).details}`).join('; ')
  return values.length === charts.length ? { value: Math.max(...values), details } : { value: undefined, details }
}

const goalOf =
  (resultOf: (times: Times) => Measured): Goal['measure'] =>
  async ({ charts, rounds }, onProgress) => {
    const folder = mkdtempSync(join(tmpdir(), 'kubefold-bench-'))
    try {
      const paths = charts.length === 0 ? [writeChart(join(folder, 'large'))] : charts.map((chart) => resolve(chart))
      measured ??= paths.map((path) => measureTimes(path, join(folder, 'report.json'), rounds, onProgress))
      return worstOf(measured, resultOf)
    } finally {
      rmSync(folder, { recursive: true })
    }
  }

/** A candidate is charged its share of everything that the search adds, including simulation and shrinking. */
function candidateCost({ plain, search, helm, candidates }: Times): Measured {
  if (helm === undefined) return { value: undefined, details: 'not measured: helm is not on PATH' }
  const each = (search - plain) / candidates
  const details = `${(each * 1000).toFixed(0)} ms for each of ${candidates} candidates, helm template ${(helm * 1000).toFixed(0)} ms`
  return { value: each / helm, details }
}

export const VALUES_GOALS: readonly Goal[] = [
  {
    name: 'candidate',
    title: 'a candidate of --search-values against helm template',
    unit: 'x',
    better: 'lower',
    must: 1,
    stretch: 0.25,
    measure: goalOf(candidateCost),
  },
  {
    name: 'search',
    title: 'check --search-values against check',
    unit: 'x',
    better: 'lower',
    must: 40,
    stretch: 20,
    measure: goalOf(({ plain, search }) => ({
      value: search / plain,
      details: `check --search-values ${search.toFixed(2)} s, check ${plain.toFixed(2)} s`,
    })),
  },
]
