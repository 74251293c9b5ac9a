/** The file that the Files tab opens with. */
import { expect, test } from 'vitest'
import { fileToOpen, groupFiles, pathOfNewFile } from './file-choice.ts'

const FILES = ['add-ons/dns.yaml', 'hello.yaml', 'scene/web.yaml', 'web.yaml']

test('unchanged samples and add-ons are set apart', () => {
  expect(groupFiles(FILES, ['add-ons/dns.yaml', 'hello.yaml'])).toEqual({
    own: ['scene/web.yaml', 'web.yaml'],
    samples: ['hello.yaml'],
    addOns: ['add-ons/dns.yaml'],
  })
})

test('the last saved file that still exists opens', () => {
  expect(fileToOpen(FILES, ['hello.yaml', 'web.yaml', 'deleted.yaml'])).toBe('web.yaml')
})

test("before any save, the exercise's file opens, and never an add-on", () => {
  expect(fileToOpen(FILES, [])).toBe('scene/web.yaml')
  expect(fileToOpen(FILES.slice(0, 2), [])).toBe('hello.yaml')
})

test.each([
  ['b.yaml', 'shop/b.yaml'],
  ['./b.yaml', 'b.yaml'],
  ['x//y', 'x/y'],
  ['a/../b.yaml', 'b.yaml'],
  ['~//b.yaml', 'b.yaml'],
  ['../learner/b.yaml', 'b.yaml'],
  ['/tmp/./b.yaml', '/tmp/b.yaml'],
  ['.vimrc', 'shop/.vimrc'],
  ['b.yaml/', undefined],
  ['b.yaml/.', undefined],
  ['..', undefined],
])('the new file %s has the path %s', (typed, path) => {
  expect(pathOfNewFile(typed, 'shop/')).toBe(path)
})
