import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readPromiseFolder } from '#exercises/promises/disk.ts'
import { PATHS } from '../../build/course.ts'
import { coursePromises, promiseFoldersOf, shownPromises } from './catalogue.ts'

test('every chapter from Pods on has a promise to break', () => {
  const chapters = globSync('[0-9]*', { cwd: 'lessons' })
  expect(chapters.filter((chapter) => promiseFoldersOf(chapter).length === 0)).toEqual(['00-before-the-cluster'])
})

test('at least six promises have an obvious repair that only the search breaks', () => {
  const withObviousRepair = promiseFoldersOf('*').filter((folder) => readPromiseFolder(folder).obvious)
  expect(withObviousRepair.length).toBeGreaterThanOrEqual(6)
})

test('the core path has five promises, and none of them shows CEL', () => {
  const { lessons } = PATHS.find(({ id }) => id === 'core')
  const shown = shownPromises().filter(({ lesson }) => lessons.includes(lesson))
  expect(new Set(shown.map(({ name }) => name)).size).toBe(5)
  expect(shown.filter(({ name, isInWords }) => !isInWords && coursePromises().get(name).mode !== 'words')).toEqual([])
})

test('the author of each promise has labelled its chart', () => {
  expect([...coursePromises().values()].filter(({ chart }) => !chart)).toEqual([])
})
