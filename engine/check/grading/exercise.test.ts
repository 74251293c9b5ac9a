/** What is wrong with an exercise is said with its place. */
import { expect, test } from 'vitest'
import { readExercise } from './exercise.ts'

const question = (lines: string): string => `
id: cka/one
${lines}
tasks:
  there:
    check: { object: { resource: pods, name: one } }
`

test('a question of an exam has a domain and points', () => {
  expect(readExercise(question('level: exam\nexam: { domain: storage, points: 5 }'))).toMatchObject({
    level: 'exam',
    exam: { domain: 'storage', points: 5 },
  })
  expect(readExercise(question('level: fix'))).not.toHaveProperty('exam')
})

test.each([
  ['level: exam', 'exam: a question of an exam needs a domain and points'],
  ['level: fix\nexam: { domain: storage, points: 5 }', 'exam: belongs to questions with level: exam'],
  ['level: exam\nexam: { points: 5 }', 'exam.domain: one word, like networking'],
  ['level: exam\nexam: { domain: storage, points: half }', 'exam.points: a whole number, at least 1'],
  ['level: exam\nexam: { domain: storage, points: 0 }', 'exam.points: a whole number, at least 1'],
  ['scene: { visitors: { page: "http://x", minutes: 5 } }', 'scene.visitors: need a page, minutes and everySeconds'],
  ['scene: { troubles: [{ typed: date }] }', 'scene.troubles[0]: needs at: seconds from the beginning'],
  ['scene: { troubles: [{ at: 5, fault: NodeCrash }] }', 'scene.troubles[0]: a fault needs hits and lasts'],
])('%s is refused', (lines, says) => {
  expect(readExercise(question(lines))).toBe(says)
})
