/** The benchmark goals of `kubefold check` on an environment with many releases of one chart. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { releases } from '../tests/bench/releases.ts'
import type { Goal, Measured } from './bench.ts'
import { type Command, compare } from './bench-check.ts'

const KUBEFOLD = fileURLToPath(new URL('../cli/bin/kubefold.js', import.meta.url))

const MANY = 100

/** The repositories are written outside this work tree, whose root would otherwise be the root of their paths. */
function withRepositories(measure: (check: (count: number) => Command) => Measured): Measured {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-bench-'))
  const check = (count: number): Command => {
    const root = join(folder, String(count))
    for (const [path, text] of Object.entries(releases(count))) {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), text)
    }
    return { name: `${count} release${count === 1 ? '' : 's'}`, argv: [process.execPath, KUBEFOLD, 'check', root] }
  }
  try {
    return measure(check)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const PRINT_PEAK = 'data:text/javascript,process.on("exit",()=>console.error("peak",process.resourceUsage().maxRSS))'

/** It also makes sure that every release was simulated, without which neither figure means anything. */
function peakMemory({ argv: [node, ...args] }: Command): Measured {
  const options = { encoding: 'utf8', maxBuffer: 1 << 28 } as const
  const { stdout, stderr, status } = spawnSync(node!, ['--import', PRINT_PEAK, ...args, '--json'], options)
  if (status !== 0) throw new Error(`check exited with ${status}: ${stderr}`)
  const { applications } = JSON.parse(stdout) as { applications: readonly { type: string; nodes: number }[] }
  const simulated = applications.filter(({ type, nodes }) => type === 'helm' && nodes > 0).length
  if (simulated !== MANY) throw new Error(`${simulated} of ${MANY} releases were simulated`)
  const kilobytes = Math.max(...[...stderr.matchAll(/^peak (\d+)$/gm)].map(([, peak]) => Number(peak)))
  return { value: kilobytes / 1024, details: `${simulated} releases simulated` }
}

export const RELEASE_GOALS: readonly Goal[] = [
  {
    name: 'releases',
    title: `check on ${MANY} releases of a chart against one`,
    unit: 'x',
    better: 'lower',
    must: 25,
    stretch: 10,
    measure: async ({ rounds }, onProgress) =>
      withRepositories((check) => compare(check(MANY), check(1), rounds, onProgress)),
  },
  {
    name: 'releases-memory',
    title: `peak memory of check on ${MANY} releases`,
    unit: 'MB',
    better: 'lower',
    must: 1000,
    stretch: 500,
    measure: async () => withRepositories((check) => peakMemory(check(MANY))),
  },
]
