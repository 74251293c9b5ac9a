import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { devNull, tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { cacheFolder } from '../../fetch/cache.ts'
import { writeFixes } from './write-fixes.ts'

const BEFORE = 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: 1\n'
const AFTER = BEFORE.replace('replicas: 1', 'replicas: 2')
const onPosix = test.skipIf(process.platform === 'win32')

let folder = ''
const at = (path) => join(folder, 'repo', path).replaceAll('\\', '/')
const read = (path) => readFileSync(at(path), 'utf8')

function write(path, content = BEFORE) {
  mkdirSync(dirname(at(path)), { recursive: true })
  writeFileSync(at(path), content)
}

const git = (...args) =>
  execFileSync('git', ['-C', at('.'), '-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
    env: { ...process.env, GIT_CONFIG_GLOBAL: devNull },
    stdio: 'pipe',
  })

function commit() {
  git('add', '.')
  git('commit', '-m', 'Add files')
}

const edit = (path, after = AFTER) => ({ path: at(path), before: BEFORE, after })
const create = (path) => ({ path: at(path), before: undefined, after: AFTER })
const run = (changes, options = {}) => writeFixes(changes, { checkedPaths: [at('.')], allowsDirty: false, ...options })

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubefold-fix-'))
  write('a.yaml')
  write('b.yaml')
  git('init')
  commit()
})

afterEach(() => rmSync(folder, { recursive: true }))

test('a committed file is edited, and a new one created', () => {
  expect(run([edit('a.yaml'), create('c.yaml')])).toEqual({ type: 'written', paths: [at('a.yaml'), at('c.yaml')] })
  expect([read('a.yaml'), read('c.yaml')]).toEqual([AFTER, AFTER])
  expect(readdirSync(at('.')).sort()).toEqual(['.git', 'a.yaml', 'b.yaml', 'c.yaml'])
})

onPosix('the mode and the encoding are kept', () => {
  write('a.yaml', Buffer.from(`\uFEFF${BEFORE}`, 'utf16le'))
  chmodSync(at('a.yaml'), 0o750)
  commit()
  run([edit('a.yaml')])
  expect(readFileSync(at('a.yaml'))).toEqual(Buffer.from(`\uFEFF${AFTER}`, 'utf16le'))
  expect(statSync(at('a.yaml')).mode & 0o777).toBe(0o750)
})

function modify() {
  write('c.yaml', '# old\n')
  commit()
  write('c.yaml')
}

test.each([
  ['modified', [modify], 'has uncommitted changes'],
  ['staged', [modify, () => git('add', '.')], 'has uncommitted changes'],
  ['untracked', [() => write('c.yaml')], 'is not tracked by git'],
  ['ignored', [() => write('c.yaml'), () => write('.gitignore', 'c.yaml')], 'is not tracked by git'],
  [
    'assumed to be unchanged',
    [modify, () => git('update-index', '--assume-unchanged', 'c.yaml')],
    'may have uncommitted changes, which git could not rule out',
  ],
  ['outside git', [() => write('c.yaml'), () => rmSync(at('.git'), { recursive: true })], 'is not in a git repository'],
])('a file that is %s needs --allow-dirty', (_, steps, state) => {
  for (const step of steps) step()
  const message = `${at('c.yaml')} ${state}. Commit it, or add --allow-dirty to edit it anyway.`
  expect(run([edit('c.yaml')])).toEqual({ type: 'refused', cause: 'uncommitted', message })
  expect(read('c.yaml')).toBe(BEFORE)
  run([edit('c.yaml')], { allowsDirty: true })
  expect(read('c.yaml')).toBe(AFTER)
})

test('nothing is written if one file has changed since it was checked', () => {
  write('c.yaml', '# edited since\n')
  for (const change of [edit('c.yaml'), create('c.yaml')])
    expect(run([edit('a.yaml'), change], { allowsDirty: true })).toMatchObject({ cause: 'changed' })
  expect(['a.yaml', 'c.yaml'].map(read)).toEqual([BEFORE, '# edited since\n'])
})

test('a hard link outside the checked paths keeps its contents', () => {
  linkSync(at('a.yaml'), at('../twin.yaml'))
  run([edit('a.yaml')])
  expect(['a.yaml', '../twin.yaml'].map(read)).toEqual([AFTER, BEFORE])
})

test('a failure to write leaves nothing behind', () => {
  expect(run([edit('a.yaml'), create('missing/c.yaml')])).toMatchObject({ cause: 'write-failed' })
  expect(String(git('status', '--porcelain'))).toBe('')
})

test('a download is never written, even if the cache is in the checked paths', () => {
  const path = relative(at('.'), join(cacheFolder(at('cache')), 'a.yaml'))
  write(path)
  expect(run([edit(path)], { allowsDirty: true, cache: at('cache') })).toMatchObject({
    cause: 'location',
    message: expect.stringContaining('is a download'),
  })
  expect(read(path)).toBe(BEFORE)
})

test.each([
  ['.git/c.yaml', "is in git's own folder"],
  ['../c.yaml', 'is outside the checked paths'],
  ['web/charts/db/c.yaml', 'is a template or a dependency of a chart'],
  ['web/templates/c.yaml', 'is a template or a dependency of a chart'],
])('%s is never written', (path, reason) => {
  write('web/Chart.yaml', 'apiVersion: v2\nname: web\nversion: 1.0.0\n')
  write(path)
  expect(run([edit(path)], { allowsDirty: true })).toMatchObject({
    cause: 'location',
    message: expect.stringContaining(reason),
  })
  expect(read(path)).toBe(BEFORE)
})

onPosix('a symbolic link is followed only within the checked paths', () => {
  write('../outside.yaml')
  symlinkSync('../outside.yaml', at('out.yaml'))
  symlinkSync('../missing.yaml', at('dangling.yaml'))
  symlinkSync('a.yaml', at('in.yaml'))
  commit()
  const outcomes = [edit('out.yaml'), create('dangling.yaml'), edit('in.yaml')].map((change) =>
    run([change], { checkedPaths: [at('.'), folder] }),
  )
  expect(outcomes).toMatchObject([{ cause: 'location' }, { cause: 'location' }, { type: 'written' }])
  expect([read('../outside.yaml'), read('a.yaml'), existsSync(at('../missing.yaml'))]).toEqual([BEFORE, AFTER, false])
})

onPosix("git runs none of the repository's programs", () => {
  write('.gitattributes', '*.yaml filter=mark\n')
  commit()
  const program = `touch ${at('../ran')}; cat`
  git('config', 'filter.mark.clean', program)
  git('config', 'core.fsmonitor', program)
  utimesSync(at('a.yaml'), 1, 1)
  expect(run([edit('a.yaml')])).toMatchObject({ type: 'written' })
  expect(existsSync(at('../ran'))).toBe(false)
})

test('a file outside the checked paths is refused with the command that writes it', () => {
  write('../c.yaml')
  expect(run([edit('../c.yaml')]).message).toMatch(/To write it, run: kubefold check \S+ \S+ --fix$/)
})
