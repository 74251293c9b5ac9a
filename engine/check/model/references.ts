/** The objects that manifests name and cannot work without. */

import { containersOf, type PodSpecWithPath } from '../../api/pod-template.ts'
import type {
  Container,
  Ingress,
  PersistentVolumeClaim,
  Secret,
  StatefulSet,
  Volume,
} from '../../api/types.generated.ts'
import { ACCOUNT_NAME_ANNOTATION, ACCOUNT_TOKEN_SECRET_TYPE } from '../../api/well-known-names.ts'
import { storageClassNameOf } from '../../kinds/core/persistentvolume/storage-class.ts'
import { builtInKindOf, type FieldPath, kindOf } from './identity.ts'
import type { ManifestIndex } from './inventory.ts'
import type { Manifest } from './manifest.ts'
import { writtenMetadata } from './metadata.ts'
import type { DecodedManifest, Workload } from './workload.ts'

export type ReferencedKind =
  | 'ConfigMap'
  | 'IngressClass'
  | 'Namespace'
  | 'PersistentVolumeClaim'
  | 'PriorityClass'
  | 'RuntimeClass'
  | 'Secret'
  | 'ServiceAccount'
  | 'StorageClass'

/** The object that a field names. The name is undefined if the field is not set. */
interface Target {
  readonly kind: ReferencedKind
  readonly name: string | undefined
  /** The field that holds the name. */
  readonly path: FieldPath
  /** The keys of a ConfigMap or Secret that must exist, with the fields that name them. */
  readonly keys?: readonly { readonly key: string; readonly path: FieldPath }[]
  /** Pods start without it. */
  readonly podsStartWithoutIt?: true
  /** The reference says `optional: true`. */
  readonly isOptional?: true
}

export interface Reference extends Target {
  readonly name: string
  /** Empty if the target is cluster-scoped. */
  readonly namespace: string
  readonly from: Manifest
}

const CLUSTER_SCOPED: readonly ReferencedKind[] = [
  'IngressClass',
  'Namespace',
  'PriorityClass',
  'RuntimeClass',
  'StorageClass',
]

interface DataSource {
  readonly name?: string
  readonly secretName?: string
  readonly optional?: boolean
  readonly key?: string
  readonly items?: readonly { readonly key: string }[]
}

function dataTarget(kind: ReferencedKind, source: DataSource | undefined, path: FieldPath): readonly Target[] {
  if (!source) return []
  const nameField = source.secretName === undefined ? 'name' : 'secretName'
  const items = (source.items ?? []).map(({ key }, index) => ({ key, path: [...path, 'items', index, 'key'] }))
  const keys = source.key ? [{ key: source.key, path: [...path, 'key'] }] : items
  return [
    { kind, name: source[nameField], path: [...path, nameField], keys, ...(source.optional && { isOptional: true }) },
  ]
}

const containerTargets = ({ env = [], envFrom = [] }: Container, path: FieldPath): readonly Target[] => [
  ...env.flatMap(({ valueFrom }, index) => [
    ...dataTarget('ConfigMap', valueFrom?.configMapKeyRef, [...path, 'env', index, 'valueFrom', 'configMapKeyRef']),
    ...dataTarget('Secret', valueFrom?.secretKeyRef, [...path, 'env', index, 'valueFrom', 'secretKeyRef']),
  ]),
  ...envFrom.flatMap(({ configMapRef, secretRef }, index) => [
    ...dataTarget('ConfigMap', configMapRef, [...path, 'envFrom', index, 'configMapRef']),
    ...dataTarget('Secret', secretRef, [...path, 'envFrom', index, 'secretRef']),
  ]),
]

const dataVolumeTargets = (
  { configMap, secret }: { readonly configMap?: DataSource; readonly secret?: DataSource },
  path: FieldPath,
): readonly Target[] => [
  ...dataTarget('ConfigMap', configMap, [...path, 'configMap']),
  ...dataTarget('Secret', secret, [...path, 'secret']),
]

const volumeTargets = (volume: Volume, path: FieldPath): readonly Target[] => [
  ...dataVolumeTargets(volume, path),
  ...(volume.projected?.sources ?? []).flatMap((source, index) =>
    dataVolumeTargets(source, [...path, 'projected', 'sources', index]),
  ),
  {
    kind: 'PersistentVolumeClaim',
    name: volume.persistentVolumeClaim?.claimName,
    path: [...path, 'persistentVolumeClaim', 'claimName'],
  },
]

