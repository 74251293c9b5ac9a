import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { parseFlags } from '../../arguments/command.ts'
import { check, watchedCommand } from '../../subcommands/check.ts'
import { type WatchedCommand, watchRuns } from './session.ts'
import { WAITING } from './text.ts'

let root: string
let printed: string[]

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'kubefold-watch-')))
  printed = []
  for (const method of ['log', 'error'] as const)
    vi.spyOn(console, method).mockImplementation((text) => void printed.push(text))
})

afterEach(() => {
  vi.restoreAllMocks()
  rmSync(root, { recursive: true })
})

function save(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}

const git = (...args: string[]) =>
  execFileSync('git', ['-C', root, '-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args])

const settings = (name: string, key = 'mode'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  ${key}: fast\n`

const broken = (name: string): string => settings(name, 'not a key')

const commandOf = (...flags: string[]): WatchedCommand =>
  watchedCommand(parseFlags(check, [root, '--watch', '--static', ...flags]))

/** The function waits for the next run, and returns what it printed. */
function watching(command = commandOf()): () => Promise<string> {
  const runs = watchRuns(command)
  return async () => {
    await runs.next()
    return printed.splice(0).join('\n')
  }
}

test('a new finding is printed in full, a moved one is not new, and a fixed one takes a line', async () => {
  save('a.yaml', settings('a'))
  const next = watching()
  expect(await next()).toContain('Passed')
  save('a.yaml', broken('a'))
  expect(await next()).toMatch(/Changed: .*a\.yaml.*error: ConfigMap default\/a.*not a key: \*{3}.*1 new, 0 fixed/s)
  save('a.yaml', `# moved\n\n${broken('a')}`)
  expect(await next()).toContain('No change in the findings.\nFailed: 1 error')
  renameSync(join(root, 'a.yaml'), join(root, 'b.yaml'))
  expect(await next()).toContain('No change in the findings.')
  save('b.yaml', settings('a'))
  expect(await next()).toMatch(/\nFixed: .*b\.yaml.*\]\n\n0 new, 1 fixed.\nPassed/)
})

test('it sees saves by rename, and folders that come and go', async () => {
  save('a.yaml', settings('a'))
  const next = watching()
  await next()
  for (const text of [broken('a'), settings('a')]) {
    const run = next()
    save('a.tmp', text)
    renameSync(join(root, 'a.tmp'), join(root, 'a.yaml'))
    expect(await run).toMatch(/1 (new|fixed)/)
  }
  save('deep/er/b.yaml', broken('b'))
  expect(await next()).toContain('1 new, 0 fixed')
  rmSync(join(root, 'deep'), { recursive: true })
  expect(await next()).toContain('0 new, 1 fixed')
})

test('of two equal findings, the one in the edited file is new', async () => {
  save('production/a.yaml', settings('a'))
  save('staging/a.yaml', broken('a'))
  const next = watching()
  await next()
  save('production/a.yaml', broken('a'))
  expect(await next()).toMatch(/production\/a\.yaml:\d+:\d+: error.*1 new, 0 fixed/s)
})

test('a burst of saves causes one run, and a save during a run causes another', async () => {
  save('a.yaml', settings('a'))
  const command = commandOf()
  const duringRuns = [() => save('a.yaml', broken('a'))]
  const next = watching({ ...command, check: (disk) => command.check(disk).finally(duringRuns.pop()) })
  expect(await next()).toContain('Passed')
  expect(await next()).toContain('1 new, 0 fixed')
  save('b.yaml', broken('b'))
  const run = next()
  setImmediate(() => save('c.yaml', broken('c')))
  expect(await run).toContain('2 new, 0 fixed')
})

test('a half-written file fixes nothing', async () => {
  save('a.yaml', broken('a'))
  const next = watching()
  await next()
  save('a.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "a\n')
  expect(await next()).toContain('1 new, 0 fixed, 1 not checked')
  save('a.yaml', broken('a'))
  expect(await next()).toContain('0 new, 1 fixed.')
})

