/**
 * Refuses to create objects beyond what the simulation can hold in memory. Events do not count, because they expire.
 *
 * Upstream: none; a real cluster is limited by etcd's storage quota
 */
import { controllerOf, type KubeObject, keyOfOwner, type ResourceName } from '../api/object.ts'
import type { Status } from '../api/status.ts'
import { collectionOf, getObject, keysByIndex, type Store } from '../etcd/store.ts'
import { type Limit, limitMessage } from '../std/budget.ts'
import { sortedValues } from '../std/sorted.ts'
import { objectOf, type RequestContext } from './request-context.ts'
import { forbidden } from './status-errors.ts'

export const OBJECTS: Limit = { what: 'objects in a cluster', max: 250_000 }

/** A workload that can never be complete is stopped early, instead of after hours of simulated time. */
export const OVERSIZED_WORKLOAD_PODS: Limit = { what: 'Pods of a workload above the object limit', max: 2000 }

const WORKLOADS: ReadonlyMap<string, ResourceName> = new Map([
  ['ReplicaSet', 'replicasets.apps'],
  ['StatefulSet', 'statefulsets.apps'],
  ['ReplicationController', 'replicationcontrollers'],
  ['Job', 'jobs.batch'],
])

type Workload = KubeObject & {
  readonly spec: { readonly replicas?: number; readonly parallelism?: number; readonly completions?: number }
}

const desiredPods = ({ spec: { replicas, parallelism = 1, completions = parallelism } }: Workload): number =>
  replicas ?? Math.min(parallelism, completions)

function oversizedWorkloadError(store: Store, pod: KubeObject): string | undefined {
  if (collectionOf(store, 'pods').objects.size < OVERSIZED_WORKLOAD_PODS.max) return undefined
  const owner = controllerOf(pod)
  const resource = owner && WORKLOADS.get(owner.kind)
  const workload = resource && getObject(store, resource, keyOfOwner(owner, pod.metadata.namespace))
  const desired = workload ? desiredPods(workload as Workload) : 0
  if (desired <= OBJECTS.max) return undefined
  if (keysByIndex(store, 'pods', 'owner', owner!.uid).length < OVERSIZED_WORKLOAD_PODS.max) return undefined
  return `${owner!.kind} "${owner!.name}" asks for ${desired} Pods, and kubefold's limit is ${OBJECTS.max} ${OBJECTS.what}. Scale it down.`
}

/** Whether the store is at the limit. Every creation raises the revision, so objects are counted only once that is high enough. */
const isFull = ({ revision, collections }: Store): boolean =>
  revision >= OBJECTS.max &&
  sortedValues(collections).reduce((sum, { objects }) => sum + objects.size, 0) >= OBJECTS.max

/** The refusal of a new object, if there is no room for it. */
export function checkObjectLimit(ctx: RequestContext): Status | undefined {
  const { store, resource } = ctx
  const object = objectOf(ctx)
  const error = isFull(store)
    ? `${limitMessage(OBJECTS)}. Delete objects or scale workloads down.`
    : resource.name === 'pods' && oversizedWorkloadError(store, object)
  return error ? forbidden(resource, object.metadata.generateName || object.metadata.name, error) : undefined
}
