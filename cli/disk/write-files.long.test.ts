import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  chownSync,
  closeSync,
  linkSync,
  lstatSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { writeFiles } from './write-files.ts'

let folder = ''
const at = (name) => join(folder, name)
const read = (name) => readFileSync(at(name), 'utf8')
const edit = (name) => ({ path: at(name), contents: 'new' })

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubefold-replace-'))
  for (const name of ['a', 'b', 'c']) writeFileSync(at(name), `old ${name}`)
})

afterEach(() => rmSync(folder, { recursive: true }))

test('a failed rename undoes the writes before it, and removes the new folders', () => {
  linkSync(at('b'), at('twin'))
  const failingAtC = (from, to) => {
    if (to.endsWith('c')) throw new Error('EIO')
    renameSync(from, to)
  }
  symlinkSync('a', at('link'))
  const files = [
    edit('a'),
    edit('b'),
    { ...edit('link'), breaksLinks: true },
    { ...edit('new/deep/d'), folderMode: 0o777 },
    edit('c'),
  ]
  expect(() => writeFiles(files, failingAtC)).toThrow('EIO')
  expect(readdirSync(folder).sort().map(read)).toEqual(['old a', 'old b', 'old c', 'old a', 'old b'])
  expect(lstatSync(at('link')).isSymbolicLink()).toBe(true)
})

test('modes, symbolic links and hard links are kept', () => {
  chmodSync(at('a'), 0o640)
  symlinkSync('a', at('link'))
  symlinkSync('absent', at('dangling'))
  linkSync(at('b'), at('twin'))
  writeFiles(['link', 'dangling', 'b'].map(edit))
  expect(['a', 'absent', 'twin'].map(read)).toEqual(['new', 'new', 'new'])
  expect(statSync(at('a')).mode & 0o777).toBe(0o640)
  expect(['link', 'dangling'].map((name) => lstatSync(at(name)).isSymbolicLink())).toEqual([true, true])
})

test.each([false, true])("a private file replaces another user's file, which has a hard link: %s", (hasLink) => {
  const writer = process.getuid()
  // Only root can give a file away, so any other user pretends to be someone else.
  if (writer === 0) chownSync(at('a'), 1234, 2000)
  else {
    const getuid = vi.spyOn(process, 'getuid').mockReturnValue(writer + 1)
    onTestFinished(() => getuid.mockRestore())
  }
  if (hasLink) linkSync(at('a'), at('twin'))
  writeFiles([{ ...edit('a'), isPrivate: true }])
  const { uid, mode, nlink } = statSync(at('a'))
  expect([read('a'), uid, mode & 0o777, nlink]).toEqual(['new', writer, 0o600, 1])
})

test('a mount point, which cannot be renamed over, is written in place', () => {
  writeFiles([edit('a')], () => {
    throw Object.assign(new Error('busy'), { code: 'EBUSY' })
  })
  expect(readdirSync(folder).sort().map(read)).toEqual(['new', 'old b', 'old c'])
})

test('a descriptor that is redirected to a file keeps what was written before and after', () => {
  const descriptor = openSync(at('a'), 'w')
  writeSync(descriptor, 'before ')
  writeFiles([{ path: `/dev/fd/${descriptor}`, contents: 'new' }])
  writeSync(descriptor, ' after')
  closeSync(descriptor)
  expect(read('a')).toBe('before new after')
})

test.each([10, 3000])('a full disk does not damage a file of %i bytes that is written in place', (size) => {
  writeFileSync(at('a'), 'o'.repeat(size))
  linkSync(at('a'), at('twin'))
  const script = `import { writeFiles } from '${new URL('./write-files.ts', import.meta.url)}'
    try { writeFiles([{ path: 'a', contents: 'n'.repeat(2000) }]) } catch (error) { console.log(error.message) }`
  const argv = ['-c', 'ulimit -f 1; exec "$@"', 'sh', process.execPath, '--input-type=module', '-e', script]
  expect(execFileSync('sh', argv, { cwd: folder, encoding: 'utf8' })).toBe('EFBIG: file too large, write\n')
  expect(read('a')).toBe('o'.repeat(size))
})

test('a file that cannot be restored keeps its backup, and the others are still restored', () => {
  let calls = 0
  const failingThirdAndFourth = (from, to) => {
    if ([3, 4].includes(++calls)) throw new Error('EBUSY')
    renameSync(from, to)
  }
  expect(() => writeFiles(['a', 'b', 'c'].map(edit), failingThirdAndFourth)).toThrow(
    `EBUSY. ${at('a')} could not be restored. Its old contents are in ${at('.kubefold-')}`,
  )
  expect(readdirSync(folder).sort().map(read)).toEqual(['old a', 'new', 'old b', 'old c'])
})
