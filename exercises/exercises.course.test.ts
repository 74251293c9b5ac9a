/** Each chapter has files in tests/course that prove its exercises, and each mistake names its message. */
import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { exercisesOf } from '../tests/course/exercise-proofs.ts'
import { lessonsOf } from '../tests/course/lesson-proofs.ts'

const chaptersOf = (folders: string[]) => [...new Set(folders.map(dirname))]

test('there are exercises', () => expect(exercisesOf('*').length).toBeGreaterThan(100))

const testFileOf = (name: string) => readFileSync(join(import.meta.dirname, `../tests/course/${name}.test.ts`), 'utf8')

test.each(chaptersOf([...exercisesOf('*'), ...lessonsOf('*')]))('the gate proves the chapter %s', (chapter) => {
  expect(testFileOf(chapter)).toContain(`proveChapter('${chapter}')`)
})

/** The site's `promiseFoldersOf` finds them too, but the exercises may import nothing from the site. */
const lessonsWithPromises = globSync('[0-9]*/*/promises', { cwd: join(import.meta.dirname, '../lessons') }).map(dirname)

test('there are promises', () => expect(lessonsWithPromises.length).toBeGreaterThan(10))

test.each(chaptersOf([...exercisesOf('*'), ...lessonsWithPromises]))(
  'the chapter %s is proved in depth every night',
  (chapter) => {
    expect(testFileOf(`${chapter}.nightly`)).toContain(`proveChapterInDepth('${chapter}')`)
  },
)

test("every mistake of the course names its message, which a teacher's may leave out", () => {
  const files = globSync(join(import.meta.dirname, '*/*/mistakes/*.sh'))
  expect(files.length).toBeGreaterThan(100)
  expect(files.filter((file) => !/^# message: \S/m.test(readFileSync(file, 'utf8')))).toEqual([])
})
