/** The benchmark goals of `kubefold check` on an environment with many releases of one chart. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { releases, releasesBefore } from '../../tests/bench/releases.ts'
import { type Command, compare } from './check.ts'
import type { Goal, Measured } from './goal.ts'

const KUBEFOLD = fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url))

const MANY = 100

type CommandFor = (count: number) => Command

/** A run that skipped the changed release would be fast for the wrong reason. */
function requireOneUpgrade(command: Command): Command {
  const [node, ...args] = command.argv
  const { stdout, stderr, status } = spawnSync(node!, [...args, '--json'], { encoding: 'utf8', maxBuffer: 1 << 28 })
  if (status !== 0) throw new Error(`${command.name} exited with ${status}: ${stderr}`)
  const { applications } = JSON.parse(stdout) as { applications: readonly { type: string; nodes: number }[] }
  const simulated = applications.filter(({ type, nodes }) => type === 'helm' && nodes > 0).length
  if (simulated !== 1) throw new Error(`${command.name} simulated ${simulated} releases instead of one`)
  return command
}

/** The repositories are written outside this work tree, whose root would otherwise be the root of their paths. */
function withRepositories(measure: (check: CommandFor, checkChange: CommandFor) => Measured): Measured {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-bench-'))
  const write = (name: string, files: Readonly<Record<string, string>>): string => {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name, path)), { recursive: true })
      writeFileSync(join(folder, name, path), text)
    }
    return join(folder, name)
  }
  const check: CommandFor = (count) => ({
    name: `${count} release${count === 1 ? '' : 's'}`,
    argv: [process.execPath, KUBEFOLD, 'check', write(String(count), releases(count))],
  })
  const checkChange: CommandFor = (count) => {
    const { name, argv } = check(count)
    const base = write(`${count}-base`, releasesBefore(count))
    return requireOneUpgrade({ name: `${name} with --base`, argv: [...argv, '--base', base] })
  }
  try {
    return measure(check, checkChange)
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
  {
    name: 'change',
    title: `--base on a one-line change among ${MANY} releases against check`,
    unit: 'x',
    better: 'lower',
    must: 0.2,
    stretch: 0.1,
    measure: async ({ rounds }, onProgress) =>
      withRepositories((check, checkChange) => compare(checkChange(MANY), check(MANY), rounds, onProgress)),
  },
  {
    name: 'change-one',
    title: '--base on one release against check',
    unit: 'x',
    better: 'lower',
    must: 2,
    stretch: 1.5,
    measure: async ({ rounds }, onProgress) =>
      withRepositories((check, checkChange) => compare(checkChange(1), check(1), rounds, onProgress)),
  },
]
