import { expect, test } from 'vitest'
import { achievementOf } from './achievement.ts'

const chapter = (title, ...ids) => ({ title, lessons: ids.map((id) => ({ title: id, path: `/${id}/`, exercise: id })) })
const CHAPTERS = [chapter('Pods', 'a', 'b'), chapter('Storage', 'c', 'd', 'e')]
const after = (exercise, ...solved) => achievementOf(exercise, CHAPTERS, (id) => solved.includes(id), 'en')

test('a chapter is finished by its last unsolved exercise, in any order', () => {
  expect(after('a', 'a', 'b', 'c')).toMatchObject({
    isChapter: true,
    title: 'Chapter finished: Pods',
    detail: 'You have solved all of its exercises, and finished 1 of 2 chapters.',
  })
})

test('the last lesson of a chapter does not finish it while an earlier one is unsolved', () => {
  expect(after('e', 'a', 'b', 'd', 'e')).toMatchObject({
    isChapter: false,
    title: 'Exercise solved',
    detail: 'Storage: you have solved 2 of 3 exercises.',
  })
})

test('an exercise outside the chapters is only called solved', () => {
  expect(after('z', 'z')).toEqual({ isChapter: false, title: 'Exercise solved', detail: '', lessons: [] })
})
