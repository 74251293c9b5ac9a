/** Reports the paths that a source names and that kubefold may not read. */

import { createFinding } from '../../findings/rule.ts'
import { pathNotAllowedRule } from '../../findings/sources/path-not-allowed.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'

export const refusedPath = (place: Place, path: string, refusal: string): Finding =>
  createFinding(pathNotAllowedRule, { place }, { type: 'refused-path', path, refusal })

/** Loads a source. If it asked for a refused path, its result would be wrong, so the refusals are reported instead. */
export function unlessRefused(
  files: FileTree,
  place: Place,
  load: (files: FileTree) => SourceLoadResult,
): SourceLoadResult {
  const refusals = new Map<string, string>()
  const stat: FileTree['stat'] = (path) => {
    const refusal = files.refusal?.(path)
    if (!refusal) return files.stat(path)
    if (![...refusals.keys()].some((known) => path.startsWith(`${known}/`))) refusals.set(path, refusal)
    return undefined
  }
  const loaded = load({ ...files, stat })
  return refusals.size === 0 ? loaded : failedLoad([...refusals].map(([path, why]) => refusedPath(place, path, why)))
}
