/**
 * The report of `kubefold check` is the same with and without its shortcuts: the selection by changed files, and the cache of results.
 * SHORTCUTS_RUNS and SHORTCUTS_SEED make it search longer.
 */
import { execFileSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { parseFlags, UsageError } from '../../cli/arguments/command.ts'
import { exitCodeOf, reportJsonText } from '../../cli/check/report/index.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { check } from '../../cli/subcommands/check.ts'
import type { ReportJson } from '../../engine/check/report/results/json.ts'
import { checkSources, touchesNoInput } from '../../engine/check/run.ts'
import { withoutOptimizations } from '../../engine/std/cache.ts'
import { runCommand } from '../helpers/run-command.ts'
import { type Edit, editedFiles, type History, histories, LAYOUTS, REMOTE, RUNS, SEED } from './repositories.ts'

function write(file: string, text: string | undefined): void {
  rmSync(file, { force: true })
  if (text === undefined) return
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

function applyEdit(root: string, { layout }: History, edit: Edit): void {
  const file = join(root, edit[0])
  const current = existsSync(file) ? readFileSync(file, 'utf8') : undefined
  for (const [path, text] of Object.entries(editedFiles(LAYOUTS[layout], edit, current))) write(join(root, path), text)
}

const git = (cwd: string, ...args: string[]) =>
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], { cwd })

function commit(root: string): void {
  git(root, 'add', '--all')
  git(root, 'commit', '--quiet', '--allow-empty', '--no-gpg-sign', '--message=Step')
}

type Outcome = Partial<ReportJson> & { readonly usageError?: string }

const outcomeOf = (json: Promise<string>): Promise<Outcome> =>
  json.then(JSON.parse, (error) => {
    if (error instanceof UsageError) return { usageError: error.message }
    throw error
  })

async function referenceJson(argv: readonly string[]): Promise<string> {
  const options = await optionsOf(parseFlags(check, argv))
  const base = options.base && { ...options.base, touchesNoInput: undefined }
  const report = withoutOptimizations(() => checkSources(options.files, { ...options, base }))
  return reportJsonText(report, exitCodeOf(report, { strict: argv.includes('--strict') }))
}

/** An entry has other bytes each time that it is written. */
function entriesIn(cache: string): readonly string[] {
  const folder = join(cache, 'results-v1')
  return existsSync(folder) ? readdirSync(folder).map((name) => readFileSync(join(folder, name), 'hex')) : []
}

async function checkWithCache(argv: readonly string[], cache: string) {
  const before = entriesIn(cache)
  const outcome = await outcomeOf(runCommand(check, ...argv, `--cache=${cache}`).then(({ text }) => text))
  return { outcome, stored: entriesIn(cache).filter((entry) => !before.includes(entry)).length }
}

/** JSON lists every application, so only a text report can end before loading. If it does, it must have lost nothing. */
async function endsBeforeLoading(argv: readonly string[], reference: Outcome): Promise<boolean> {
  if (reference.usageError) return false
  const textArguments = argv.filter((word) => word !== '--json')
  const options = await optionsOf(parseFlags(check, textArguments))
  if (!touchesNoInput(options.files, options)) return false
  expect(reference).toMatchObject({ exit: 0, findings: [], checks: [] })
  expect(reference.applications?.filter(({ change }) => change?.status !== 'unchanged')).toEqual([])
  return true
}

/** Returns what the runs have covered. */
async function expectSameReports(argv: readonly string[], folder: string): Promise<readonly string[]> {
  const reference = await outcomeOf(referenceJson(argv))
  const cold = await checkWithCache(argv, mkdtempSync(join(folder, 'cold-')))
  const warm = await checkWithCache(argv, join(folder, 'warm'))
  const repeated = await checkWithCache(argv, join(folder, 'warm'))
  expect(cold.outcome, 'with an empty cache').toEqual(reference)
  expect(warm.outcome, 'with the cache of the earlier steps').toEqual(cold.outcome)
  expect(repeated.outcome, 'with the cache of the same step').toEqual(cold.outcome)
  const covered = {
    'nothing loaded': await endsBeforeLoading(argv, reference),
    'some applications reused': warm.stored > 0 && warm.stored < cold.stored,
    'whole run reused': repeated.stored === 0 && cold.stored > 0,
    'several environments': (reference.environments?.length ?? 0) > 1,
    passed: reference.exit === 0,
    failed: reference.exit === 1,
  }
  return Object.entries(covered).flatMap(([name, isCovered]) => (isCovered ? name : []))
}

async function replay(history: History): Promise<readonly string[]> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'kubefold-shortcuts-')))
  const root = join(folder, 'repository')
  const covered: string[] = []
  try {
    git(folder, 'init', '--quiet', root)
    git(root, 'remote', 'add', 'origin', REMOTE)
    for (const path of Object.keys(LAYOUTS[history.layout])) applyEdit(root, history, [path, 0])
    for (const edit of history.initial) applyEdit(root, history, edit)
    commit(root)
    for (const step of history.steps) {
      for (const edit of step) applyEdit(root, history, edit)
      covered.push(...(await expectSameReports([root, '--json', '--jobs=1', ...history.flags], folder)))
      if (history.commits) commit(root)
    }
    return covered
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const example = (layout: History['layout'], flags: readonly string[], ...edits: readonly Edit[]): [History] => [
  { layout, flags, initial: [], steps: edits.map((edit) => [edit]), commits: true },
]

const CHANGE = ['--static', '--base=HEAD']

/** The edits that a shortcut is most likely to overlook. They run with every seed. */
const EXAMPLES = [
  example('kustomize', CHANGE, ['docs/guide.md', 1], ['shop/base/README.md', 1]),
  example('chart', CHANGE, ['charts/api/README.md', 2], ['charts/api/pages/one.md', 'rename']),
  example('chart', ['--static'], ['charts/api/README.md', 2], ['plain/secrets/db.yaml', 2], ['kubefold.yaml', 1]),
  example('flux', ['--static'], ['shared/staging/secrets/db.yaml', 1], ['clusters/staging/api.yaml', 2]),
  example('argocd', CHANGE, ['shared/staging/extra/NOTES.md', 1], ['shared/staging/secrets/db.yaml', 'delete']),
  example('plain', [], ['README.md', 1], ['plain/secrets/db.yaml', 1]),
]

test('the report is the same with and without shortcuts', { timeout: 180_000 + RUNS * 30_000 }, async () => {
  const covered = new Set<string>()
  const property = fc.asyncProperty(histories, async (history) => {
    for (const name of await replay(history)) covered.add(name)
  })
  await fc.assert(property, { seed: SEED, numRuns: EXAMPLES.length + RUNS, examples: EXAMPLES })
  expect([...covered].sort()).toEqual([
    'failed',
    'nothing loaded',
    'passed',
    'several environments',
    'some applications reused',
    'whole run reused',
  ])
})
