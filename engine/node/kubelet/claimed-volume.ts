/**
 * Resolves a PersistentVolumeClaim volume to its PersistentVolume, and stages CSI and local volumes on the node.
 *
 * Upstream: pkg/kubelet/volumemanager/populator (createVolumeSpec), pkg/volume/local, pkg/volume/csi
 * Left out: checking the volume's node affinity (the scheduler does); the two-minute mount timeout Event; drivers that
 * need no attachment.
 */
import { keyFor } from '../../api/object.ts'
import type { CSINode, Node, PersistentVolume, PersistentVolumeClaim, Pod, Volume } from '../../api/types.generated.ts'
import { attachmentName, DISK_DRIVER, directoryOf, volumeNameOn } from '../../controllers/csi/disks.ts'
import { noFiles, textFile } from '../../images/file-tree.ts'
import { deleteSorted, getSorted, setSorted, visitSorted } from '../../std/sorted.ts'
import type { Turn } from '../turn.ts'
import { isOnHost } from './host-path.ts'
import type { MissingReference } from './missing-reference.ts'

/** The fields of a PersistentVolume spec that are not volume sources. */
const ABOUT_A_VOLUME: ReadonlySet<string> = new Set([
  'capacity',
  'accessModes',
  'claimRef',
  'persistentVolumeReclaimPolicy',
  'storageClassName',
  'mountOptions',
  'volumeMode',
  'nodeAffinity',
  'volumeAttributesClassName',
])

/** Returns the bound PersistentVolume, or an error message. */
function volumeBehind(turn: Turn, namespace: string | undefined, name: string): PersistentVolume | string {
  const claim = turn.at.view.get<PersistentVolumeClaim>('persistentvolumeclaims', keyFor(namespace, name))
  if (!claim) return `failed to fetch PVC from API server: persistentvolumeclaims "${name}" not found`
  const volume = turn.at.view.get<PersistentVolume>('persistentvolumes', claim.spec.volumeName ?? '')
  return claim.status?.phase === 'Bound' && volume ? volume : 'PVC is not bound'
}

type Driven = NonNullable<PersistentVolume['spec']['csi']>

/** CSI NodeStageVolume: copies the disk's contents from the machine that last had it attached. */
function stage(turn: Turn, directory: string, attachment: string): void {
  const data = `${directory}/vol_data.json`
  const text = JSON.stringify({ attachmentID: attachment })
  if (getSorted(turn.machine.files, data)?.text === text) return
  const others = turn.at.outside?.().filesElsewhere(turn.machine.name, data) ?? noFiles
  const known = getSorted(others, data) ? others : turn.machine.files
  let { files } = turn.machine
  visitSorted(turn.machine.files, (_, path) => void (path.startsWith(directory) && (files = deleteSorted(files, path))))
  visitSorted(known, (node, path) => void (path.startsWith(directory) && (files = setSorted(files, path, node))))
  files = setSorted(files, data, textFile(text, 0o644, turn.at.now))
  turn.machine = { ...turn.machine, files }
}

/** Stages a CSI volume at its global mount path, once the Node's status lists it as attached. */
function diskOf(turn: Turn, name: string, csi: Driven): Volume | MissingReference {
  const node = turn.machine.name
  const drivers = turn.at.view.get<CSINode>('csinodes.storage.k8s.io', node)?.spec.drivers ?? []
  if (!drivers.some((driver) => driver.name === csi.driver)) {
    if (turn.machine.isStandIn && csi.driver !== DISK_DRIVER) return { name, emptyDir: {} }
    const why = `driver name ${csi.driver} not found in the list of registered CSI drivers`
    return { problem: `MountVolume.MountDevice failed for volume "${name}" : kubernetes.io/csi: ${why}` }
  }
  const attached = turn.at.view.get<Node>('nodes', node)?.status?.volumesAttached ?? []
  if (!attached.some((one) => one.name === volumeNameOn(csi))) return { problem: '' }
  const directory = directoryOf(csi)
  const id = attachmentName(csi.volumeHandle, csi.driver, node)
  const attachment = turn.at.outside?.().look().get('volumeattachments.storage.k8s.io', id)
  stage(turn, directory, attachment?.metadata.uid ?? id)
  return { name, hostPath: { path: `${directory}/globalmount` } }
}

/** Returns the volume that a claim resolves to, or the message for the FailedMount Event. */
export function behindClaim(turn: Turn, { metadata }: Pod, volume: Volume, claim: string): Volume | MissingReference {
  const found = volumeBehind(turn, metadata.namespace, claim)
  if (typeof found === 'string') {
    const lists = `unmounted volumes=[${volume.name}], unattached volumes=[], failed to process volumes=[${volume.name}]`
    return {
      problem: `Unable to attach or mount volumes: ${lists}: error processing PVC ${metadata.namespace}/${claim}: ${found}`,
    }
  }
  const { name } = found.metadata
  const { local, csi, ...rest } = found.spec
  if (csi) return diskOf(turn, name, csi)
  if (!local)
    return { name, ...Object.fromEntries(Object.entries(rest).filter(([field]) => !ABOUT_A_VOLUME.has(field))) }
  if (turn.machine.isStandIn || isOnHost(turn, local.path)) return { name, hostPath: { path: local.path } }
  const problem = `MountVolume.NewMounter initialization failed for volume "${name}" : path "${local.path}" does not exist`
  return { problem }
}