/** The kubelet ignores a volume that no container mounts, and a StatefulSet replaces one that has a claim template. */
function isUsed(
  workload: PodSpecWithPath,
  claimNames: readonly string[],
  { name, persistentVolumeClaim }: Volume,
): boolean {
  if (claimNames.includes(name)) return false
  const mounts = containersOf(workload).flatMap(({ container }) => container.volumeMounts ?? [])
  // The scheduler requires every PersistentVolumeClaim of a Pod to exist, even one that no container mounts.
  return persistentVolumeClaim !== undefined || mounts.some((mount) => mount.name === name)
}

function podTargets(workload: PodSpecWithPath, claimNames: readonly string[]): readonly Target[] {
  const { spec, specPath } = workload
  const accountField = spec.serviceAccountName ? 'serviceAccountName' : 'serviceAccount'
  return [
    { kind: 'ServiceAccount', name: spec[accountField], path: [...specPath, accountField] },
    { kind: 'PriorityClass', name: spec.priorityClassName, path: [...specPath, 'priorityClassName'] },
    { kind: 'RuntimeClass', name: spec.runtimeClassName, path: [...specPath, 'runtimeClassName'] },
    ...(spec.imagePullSecrets ?? []).map(
      ({ name }, index): Target => ({
        kind: 'Secret',
        name,
        path: [...specPath, 'imagePullSecrets', index, 'name'],
        podsStartWithoutIt: true,
      }),
    ),
    ...containersOf(workload).flatMap(({ container, path }) => containerTargets(container, path)),
    ...(spec.volumes ?? []).flatMap((volume, index) =>
      isUsed(workload, claimNames, volume) ? volumeTargets(volume, [...specPath, 'volumes', index]) : [],
    ),
  ]
}

const ingressTargets = ({ spec }: Ingress): readonly Target[] => [
  { kind: 'IngressClass', name: spec?.ingressClassName, path: ['spec', 'ingressClassName'] },
  ...(spec?.tls ?? []).map(
    ({ secretName }, index): Target => ({
      kind: 'Secret',
      name: secretName,
      path: ['spec', 'tls', index, 'secretName'],
      podsStartWithoutIt: true,
    }),
  ),
]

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

const toReferences = (
  { manifest, namespace }: Pick<DecodedManifest, 'manifest' | 'namespace'>,
  targets: readonly Target[],
) =>
  targets.flatMap(({ name, ...target }): readonly Reference[] =>
    name ? [{ ...target, name, namespace: CLUSTER_SCOPED.includes(target.kind) ? '' : namespace, from: manifest }] : [],
  )

/** @param claimNames The volumes that come from claim templates. */
export const podReferencesOf = (
  owner: Pick<DecodedManifest, 'manifest' | 'namespace'>,
  pod: PodSpecWithPath,
  claimNames: readonly string[],
): readonly Reference[] => toReferences(owner, podTargets(pod, claimNames))

const claimNamesOf = ({ object }: Workload): readonly string[] =>
  ((object as Partial<StatefulSet>).spec?.volumeClaimTemplates ?? []).flatMap(({ metadata }) => metadata?.name ?? [])

function namespaceReference(manifest: Manifest): readonly Reference[] {
  const name = writtenMetadata(manifest.object).namespace
  if (typeof name !== 'string' || kindOf(manifest) === 'Namespace' || builtInKindOf(manifest)?.namespaced === false)
    return []
  return toReferences({ manifest, namespace: '' }, [{ kind: 'Namespace', name, path: ['metadata', 'namespace'] }])
}

/** The tokens controller deletes a token Secret whose ServiceAccount does not exist. */
const tokenTargets = ({ type, metadata }: Secret): readonly Target[] =>
  type === ACCOUNT_TOKEN_SECRET_TYPE
    ? [
        {
          kind: 'ServiceAccount',
          name: metadata?.annotations?.[ACCOUNT_NAME_ANNOTATION],
          path: ['metadata', 'annotations', ACCOUNT_NAME_ANNOTATION],
        },
      ]
    : []

/** Includes optional references. */
export const allReferencesOf = (inventory: ManifestIndex): readonly Reference[] => [
  ...inventory.manifests.flatMap(namespaceReference),
  ...inventory.workloads.flatMap((workload) => podReferencesOf(workload, workload, claimNamesOf(workload))),
  ...inventory.all<Ingress>('Ingress').flatMap((entry) => toReferences(entry, ingressTargets(entry.object))),
  ...inventory.all<Secret>('Secret').flatMap((entry) => toReferences(entry, tokenTargets(entry.object))),
  ...claimsOf(inventory).flatMap(({ owner, path, className }) =>
    toReferences(owner, [{ kind: 'StorageClass', name: className, path: [...path, 'spec', 'storageClassName'] }]),
  ),
]

export const referencesOf = (inventory: ManifestIndex): readonly Reference[] =>
  allReferencesOf(inventory).filter(({ isOptional }) => !isOptional)
