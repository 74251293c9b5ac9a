/** Properties of garbage collection and of the deletion of namespaces. */

import { isDeleting, type KubeObject, keyFor, type OwnerReference } from '../api/object.ts'
import type { Fact } from '../cluster/fact.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject, type LoggedChange, listObjects } from '../etcd/store.ts'
import { eachStep, eventually, type Property, type Violation } from '../search/property.ts'
import { getOwn } from '../std/own.ts'
import { sortedKeys } from '../std/sorted.ts'
import { minutes } from '../std/time.ts'
import { eachReconcile, type Reconcile } from './reconciles.ts'
import { violationBy } from './violations.ts'

/** Owners of other kinds are not judged. */
const OWNERS: Readonly<Record<string, string>> = {
  CronJob: 'cronjobs.batch',
  DaemonSet: 'daemonsets.apps',
  Deployment: 'deployments.apps',
  Job: 'jobs.batch',
  Pod: 'pods',
  ReplicaSet: 'replicasets.apps',
  Service: 'services',
  StatefulSet: 'statefulsets.apps',
}

const OWNERS_AND_DEPENDENTS = [...Object.values(OWNERS), 'controllerrevisions.apps', 'persistentvolumeclaims']

function ownerOf(world: World, { metadata }: KubeObject, { kind, name, uid }: OwnerReference): KubeObject | undefined {
  const owner = getObject(storeOf(world), getOwn(OWNERS, kind) ?? '', keyFor(metadata.namespace, name))
  return owner?.metadata.uid === uid ? owner : undefined
}

const isCollection = ({ before, after }: LoggedChange, _world: World, fact: Fact): boolean =>
  'client' in fact &&
  fact.client === 'generic-garbage-collector' &&
  before !== undefined &&
  !isDeleting(before) &&
  (!after || isDeleting(after))

function uncollected(world: World, object: KubeObject): readonly Violation[] {
  const { ownerReferences: owners = [], finalizers = [] } = object.metadata
  if (isDeleting(object))
    return violationBy(object, `it is still being deleted, with the finalizers [${finalizers.join(', ')}]`).filter(
      () => finalizers.includes('orphan') || finalizers.includes('foregroundDeletion'),
    )
  const isGarbage = owners.length > 0 && owners.every((one) => getOwn(OWNERS, one.kind) && !ownerOf(world, object, one))
  return isGarbage ? violationBy(object, `its owner ${owners[0]!.kind} ${owners[0]!.name} is gone`) : []
}

function leftIn(world: World, namespace: string): string | undefined {
  const store = storeOf(world)
  const left = sortedKeys(store.collections).find((resource) => listObjects(store, resource, namespace).length > 0)
  return left && `it still contains ${left}`
}

/** A StatefulSet that is being deleted still records its revision, which its status names. */
function creationDuringDeletion({ owner, requests }: Reconcile): string | undefined {
  if (!isDeleting(owner)) return undefined
  const creation = requests.find(({ verb, resource }) => verb === 'create' && resource !== 'controllerrevisions.apps')
  return creation && `its controller has observed its deletionTimestamp, and still creates ${creation.resource}`
}

export const garbageCollectionProperties: readonly Property[] = [
  eachReconcile('an owner that is being deleted creates no Pods, ReplicaSets, Jobs or claims', {
    because: 'its controller would replace each dependent that the garbage collector deletes or orphans',
    exercised: ({ owner }) => isDeleting(owner),
    check: creationDuringDeletion,
  }),
  eachStep('the garbage collector never deletes an object whose owner is alive', {
    because: 'its cache may be stale, so it must confirm with the API server that the owner is gone',
    exercised: isCollection,
    check: (change, world, fact) => {
      if (!isCollection(change, world, fact)) return undefined
      const object = change.before!
      const owners = (object.metadata.ownerReferences ?? []).map((one) => ownerOf(world, object, one))
      const alive = owners.find((owner) => owner && !isDeleting(owner))
      return alive && `its owner ${alive.kind} ${alive.metadata.name} exists`
    },
  }),
  eventually('no object outlives its owners, and every cascading deletion completes', {
    because: 'dependents that are left behind keep using resources',
    within: minutes(8),
    exercised: ({ before, after }) => !after && before!.kind !== 'Pod' && getOwn(OWNERS, before!.kind) !== undefined,
    check: (world) =>
      OWNERS_AND_DEPENDENTS.flatMap((resource) =>
        listObjects(storeOf(world), resource).flatMap((object) => uncollected(world, object)),
      ),
  }),
  eachStep('a namespace is removed only when it is empty', {
    because: 'its objects would reappear in a new namespace of the same name',
    of: 'namespaces',
    exercised: ({ after }) => !after,
    check: ({ key, after }, world) => (after ? undefined : leftIn(world, key)),
  }),
]
