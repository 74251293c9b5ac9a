/** The signs that the Pods of a workload store data: in volumes, or in a database file that their settings name. */
import type { PersistentVolume, PersistentVolumeClaim, Volume } from '../../../api/types.generated.ts'
import { isForOneNode } from '../../../kinds/core/persistentvolume/access-modes.ts'
import { jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import type { Target } from './remedy.ts'
import { settingsOf, textsOf } from './settings.ts'

/** `/data/app.db` and `file:app.db` are files, and `postgres://main.db` is a host. */
const EMBEDDED_DATABASE =
  /sqlite|jdbc:(?:h2:|hsqldb:(?:file|mem):|derby:(?!\/\/))|(?:(?<!\/)\/|file:)[\w-]+\.(?:db3?|duckdb)(?![\w.:-])/i

/** An init container counts too, because it may migrate the database whose path the image of the program has built in. */
export function embeddedDatabaseOf(target: Target): string | undefined {
  const user = settingsOf(target).find((settings) => textsOf(settings).some((text) => EMBEDDED_DATABASE.test(text)))
  return user && `container "${user.container}" uses an embedded database, which replicas would not share`
}

/** The volume types that attach one existing block device. */
const DISK_VOLUME_TYPES: readonly string[] = [
  'awsElasticBlockStore',
  'azureDisk',
  'cinder',
  'fc',
  'gcePersistentDisk',
  'iscsi',
  'portworxVolume',
  'rbd',
  'vsphereVolume',
]

/** Why only one node can use a volume or PersistentVolume, as the rest of a sentence about it. */
function whyOnOneNode(source: object): string | undefined {
  const disk = DISK_VOLUME_TYPES.find((type) => type in source)
  if (disk) return `is a disk (${disk}), to which only one node may write`
  const folder = ['hostPath', 'local'].find((type) => type in source)
  return folder && `is a ${folder} volume, which replicas on other nodes would not share`
}

function whyClaimIsExclusive({ workload: { namespace }, index }: Target, claimName: string): string | undefined {
  const claim = index.find<PersistentVolumeClaim>('PersistentVolumeClaim', namespace, claimName)?.object.spec
  const modes = claim?.accessModes ?? []
  if (isForOneNode(modes)) return `is ${modes[0] ?? 'not known to be ReadWriteMany'}`
  for (const { name, object } of index.all<PersistentVolume>('PersistentVolume')) {
    const spec = object.spec ?? {}
    const isAvailable = spec.claimRef
      ? spec.claimRef.name === claimName
      : (spec.storageClassName ?? '') === (claim?.storageClassName ?? '')
    const reason = (claim?.volumeName ? claim.volumeName === name : isAvailable) && whyOnOneNode(spec)
    if (reason) return `can bind to PersistentVolume "${name}". That ${reason}`
  }
  return undefined
}

/** A claim template replaces the volume of the same name. */
function commonVolumesOf({ workload: { spec, object } }: Target): readonly Volume[] {
  const replaced = jsonListAt(object, 'spec', 'volumeClaimTemplates').map((one) => jsonTextAt(one, 'metadata', 'name'))
  return (spec.volumes ?? []).filter(({ name }) => !replaced.includes(name))
}

export function exclusiveVolumeOf(target: Target): string | undefined {
  for (const volume of commonVolumesOf(target)) {
    const claimName = volume.persistentVolumeClaim?.claimName
    const reason = claimName === undefined ? whyOnOneNode(volume) : whyClaimIsExclusive(target, claimName)
    const subject = claimName === undefined ? `volume "${volume.name}"` : `PersistentVolumeClaim "${claimName}"`
    if (reason) return `its ${subject} ${reason}`
  }
  return undefined
}

const SHARED_VOLUME_TYPES = ['persistentVolumeClaim', 'nfs', 'cephfs', 'glusterfs', 'azureFile'] as const

/** That several nodes can mount a volume does not mean that the program can share its files. */
export function writableVolumeOf({ workload: { spec } }: Target): string | undefined {
  const mounts = [...spec.containers, ...(spec.initContainers ?? [])].flatMap(({ volumeMounts }) => volumeMounts ?? [])
  const isWritten = (volume: Volume): boolean =>
    SHARED_VOLUME_TYPES.some((type) => volume[type] && !volume[type].readOnly) &&
    mounts.some(({ name, readOnly }) => name === volume.name && !readOnly)
  const written = spec.volumes?.find(isWritten)
  return written && `it can write to the persistent volume "${written.name}", and two writers might corrupt its data`
}
