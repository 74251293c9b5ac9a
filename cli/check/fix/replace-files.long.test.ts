import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { replaceFiles } from './replace-files.ts'

let folder = ''
const at = (name) => join(folder, name)
const read = (name) => readFileSync(at(name), 'utf8')
const edit = (name) => ({ path: at(name), before: Buffer.from(`old ${name}`), after: Buffer.from('new') })
const create = (name) => ({ ...edit(name), before: undefined })

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubefold-replace-'))
  for (const name of ['a', 'b', 'c']) writeFileSync(at(name), `old ${name}`)
})

afterEach(() => rmSync(folder, { recursive: true }))

test('a failed rename undoes those before it', () => {
  mkdirSync(at('folder'))
  expect(() => replaceFiles([edit('a'), create('d'), create('folder')])).toThrow('rename')
  expect(readdirSync(folder).sort()).toEqual(['a', 'b', 'c', 'folder'])
  expect(read('a')).toBe('old a')
})

test('a file that cannot be restored keeps its backup, and the others are still restored', () => {
  let calls = 0
  const failingThirdAndFourth = (from, to) => {
    if ([3, 4].includes(++calls)) throw new Error('EBUSY')
    renameSync(from, to)
  }
  expect(() => replaceFiles(['a', 'b', 'c'].map(edit), failingThirdAndFourth)).toThrow(
    `EBUSY. ${at('a')} could not be restored. Its old contents are in ${at('.kubefold-')}`,
  )
  expect(readdirSync(folder).sort().map(read)).toEqual(['old a', 'new', 'old b', 'old c'])
})
