/**
 * Handles objects that move between applications. kubefold may group plain manifests differently in two revisions, but
 * `kubectl apply` has no groups, so such an object is neither removed nor added. `copiedFromOthers` lists the objects
 * that an application needs and another one declares.
 *
 * An object that moves from one Helm release to another is deleted by the upgrade of the first. One that moves between
 * two applications of Flux or Argo CD stays in the cluster, and gets the new owner.
 */

import { lazy } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type ApplicationPair, objectKey, ownManifests } from './pairs.ts'
import { lacksObjects, missingObjectCausesOf } from './unrendered.ts'

/** A missing revision counts too, so that added and removed applications take part. */
const usesKubectl = (one: Application | undefined): boolean => !one || (!one.deployedBy && one.type !== 'helm')

const missingFrom = (application: Application | undefined, manifests: readonly Manifest[]): readonly Manifest[] => {
  const keys = new Set(application?.manifests.map(objectKey))
  return manifests.filter((one) => !keys.has(objectKey(one)))
}

/** Hands each object that left one application and joined another to the old revision of that other one. */
function withMovedObjects(pairs: readonly ApplicationPair[]): readonly ApplicationPair[] {
  const plain = pairs.filter(({ before, after }) => usesKubectl(before) && usesKubectl(after))
  const keyIn = ({ environment }: ApplicationPair, manifest: Manifest): string =>
    `${environment} ${objectKey(manifest)}`
  const departures = plain.flatMap((from) =>
    missingFrom(from.after, from.before ? ownManifests(from.before) : []).map((manifest) => ({ from, manifest })),
  )
  const byKey = groupBy(departures, ({ from, manifest }) => keyIn(from, manifest))
  // A file that can no longer be parsed links to no other, so it may be grouped apart. Its objects go with it.
  const inUnreadFilesOf = (pair: ApplicationPair): typeof departures => {
    const unread = pair.after?.type === 'manifests' ? missingObjectCausesOf(pair.after) : []
    if (unread.length === 0) return []
    return departures.filter(
      ({ from, manifest }) => from !== pair && unread.some(({ place }) => place.file === manifest.place.file),
    )
  }
  const arrivals = new Map(
    plain.map((pair) => {
      const joined = missingFrom(pair.before, pair.after ? ownManifests(pair.after) : [])
      return [pair, [...joined.flatMap((one) => byKey.get(keyIn(pair, one))?.[0] ?? []), ...inUnreadFilesOf(pair)]]
    }),
  )
  const moved = new Set([...arrivals.values()].flat().map(({ manifest }) => manifest))
  return pairs.flatMap((pair) => {
    const arrived = arrivals.get(pair) ?? []
    const old = pair.before ?? arrived[0]?.from.before
    if (!old || (arrived.length === 0 && !old.manifests.some((one) => moved.has(one)))) return pair
    const stayed = pair.before?.manifests.filter((one) => !moved.has(one)) ?? []
    const manifests = [...stayed, ...arrived.map(({ manifest }) => manifest)]
    const before = { ...old, manifests, findings: pair.before?.findings ?? [] }
    // A removed application whose objects have all moved deletes nothing, so its pair is dropped.
    return pair.after || ownManifests(before).length > 0 ? { ...pair, before } : []
  })
}

/** If only one revision uses a ConfigMap of another application, adds it to the other revision too, provided that it exists there. */
function withSharedDependencies(
  one: Application,
  other: Application,
  owned: ReadonlyMap<string, Manifest>,
): Application {
  const added = missingFrom(one, other.copiedFromOthers ?? []).flatMap(
    (manifest) => owned.get(objectKey(manifest)) ?? [],
  )
  return added.length === 0 ? one : { ...one, manifests: [...added, ...one.manifests] }
}

const manifestsByKey = (applications: readonly Application[]): ReadonlyMap<string, Manifest> =>
  new Map(applications.flatMap(ownManifests).map((one) => [objectKey(one), one]))

export function withMovedObjectsReassigned(pairs: readonly ApplicationPair[]): readonly ApplicationPair[] {
  const old = lazy(() => manifestsByKey(pairs.flatMap(({ before }) => before ?? [])))
  // The objects of a source that no longer builds stay in the cluster.
  const kept = pairs.flatMap(({ before, after }) => (before && lacksObjects(after) ? before : []))
  const next = lazy(() => manifestsByKey([...kept, ...pairs.flatMap(({ after }) => after ?? [])]))
  return withMovedObjects(pairs).map((pair) => {
    const { before, after } = pair
    if (!before || !(before.copiedFromOthers || after?.copiedFromOthers)) return pair
    // Removing an application does not delete the objects that it only copied from others.
    if (!after) return { ...pair, before: { ...before, manifests: ownManifests(before) } }
    return {
      ...pair,
      before: withSharedDependencies(before, after, old()),
      after: withSharedDependencies(after, before, next()),
    }
  })
}