test('an object that becomes invalid loses no warning', async () => {
  const web = (replicas) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:latest'}]}}
`
  save('a.yaml', web(1))
  const next = watching()
  await next()
  save('a.yaml', web('one'))
  expect(await next()).toMatch(/1 new, 0 fixed, \d not checked/)
  save('a.yaml', web(1))
  expect(await next()).toContain('0 new, 1 fixed.')
})

test('it outlasts an empty folder, a deleted folder and an invalid Config', async () => {
  const next = watching()
  expect(await next()).toContain('kubefold check: ')
  save('a.yaml', broken('a'))
  expect(await next()).toContain('Failed')
  rmSync(root, { recursive: true })
  expect(await next()).toContain('there is no file or folder')
  save('a.yaml', broken('a'))
  save('b.yaml', settings('b'))
  expect(await next()).toContain('No change in the findings.')
  save('kubefold.yaml', 'apiVersion: kubefold/v1\nkind: Config\nexclu')
  expect(await next()).toContain('is not a valid Config')
  save('kubefold.yaml', 'apiVersion: kubefold/v1\nkind: Config\nexclude: [a.yaml]\n')
  expect(await next()).toContain('0 new, 1 fixed')
})

test('reports, swap files and files that nothing reads are no changes', async () => {
  save('a.yaml', settings('a'))
  save('README.md', 'old')
  const runs = watchRuns(commandOf('--report', join(root, 'report.json')))
  for (const text of [broken('a'), settings('a')]) {
    const { value: inputs } = await runs.next()
    save('.a.yaml.swp', text)
    save('README.md', text)
    expect([...inputs.changes()]).toEqual([])
    save('a.yaml', text)
  }
  expect(readFileSync(join(root, 'report.json'), 'utf8')).toContain('not a key')
})

test('the values of Secrets stay masked in new and in fixed findings', async () => {
  const value = 'Correct horse battery 42'
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: ${value}}\n`
  save('a.yaml', settings('a'))
  const next = watching()
  await next()
  save('b.yaml', `${secret}---\n${settings('b', value)}`)
  const added = await next()
  rmSync(join(root, 'b.yaml'))
  for (const text of [added, await next()]) {
    expect(text).toContain('***')
    expect(text).not.toContain(value)
  }
})

test('with --base, it sees an edit of an unchanged chart, and a commit', async () => {
  save('web/Chart.yaml', 'apiVersion: v2\nname: web\nversion: 1.0.0\n')
  save('web/templates/a.yaml', settings('a'))
  git('init', '-q')
  git('add', '.')
  git('commit', '-qm', 'first')
  const next = watching(commandOf('--base', 'HEAD'))
  expect(await next()).toContain('Passed')
  save('web/templates/a.yaml', broken('a'))
  expect(await next()).toContain('1 new, 0 fixed')
  git('commit', '-qam', 'second')
  const afterCommit = await next()
  expect(afterCommit).toContain('Passed')
  expect(afterCommit).not.toContain('Fixed')
})

test('a save checks only its application again, and the others stay watched', async () => {
  const cache = mkdtempSync(join(tmpdir(), 'kubefold-watch-cache-'))
  onTestFinished(() => rmSync(cache, { recursive: true }))
  const results = join(cache, 'results-v1')
  const entries = (): string[] => readdirSync(results).map((name) => readFileSync(join(results, name), 'hex'))
  for (const name of ['a', 'b']) {
    save(`${name}/kustomization.yaml`, 'resources: [settings.yaml]\n')
    save(`${name}/settings.yaml`, settings(name))
  }
  const next = watching(commandOf('--cache', cache))
  await next()
  const first = entries()
  save('a/settings.yaml', broken('a'))
  expect(await next()).toContain('1 new, 0 fixed')
  expect(entries().filter((entry) => !first.includes(entry))).toHaveLength(first.length / 2)
  save('b/settings.yaml', broken('b'))
  expect(await next()).toContain('1 new, 0 fixed')
})

test.each([
  [['--json'], 'Use --report FILE.json'],
  [['--shard', '1/2'], 'cannot be combined with --shard'],
  [['--write-baseline', 'b.yaml'], 'cannot be combined with --write-baseline'],
  [['--jobs', '2'], 'one thread'],
  [['-'], 'standard input'],
  [['--nodes', 'many'], '--nodes must be'],
])('%j is a usage error', (flags, message) => {
  expect(() => commandOf(...flags)).toThrow(message)
})

test('Ctrl-C ends it', async () => {
  save('a.yaml', settings('a'))
  const main = fileURLToPath(new URL('../../bin/kubefold.js', import.meta.url))
  const child = spawn(process.execPath, [main, 'check', root, '--watch', '--static'])
  child.stdout.on('data', (text) => String(text).includes(WAITING) && child.kill('SIGINT'))
  expect(await once(child, 'exit')).toEqual([null, 'SIGINT'])
}, 120_000)
