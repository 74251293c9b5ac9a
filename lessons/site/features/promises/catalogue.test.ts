import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { promiseFoldersOf } from './catalogue.ts'

test('every chapter from Pods on has a promise to break', () => {
  const chapters = globSync('[0-9]*', { cwd: 'lessons' })
  expect(chapters.filter((chapter) => promiseFoldersOf(chapter).length === 0)).toEqual(['00-before-the-cluster'])
})
