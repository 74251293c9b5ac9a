/** Looks in the cluster for the object that a reference to a missing one may have meant, by the same rules as the checker. */

import { controllerOf } from '../../api/object.ts'
import { HELM_RELEASE_NAME_ANNOTATION } from '../../api/well-known-names.ts'
import { kindsIn } from '../../apiserver/resources.ts'
import { lenientStore, listObjects, type Store } from '../../etcd/store.ts'
import { isByName } from '../../links/edge.ts'
import { isConfusable, nearMissOfName, unusedCounterpart } from '../../links/names/intended-object.ts'
import { differingStage } from '../../links/names/near-misses.ts'
import { dataKeysOf } from '../../links/resolve.ts'
import { edgesFrom } from '../../links/table.ts'
import { sortedKeys } from '../../std/sorted.ts'
import type { NearObject } from '../model/near-object.ts'
import type { ObjectReference } from '../model/subject.ts'
import { referenceOfKind, storedObject } from '../refusals/sender.ts'

const isDataKind = (kind: string): boolean => kind === 'ConfigMap' || kind === 'Secret'

function confusedKind(store: Store, { kind, namespace = '', name }: ObjectReference): NearObject | undefined {
  const other = kindsIn(store)
    .filter((served) => isConfusable(served.kind, kind) || [served.kind, kind].every(isDataKind))
    .find((served) => storedObject(store, referenceOfKind(served, namespace, name)))
  return other && { type: 'other-kind', kind: other.kind }
}

const isReferenced = (store: Store, { kind, namespace, name }: ObjectReference): boolean =>
  sortedKeys(store.collections)
    // A ReplicaSet or a Pod of an earlier revision may still have the name that was right.
    .flatMap((resource) => listObjects(store, resource, namespace).filter((object) => !controllerOf(object)))
    .flatMap((object) => edgesFrom(object).filter(isByName))
    .some(({ target }) => target.kind === kind && target.name === name)

/** @param keys Those that are read from a ConfigMap or a Secret. */
export function nearMissOf(read: Store, target: ObjectReference, keys: readonly string[] = []): NearObject | undefined {
  const store = lenientStore(read)
  const missing = { ...target, namespace: target.namespace ?? '', keys }
  const everywhere = listObjects(store, target.resource).map((object) => ({
    name: object.metadata.name,
    namespace: object.metadata.namespace ?? '',
    keys: dataKeysOf(object),
    release: object.metadata.annotations?.[HELM_RELEASE_NAME_ANNOTATION],
  }))
  const beside = everywhere.filter(({ namespace }) => namespace === missing.namespace)
  const names = beside.map(({ name }) => name)
  const nearMiss = nearMissOfName(missing, names, everywhere) ?? confusedKind(store, target)
  if (nearMiss) return nearMiss
  const namesake = everywhere.find(({ name }) => name === missing.name)
  if (namesake) return { type: 'other-namespace', namespace: namesake.namespace }
  const ofStage = names.find((name) => differingStage(missing.name, name))
  if (ofStage) return { type: 'other-stage', name: ofStage, stage: differingStage(missing.name, ofStage)! }
  const releaseName = beside.find(({ release }) => release)?.release
  // No manifest names the claims of a StatefulSet, which end with an ordinal.
  const isUsed = (name: string): boolean =>
    (target.kind === 'PersistentVolumeClaim' && /-\d+$/.test(name)) || isReferenced(store, { ...target, name })
  return unusedCounterpart(missing, beside, isUsed, releaseName)
}
