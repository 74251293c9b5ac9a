/** The benchmark goals of the engine and of the course's first load. Each runs a script of tests/bench/ in a child process. */

import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { buildSync } from 'esbuild'
import { LONG_RUNS } from '../../tests/bench/long-run-workloads.ts'
import { build } from '../build/main.ts'
import { installTools } from '../tools/install.ts'
import type { Goal, Measured, OnProgress, Settings } from './goal.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const YARDSTICKS = process.env.YARDSTICKS ?? join(ROOT, '../shared/bench')
const FLOOR = join(YARDSTICKS, 'floor.mjs')
const PEER = join(YARDSTICKS, 'peer-webernetes.mjs')

type Metrics = Readonly<Record<string, number>>

/** One candidate in a comparison: its Node.js arguments and the metric to minimize. */
interface Candidate {
  readonly name: string
  readonly args: readonly string[]
  readonly cost: (metrics: Metrics) => number
}

/** A benchmark prints its metrics as a JSON object on its last line. */
function parseMetrics(name: string, out: string): Metrics {
  const last = out
    .trim()
    .split('\n')
    .findLast((line) => line.startsWith('{'))
  if (!last) throw new Error(`${name} printed no metrics`)
  return JSON.parse(last) as Metrics
}

function runChild({ name, args }: Candidate): Promise<Metrics> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, { cwd: ROOT, stdio: ['ignore', 'pipe', 'pipe'] })
    let out = ''
    let err = ''
    child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()))
    child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()))
    child.on('error', reject)
    child.on('close', (code) => {
      if (code === 0) resolve(parseMetrics(name, out))
      else
        reject(
          new Error(
            `${name} exited with code ${code}: ${err.trim().split('\n').slice(-5).join(' | ') || out.trim().slice(-300)}`,
          ),
        )
    })
  })
}

/** Runs the candidates alternately and returns the best metrics of each. */
async function runInterleaved(
  candidates: readonly Candidate[],
  rounds: number,
  onProgress: OnProgress,
): Promise<readonly Metrics[]> {
  const best: (Metrics | undefined)[] = candidates.map(() => undefined)
  for (let round = 1; round <= rounds; round++)
    for (const [index, candidate] of candidates.entries()) {
      onProgress(`${candidate.name}, round ${round} of ${rounds}`)
      const metrics = await runChild(candidate)
      const cached = best[index]
      if (!cached || candidate.cost(metrics) < candidate.cost(cached)) best[index] = metrics
    }
  return best.map((metrics) => metrics!)
}

const bench = (name: string): string => join(ROOT, 'tests/bench', `${name}.ts`)

const REQUIRE =
  "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);"

/** Bundles a benchmark, because the CLI, the library and the site also run bundled. */
export function bundled(entry: string, packages: string = join(ROOT, 'node_modules')): string {
  const outfile = join(ROOT, 'dist/bench', `${basename(entry).replace(/\.\w+$/, '')}.mjs`)
  buildSync({
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    // The UMD build of jsonc-parser requires its files in a way that cannot be bundled.
    mainFields: ['module', 'main'],
    nodePaths: [packages],
    banner: { js: REQUIRE },
    logLevel: 'error',
  })
  return outfile
}

const metric =
  (name: string) =>
  (metrics: Metrics): number =>
    metrics[name]!

/**
 * Heap settings for both sides. The initial heap fits a large cluster, so growth alone triggers no garbage collection, and the young
 * generation is large enough that the store's history is dropped before it is promoted.
 */
const LARGE_HEAP = [
  '--expose-gc',
  '--max-old-space-size=12288',
  '--initial-old-space-size=4096',
  '--max-semi-space-size=256',
]

const bringUp = (nodes: number, pods: number): Candidate => ({
  name: `kubefold: ${pods} Pods on ${nodes} nodes`,
  args: [...LARGE_HEAP, bundled(bench('bring-up')), String(nodes), String(pods)],
  cost: metric('cpuMs'),
})

const floor = (nodes: number, pods: number): Candidate => ({
  name: `floor: ${pods} Pods on ${nodes} nodes`,
  args: [...LARGE_HEAP, FLOOR, 'objects', String(nodes), String(pods), 'json'],
  cost: metric('cpuMs'),
})

const cached = new Map<string, Metrics>()

