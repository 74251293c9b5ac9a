/** Finds the promises of the course, for the site's build and the tests. They run in the project's root. */
import { globSync, readFileSync } from 'node:fs'
import { dirname, normalize, sep } from 'node:path'
import { lazy } from '#engine/std/cache.ts'
import { pageIdOf } from '#exercises/page-id.ts'
import { readPromiseFolder } from '#exercises/promises/disk.ts'
import { type PromiseTask, promiseIdOf } from '#exercises/promises/task.ts'

export const promiseFoldersOf = (chapter: string): readonly string[] =>
  globSync(`lessons/${chapter}/*/promises/*/promise.yaml`).map(dirname).sort()

const allFolders = lazy(() => promiseFoldersOf('*'))

/** The folder of the promise on the home page. Its lesson is on the core path, because the page links to it. */
export const HOME_PROMISE = normalize('lessons/01-pods/probes/promises/stuck-server')

export const lessonOfPromise = (folder: string): string => pageIdOf(folder.split(sep).slice(1, 3).join('/'))

interface ShownPromise {
  readonly lesson: string
  readonly name: string
  /** The lesson shows no CEL, whatever the mode of the promise is. */
  readonly isInWords: boolean
}

/** A lesson may also show a promise whose folder is in another lesson. */
export const shownPromises = lazy((): readonly ShownPromise[] =>
  globSync('lessons/[0-9]*/*/en.mdx').flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/<BreakPromise name="([^"]+)"( inWords)?/g)].map(([, name, words]) => ({
      lesson: lessonOfPromise(file),
      name: name!,
      isInWords: words !== undefined,
    })),
  ),
)

/** The ids of the promises that a lesson shows, such as `pods/probes`. */
export const promiseIdsIn = (lesson: string): readonly string[] =>
  shownPromises()
    .filter((shown) => shown.lesson === lesson)
    .map(({ name }) => promiseIdOf(name))

/** By name, in the order of the course. */
export const coursePromises = lazy((): ReadonlyMap<string, PromiseTask> => {
  const tasks = new Map<string, PromiseTask>()
  for (const folder of allFolders()) {
    const { task } = readPromiseFolder(folder)
    if (tasks.has(task.name))
      throw new Error(`${folder}: another lesson has a promise of this name. Rename the folder.`)
    tasks.set(task.name, task)
  }
  return tasks
})
