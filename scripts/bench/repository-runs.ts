/** Runs `kubefold check` on a copy of a large GitOps repository, for the benchmarks of `repository.ts`. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { memoize } from '../../engine/std/cache.ts'
import { type Edit, FULL_SIZE, gitopsRepository, IMAGE_EDIT } from '../../tests/bench/gitops-repository.ts'
import { installedCommand, timedRun } from './check.ts'
import type { Settings } from './goal.ts'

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

export const cacheOf = (settings: Settings): string => join(dirname(workTreeOf(settings)), 'cache')

export interface Run {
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

/**
 * A real repository may have findings or be inconclusive, so any run that prints a report counts.
 * @param clone Another clone of kubefold, whose command runs instead of this one's.
 */
export function runCheck(settings: Settings, flags: readonly string[], clone?: string): Run {
  const command = [process.execPath, '--import', PRINT_PEAK, installedCommand(clone)]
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
export function checkCommit(
  settings: Settings,
  file: string,
  text: string,
  flags: readonly string[],
  clone?: string,
): Run {
  const folder = workTreeOf(settings)
  rmSync(join(folder, file), { force: true })
  writeFileSync(join(folder, file), text)
  git(folder, 'add', '--force', file)
  git(folder, '-c', 'gc.auto=0', 'commit', '--quiet', '--no-gpg-sign', '--message', 'Change')
  const run = runCheck(settings, ['--base', 'HEAD~1', ...flags], clone)
  git(folder, 'reset', '--quiet', '--hard', 'HEAD~1')
  return run
}

/** A run that skipped the changed application would be fast for the wrong reason. */
export function checkEdit(settings: Settings, number: number, flags: readonly string[] = [], clone?: string): Run {
  const { file, from, to } = editOf(settings)
  const text = readFileSync(join(workTreeOf(settings), file), 'utf8')
  if (!text.includes(from)) throw new Error(`--edit: ${file} does not contain "${from}"`)
  const edited = text.replace(from, () => to.replaceAll('{n}', String(number)))
  const run = checkCommit(settings, file, edited, ['--json', ...flags], clone)
  if (run.simulated === 0) throw new Error(`no application was simulated after the change to ${file}`)
  return run
}
