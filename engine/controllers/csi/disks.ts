/**
 * A disk of the cloud, as a kubelet knows it: where it is mounted on a machine, and how one tells that it is there.
 *
 * Upstream: pkg/volume/csi/csi_util.go
 */
import type { PersistentVolume } from '../../api/types.generated.ts'
import type { Command } from '../../client/controller.ts'
import { sha256 } from '../../std/digests.ts'
import { asking } from '../ask.ts'

type Driven = NonNullable<NonNullable<PersistentVolume['spec']>['csi']>

/** The name of the simulated CSI driver. */
export const DISK_DRIVER = 'disk.csi.example.com'

/** As Nodes call it. */
export const volumeNameOn = ({ driver, volumeHandle }: Driven): string => `kubernetes.io/csi/${driver}^${volumeHandle}`

/** The directory of a volume on every machine that has mounted it. */
export const directoryOf = ({ driver, volumeHandle }: Driven): string =>
  `/var/lib/kubelet/plugins/kubernetes.io/csi/${driver}/${sha256(volumeHandle)}`

/** The name says which volume is attached where, so that it cannot be asked for twice. */
export const attachmentName = (handle: string, driver: string, node: string): string =>
  `csi-${sha256(`${handle}${driver}${node}`)}`

// ---- where disks are kept ----

/** What a driver asks of those who keep the disks: it is done before anything else happens to them. */
export interface DiskWork {
  readonly driver: string
  readonly handle: string
  /** Of which other disk this one is a copy; nothing where it goes. */
  readonly from?: string
}

export const DISKS = 'disks'

const ask = (verb: 'create' | 'delete', work: DiskWork): Command =>
  asking({ verb, resource: DISKS, body: work as never }, { beyond: true })

export const copyDisk = (driver: string, from: string, handle: string): Command =>
  ask('create', { driver, handle, from })

export const eraseDisk = (driver: string, handle: string): Command => ask('delete', { driver, handle })
