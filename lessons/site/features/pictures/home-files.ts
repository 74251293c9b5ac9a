/** Reads the files in the user's home directory, for pictures that compare a file with the cluster. */
import { HOME } from '#engine/cluster/terminal/terminal.ts'
import type { World } from '#engine/cluster/world.ts'
import { getSorted, sortedEntries } from '#engine/std/sorted.ts'

/** The text of each file by its path relative to the home directory, the most recently changed first. */
export function homeFiles(world: World): ReadonlyMap<string, string> {
  const terminal = getSorted(world.terminals, 'main')
  const files = (terminal ? sortedEntries(terminal.files) : [])
    .filter(([path, { kind }]) => kind === 'file' && path.startsWith(`${HOME}/`))
    .toSorted(([, a], [, b]) => b.modified - a.modified)
  return new Map(files.map(([path, { text }]) => [path.slice(HOME.length + 1), text]))
}
