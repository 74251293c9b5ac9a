/** Finds the StorageClasses of claims, and the scope of their volumes: the zone or node to which each is tied. */

import type { StorageClass } from '../../../api/types.generated.ts'
import { NO_PROVISIONER } from '../../../api/well-known-names.ts'
import { MODELLED_PROVISIONERS } from '../../../diagnosis/storage/claims.ts'
import { isDefaultStorageClass } from '../../../kinds/storage/storageclass/default-class.ts'
import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { STORAGE_CLASS_NAMES } from '../../knowledge/storage-class-names.ts'
import { VOLUME_PROVISIONERS, type VolumeProvisioner } from '../../knowledge/volume-provisioners.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import { type Claim, claimsOf } from '../../model/objects/references.ts'
import { lookupKey, type Workload } from '../../model/objects/workload.ts'

export type VolumeScope = VolumeProvisioner['scope']

/** The named class, or else the default one, from the first index that has it. */
export const findStorageClass = (
  className: string | undefined,
  ...indexes: readonly (ObjectQueries | undefined)[]
): StorageClass | undefined =>
  indexes
    .flatMap((index) => index?.all<StorageClass>('StorageClass') ?? [])
    .find(({ name, object }) => (className === undefined ? isDefaultStorageClass(object) : name === className))?.object

/** Whether a claim has a class of the input whose provisioner only the stand-in driver can replace, such as `ebs.csi.aws.com`. */
export const needsStandInDriver = (index: ManifestIndex): boolean =>
  claimsOf(index).some(({ className }) => {
    const provisioner = findStorageClass(className, index)?.provisioner
    return provisioner !== undefined && ![...MODELLED_PROVISIONERS, NO_PROVISIONER].includes(provisioner)
  })

/** Whether a ConfigMap sets the provisioner up to use a shared filesystem. */
function usesSharedFilesystem({ unlessSetting }: VolumeProvisioner, index: ObjectQueries): boolean {
  if (!unlessSetting) return false
  return index.configMapValuesWith(unlessSetting.name).some((value) => unlessSetting.pattern.test(value))
}

/** Undefined unless the volumes of the class are known to stay where they were made. */
export function volumeScopeOf(
  storageClass: StorageClass | undefined,
  ...indexes: readonly (ObjectQueries | undefined)[]
): VolumeScope | undefined {
  const { provisioner = '', parameters = {} } = storageClass ?? {}
  const row = VOLUME_PROVISIONERS.find(
    ({ names, namePattern }) => names.includes(provisioner) || namePattern?.test(provisioner),
  )
  if (row && indexes.some((index) => index && usesSharedFilesystem(row, index))) return undefined
  const reachesFurther = Object.entries(parameters).some((parameter) => row?.unlessParameter?.test(parameter.join('=')))
  return reachesFurther ? undefined : row?.scope
}

/** What the name of a class that is not in the input suggests. Undefined if its volumes seem to be reachable from every node. */
export function guessedScopeOf(className: string | undefined): VolumeScope | undefined {
  const row = STORAGE_CLASS_NAMES.find(({ pattern }) => pattern.test(className ?? ''))
  return row ? row.scope : 'zone'
}

const claimsByOwner = memoize((index: ManifestIndex) =>
  groupBy(claimsOf(index), ({ owner }) => lookupKey(owner.kind, owner.namespace, owner.name)),
)

export const findClaim = (index: ManifestIndex, namespace: string, name: string): Claim | undefined =>
  claimsByOwner(index).get(lookupKey('PersistentVolumeClaim', namespace, name))?.[0]

export const claimTemplatesOf = (index: ManifestIndex, { kind, namespace, name }: Workload): readonly Claim[] =>
  claimsByOwner(index).get(lookupKey(kind, namespace, name)) ?? []

/** The claims that a workload names, and its templates for claims. */
export const claimsUsedBy = (index: ManifestIndex, workload: Workload): readonly Claim[] => [
  ...(workload.spec.volumes ?? []).flatMap(
    ({ persistentVolumeClaim }) => findClaim(index, workload.namespace, persistentVolumeClaim?.claimName ?? '') ?? [],
  ),
  ...claimTemplatesOf(index, workload),
]
