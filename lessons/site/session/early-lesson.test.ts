import { afterEach, expect, test, vi } from 'vitest'
import { isEarlyLesson } from './early-lesson.ts'

afterEach(() => void vi.unstubAllGlobals())

test.each([
  ['9', true],
  ['10', false],
  [undefined, false],
])('a page with the lesson number %s is early: %s', (lessonNumber, isEarly) => {
  vi.stubGlobal('document', { querySelector: () => lessonNumber && { dataset: { lessonNumber } } })
  expect(isEarlyLesson()).toBe(isEarly)
})

test('no lesson is early while the site is built', () => expect(isEarlyLesson()).toBe(false))
