/** Lists the files of a built folder, in the same order and spelling on every system. */
import { readdirSync } from 'node:fs'
import { join, posix, relative, sep } from 'node:path'

/** The paths are relative to `folder`. Without a `pattern`, they include the files whose names begin with a dot. */
export const filesIn = (folder: string, pattern?: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).split(sep).join('/'))
    .filter((path) => pattern === undefined || posix.matchesGlob(path, pattern))
    .sort()
