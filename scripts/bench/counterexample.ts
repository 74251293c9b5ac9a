/** The benchmark goal for the time until a Check has its first counterexample. It runs the sources of both versions in this process. */
import { existsSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Goal } from './goal.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const LESSON = resolve(ROOT, 'lessons/12-beyond/always-never-eventually')

function lessonCheck(): string {
  const [, check] = /title="jobs-check.yaml".*\n([^`]+)/.exec(readFileSync(resolve(LESSON, 'en.mdx'), 'utf8'))!
  return `${check}  faults: {kinds: [ContainerCrash]}\n---\n${readFileSync(resolve(LESSON, 'scene/exporter.yaml'), 'utf8')}`
}

/** Returns a function that searches with the sources in `clone`, and gives the CPU seconds that it took. */
async function searchIn(clone: string): Promise<() => number> {
  const load = (path: string) => import(pathToFileURL(resolve(clone, 'engine', path)).href)
  await load('parts/index.ts')
  // Released versions call the folder `specs`.
  const folder = existsSync(resolve(clone, 'engine/check/checks')) ? 'checks' : 'specs'
  const { runCheck } = await load(`check/${folder}/run-check.ts`)
  const { readManifests } = await load('check/load/files/read-manifests.ts')
  return () => {
    const start = process.threadCpuUsage()
    const [manifest, ...manifests] = readManifests(lessonCheck(), 'check.yaml').manifests
    const inputsOf = () => ({ manifests, findings: [], files: {} })
    const { counterexample } = runCheck({ manifest, inputsOf, seed: 1, stopsAtFirstViolation: true })
    if (!counterexample) throw new Error(`${clone} found no counterexample`)
    return process.threadCpuUsage(start).user / 1e6
  }
}

export const COUNTEREXAMPLE_GOAL: Goal = {
  name: 'first-counterexample',
  title: "the first counterexample of a lesson's Check against --before",
  unit: 'x',
  better: 'lower',
  must: 0.5,
  stretch: 0.3,
  async measure({ before, rounds }) {
    if (!before) return { value: undefined, details: 'not measured: give --before DIR' }
    const searchNow = await searchIn(ROOT)
    const searchBefore = await searchIn(before)
    const firstRatio = searchNow() / searchBefore()
    const times = Array.from({ length: rounds }, () => ({ now: searchNow(), earlier: searchBefore() }))
    const now = Math.min(...times.map((time) => time.now))
    const earlier = Math.min(...times.map((time) => time.earlier))
    const details = `before ${earlier.toFixed(2)} s, now ${now.toFixed(2)} s; ${firstRatio.toFixed(2)}x before the code is warm`
    return { value: now / earlier, details }
  },
}
