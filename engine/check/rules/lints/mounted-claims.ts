/** Tells the lints about volumes which claim is behind a mount, and what kind of storage it gets. */

import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StatefulSet,
  StorageClass,
  Volume,
  VolumeMount,
} from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { isForOneNode } from '../../../kinds/core/persistentvolume/access-modes.ts'
import { specWithStorageClass, storageClassNameOf } from '../../../kinds/core/persistentvolume/storage-class.ts'
import { isDefaultStorageClass } from '../../../kinds/storage/storageclass/default-class.ts'
import { findStorageClass } from '../../deploy/setup/storage-classes.ts'
import { OPEN_STORAGE } from '../../knowledge/open-storage.ts'
import type { LintContext } from './input/lint.ts'
import { applicationManifestsOf, type LintInput, storedObject, storedObjects } from './input/lint-input.ts'

export const volumeOfMount = ({ spec }: Pod, { name }: VolumeMount): Volume | undefined =>
  spec.volumes?.find((volume) => volume.name === name)

export const storedClaim = (
  world: World,
  namespace: string | undefined,
  name: string,
): PersistentVolumeClaim | undefined => storedObject(world, 'persistentvolumeclaims', namespace, name)

type MountedClaimSpec = PersistentVolumeClaim['spec']

/**
 * The claim that a mount writes to, or its template. Undefined for another kind of volume, for a claim that the Pod uses read-only, and
 * for a claim that is not in the manifests.
 */
export function claimBehind(
  mount: VolumeMount,
  pod: Pod,
  { lintInput, object }: LintContext,
): MountedClaimSpec | undefined {
  const templates = object.kind === 'StatefulSet' ? (object as StatefulSet).spec.volumeClaimTemplates : undefined
  const template = templates?.find(({ metadata }) => metadata?.name === mount.name)
  if (template) return specWithStorageClass(template)
  const { ephemeral, persistentVolumeClaim: source } = volumeOfMount(pod, mount) ?? {}
  const namesWritableClaim = source && !source.readOnly
  // Of the remaining volumes, only a generic ephemeral volume has a claim to write to. The others give undefined.
  if (!namesWritableClaim) return specWithStorageClass(ephemeral?.volumeClaimTemplate)
  const claim = storedClaim(lintInput.world, pod.metadata.namespace, source.claimName)
  // A claim that is not in the manifests may hold files of any owner.
  return claim && lintInput.isApplied(claim) ? specWithStorageClass(claim) : undefined
}

/**
 * The StorageClass as the manifests of this application, or of another one in the repository (a neighbour), write it.
 * Without a name, it is the default class. The class in the simulated cluster does not tell: it names the simulated
 * driver, or is made up.
 */
export function declaredClass(name: string | undefined, lintInput: LintInput): StorageClass | undefined {
  const { neighbours = [], storageClasses } = lintInput
  const ownClass = applicationManifestsOf(lintInput)
    .filter(({ object }) => object.kind === 'StorageClass')
    .map(({ object }) => object as unknown as StorageClass)
    .find((one) => (name ? one.metadata?.name === name : isDefaultStorageClass(one)))
  if (ownClass) return ownClass
  // The default class must come from a neighbour, which shares the cluster. A named class is also looked up in `storageClasses`, which
  // has those of all applications outside environments.
  return name ? findStorageClass(name, ...neighbours, storageClasses) : findStorageClass(undefined, ...neighbours)
}

/** Whether the claim gets a new file system of its own, whose root directory belongs to root. */
export function isNewDisk(
  { accessModes = [], storageClassName = '', dataSource, selector }: MountedClaimSpec,
  { lintInput }: LintContext,
): boolean {
  // Such a claim gets a copy of other data, an existing volume, or shared storage.
  if (dataSource || selector || !isForOneNode(accessModes)) return false
  const stored = storedObject<StorageClass>(
    lintInput.world,
    'storageclasses.storage.k8s.io',
    undefined,
    storageClassName,
  )
  const provisioner = (declaredClass(storageClassName, lintInput) ?? stored)?.provisioner
  const mayBindDeclaredVolume = storedObjects<PersistentVolume>(lintInput.world, 'persistentvolumes').some(
    (volume) => lintInput.isApplied(volume) && (storageClassNameOf(volume) ?? '') === storageClassName,
  )
  const names = `${storageClassName} ${provisioner}`.toLowerCase()
  // `OPEN_STORAGE` lists storage whose volumes any user can write to, or whose server decides their owner.
  return !mayBindDeclaredVolume && !OPEN_STORAGE.some(({ namePart }) => names.includes(namePart))
}
