import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readPromiseFolder } from '#exercises/promises/disk.ts'
import { promiseFoldersOf } from './catalogue.ts'

test('every chapter from Pods on has a promise to break', () => {
  const chapters = globSync('[0-9]*', { cwd: 'lessons' })
  expect(chapters.filter((chapter) => promiseFoldersOf(chapter).length === 0)).toEqual(['00-before-the-cluster'])
})

test('at least six promises have an obvious repair that only the search breaks', () => {
  const withObviousRepair = promiseFoldersOf('*').filter((folder) => readPromiseFolder(folder).obvious)
  expect(withObviousRepair.length).toBeGreaterThanOrEqual(6)
})
