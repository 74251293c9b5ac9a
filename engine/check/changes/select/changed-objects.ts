/** Collects what the links of an application are compared with under `--base`: the objects before and after the change. */

import { memoize } from '../../../std/cache.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import type { ChangedObjects } from '../../load/absence/link-change.ts'
import { type ClusterQueries, queriesOf } from '../../load/references/cluster-queries.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { deletedTitles } from './lost-references.ts'
import type { ApplicationPair } from './pairs.ts'

const indexed = (manifests: readonly Manifest[] = []): ClusterQueries => queriesOf(indexManifests(manifests))

const addedBy = memoize(({ before, after }: ApplicationPair): readonly ClusterQueries[] => {
  const old = new Set(before?.manifests.map(titleOf))
  const added = after?.manifests.filter((manifest) => !old.has(titleOf(manifest))) ?? []
  return added.length > 0 ? [indexed(added)] : []
})

/** @param others The other changed applications with the same environment. What they add may be an object that has moved. */
export function changedObjectsOf(
  pair: ApplicationPair,
  options: Readonly<Record<'before' | 'after', ApplicationOptions>>,
  others: readonly ApplicationPair[],
): ChangedObjects {
  const objectsOf = (side: 'before' | 'after'): readonly ClusterQueries[] =>
    [indexed(pair[side]?.manifests), options[side].neighbours].filter((objects) => objects !== undefined)
  // Outside an environment, the other applications may go to other clusters.
  const deleting = [
    pair,
    ...others.filter(({ environment, removalGuess }) => environment !== undefined && !removalGuess),
  ]
  return {
    before: objectsOf('before'),
    after: [...objectsOf('after'), ...others.flatMap(addedBy)],
    isDeleted: (title) => deleting.some((one) => deletedTitles(one).has(title)),
  }
}
