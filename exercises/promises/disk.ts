/** Reads the folder of a promise from disk. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join, resolve, sep } from 'node:path'
// A condition may have a regular expression, whose parser the site's build does not load by itself.
import '../../engine/parts/extras.ts'
import { type PromiseFolder, readPromise } from './read.ts'
import { PROMISE_FILE } from './task.ts'

export const isPromiseFolder = (folder: string): boolean => existsSync(join(folder, PROMISE_FILE))

/** Leaves out hidden files, such as those that editors leave behind. */
function pathsIn(root: string, prefix = ''): readonly string[] {
  const entries = readdirSync(join(root, prefix), { withFileTypes: true }).filter(({ name }) => !name.startsWith('.'))
  return entries.flatMap((entry) => {
    const path = prefix + entry.name
    if (entry.isDirectory()) return pathsIn(root, `${path}/`)
    return statSync(join(root, path), { throwIfNoEntry: false })?.isFile() ? [path] : []
  })
}

/** Throws a `Failure` that names the file and the field of each problem. */
export function readPromiseFolder(folder: string, Failure: new (message: string) => Error = Error): PromiseFolder {
  const textOf = (path: string): string => readFileSync(join(folder, path), 'utf8').replaceAll('\r\n', '\n')
  const files = Object.fromEntries(
    pathsIn(folder)
      .toSorted()
      .map((path) => [path, textOf(path)]),
  )
  const read = readPromise(basename(resolve(folder)), files)
  if ('problems' in read) throw new Failure(read.problems.map((problem) => join(folder, sep) + problem).join('\n'))
  return read
}
