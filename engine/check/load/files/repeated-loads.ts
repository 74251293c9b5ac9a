/**
 * `--fetch` loads the input again after each round of downloads, `--fetch-images` loads it once before the check, and `--base` loads two
 * revisions. These loads share kustomize builds and parsed charts, and with a chart its renders, so that each builds only what has changed.
 */
import { weakCache } from '../../../std/cache.ts'
import type { FileTree } from '../../model/file-tree.ts'

const resultsBySeries = weakCache<object, Map<string, unknown[]>>()

/** The results of one name in the tree's series of loads, to which the caller adds. Undefined if the input is loaded only once. */
export function resultsInSeries<Result>({ loadSeries }: FileTree, name: string): Result[] | undefined {
  if (!loadSeries) return undefined
  const byName = resultsBySeries.get(loadSeries) ?? new Map<string, unknown[]>()
  resultsBySeries.set(loadSeries, byName)
  if (!byName.has(name)) byName.set(name, [])
  return byName.get(name) as Result[]
}
