/** The codes of the user's last drills, one on each line of a file in the cache. Without it, a cause may repeat. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { RECENT_DRILLS } from '../../exercises/drills/topics.ts'
import { writeFiles } from '../disk/write-files.ts'
import { cacheFolder } from '../fetch/cache.ts'

const historyFile = (): string => join(dirname(cacheFolder()), 'recent-drills-v1.txt')

/** Oldest first. */
export function recentDrills(): readonly string[] {
  try {
    return readFileSync(historyFile(), 'utf8').split(/\s+/).filter(Boolean)
  } catch {
    return []
  }
}

export function rememberDrill(code: string): void {
  const codes = [...recentDrills().filter((other) => other !== code), code].slice(-RECENT_DRILLS)
  try {
    writeFiles([{ path: historyFile(), contents: `${codes.join('\n')}\n`, folderMode: 0o700 }])
  } catch {
    // A drill also runs where the home folder is read-only.
  }
}
