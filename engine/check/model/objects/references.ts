/** The objects that manifests name and cannot work without. */

import type { PersistentVolumeClaim, StatefulSet } from '../../../api/types.generated.ts'
import { storageClassNameOf } from '../../../kinds/core/persistentvolume/storage-class.ts'
import type { NameEdge, ObjectEdge } from '../../../links/edge.ts'
import type { ReferencedKind } from '../../../links/rows/dependencies.ts'
import { edgesFrom } from '../../../links/table.ts'
import { LIST_GENERATION, memoize } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import { builtInKindOf, type FieldPath } from './identity.ts'
import type { ManifestIndex } from './inventory.ts'
import { isCustomResource } from './kinds.ts'
import type { Manifest } from './manifest.ts'
import type { DecodedManifest } from './workload.ts'

export type { ReferencedKind }

/** An edge of the purpose `dependency`. */
export interface Reference {
  readonly from: Manifest
  readonly kind: ReferencedKind
  /** Empty if the target is cluster-scoped. */
  readonly namespace: string
  readonly name: string
  /** The field that holds the name. */
  readonly path: FieldPath
  /** The keys of a ConfigMap or Secret that must exist, with the fields that name them. */
  readonly keys?: readonly { readonly key: string; readonly path: FieldPath }[]
  /** Pods start without it. */
  readonly podsStartWithoutIt?: true
  /** The reference says `optional: true`. */
  readonly isOptional?: true
}

/** A PersistentVolumeClaim, or a template for one. */
export interface Claim {
  readonly owner: DecodedManifest
  /** Where the claim is in its owner's manifest. */
  readonly path: FieldPath
  readonly spec: NonNullable<PersistentVolumeClaim['spec']>
  /** Undefined: the default class. Empty: no class. */
  readonly className: string | undefined
}

type ClaimTemplate = { readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> } } & Partial<
  Pick<Claim, 'spec'>
>

function claimsAt(owner: DecodedManifest, template: ClaimTemplate | undefined, path: FieldPath): readonly Claim[] {
  if (!template?.spec) return []
  const className = storageClassNameOf(template)
  return [{ owner, path, spec: template.spec, className }]
}

export const claimsOf = (inventory: ManifestIndex): readonly Claim[] => [
  ...inventory.all('PersistentVolumeClaim').flatMap((entry) => claimsAt(entry, entry.object, [])),
  ...inventory.workloads.flatMap((workload) => [
    ...((workload.object as Partial<StatefulSet>).spec?.volumeClaimTemplates ?? []).flatMap((template, index) =>
      claimsAt(workload, template, ['spec', 'volumeClaimTemplates', index]),
    ),
    ...(workload.spec.volumes ?? []).flatMap(({ ephemeral }, index) => {
      const path = [...workload.specPath, 'volumes', index, 'ephemeral', 'volumeClaimTemplate']
      return claimsAt(workload, ephemeral?.volumeClaimTemplate, path)
    }),
  ]),
]

export const writtenEdgesOf = memoize(
  ({ object }: Manifest): readonly ObjectEdge[] => edgesFrom(object),
  LIST_GENERATION,
)

export const referencesAmong = (from: Manifest, edges: readonly ObjectEdge[]): readonly Reference[] =>
  edges.flatMap((edge) => {
    if (edge.purpose !== 'dependency') return []
    const { target, path, keys, isOptional, podsStartWithoutIt } = edge
    return {
      from,
      kind: target.kind as ReferencedKind,
      namespace: target.namespace,
      name: target.name,
      path,
      ...(keys && { keys: keys.map(({ value, path }) => ({ key: value, path })) }),
      ...(isOptional && { isOptional }),
      ...(podsStartWithoutIt && { podsStartWithoutIt }),
    }
  })

export const edgeOfReference = ({
  kind,
  namespace,
  name,
  keys,
  ...rest
}: Reference): NameEdge & Pick<Reference, 'from'> => ({
  ...rest,
  purpose: 'dependency',
  target: { kind, namespace, name },
  ...(keys && { keys: keys.map(({ key, path }) => ({ value: key, path })) }),
})

const referencesFrom = memoize((from: Manifest) => referencesAmong(from, writtenEdgesOf(from)), LIST_GENERATION)

/** Includes optional references. Namespaces come first and StorageClasses last. An object whose API version is not served needs only its Namespace. */
export function allReferencesOf({ manifests, workloads, all }: ManifestIndex): readonly Reference[] {
  // A missing object is reported at its first reference, so these kinds keep their order.
  const leading = [...all('PersistentVolumeClaim'), ...workloads, ...all('Ingress')].map(({ manifest }) => manifest)
  const sources = unique([
    ...leading,
    ...manifests.filter((manifest) => builtInKindOf(manifest) || isCustomResource(manifest)),
  ])
  const references = sources.flatMap((manifest) => referencesFrom(manifest))
  return [
    ...manifests.flatMap((manifest) => referencesFrom(manifest)).filter(({ kind }) => kind === 'Namespace'),
    ...references.filter(({ kind }) => kind !== 'Namespace' && kind !== 'StorageClass'),
    ...references.filter(({ kind }) => kind === 'StorageClass'),
  ]
}

export const referencesOf = (inventory: ManifestIndex): readonly Reference[] =>
  allReferencesOf(inventory).filter(({ isOptional }) => !isOptional)
