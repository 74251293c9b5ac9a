/** Extracts the examples of docs/ci.md and runs them against a small repository. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { shellWord } from '../../engine/std/shell-word.ts'
import { ACTION, folderWith, ROOT, repositoryWithChange, runAction, runBash, SOUND_APP } from './runner.ts'

interface Hook {
  readonly id: string
  readonly entry: string
  readonly args: readonly string[]
  readonly files: string
}

interface Workflow {
  readonly jobs: Record<string, { steps: { uses?: string; with?: Record<string, unknown> }[] }>
}

const PAGE = readFileSync(join(ROOT, 'docs/ci.md'), 'utf8')
const HOOKS: readonly Hook[] = parse(readFileSync(join(ROOT, '.pre-commit-hooks.yaml'), 'utf8'))

/** Each example starts with a comment that names its file. tests/manual/pages.long.test.ts follows the blocks that have a title. */
const EXAMPLES = [...PAGE.matchAll(/^```yaml\n(.*?)^```/gms)].map(([, text = '']) => ({
  file: /^# (\S+)/.exec(text)?.[1] ?? '',
  text,
}))

const WORKFLOWS = EXAMPLES.filter(({ file }) => file.startsWith('.github/workflows/'))

const example = (name: string) => parse(EXAMPLES.find(({ file }) => file === name)!.text)

const repository = (): string => folderWith({ 'deploy/web.yaml': SOUND_APP })

const runLine = (line: string, folder: string) =>
  runBash(`kubefold() { node "$BIN" "$@"; }; ${line}`, folder, { BIN: join(ROOT, 'cli/bin/kubefold.js') })

const runHook = ({ entry, args }: Hook, folder: string) => runLine([entry, ...args.map(shellWord)].join(' '), folder)

test('every example is one that this file runs', () => {
  const others = EXAMPLES.filter((one) => !WORKFLOWS.includes(one)).map(({ file }) => file)
  expect(others).toEqual(['.gitlab-ci.yml', '.pre-commit-config.yaml'])
})

describe('GitHub Actions', () => {
  test.each([
    ['Inputs', ACTION.inputs],
    ['Outputs', ACTION.outputs],
  ])('the table of %s matches action.yml', (heading, declared) => {
    const section = PAGE.split(`### ${heading}\n`)[1]!.split('\n#')[0]!
    expect([...section.matchAll(/^\| `(.+?)`/gm)].map(([, name]) => name)).toEqual(Object.keys(declared))
  })

  test('the upload to code scanning has its permissions, and its failure is not hidden', () => {
    const { permissions, jobs } = example('.github/workflows/kubefold-scan.yml')
    expect(permissions).toEqual({ actions: 'read', contents: 'read', 'security-events': 'write' })
    expect(JSON.stringify(jobs)).not.toContain('continue-on-error')
  })

  test.each(WORKFLOWS)('$file', ({ text }) => {
    const steps = Object.values((parse(text) as Workflow).jobs).flatMap((job) => job.steps)
    const inputs = steps.find(({ uses }) => uses === 'OWNER/kubefold@REF')!.with!
    expect(Object.keys(ACTION.inputs)).toEqual(expect.arrayContaining(Object.keys(inputs)))
    for (const [, name] of text.matchAll(/\.outputs\.([\w-]+)/g)) expect(ACTION.outputs).toHaveProperty(name!)

    const workspace = inputs.base ? repositoryWithChange() : repository()
    const { status, log, outputs, summary } = runAction(workspace, inputs)
    const sarifFile = join(
      workspace,
      `${inputs['working-directory'] ?? '.'}/${inputs['sarif-file'] ?? 'kubefold.sarif'}`,
    )
    expect(status, log).toBe(0)
    expect(outputs).toMatchObject({ 'exit-code': '0', outcome: 'passed', 'sarif-file': sarifFile })
    expect(readFileSync(outputs['markdown-file']!, 'utf8')).toBe(summary)
    expect(readFileSync(outputs['html-file']!, 'utf8')).toMatch(/^<!doctype html>/i)
    expect(/spec\.replicas: \d → 4/.test(summary)).toBe('base' in inputs)
    expect(JSON.parse(readFileSync(sarifFile, 'utf8')).version).toBe('2.1.0')
    expect(summary).toMatch(/passed/i)
  })
})

describe('pre-commit', () => {
  const configured: Hook[] = example('.pre-commit-config.yaml').repos[0].hooks

  test.each(configured)('the hook $id exists and passes', (settings) => {
    const hook = HOOKS.find(({ id }) => id === settings.id)
    expect(hook).toBeDefined()
    const { status, log } = runHook({ ...hook!, ...settings }, repository())
    expect(status, log).toBe(0)
  })

  test.each(HOOKS)('$id passes without manifests, and fails on an invalid one', (hook) => {
    expect(runHook(hook, folderWith({ 'mkdocs.yml': 'site_name: docs\n' })).status).toBe(0)
    expect(runHook(hook, folderWith({ 'web.yaml': SOUND_APP.replace('replicas:', 'replica:') })).status).toBe(1)
  })

  test.each(HOOKS)('$id runs for manifests and charts only', ({ files }) => {
    const changed = ['a/web.yml', 'chart/templates/_helpers.tpl', 'base/Kustomization', 'README.md', 'main.go']
    expect(changed.filter((path) => new RegExp(files).test(path))).toEqual(changed.slice(0, 3))
  })
})

test('the GitLab job writes the JUnit report that it declares', () => {
  const { script, artifacts } = example('.gitlab-ci.yml').kubefold
  const folder = repository()
  const { status, log } = runLine(script.join('\n'), folder)
  expect(status, log).toBe(0)
  expect(readFileSync(join(folder, artifacts.reports.junit), 'utf8')).toMatch(/<testcase [^>]*deploy/)
})

test('the GitLab job for risks passes a harmless change', () => {
  const { script } = example('.gitlab-ci.yml')['kubefold-risks']
  const { status, log } = runLine(`CI_MERGE_REQUEST_DIFF_BASE_SHA=HEAD\n${script.join('\n')}`, repositoryWithChange())
  expect(status, log).toBe(0)
  expect(log).toContain('Passed: no new risk')
})

test.each([
  ['a merge request', 'CI_MERGE_REQUEST_TARGET_BRANCH_SHA=; CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git rev-parse HEAD)'],
  ['merged results', 'CI_MERGE_REQUEST_TARGET_BRANCH_SHA=$(git rev-parse HEAD); CI_MERGE_REQUEST_DIFF_BASE_SHA=older'],
])('the GitLab job checks the change in a pipeline for %s', (_pipeline, variables) => {
  const { script, artifacts } = example('.gitlab-ci.yml').kubefold
  const folder = repositoryWithChange()
  const { status, log } = runLine(`${variables}\n${script.join('\n')}`, folder)
  expect(status, log).toBe(0)
  expect(readFileSync(join(folder, artifacts.paths[0]), 'utf8')).toContain('spec.replicas')
})
