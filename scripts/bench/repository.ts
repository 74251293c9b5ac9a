/** The benchmark goals of `kubefold check` on a large GitOps repository. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { memoize } from '../../engine/std/cache.ts'
import { type Edit, FULL_SIZE, gitopsRepository, IMAGE_EDIT } from '../../tests/bench/gitops-repository.ts'
import { installedCommand, timedRun } from './check.ts'
import type { Goal, Measured, OnProgress, Settings } from './goal.ts'

export function writeGenerated(folder: string, applications: number): void {
  // An environment needs a few services to have both overlays and releases.
  const environments = Math.min(Math.ceil(applications / 5), FULL_SIZE.environments)
  for (const [path, text] of Object.entries(gitopsRepository({ applications, environments }))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

const git = (cwd: string, ...args: readonly string[]): void =>
  void execFileSync('git', ['-c', 'user.name=bench', '-c', 'user.email=bench@example.com', ...args], { cwd })

/** The remote decides which sources of Flux and Argo CD are the repository itself. */
function copyWithRemote(source: string, folder: string): void {
  cpSync(source, folder, { recursive: true, verbatimSymlinks: true, filter: (path) => basename(path) !== '.git' })
  const { status, stdout } = spawnSync('git', ['remote', 'get-url', 'origin'], { cwd: source, encoding: 'utf8' })
  if (status === 0) git(folder, 'remote', 'add', 'origin', stdout.trim())
}

/** A temporary git repository with one commit. */
const workTreeOf = memoize(({ repository, applications }: Settings): string => {
  const parent = mkdtempSync(join(tmpdir(), 'kubefold-bench-'))
  process.once('exit', () => rmSync(parent, { recursive: true }))
  const folder = join(parent, 'repository')
  git(parent, 'init', '--quiet', folder)
  if (repository === undefined) writeGenerated(folder, applications)
  else copyWithRemote(realpathSync(repository), folder)
  git(folder, 'add', '--all', '--force')
  git(folder, '-c', 'gc.auto=0', 'commit', '--quiet', '--no-gpg-sign', '--message', 'Base')
  return folder
})

const cacheOf = (settings: Settings): string => join(dirname(workTreeOf(settings)), 'cache')

interface Run {
  readonly seconds: number
  readonly megabytes: number
  readonly applications: number
  readonly simulated: number
  readonly findings: string
}

interface ReportSummary {
  readonly applications: readonly { readonly nodes: number }[]
  readonly findings: unknown
}

const PRINT_PEAK = 'data:text/javascript,process.on("exit",()=>console.error("peak",process.resourceUsage().maxRSS))'

/** A real repository may have findings or be inconclusive, so any run that prints a report counts. */
function runCheck(settings: Settings, ...flags: readonly string[]): Run {
  const command = [process.execPath, '--import', PRINT_PEAK, installedCommand()]
  const args = ['check', '.', ...flags]
  const env = { KUBEFOLD_CACHE: cacheOf(settings), KUBEFOLD_NO_CACHE: undefined }
  const { seconds, status, stdout, stderr } = timedRun([...command, ...args], workTreeOf(settings), env)
  if (stdout === '' || (status !== 0 && settings.repository === undefined))
    throw new Error(`${args.join(' ')} exited with ${status}: ${stderr}`)
  const report: ReportSummary = flags.includes('--json') ? JSON.parse(stdout) : { applications: [], findings: stdout }
  return {
    seconds,
    megabytes: Math.max(...[...stderr.matchAll(/^peak (\d+)$/gm)].map(([, peak]) => Number(peak))) / 1024,
    applications: report.applications.length,
    simulated: report.applications.filter(({ nodes }) => nodes > 0).length,
    findings: JSON.stringify(report.findings),
  }
}

function editOf({ repository, edit }: Settings): Edit {
  if (repository === undefined && edit === undefined) return IMAGE_EDIT
  const [file, from, to] = edit?.split('|') ?? []
  if (file && from && to?.includes('{n}')) return { file, from, to }
  throw new Error("this goal needs --edit 'FILE|OLD|NEW', with {n} in NEW")
}

/** Checks a commit that writes one file, as CI checks a pull request, and then returns to the base. */
function checkCommit(settings: Settings, file: string, text: string, flags: readonly string[]): Run {
  const folder = workTreeOf(settings)
  rmSync(join(folder, file), { force: true })
  writeFileSync(join(folder, file), text)
  git(folder, 'add', '--force', file)
  git(folder, '-c', 'gc.auto=0', 'commit', '--quiet', '--no-gpg-sign', '--message', 'Change')
  const run = runCheck(settings, '--base', 'HEAD~1', ...flags)
  git(folder, 'reset', '--quiet', '--hard', 'HEAD~1')
  return run
}

/** A run that skipped the changed application would be fast for the wrong reason. */
function checkEdit(settings: Settings, number: number, ...flags: readonly string[]): Run {
  const { file, from, to } = editOf(settings)
  const text = readFileSync(join(workTreeOf(settings), file), 'utf8')
  if (!text.includes(from)) throw new Error(`--edit: ${file} does not contain "${from}"`)
  const edited = text.replace(from, () => to.replaceAll('{n}', String(number)))
  const run = checkCommit(settings, file, edited, ['--json', ...flags])
  if (run.simulated === 0) throw new Error(`no application was simulated after the change to ${file}`)
  return run
}

const inRounds = <Result>({ rounds }: Settings, run: () => Result): readonly Result[] =>
  Array.from({ length: rounds }, run)

const wholeChecksOf = memoize((settings: Settings) =>
  inRounds(settings, () => runCheck(settings, '--json', '--no-cache')),
)

/** Each round starts with an empty cache. */
const warmChecksOf = memoize((settings: Settings) =>
  inRounds(settings, () => {
    rmSync(cacheOf(settings), { recursive: true, force: true })
    // This run fills the code cache, for which the next one would pay otherwise.
    checkEdit(settings, 1, '--no-cache')
    const uncached = checkEdit(settings, 1, '--no-cache')
    const cold = checkEdit(settings, 1)
    if (!existsSync(cacheOf(settings))) throw new Error('the first run did not fill the cache')
    const repeated = checkEdit(settings, 1)
    if (repeated.findings !== cold.findings) throw new Error('the findings differ between a cold and a warm cache')
    return { uncached, cold, repeated, next: checkEdit(settings, 2) }
  }),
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

/** The cache cannot help with a change that it has not seen, so this is what it costs. */
async function costOfCache(settings: Settings): Promise<Measured> {
  const rounds = warmChecksOf(settings)
  const uncached = fastestOf(rounds.map((round) => round.uncached))
  const cold = fastestOf(rounds.map((round) => round.cold))
  const next = fastestOf(rounds.map((round) => round.next))
  const repeated = fastestOf(rounds.map((round) => round.repeated))
  const details = [
    `no cache ${runText(uncached)}`,
    `empty ${runText(cold)}`,
    `filled by another change ${runText(next)}`,
    `by the same change ${runText(repeated)}`,
  ]
  return { value: Math.max(cold.seconds, next.seconds) / uncached.seconds, details: details.join(', ') }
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
      inRounds(settings, () => checkEdit(settings, 1, '--no-cache')),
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
    title: 'a new change with the cache against --no-cache',
    unit: 'x',
    better: 'lower',
    must: 1.1,
    stretch: 1.02,
    measure: costOfCache,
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
