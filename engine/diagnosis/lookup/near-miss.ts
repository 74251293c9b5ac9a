/**
 * Looks in the cluster for the object that a reference to a missing one may have meant, such as the ConfigMap `app-config` for `app-confg`.
 * It uses the same rules as the checker.
 */

import { controllerOf, type ResourceName } from '../../api/object.ts'
import { HELM_RELEASE_NAME_ANNOTATION } from '../../api/well-known-names.ts'
import { kindsIn } from '../../apiserver/resources.ts'
import { lenientStore, listObjects, type Store } from '../../etcd/store.ts'
import { isByName } from '../../links/edge.ts'
import { isConfusable, nearMissOfName, unusedCounterpart } from '../../links/names/intended-object.ts'
import { differingTier } from '../../links/names/near-misses.ts'
import { dataKeysOf } from '../../links/resolve.ts'
import { edgesFrom } from '../../links/table.ts'
import { getOrCompute, memoize } from '../../std/cache.ts'
import { sortedKeys } from '../../std/sorted.ts'
import type { NearObject } from '../model/near-object.ts'
import type { ObjectReference } from '../model/subject.ts'
import { referenceOfKind, storedObject } from '../refusals/sender.ts'

const isDataKind = (kind: string): boolean => kind === 'ConfigMap' || kind === 'Secret'

/**
 * Finds an object with the right name and a kind that is easily confused, such as a Secret for a ConfigMap or a ClusterIssuer for an
 * Issuer.
 */
function confusedKind(store: Store, { kind, namespace = '', name }: ObjectReference): NearObject | undefined {
  const other = kindsIn(store)
    .filter((served) => isConfusable(served.kind, kind) || [served.kind, kind].every(isDataKind))
    .find((served) => storedObject(store, referenceOfKind(served, namespace, name)))
  return other && { type: 'other-kind', kind: other.kind }
}

/** An existing object of the missing one's kind, with the keys of its data and its Helm release. */
interface Candidate {
  readonly name: string
  readonly namespace: string
  readonly keys: readonly string[]
  readonly release: string | undefined
}

/** What the searches in one state of a store share. Without it, each Pod with a missing reference would scan its whole namespace. */
interface Searches {
  /** By resource. */
  readonly candidates: Map<string, readonly Candidate[]>
  /** By namespace. */
  readonly referenced: Map<string, ReadonlySet<string>>
  readonly results: Map<string, { readonly near: NearObject | undefined }>
}

const searchesIn = memoize(
  (_collections: Store['collections']): Searches => ({
    candidates: new Map(),
    referenced: new Map(),
    results: new Map(),
  }),
  2,
)

const candidatesIn = (store: Store, resource: ResourceName): readonly Candidate[] =>
  listObjects(store, resource).map((object) => ({
    name: object.metadata.name,
    namespace: object.metadata.namespace ?? '',
    keys: dataKeysOf(object),
    release: object.metadata.annotations?.[HELM_RELEASE_NAME_ANNOTATION],
  }))

/** The objects that anything in a namespace refers to by name, each as a text such as `ConfigMap/settings`. */
const referencedIn = (store: Store, namespace: string): ReadonlySet<string> =>
  new Set(
    sortedKeys(store.collections)
      // Objects with a controller do not count, because an old ReplicaSet or Pod may still refer to the name that was right.
      .flatMap((resource) => listObjects(store, resource, namespace).filter((object) => !controllerOf(object)))
      .flatMap((object) => edgesFrom(object).filter(isByName))
      .map(({ target }) => `${target.kind}/${target.name}`),
  )

/**
 * Returns the first of these that exists:
 * 1. an object with a similar name, or with the hash that kustomize adds;
 * 2. an object of that name with another kind;
 * 3. an object of that name in another namespace;
 * 4. the counterpart for another tier, such as `db-staging` for `db-prod`;
 * 5. the only object that nothing uses and that could take the place of the missing one.
 */
function search(
  store: Store,
  searches: Searches,
  target: ObjectReference,
  keys: readonly string[],
): NearObject | undefined {
  const missing = { ...target, namespace: target.namespace ?? '', keys }
  const everywhere = getOrCompute(searches.candidates, target.resource, (resource) => candidatesIn(store, resource))
  const beside = everywhere.filter(({ namespace }) => namespace === missing.namespace)
  const names = beside.map(({ name }) => name)
  const nearMiss = nearMissOfName(missing, names, everywhere) ?? confusedKind(store, target)
  if (nearMiss) return nearMiss
  const namesake = everywhere.find(({ name }) => name === missing.name)
  if (namesake) return { type: 'other-namespace', namespace: namesake.namespace }
  const ofTier = names.find((name) => differingTier(missing.name, name))
  if (ofTier) return { type: 'other-tier', name: ofTier, tier: differingTier(missing.name, ofTier)! }
  const releaseName = beside.find(({ release }) => release)?.release
  const referenced = (): ReadonlySet<string> =>
    getOrCompute(searches.referenced, missing.namespace, (namespace) => referencedIn(store, namespace))
  // No manifest names the claims of a StatefulSet, which end with an ordinal.
  const isUsed = (name: string): boolean =>
    (target.kind === 'PersistentVolumeClaim' && /-\d+$/.test(name)) || referenced().has(`${target.kind}/${name}`)
  return unusedCounterpart(missing, beside, isUsed, releaseName)
}

/**
 * The object that may have been meant by `target`, which does not exist. Undefined if nothing resembles it.
 * @param keys The keys that the reference reads, if it is to a ConfigMap or a Secret.
 */
export function nearMissOf(
  store: Store,
  target: ObjectReference,
  keys: readonly string[] = [],
): NearObject | undefined {
  const searches = searchesIn(store.collections)
  const key = JSON.stringify([target.resource, target.kind, target.namespace, target.name, keys])
  return getOrCompute(searches.results, key, () => ({ near: search(lenientStore(store), searches, target, keys) })).near
}
