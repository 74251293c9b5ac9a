/**
 * The DefaultStorageClass and DefaultIngressClass plugins. If several classes are marked as default, the newest wins.
 *
 * Upstream: plugin/pkg/admission/{storage/storageclass/setdefault,network/defaultingressclass}
 */
import { withField } from '../../api/filling.ts'
import type { KubeObject, ResourceName } from '../../api/object.ts'
import { listObjects } from '../../etcd/store.ts'
import { type Exchange, objectOf, type Stage } from '../exchange.ts'

interface Classes {
  readonly classes: ResourceName
  /** Annotations that mark a class as the default. */
  readonly marks: readonly string[]
  readonly field: string
  /** The legacy annotation that preceded the field. */
  readonly formerly: string
}

const CLASSES: Readonly<Record<ResourceName, Classes>> = {
  persistentvolumeclaims: {
    classes: 'storageclasses.storage.k8s.io',
    marks: ['storageclass.kubernetes.io/is-default-class', 'storageclass.beta.kubernetes.io/is-default-class'],
    field: 'storageClassName',
    formerly: 'volume.beta.kubernetes.io/storage-class',
  },
  'ingresses.networking.k8s.io': {
    classes: 'ingressclasses.networking.k8s.io',
    marks: ['ingressclass.kubernetes.io/is-default-class'],
    field: 'ingressClassName',
    formerly: 'kubernetes.io/ingress.class',
  },
}

const youngest = (one: KubeObject, other: KubeObject): KubeObject =>
  other.metadata.creationTimestamp! > one.metadata.creationTimestamp! ? other : one

function defaultOf({ store }: Exchange, { classes, marks }: Classes): KubeObject | undefined {
  const [first, ...others] = listObjects(store, classes).filter(({ metadata: { annotations } }) =>
    marks.some((mark) => annotations?.[mark] === 'true'),
  )
  return first && others.reduce(youngest, first)
}

type WithSpec = KubeObject & { readonly spec?: Readonly<Record<string, unknown>> }

export const takeDefaultClass: Stage = (exchange) => {
  const about = CLASSES[exchange.resource.name]!
  const object = objectOf(exchange) as WithSpec
  const { spec = {}, metadata } = object
  if (spec[about.field] !== undefined || metadata.annotations?.[about.formerly] !== undefined) return exchange
  const found = defaultOf(exchange, about)
  if (!found) return exchange
  return { ...exchange, object: withField(object, 'spec', { ...spec, [about.field]: found.metadata.name }) }
}
