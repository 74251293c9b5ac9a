/**
 * For newer kinds, a status update cannot change labels, annotations, finalizers or ownerReferences.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/meta.go (ResetObjectMetaForStatus)
 */
import type { KubeObject } from '../api/object.ts'

export function statusAlone<T extends KubeObject>(object: T, old: T, door: string): T {
  if (door !== 'status') return object
  const { labels: _, annotations: __, finalizers: ___, ownerReferences: ____, ...own } = object.metadata
  const { labels, annotations, finalizers, ownerReferences } = old.metadata
  const kept = Object.entries({ labels, annotations, finalizers, ownerReferences })
  return { ...object, metadata: { ...own, ...Object.fromEntries(kept.filter(([, value]) => value !== undefined)) } }
}

/** For kinds without a `prepareUpdate` of their own. */
export const STATUS_ALONE = { statusAlone: true, prepareUpdate: statusAlone } as const
