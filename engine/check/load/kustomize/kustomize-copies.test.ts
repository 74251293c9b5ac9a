import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { localCopies } from './kustomize-copies.ts'

test.each([
  ['fetched', 'git', 'copy', false],
  ['remote', 'git', null, true],
  ['fetched', 'chart', undefined, false],
])('a %s entry of the type %s is read from %s', (state, type, path, isPartial) => {
  const copies = localCopies(memoryFiles({}), '.', [{ entry: 'base', state, path: 'copy', source: { type } }])
  expect(copies.pathOf('base')).toBe(path)
  expect(copies.pathOf('other')).toBeUndefined()
  expect(copies.isPartial).toBe(isPartial)
})
