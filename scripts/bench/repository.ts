/** The benchmark goals of `kubefold check` on a large GitOps repository. */
import { existsSync, rmSync } from 'node:fs'
import { memoize } from '../../engine/std/cache.ts'
import type { Goal, Measured, OnProgress, Settings } from './goal.ts'
import { cacheOf, checkCommit, checkEdit, type Run, runCheck } from './repository-runs.ts'

const inRounds = <Result>({ rounds }: Settings, run: () => Result): readonly Result[] =>
  Array.from({ length: rounds }, run)

const wholeChecksOf = memoize((settings: Settings) =>
  inRounds(settings, () => runCheck(settings, ['--json', '--no-cache'])),
)

/** The same edit without a cache, with an empty one and once more, and then another edit, which finds the index filled. */
type CacheState = 'uncached' | 'cold' | 'repeated' | 'next'

function checksInEachCacheState(settings: Settings, clone?: string): Record<CacheState, Run> {
  rmSync(cacheOf(settings), { recursive: true, force: true })
  // This run fills the code cache, for which the next one would pay otherwise.
  checkEdit(settings, 1, ['--no-cache'], clone)
  const uncached = checkEdit(settings, 1, ['--no-cache'], clone)
  const cold = checkEdit(settings, 1, [], clone)
  if (!existsSync(cacheOf(settings))) throw new Error('the first run did not fill the cache')
  const repeated = checkEdit(settings, 1, [], clone)
  if (repeated.findings !== cold.findings) throw new Error('the findings differ between a cold and a warm cache')
  return { uncached, cold, repeated, next: checkEdit(settings, 2, [], clone) }
}

const warmChecksOf = memoize((settings: Settings) => inRounds(settings, () => checksInEachCacheState(settings)))

const checksOfBothVersions = memoize((settings: Settings) =>
  inRounds(settings, () => ({
    now: checksInEachCacheState(settings),
    earlier: checksInEachCacheState(settings, settings.before),
  })),
)

const fastestOf = (runs: readonly Run[]): Run => runs.toSorted((a, b) => a.seconds - b.seconds)[0]!

const runText = ({ seconds, simulated, megabytes }: Run): string =>
  `${seconds.toFixed(2)} s (${simulated} simulated, ${Math.round(megabytes)} MB)`

const againstWholeCheck =
  (cacheState: string, runsOf: (settings: Settings) => readonly Run[]) =>
  async (settings: Settings, onProgress: OnProgress): Promise<Measured> => {
    onProgress('the whole check')
    const whole = fastestOf(wholeChecksOf(settings))
    onProgress('the change')
    const change = fastestOf(runsOf(settings))
    const details = `--base ${runText(change)}, whole check ${runText(whole)}; ${cacheState}`
    return { value: change.seconds / whole.seconds, details }
  }

const againstEarlierVersion =
  (state: CacheState) =>
  async (settings: Settings): Promise<Measured> => {
    if (!settings.before) return { value: undefined, details: 'not measured: give --before DIR' }
    const rounds = checksOfBothVersions(settings)
    const now = fastestOf(rounds.map((round) => round.now[state]))
    const earlier = fastestOf(rounds.map((round) => round.earlier[state]))
    return { value: now.seconds / earlier.seconds, details: `now ${runText(now)}, before ${runText(earlier)}` }
  }

/** The first run with a cache renders as much as one without, and also fills the index. */
async function costOfCache(settings: Settings): Promise<Measured> {
  const rounds = warmChecksOf(settings)
  const fastestIn = (state: CacheState): Run => fastestOf(rounds.map((round) => round[state]))
  const details = [
    `no cache ${runText(fastestIn('uncached'))}`,
    `empty ${runText(fastestIn('cold'))}`,
    `filled by another change ${runText(fastestIn('next'))}`,
    `by the same change ${runText(fastestIn('repeated'))}`,
  ]
  return { value: fastestIn('cold').seconds / fastestIn('uncached').seconds, details: details.join(', ') }
}

const GROWTH_FACTOR = 10

async function growthWithIndex(settings: Settings): Promise<Measured> {
  if (settings.repository !== undefined)
    return { value: undefined, details: 'not measured: it needs the generated repository' }
  const nextEditIn = (sized: Settings): Run => fastestOf(warmChecksOf(sized).map(({ next }) => next))
  const large = nextEditIn(settings)
  const small = nextEditIn({ ...settings, applications: Math.ceil(settings.applications / GROWTH_FACTOR) })
  const details = `${large.applications} applications ${runText(large)}, ${small.applications} applications ${runText(small)}`
  return { value: large.seconds / small.seconds, details }
}

async function peakOfWholeChecks(settings: Settings): Promise<Measured> {
  const highest = wholeChecksOf(settings).toSorted((a, b) => b.megabytes - a.megabytes)[0]!
  return { value: highest.megabytes, details: `${highest.applications} applications, the highest of all rounds` }
}

export const REPOSITORY_GOALS: readonly Goal[] = [
  {
    name: 'repo-untouched',
    title: '--base on a change to the README against a whole check',
    unit: 'x',
    better: 'lower',
    must: 0.03,
    stretch: 0.01,
    measure: againstWholeCheck('no cache', (settings) =>
      inRounds(settings, () => checkCommit(settings, 'README.md', '# Changed\n', ['--no-cache'])),
    ),
  },
  {
    name: 'repo-untouched-json',
    title: 'the same with --json, which lists every application',
    unit: 'x',
    better: 'lower',
    must: 0.03,
    stretch: 0.01,
    measure: againstWholeCheck('no cache', (settings) =>
      inRounds(settings, () => checkCommit(settings, 'README.md', '# Changed\n', ['--json', '--no-cache'])),
    ),
  },
  {
    name: 'repo-change',
    title: '--base on a change to one application against a whole check',
    unit: 'x',
    better: 'lower',
    must: 0.15,
    stretch: 0.05,
    measure: againstWholeCheck('no cache', (settings) =>
      inRounds(settings, () => checkEdit(settings, 1, ['--no-cache'])),
    ),
  },
  {
    name: 'repo-warm-repeat',
    title: 'the same change again, with a warm cache',
    unit: 'x',
    better: 'lower',
    must: 0.05,
    stretch: 0.02,
    measure: againstWholeCheck('the cache was filled by --base on the same change', (settings) =>
      warmChecksOf(settings).map(({ repeated }) => repeated),
    ),
  },
  {
    name: 'repo-cache',
    title: 'a change with an empty cache against --no-cache',
    unit: 'x',
    better: 'lower',
    must: 1.1,
    stretch: 1.02,
    measure: costOfCache,
  },
  {
    name: 'repo-index',
    title: 'a new change with the index against --before',
    unit: 'x',
    better: 'lower',
    must: 0.25,
    stretch: 0.15,
    measure: againstEarlierVersion('next'),
  },
  {
    name: 'repo-no-index',
    title: 'the same with --no-cache',
    unit: 'x',
    better: 'lower',
    must: 0.7,
    stretch: 0.5,
    measure: againstEarlierVersion('uncached'),
  },
  {
    name: 'repo-growth',
    title: 'a new change with the index, against a tenth of the applications',
    unit: 'x',
    better: 'lower',
    must: 3,
    stretch: 2,
    measure: growthWithIndex,
  },
  {
    name: 'repo-memory',
    title: 'peak memory of a whole check of the repository',
    unit: 'MB',
    better: 'lower',
    must: 700,
    stretch: 500,
    measure: peakOfWholeChecks,
  },
]
