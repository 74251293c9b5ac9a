/**
 * Names and paths of CSI volumes, shared by the driver and the kubelet.
 *
 * Upstream: pkg/volume/csi/csi_util.go
 */
import type { PersistentVolume } from '../../api/types.generated.ts'
import type { Command } from '../../client/controller.ts'
import { sha256 } from '../../std/digests.ts'
import { requestCommand } from '../requests.ts'

type CsiVolumeSource = NonNullable<NonNullable<PersistentVolume['spec']>['csi']>

/** The name of the simulated CSI driver. */
export const DISK_DRIVER = 'disk.csi.example.com'

/** The unique volume name used in a Node's status. */
export const uniqueVolumeName = ({ driver, volumeHandle }: CsiVolumeSource): string =>
  `kubernetes.io/csi/${driver}^${volumeHandle}`

/** The volume's staging directory on a machine. */
export const directoryOf = ({ driver, volumeHandle }: CsiVolumeSource): string =>
  `/var/lib/kubelet/plugins/kubernetes.io/csi/${driver}/${sha256(volumeHandle)}`

/** The name is derived from the volume, driver and node, so the same attachment cannot be created twice. */
export const attachmentName = (handle: string, driver: string, node: string): string =>
  `csi-${sha256(`${handle}${driver}${node}`)}`

/** A request to the storage backend. It takes effect before any other operation on the disk. */
export interface DiskOperation {
  readonly driver: string
  readonly handle: string
  /** The source disk of a copy. Absent for a deletion. */
  readonly from?: string
}

export const DISKS = 'disks'

const diskRequest = (verb: 'create' | 'delete', operation: DiskOperation): Command =>
  requestCommand({ verb, resource: DISKS, body: { ...operation } }, { toCloudProvider: true })

export const copyDisk = (driver: string, from: string, handle: string): Command =>
  diskRequest('create', { driver, handle, from })

export const eraseDisk = (driver: string, handle: string): Command => diskRequest('delete', { driver, handle })
