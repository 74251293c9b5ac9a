/**
 * Searches the lists of objects that grow while a GitOps repository is rendered. Every application searches them, and objects are only
 * ever appended, so each search reads only the objects that are new since the last one.
 */
import { weakCache } from '../../../std/cache.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** Returns a function that gives the results of `read` other than undefined, in the order of the list. */
export function incrementalScan<Found>(
  read: (manifest: Manifest) => Found | undefined,
): (manifests: readonly Manifest[]) => readonly Found[] {
  const scans = weakCache<readonly Manifest[], { readonly length: number; readonly found: readonly Found[] }>()
  return (manifests) => {
    const earlier = scans.get(manifests) ?? { length: 0, found: [] }
    if (earlier.length === manifests.length) return earlier.found
    const added = manifests.slice(earlier.length).map((manifest) => read(manifest))
    const found = [...earlier.found, ...added.filter((result) => result !== undefined)]
    scans.set(manifests, { length: manifests.length, found })
    return found
  }
}

/** Returns a function that gives the objects of a list which match. Each object is tested once. */
export const incrementalFilter = (
  matches: (manifest: Manifest) => boolean,
): ((manifests: readonly Manifest[]) => readonly Manifest[]) =>
  incrementalScan((manifest) => (matches(manifest) ? manifest : undefined))
