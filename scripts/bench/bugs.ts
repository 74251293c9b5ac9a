/**
 * The benchmark goals of the time in which `kubefold explore` finds the seeded bugs, against that of an earlier commit.
 *
 * Each round is one seed, and each bug's median counts. A search that finds nothing counts with its whole time, and a
 * run that fails without a seeded bug stops the benchmark. The shapes of the runs were tuned on the same bugs, and only
 * the seeds are held out. The time for one bug can differ more than tenfold between seeds, so the worst ratio is
 * uncertain. tests/bench/time-to-bugs.ts says how a bug is timed.
 */
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { TimeToBug } from '../../tests/bench/time-to-bugs.ts'
import type { Goal, Measured, OnProgress } from './goal.ts'

const THIS_CLONE = fileURLToPath(new URL('../..', import.meta.url))
const SEARCH = fileURLToPath(new URL('../../tests/bench/time-to-bugs.ts', import.meta.url))

/** Tune the search on lower seeds, so that these remain a fair test. Each round takes the next one. */
const FIRST_SEED = 201
const MAX_SECONDS = 60

/** The median CPU seconds over the seeds. */
interface Comparison {
  readonly name: string
  readonly before: number
  readonly now: number
}

type Search = readonly TimeToBug[]

async function searchIn(clone: string, seed: number): Promise<Search> {
  const { stdout } = await promisify(execFile)(process.execPath, [SEARCH, clone, `${seed}`, `${MAX_SECONDS}`])
  return JSON.parse(stdout)
}

function medianSeconds(searches: readonly Search[], bug: number): number {
  const sorted = searches.map((search) => search[bug]!.seconds).sort((one, other) => one - other)
  const middle = (sorted.length - 1) / 2
  return (sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2
}

/** Both clones search at the same time, and so under the same load. */
async function compareWith(clone: string, rounds: number, onProgress: OnProgress): Promise<readonly Comparison[]> {
  const before: Search[] = []
  const now: Search[] = []
  for (let seed = FIRST_SEED; seed < FIRST_SEED + rounds; seed++) {
    onProgress(`seed ${seed}`)
    const [earlier, current] = await Promise.all([searchIn(clone, seed), searchIn(THIS_CLONE, seed)])
    before.push(earlier)
    now.push(current)
  }
  return now[0]!.map(({ name }, bug) => ({ name, before: medianSeconds(before, bug), now: medianSeconds(now, bug) }))
}

function geometricMean(bugs: readonly Comparison[]): Measured {
  const mean = (side: 'before' | 'now'): number =>
    Math.exp(bugs.reduce((sum, bug) => sum + Math.log(bug[side]), 0) / bugs.length)
  const summary = (side: 'before' | 'now'): string =>
    `${side} ${mean(side).toFixed(1)} s, ${bugs.filter((bug) => bug[side] < MAX_SECONDS).length} of ${bugs.length} found`
  return { value: mean('now') / mean('before'), details: `${summary('before')}; ${summary('now')}` }
}

function worstRatio(bugs: readonly Comparison[]): Measured {
  const { name, before, now } = bugs.toSorted((one, other) => other.now / other.before - one.now / one.before)[0]!
  return { value: now / before, details: `before ${before.toFixed(1)} s, now ${now.toFixed(1)} s; ${name}` }
}

/** Both goals use one measurement. */
let comparison: Promise<readonly Comparison[]> | undefined

function bugGoal(name: string, title: string, must: number, summarize: typeof worstRatio): Goal {
  return {
    name,
    title,
    unit: 'x',
    better: 'lower',
    must,
    stretch: must / 2,
    async measure({ before, rounds }, onProgress) {
      if (!before) return { value: undefined, details: 'not measured: give --before DIR' }
      comparison ??= compareWith(before, rounds, onProgress)
      return summarize(await comparison)
    },
  }
}

export const BUG_GOALS: readonly Goal[] = [
  bugGoal('bugs', 'median time to find a seeded bug against --before: geometric mean', 0.4, geometricMean),
  bugGoal('bugs-worst', 'median time to find a seeded bug against --before: worst bug', 2, worstRatio),
]
