/** A change that touches no input ends before loading, and any way in which a file can be an input prevents that. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, afterEach, beforeEach, expect, test } from 'vitest'
import { checkSources } from '../../engine/check/run.ts'
import { withoutOptimizations } from '../../engine/std/cache.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { parseFlags } from '../arguments/command.ts'
import { optionsOf } from '../check/run-options.ts'
import { check as checkWithLibrary } from '../library.ts'
import { check } from '../subcommands/check.ts'

const start = process.cwd()
const folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'kubefold-unrelated-')))
afterAll(() => fs.rmSync(folder, { recursive: true }))
beforeEach(() => process.chdir(fs.mkdtempSync(join(folder, 'case-'))))
afterEach(() => process.chdir(start))

const git = (line) =>
  execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.com', ...line.split(' ')], { stdio: 'pipe' })

function write(files) {
  for (const [path, content] of Object.entries(files)) {
    fs.mkdirSync(dirname(path), { recursive: true })
    fs.writeFileSync(path, content)
  }
}

const MANIFEST = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n'
const EDIT = { 'docs/README.md': 'edited' }

function commit(files = {}) {
  write({ 'app/a.yaml': MANIFEST, 'docs/README.md': 'old', 'main.go': 'old', ...files })
  for (const line of ['init -q', 'add -A', 'commit -qm base']) git(line)
}

const ARGUMENTS = ['.', '--base', 'HEAD', '--static', '--no-cache']
const open = () => optionsOf(parseFlags(check, ARGUMENTS))
const isUnrelated = async (settings = '') => (await open()).base.touchesNoInput(settings)
const generator = (path) => `generators:\n- git:\n    files:\n    - path: ${path}\n    revision: HEAD\n`

test('documents and programs pass without a read, and with the report of the reference path', async () => {
  write({ '.github/workflows/ci.yml': "paths-ignore: ['**.md']" })
  commit({ 'set.yaml': generator('"*/config.json"'), 'app/a.yaml': `# See README.md\n${MANIFEST}` })
  write({ ...EDIT, 'docs/new.png': '', 'main.go': 'edited' })
  fs.utimesSync('app/a.yaml', 1, 1)
  const options = await open()
  const report = checkSources({ ...options.files, read: expect.unreachable }, options)
  expect(withoutOptimizations(() => checkSources(options.files, options))).toEqual(report)
  const { code, text } = await runCommand(check, ...ARGUMENTS)
  expect(text).toContain('The change touches no input')
  expect(code).toBe(0)
  expect((await runCommand(check, ...ARGUMENTS, '--render-all')).text).toContain('1 application unchanged')
  expect(await isUnrelated('notes=docs/README.md')).toBe(false)
})

test.each([
  ['a chart', { 'docs/Chart.yaml': 'name: docs' }],
  ['a kustomization', { 'kustomization.yaml': 'configMapGenerator: [{name: a, files: [docs/README.md]}]' }],
  ['an ignored file', { '.gitignore': 'out', 'out/kustomization.yaml': 'resources: [../docs/README.md]' }],
  ['a pattern', { 'set.yaml': generator('docs/*') }],
  ['the folder of a git generator', { 'set.yaml': generator('docs') }],
  ['a computed name', { 'set.yaml': 'valueFiles: ["docs/{{ .name }}.md"]' }],
  ['a plugin', { 'argo.yaml': 'apiVersion: argoproj.io/v1alpha1\nspec: {source: {path: docs, plugin: {}}}' }],
  ['Jsonnet', { 'docs/main.jsonnet': "importstr 'README.md'" }],
  ['a Check', { 'check.yaml': 'apiVersion: kubefold/v1\nkind: Check\n' }],
])('%s can make a README an input', async (_, files) => {
  commit(files)
  write(EDIT)
  expect(await isUnrelated()).toBe(false)
})

