/** Finds the workloads that a chart can show, and their Pods. `options.subject` names the selected workload. */

import { type KubeObject, keyOf, type ResourceName } from '#engine/api/object.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import { listObjects, objectsByIndex, type Store } from '#engine/etcd/store.ts'
import { shortKey } from '#shared/format.ts'
import { isSystemNamespace } from '../../ui/cluster/system-namespaces.ts'
import type { PictureOptions, Subject } from './picture.ts'

export interface Candidate extends Subject {
  readonly resource: ResourceName
  readonly object: KubeObject
}

const isSystem = ({ metadata }: KubeObject): boolean => isSystemNamespace(metadata.namespace)

export function candidatesIn(store: Store, resources: readonly ResourceName[], options: PictureOptions): Candidate[] {
  const isListed = (object: KubeObject) =>
    options.system ||
    !isSystem(object) ||
    object.metadata.name === options.subject ||
    keyOf(object) === options.subject?.split(' ')[1]
  return resources.flatMap((resource) =>
    (listObjects(store, resource) as readonly KubeObject[]).filter(isListed).map((object) => ({
      resource,
      object,
      value: `${object.kind} ${keyOf(object)}`,
      label: `${object.kind} ${shortKey(keyOf(object))}`,
    })),
  )
}

/** The candidate that the options name, or else the newest. Of equally good ones, the first wins. */
export function chooseCandidate(candidates: readonly Candidate[], { subject, namespace }: PictureOptions) {
  const created = ({ object }: Candidate) => object.metadata.creationTimestamp ?? ''
  const isNamed = ({ object: { metadata } }: Candidate) =>
    metadata.name === subject && (namespace === undefined || metadata.namespace === namespace)
  return (
    candidates.find(({ value }) => value === subject) ??
    candidates.find(isNamed) ??
    candidates
      .filter(({ object }) => !object.metadata.ownerReferences?.length)
      .reduce<Candidate | undefined>((best, one) => (best && created(best) >= created(one) ? best : one), undefined) ??
    candidates[0]
  )
}

export const subjectsOf = (candidates: readonly Candidate[]): readonly Subject[] =>
  candidates.map(({ value, label }) => ({ value, label }))

export const ownedBy = (store: Store, resource: ResourceName, { metadata }: KubeObject): readonly KubeObject[] =>
  objectsByIndex(store, resource, 'owner', metadata.uid)

/** The Pods of a workload that have not finished, including terminating ones. */
export function podsOf(store: Store, workload: KubeObject): readonly Pod[] {
  if (workload.kind === 'Deployment')
    return ownedBy(store, 'replicasets.apps', workload).flatMap((set) => podsOf(store, set))
  return (ownedBy(store, 'pods', workload) as readonly Pod[]).filter(
    ({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
  )
}

export const hasReadyCondition = ({ status }: Pick<Pod, 'status'>): boolean =>
  status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false
