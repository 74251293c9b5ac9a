/**
 * The file of a recorded opening. Its changes apply only to the first frame in the page of the same build, so its name
 * has a hash of both: an offline copy or a cache can then never answer with the recording of another version.
 */
import { createHash } from 'node:crypto'
import { lazyTable } from '#engine/std/cache.ts'
import { recordedOpening, stillFigure } from './results.ts'

export interface PublishedOpening {
  /** The file's name without `.opening.json.gz`. */
  readonly stem: string
  readonly json: string
}

export const publishedOpening = lazyTable((name: string): PublishedOpening => {
  const { still } = stillFigure(name)
  const json = recordedOpening(name)
  const hash = createHash('sha256').update(JSON.stringify(still)).update(json).digest('hex')
  return { stem: `${name}.${hash.slice(0, 8)}`, json }
})
