/** Invariants and liveness properties of PersistentVolumes and their attachments. */

import { isDeleting, type KubeObject } from '../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim, Pod, VolumeAttachment } from '../api/types.generated.ts'
import { PVC_PROTECTION_FINALIZER } from '../api/well-known-names.ts'
import type { Fact } from '../cluster/fact.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject, type LoggedChange, objectsByIndex } from '../etcd/store.ts'
import { always, eachStep, eventually, type Property } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { hasNodes } from './preconditions.ts'
import { forEach } from './violations.ts'

const ATTACHMENTS = 'volumeattachments.storage.k8s.io'

/** Whether a volume that only one node may use is attached. */
function isExclusiveAttachment({ spec, status }: VolumeAttachment, world: World): boolean {
  const name = spec.source.persistentVolumeName ?? ''
  const volume = getObject(storeOf(world), 'persistentvolumes', name) as PersistentVolume | undefined
  const isShared = volume?.spec?.accessModes?.some((mode) => mode === 'ReadWriteMany' || mode === 'ReadOnlyMany')
  return status?.attached === true && volume !== undefined && !isShared
}

function leaked({ spec }: PersistentVolume, world: World): string | undefined {
  const { namespace, name, uid } = spec?.claimRef ?? {}
  if (!uid || spec?.persistentVolumeReclaimPolicy !== 'Delete') return undefined
  const claim = getObject(storeOf(world), 'persistentvolumeclaims', `${namespace}/${name}`)
  return claim?.metadata.uid === uid ? undefined : `its claim ${namespace}/${name} is gone`
}

const isProtected = (claim: KubeObject | undefined): boolean =>
  claim?.metadata.finalizers?.includes(PVC_PROTECTION_FINALIZER) === true

/** A Pending Pod may have been bound just after the controller looked, and a force-deleted one may count as stopped. */
const podRunningWith = (world: World, claimKey: string): Pod | undefined =>
  objectsByIndex(storeOf(world), 'pods', 'uses', `persistentvolumeclaims/${claimKey}`).find(
    ({ metadata, spec, status }) =>
      spec.nodeName && status?.phase === 'Running' && metadata.deletionGracePeriodSeconds !== 0,
  )

/** A user who removes the finalizer by hand gives up the protection. */
function removedInUse({ key, before, after }: LoggedChange, world: World, fact: Fact): string | undefined {
  if (!isProtected(before) || isProtected(after)) return undefined
  const isReleased = 'client' in fact && fact.client === 'pvc-protection-controller'
  const ignoresFinalizer = !after && !isDeleting(before!)
  const pod = isReleased || ignoresFinalizer ? podRunningWith(world, key) : undefined
  return pod && `Pod ${pod.metadata.name} still runs with it`
}

export const persistentVolumeProperties: readonly Property[] = [
  eachStep('a claim is never removed while a running Pod uses it', {
    because: 'its volume could be deleted while it is mounted',
    appliesTo: hasNodes,
    of: 'persistentvolumeclaims',
    exercised: ({ key, after }, world) =>
      after !== undefined && isDeleting(after) && podRunningWith(world, key) !== undefined,
    check: removedInUse,
  }),
  always('no two PVCs are bound to the same PersistentVolume', {
    because: 'two uncoordinated writers corrupt a volume',
    appliesTo: hasNodes,
    of: 'persistentvolumeclaims',
    exercised: (object) => (object as PersistentVolumeClaim).status?.phase === 'Bound',
    check: (object, world) => {
      const { metadata, spec, status } = object as PersistentVolumeClaim
      if (!spec?.volumeName || status?.phase !== 'Bound') return undefined
      const volume = getObject(storeOf(world), 'persistentvolumes', spec.volumeName) as PersistentVolume | undefined
      const owner = volume?.spec?.claimRef
      return owner?.uid && owner.uid !== metadata.uid
        ? `it is bound to ${spec.volumeName}, which belongs to ${owner.namespace}/${owner.name}`
        : undefined
    },
  }),
  always('a ReadWriteOnce volume is attached to at most one node', {
    because: 'mounting a file system on two nodes corrupts it',
    appliesTo: hasNodes,
    of: ATTACHMENTS,
    exercised: (object, world) => isExclusiveAttachment(object as VolumeAttachment, world),
    check: (object, world) => {
      if (!isExclusiveAttachment(object as VolumeAttachment, world)) return undefined
      const { metadata, spec } = object as VolumeAttachment
      const name = spec.source.persistentVolumeName
      const others = objectsByIndex(storeOf(world), ATTACHMENTS, 'uses', `persistentvolumes/${name}`)
      const other = others.find((one) => one.metadata.name !== metadata.name && one.status?.attached)
      return other && `${name} is attached to ${spec.nodeName} and to ${other.spec.nodeName}`
    },
  }),
  eventually('no PersistentVolume with reclaim policy Delete outlives its claim', {
    because: 'a leaked disk costs money',
    within: minutes(12),
    appliesTo: hasNodes,
    of: 'persistentvolumes',
    exercised: ({ after }) => (after as PersistentVolume | undefined)?.status?.phase === 'Released',
    check: forEach('persistentvolumes', leaked),
  }),
]
