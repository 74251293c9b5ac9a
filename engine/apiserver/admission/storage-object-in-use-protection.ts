/**
 * The StorageObjectInUseProtection plugin adds a finalizer to new PVs, PVCs and VolumeAttributesClasses, so that they
 * are not removed while in use.
 *
 * Upstream: plugin/pkg/admission/storage/storageobjectinuseprotection
 */

import type { ResourceName } from '../../api/object.ts'
import {
  PV_PROTECTION_FINALIZER,
  PVC_PROTECTION_FINALIZER,
  VAC_PROTECTION_FINALIZER,
} from '../../api/well-known-names.ts'
import { objectOf, type Stage } from '../request-context.ts'
import { withMetadata } from '../with-metadata.ts'
import type { AdmissionPlugin } from './admission.ts'

const FINALIZERS: Readonly<Record<ResourceName, string>> = {
  persistentvolumes: PV_PROTECTION_FINALIZER,
  persistentvolumeclaims: PVC_PROTECTION_FINALIZER,
  'volumeattributesclasses.storage.k8s.io': VAC_PROTECTION_FINALIZER,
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
