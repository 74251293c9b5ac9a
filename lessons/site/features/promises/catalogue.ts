/** Finds the promises of the course, for the site's build and the tests. They run in the project's root. */
import { globSync } from 'node:fs'
import { basename, dirname, normalize, sep } from 'node:path'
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

/** The ids of the promises of a lesson, such as `pods/probes`. */
export const promiseIdsIn = (lesson: string): readonly string[] =>
  allFolders()
    .filter((folder) => lessonOfPromise(folder) === lesson)
    .map((folder) => promiseIdOf(basename(folder)))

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
