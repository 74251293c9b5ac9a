/**
 * The file of a recorded opening. Its changes apply only to the first frame in the page of the same build, so its name
 * has a hash of both: an offline copy or a cache can then never answer with the recording of another version.
 */
import { createHash } from 'node:crypto'
import { lazyTable } from '#engine/std/cache.ts'
import { recordedOpening, stillFigure } from './results.ts'

/** The file's name without `.opening.json.gz`. */
export const openingStem = lazyTable(async (name: string): Promise<string> => {
  // The development server lists all names to serve one file, and must not record every opening for that.
  if (import.meta.env.DEV) return name
  const { still } = await stillFigure(name)
  const json = await recordedOpening(name)
  const hash = createHash('sha256').update(JSON.stringify(still)).update(json).digest('hex')
  return `${name}.${hash.slice(0, 8)}`
})