/** Caches results by name, because several goals share the same bring-up benchmark. */
async function bestOf(
  candidates: readonly Candidate[],
  { rounds }: Settings,
  onProgress: OnProgress,
): Promise<readonly Metrics[]> {
  const missing = candidates.filter(({ name }) => !cached.has(name))
  const best = await runInterleaved(missing, rounds, onProgress)
  for (const [index, { name }] of missing.entries()) cached.set(name, best[index]!)
  return candidates.map(({ name }) => cached.get(name)!)
}

const formatSeconds = (millis: number): string => `${(millis / 1000).toFixed(1)} s`

const missingBaseline = (file: string): Measured => ({
  value: undefined,
  details: `not measured: ${file} is absent (set YARDSTICKS to the folder that holds it)`,
})

async function compareWithFloor(settings: Settings, onProgress: OnProgress): Promise<Measured> {
  if (!existsSync(FLOOR)) return missingBaseline(FLOOR)
  const { nodes, pods } = settings
  const [baseline, ours] = await bestOf([floor(nodes, pods), bringUp(nodes, pods)], settings, onProgress)
  const perPod = Math.round((ours!.cpuMs! * 1000) / pods)
  const details = `${formatSeconds(ours!.cpuMs!)} against ${formatSeconds(baseline!.cpuMs!)}; ${perPod} us and ${(ours!.writes! / pods).toFixed(1)} writes a Pod`
  return { value: ours!.cpuMs! / baseline!.cpuMs!, details }
}

const SCALE_FACTOR = 15

async function exponent(settings: Settings, onProgress: OnProgress): Promise<Measured> {
  const { nodes, pods } = settings
  const fewNodes = Math.ceil(nodes / SCALE_FACTOR)
  const fewPods = Math.ceil(pods / SCALE_FACTOR)
  const [small, large] = await bestOf([bringUp(fewNodes, fewPods), bringUp(nodes, pods)], settings, onProgress)
  const details = `${formatSeconds(small!.cpuMs!)} for ${fewPods} Pods, ${formatSeconds(large!.cpuMs!)} for ${pods}`
  return { value: Math.log(large!.cpuMs! / small!.cpuMs!) / Math.log(pods / fewPods), details }
}

const PEER_NODES = 3
const PEER_PODS = 400

/** The peer reports the duration of its `deploy` phase in seconds. */
async function compareWithPeer({ rounds }: Settings, onProgress: OnProgress): Promise<Measured> {
  if (!existsSync(PEER)) return missingBaseline(PEER)
  const ours = bundled(bench('small-cluster'))
  const peer = bundled(PEER, await installTools('peer'))
  const candidates: readonly Candidate[] = [
    { name: 'kubefold: 400 Pods', args: [ours, String(PEER_NODES), String(PEER_PODS)], cost: metric('cpuMs') },
    {
      name: 'peer: 400 Pods',
      args: [peer, String(PEER_PODS), String(PEER_NODES), '600', 'deploy'],
      cost: metric('cpu_s'),
    },
  ]
  const [own, others] = await runInterleaved(candidates, rounds, onProgress)
  const details = `${formatSeconds(own!.cpuMs!)} against the peer's ${formatSeconds(others!.cpu_s! * 1000)}`
  return { value: (others!.cpu_s! * 1000) / own!.cpuMs!, details }
}

async function heap(settings: Settings, onProgress: OnProgress): Promise<Measured> {
  const { nodes, pods } = settings
  const [ours] = await bestOf([bringUp(nodes, pods)], settings, onProgress)
  const bytes = ours!.heapPerPod!
  return { value: bytes / 1024, details: `${bytes} bytes with ${pods} Pods` }
}

async function propertyRuns(script: string, { rounds }: Settings, onProgress: OnProgress): Promise<Measured> {
  const candidate: Candidate = {
    name: 'property runs',
    args: [bundled(bench(script))],
    cost: (metrics) => -metrics.runsPerSecond!,
  }
  const [best] = await runInterleaved([candidate], rounds, onProgress)
  return { value: best!.runsPerSecond!, details: `${best!.factsPerRun} facts a run` }
}

