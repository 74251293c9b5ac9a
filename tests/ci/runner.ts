/** Runs the shell steps of action.yml as a GitHub runner would, in a temporary workspace. */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runInNewContext } from 'node:vm'
import { onTestFinished } from 'vitest'
import { parse } from 'yaml'

export const ROOT = fileURLToPath(new URL('../..', import.meta.url))

type Strings = Readonly<Record<string, string>>

interface Step {
  readonly id?: string
  readonly if?: string
  readonly uses?: string
  readonly with?: Strings
  readonly run?: string
  readonly env?: Strings
  readonly 'working-directory'?: string
}

interface Action {
  readonly inputs: Readonly<Record<string, { readonly default: string }>>
  readonly outputs: Readonly<Record<string, { readonly value: string }>>
  readonly runs: { readonly steps: readonly Step[] }
}

export const ACTION: Action = parse(readFileSync(join(ROOT, 'action.yml'), 'utf8'))

/** An application that survives a drain and a rollout. */
export const SOUND_APP = readFileSync(new URL('./testdata/web.yaml', import.meta.url), 'utf8')

/** A temporary folder with these files, which is removed after the test. */
export function folderWith(files: Strings): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'kubefold-ci-')))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

export function runBash(script: string, cwd: string, env: Strings = {}) {
  const PATH = `${dirname(process.execPath)}${delimiter}${process.env.PATH}`
  const args = ['--noprofile', '--norc', '-eo', 'pipefail', '-c', script]
  const { status, stdout, stderr } = spawnSync('bash', args, {
    cwd,
    env: { PATH, KUBEFOLD_NO_CACHE: '1', ...env },
    encoding: 'utf8',
  })
  return { status, log: stdout + stderr }
}

const mapValues = <T>(record: Readonly<Record<string, T>>, map: (value: T, key: string) => string): Strings =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]))

/** A repository whose work tree has a change to `origin/main`. */
export function repositoryWithChange(): string {
  const folder = folderWith({ 'deploy/web.yaml': SOUND_APP })
  const commit = 'git -c user.name=test -c user.email=test@example.com commit -qm base'
  const script = `git init -q; git add -A; ${commit}; git update-ref refs/remotes/origin/main HEAD`
  const { status, log } = runBash(script, folder)
  if (status !== 0) throw new Error(log)
  writeFileSync(join(folder, 'deploy/web.yaml'), SOUND_APP.replace(/replicas: \d+/, 'replicas: 4'))
  return folder
}

interface Runner {
  /** The checkout of the action. */
  readonly actionPath?: string
  /** A folder that stands for the cache of GitHub Actions. Without it, the steps that use the cache are skipped. */
  readonly cache?: string
  /** `RUNNER_TEMP`, which the steps of one job share. */
  readonly temp?: string
  /** Further variables of the job, such as its PATH. */
  readonly env?: Strings
}

function comparisonHolds(comparison: string, context: ReadonlyMap<string, string>): boolean {
  const [, name, operator, value] = /^(\S+) ([=!]=) '([^']*)'$/.exec(comparison) ?? []
  if (name === undefined) throw new Error(`cannot evaluate the condition ${comparison}`)
  const isEqual = (context.get(name) ?? '') === value
  return operator === '==' ? isEqual : !isEqual
}

/** Evaluates terms that are joined by `&&`. A term is a comparison with a string, or several in brackets that are joined by `||`. */
const holds = (condition: string, context: ReadonlyMap<string, string>): boolean =>
  condition.split(' && ').every((term) => {
    const alternatives = term.startsWith('(') ? term.slice(1, -1).split(' || ') : [term]
    return alternatives.some((comparison) => comparisonHolds(comparison, context))
  })

/** Does what actions/cache/save and actions/cache/restore do. Returns whether an entry was restored. */
function useCache(action: string, entry: string, path: string): boolean {
  if (action.startsWith('actions/cache/save@')) {
    cpSync(path, entry, { recursive: true, force: false, errorOnExist: true })
    return false
  }
  if (existsSync(entry)) cpSync(entry, path, { recursive: true })
  return existsSync(entry)
}

/** Steps that are other actions are skipped, except those of the cache and github-script. */
export function runAction(workspace: string, inputs: Readonly<Record<string, unknown>>, runner: Runner = {}) {
  const { actionPath = ROOT, cache, temp = folderWith({}) } = runner
  writeFileSync(join(temp, 'summary'), '')
  const context = new Map(
    Object.entries(ACTION.inputs).map(([name, input]) => [`inputs.${name}`, String(inputs[name] ?? input.default)]),
  )
  const expand = (text: string): string => text.replace(/\$\{\{ (\S+) \}\}/g, (_, name) => context.get(name) ?? '')
  context.set('github.base_ref', 'main')
  context.set('runner.temp', temp)
  context.set('inputs.base', expand(context.get('inputs.base')!))
  const runnerEnv = {
    GITHUB_ACTIONS: 'true',
    GITHUB_ACTION_PATH: actionPath,
    GITHUB_WORKSPACE: workspace,
    GITHUB_OUTPUT: join(temp, 'output'),
    GITHUB_STEP_SUMMARY: join(temp, 'summary'),
    RUNNER_TEMP: temp,
    RUNNER_TOOL_CACHE: join(temp, 'tools'),
    // `fetch` refuses this address, so no test downloads the real Node.
    NODEJS_ORG_MIRROR: 'about:blank',
    // The action keeps its results in RUNNER_TEMP.
    KUBEFOLD_NO_CACHE: '',
    ...runner.env,
  }
  let status: number | null = 0
  let log = ''
  for (const step of ACTION.runs.steps) {
    if (status !== 0) break
    const { id, run, env = {}, 'working-directory': folder = '.' } = step
    if (cache && step.uses?.startsWith('actions/cache/') && holds(step.if!, context)) {
      const { key, path } = mapValues(step.with!, expand)
      if (useCache(step.uses, join(cache, key!), path!)) context.set(`steps.${id}.outputs.cache-hit`, 'true')
    }
    if (step.uses?.startsWith('actions/github-script@')) {
      const globals = { process: { execPath: process.execPath }, require: createRequire(import.meta.url) }
      context.set(`steps.${id}.outputs.result`, runInNewContext(`(() => { ${step.with!.script} })()`, globals))
    }
    if (run === undefined) continue
    writeFileSync(runnerEnv.GITHUB_OUTPUT, '')
    const result = runBash(run, join(workspace, expand(folder)), { ...runnerEnv, ...mapValues(env, expand) })
    status = result.status
    log += result.log
    for (const [, name, value] of readFileSync(runnerEnv.GITHUB_OUTPUT, 'utf8').matchAll(/^([^=\n]+)=(.*)$/gm))
      context.set(`steps.${id}.outputs.${name}`, value!)
  }
  const outputs = mapValues(ACTION.outputs, ({ value }) => expand(value))
  return { status, log, outputs, context, summary: readFileSync(runnerEnv.GITHUB_STEP_SUMMARY, 'utf8') }
}
