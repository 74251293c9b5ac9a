/**
 * The DefaultStorageClass and DefaultIngressClass admission plugins, which set the default class on a new PVC or
 * Ingress that names none. If several classes are marked as default, the newest wins.
 *
 * Upstream: plugin/pkg/admission/{storage/storageclass/setdefault,network/defaultingressclass}
 */

import { withField } from '../../api/defaulting.ts'
import type { KubeObject, ResourceName } from '../../api/object.ts'
import {
  BETA_STORAGE_CLASS_ANNOTATION,
  DEFAULT_INGRESS_CLASS_ANNOTATION,
  INGRESS_CLASS_ANNOTATION,
} from '../../api/well-known-names.ts'
import { listObjects } from '../../etcd/store.ts'
import { isDefaultStorageClass, newestClass } from '../../kinds/storage/storageclass/default-class.ts'
import { objectOf, type Stage } from '../request-context.ts'

interface ClassConfig {
  readonly classes: ResourceName
  readonly isDefault: (object: KubeObject) => boolean
  readonly field: string
  /** The legacy annotation that preceded the field. */
  readonly formerly: string
}

const CLASSES: Readonly<Record<ResourceName, ClassConfig>> = {
  persistentvolumeclaims: {
    classes: 'storageclasses.storage.k8s.io',
    isDefault: isDefaultStorageClass,
    field: 'storageClassName',
    formerly: BETA_STORAGE_CLASS_ANNOTATION,
  },
  'ingresses.networking.k8s.io': {
    classes: 'ingressclasses.networking.k8s.io',
    isDefault: ({ metadata }) => metadata.annotations?.[DEFAULT_INGRESS_CLASS_ANNOTATION] === 'true',
    field: 'ingressClassName',
    formerly: INGRESS_CLASS_ANNOTATION,
  },
}

type WithSpec = KubeObject & { readonly spec?: Readonly<Record<string, unknown>> }

export const setDefaultClass: Stage = (ctx) => {
  const config = CLASSES[ctx.resource.name]!
  const object = objectOf(ctx) as WithSpec
  const { spec = {}, metadata } = object
  if (spec[config.field] !== undefined || metadata.annotations?.[config.formerly] !== undefined) return ctx
  const found = newestClass(listObjects(ctx.store, config.classes).filter(config.isDefault))
  if (!found) return ctx
  return { ...ctx, object: withField(object, 'spec', { ...spec, [config.field]: found.metadata.name }) }
}