/** Compares the last quarter of each long run with the second. The worst ratio counts. */
async function longRuns(ratio: 'cpuRatio' | 'heapRatio', onProgress: OnProgress): Promise<Measured> {
  const figures: (readonly [string, number])[] = []
  for (const name of Object.keys(LONG_RUNS)) {
    onProgress(name)
    const args = ['--expose-gc', bundled(bench('long-run')), name]
    const metrics = longRunMetrics.get(name) ?? (await runChild({ name, args, cost: metric(ratio) }))
    longRunMetrics.set(name, metrics)
    figures.push([
      `${name} ${metrics[ratio]!.toFixed(2)} (${ratio === 'cpuRatio' ? formatSeconds(metrics.cpuMs!) : `${metrics.heapMb} MB`})`,
      metrics[ratio]!,
    ])
  }
  return { value: Math.max(...figures.map(([, value]) => value)), details: figures.map(([text]) => text).join(', ') }
}

const longRunMetrics = new Map<string, Metrics>()

let firstLoad: Promise<Metrics> | undefined

/** Builds the site if necessary, and opens a lesson in Chromium. Both figures come from one visit. */
async function measureFirstLoad(onProgress: OnProgress, figure: (metrics: Metrics) => number): Promise<Measured> {
  onProgress('the first visit to a lesson')
  firstLoad ??= build(['course']).then(() =>
    runChild({ name: 'size', args: [bench('size')], cost: metric('brotliBytes') }),
  )
  try {
    const metrics = await firstLoad
    const [brotli, gzip] = [metrics.brotliBytes!, metrics.gzipBytes!].map((bytes) => Math.round(bytes / 1000))
    return {
      value: figure(metrics),
      details: `${metrics.requests} requests; ${brotli} kB with Brotli, ${gzip} kB with gzip`,
    }
  } catch (error) {
    return { value: undefined, details: /no Chromium found.*/.exec(String(error))?.[0] ?? (error as Error).message }
  }
}

export const ENGINE_GOALS: readonly Goal[] = [
  {
    name: 'large-cluster',
    formerName: 'G1',
    title: 'CPU time to start a large cluster against an imperative baseline',
    unit: 'x',
    must: 10,
    stretch: 6,
    better: 'lower',
    measure: compareWithFloor,
  },
  {
    name: 'large-cluster-growth',
    formerName: 'G3',
    title: 'exponent of its growth, from 1/15 of that size',
    unit: '',
    must: 1.1,
    stretch: 1.03,
    better: 'lower',
    measure: exponent,
  },
  {
    name: 'small-cluster',
    formerName: 'G5',
    title: '400 Pods: speed-up over @ngrok/webernetes',
    unit: 'x',
    must: 80,
    stretch: 200,
    better: 'higher',
    measure: compareWithPeer,
  },
  {
    name: 'heap',
    formerName: 'G7',
    title: 'heap for each Pod of the large cluster',
    unit: ' KiB',
    must: 2.5,
    stretch: 1.2,
    better: 'lower',
    measure: heap,
  },
  {
    name: 'property-runs',
    formerName: 'G9',
    title: 'short property runs (10 Pods, 200 facts) per CPU second',
    unit: '',
    must: 1000,
    stretch: 3000,
    better: 'higher',
    measure: (settings, onProgress) => propertyRuns('property-runs', settings, onProgress),
  },
  {
    name: 'explore',
    title: 'whole-cluster runs per CPU second',
    unit: '',
    must: 20,
    stretch: 50,
    better: 'higher',
    measure: (settings, onProgress) => propertyRuns('whole-cluster-runs', settings, onProgress),
  },
  {
    name: 'long',
    title: 'CPU time late in a long run against early',
    unit: 'x',
    must: 1.5,
    stretch: 1.1,
    better: 'lower',
    measure: (_settings, onProgress) => longRuns('cpuRatio', onProgress),
  },
  {
    name: 'long-heap',
    title: 'heap after a long run against halfway',
    unit: 'x',
    must: 1.5,
    stretch: 1.1,
    better: 'lower',
    measure: (_settings, onProgress) => longRuns('heapRatio', onProgress),
  },
  {
    name: 'size',
    title: 'load before the first command, compressed',
    unit: ' kB',
    must: 700,
    stretch: 500,
    better: 'lower',
    measure: (_settings, onProgress) => measureFirstLoad(onProgress, ({ brotliBytes }) => brotliBytes! / 1000),
  },
  {
    name: 'requests',
    title: 'requests before the first command',
    unit: '',
    must: 30,
    stretch: 15,
    better: 'lower',
    measure: (_settings, onProgress) => measureFirstLoad(onProgress, ({ requests }) => requests!),
  },
]
