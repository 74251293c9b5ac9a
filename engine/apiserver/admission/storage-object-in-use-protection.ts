/**
 * The StorageObjectInUseProtection plugin adds a finalizer to new PVs, PVCs and VolumeAttributesClasses, so that they
 * are not removed while in use.
 *
 * Upstream: plugin/pkg/admission/storage/storageobjectinuseprotection
 */
import type { ResourceName } from '../../api/object.ts'
import { objectOf, type Stage } from '../request-context.ts'
import { withMetadata } from '../with-metadata.ts'
import type { AdmissionPlugin } from './admission.ts'

const FINALIZERS: Readonly<Record<ResourceName, string>> = {
  persistentvolumes: 'kubernetes.io/pv-protection',
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
  'volumeattributesclasses.storage.k8s.io': 'kubernetes.io/vac-protection',
}

const mutate: Stage = (ctx) => {
  const object = objectOf(ctx)
  const finalizer = FINALIZERS[ctx.resource.name]!
  const finalizers = object.metadata.finalizers ?? []
  if (finalizers.includes(finalizer)) return ctx
  return { ...ctx, object: withMetadata(object, { finalizers: [...finalizers, finalizer] }) }
}

export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  operations: ['create'],
  resources: Object.keys(FINALIZERS),
  mutate,
}
