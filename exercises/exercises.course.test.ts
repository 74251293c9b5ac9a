/** Each chapter has a file in tests/course that proves its exercises, and each mistake names its message. */
import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { exercisesOf } from '../tests/course/exercise-proofs.ts'
import { lessonsOf } from '../tests/course/lesson-proofs.ts'

const chaptersOf = (folders: string[]) => [...new Set(folders.map(dirname))]

test('there are exercises', () => expect(exercisesOf('*').length).toBeGreaterThan(100))

test('every chapter is proved by its file in tests/course', () => {
  for (const chapter of chaptersOf([...exercisesOf('*'), ...lessonsOf('*')])) {
    const file = join(import.meta.dirname, `../tests/course/${chapter}.test.ts`)
    expect(readFileSync(file, 'utf8'), file).toContain(`proveChapter('${chapter}')`)
  }
})

test("every mistake of the course names its message, which a teacher's may leave out", () => {
  const files = globSync(join(import.meta.dirname, '*/*/mistakes/*.sh'))
  expect(files.length).toBeGreaterThan(100)
  expect(files.filter((file) => !/^# message: \S/m.test(readFileSync(file, 'utf8')))).toEqual([])
})