test.each([
  ['an untracked manifest', () => write({ 'app/b.yaml': MANIFEST })],
  ['a new folder', () => write({ 'app/new/README.md': '' })],
  ['a removed folder', () => git('rm -r docs')],
  ['a manifest that is renamed to a document', () => git('mv app/a.yaml app/a.md')],
  ['a new link', () => fs.symlinkSync('../app/a.yaml', 'docs/a.md')],
  ['a file that git overlooks', () => git('update-index --assume-unchanged app/a.yaml')],
])('%s is loaded', async (_, change) => {
  commit({ 'app/other.yaml': MANIFEST })
  write({ 'main.go': 'edited' })
  change()
  expect(await isUnrelated()).toBe(false)
})

test('a link can make a README an input', async () => {
  fs.symlinkSync('docs/README.md', 'linked.yaml')
  commit()
  write(EDIT)
  expect(await isUnrelated()).toBe(false)
})

test('the removed target of a link is an input', async () => {
  fs.symlinkSync('docs/README.md', 'linked.yaml')
  commit({ 'docs/other.md': '' })
  fs.rmSync('docs/README.md')
  expect(await isUnrelated()).toBe(false)
})

test('an empty diff lists the unchanged applications', async () => {
  commit()
  const { text } = await runCommand(check, ...ARGUMENTS, '--json')
  expect(JSON.parse(text).applications).toMatchObject([{ outcome: 'unchanged' }])
})

test.each(['missing', '--values=missing.yaml'])('%s is a usage error after an unrelated change', async (argument) => {
  commit({ 'chart/Chart.yaml': '{apiVersion: v2, name: a, version: 1.0.0}' })
  write(EDIT)
  await expect(runCommand(check, ...ARGUMENTS, argument)).rejects.toThrow('missing')
})

test('an edit in a submodule counts', async () => {
  fs.mkdirSync('inner')
  process.chdir('inner')
  commit()
  process.chdir('..')
  commit()
  write(EDIT)
  expect(await isUnrelated()).toBe(true)
  write({ 'inner/app/a.yaml': 'edited' })
  expect(await isUnrelated()).toBe(false)
})

test('listing the changed files runs no filter', async () => {
  commit({ '.gitattributes': '* filter=mark' })
  write(EDIT)
  execFileSync('git', ['config', 'filter.mark.clean', 'touch ran; cat'])
  // Git compares the contents of files that are not older than its index.
  fs.utimesSync('.git/index', 1, 1)
  expect(await isUnrelated()).toBe(true)
  expect(fs.existsSync('ran')).toBe(false)
})

test('JSON lists the unchanged applications, as in earlier releases', async () => {
  commit()
  write(EDIT)
  const printed = await runCommand(check, ...ARGUMENTS, '--json')
  const file = join(folder, 'report.json')
  await runCommand(check, ...ARGUMENTS, '--report', file)
  for (const text of [printed.text, fs.readFileSync(file, 'utf8')])
    expect(JSON.parse(text).applications).toMatchObject([{ change: { status: 'unchanged' } }])
})

test('the library lists every application, as JSON does', () => {
  commit()
  write(EDIT)
  const { applications } = checkWithLibrary({ paths: ['.'] }, { base: 'HEAD', static: true })
  expect(applications).toMatchObject([{ outcome: 'unchanged' }])
})

test.each([
  ['a.yaml', true],
  ['../docs/README.md', false],
  ['../docs', false],
  ['absent', false],
])('a link to %s that git wrote as text counts like a real one', async (target, expected) => {
  write({ 'app/a.yaml': MANIFEST })
  fs.symlinkSync(target, 'app/link')
  commit()
  fs.rmSync('app/link')
  for (const line of ['config core.symlinks false', 'checkout -q app/link']) git(line)
  write(EDIT)
  expect([fs.lstatSync('app/link').isFile(), await isUnrelated()]).toEqual([true, expected])
})

test.each(['deploy.sh', 'main.tf', 'scripts/release.py'])('%s may have commands, and is an input', async (script) => {
  commit({ [script]: 'old' })
  write({ [script]: 'edited' })
  expect(await isUnrelated()).toBe(false)
})
