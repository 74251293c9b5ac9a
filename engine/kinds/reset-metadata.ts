/**
 * For newer kinds, a status update cannot change labels, annotations, finalizers or ownerReferences.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/meta.go (ResetObjectMetaForStatus)
 */
import type { KubeObject } from '../api/object.ts'

export function resetObjectMetaForStatus<T extends KubeObject>(object: T, old: T, subresource: string): T {
  if (subresource !== 'status') return object
  const { labels: _, annotations: __, finalizers: ___, ownerReferences: ____, ...rest } = object.metadata
  const { labels, annotations, finalizers, ownerReferences } = old.metadata
  const preserved = Object.entries({ labels, annotations, finalizers, ownerReferences })
  return {
    ...object,
    metadata: { ...rest, ...Object.fromEntries(preserved.filter(([, value]) => value !== undefined)) },
  }
}

/** For kinds without a `prepareUpdate` of their own. */
export const RESETS_METADATA_ON_STATUS = { isStatusOnly: true, prepareUpdate: resetObjectMetaForStatus } as const
