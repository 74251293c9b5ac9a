/**
 * Resolves a PersistentVolumeClaim volume to its PersistentVolume, and stages CSI and local volumes on the node. On a machine with
 * `isStandIn`, every local path is assumed to exist, and an emptyDir replaces a volume of an unknown CSI driver.
 *
 * Upstream: pkg/kubelet/volumemanager/populator (createVolumeSpec), pkg/volume/local, pkg/volume/csi
 * Left out: checking the volume's node affinity (the scheduler does); the two-minute mount timeout Event; drivers that
 * need no attachment.
 */
import { keyFor } from '../../../api/object.ts'
import type {
  CSINode,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Volume,
} from '../../../api/types.generated.ts'
import { attachmentName, DISK_DRIVER, directoryOf, uniqueVolumeName } from '../../../controllers/csi/disks.ts'
import { noFiles, textFile } from '../../../images/file-tree.ts'
import { deleteSorted, getSorted, setSorted, visitSorted } from '../../../std/sorted.ts'
import type { NodeContext } from '../../node-context.ts'
import type { MissingReference } from '../envvars/missing-reference.ts'
import { isOnHost } from './host-path.ts'
import { formatNewDisk } from './lost-and-found.ts'

/** The fields of a PersistentVolume spec that are not volume sources. */
const NON_SOURCE_FIELDS: ReadonlySet<string> = new Set([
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
export function boundVolumeOf(
  ctx: NodeContext,
  namespace: string | undefined,
  name: string,
): PersistentVolume | string {
  const claim = ctx.env.view.get<PersistentVolumeClaim>('persistentvolumeclaims', keyFor(namespace, name))
  if (!claim) return `failed to fetch PVC from API server: persistentvolumeclaims "${name}" not found`
  const volume = ctx.env.view.get<PersistentVolume>('persistentvolumes', claim.spec.volumeName ?? '')
  return claim.status?.phase === 'Bound' && volume ? volume : 'PVC is not bound'
}

type CsiSource = NonNullable<PersistentVolume['spec']['csi']>

/** CSI NodeStageVolume: copies the disk's contents from the machine that last had it attached. */
function stageVolume(ctx: NodeContext, directory: string, attachment: string): void {
  const data = `${directory}/vol_data.json`
  const text = JSON.stringify({ attachmentID: attachment })
  if (getSorted(ctx.machine.files, data)?.text === text) return
  const others = ctx.env.cluster?.().filesElsewhere(ctx.machine.name, data) ?? noFiles
  const sourceFiles = getSorted(others, data) ? others : ctx.machine.files
  let { files } = ctx.machine
  visitSorted(ctx.machine.files, (_, path) => void (path.startsWith(directory) && (files = deleteSorted(files, path))))
  visitSorted(sourceFiles, (node, path) => void (path.startsWith(directory) && (files = setSorted(files, path, node))))
  files = setSorted(files, data, textFile(text, 0o644, ctx.env.now))
  ctx.machine = { ...ctx.machine, files }
}

/** Stages a CSI volume at its global mount path, once the Node's status lists it as attached. */
function mountCsiDevice(ctx: NodeContext, name: string, csi: CsiSource): Volume | MissingReference {
  const node = ctx.machine.name
  // A plugin registers with the kubelet directly, so the kubelet's cache must not delay the news.
  const current = ctx.env.cluster?.().view() ?? ctx.env.view
  const drivers = current.get<CSINode>('csinodes.storage.k8s.io', node)?.spec.drivers ?? []
  if (!drivers.some((driver) => driver.name === csi.driver)) {
    if (ctx.machine.isStandIn && csi.driver !== DISK_DRIVER) return { name, emptyDir: {} }
    const cause = `driver name ${csi.driver} not found in the list of registered CSI drivers`
    return { problem: `MountVolume.MountDevice failed for volume "${name}" : kubernetes.io/csi: ${cause}` }
  }
  const attached = ctx.env.view.get<Node>('nodes', node)?.status?.volumesAttached ?? []
  if (!attached.some((one) => one.name === uniqueVolumeName(csi))) return { problem: '' }
  const directory = directoryOf(csi)
  const id = attachmentName(csi.volumeHandle, csi.driver, node)
  const attachment = ctx.env.cluster?.().view().get('volumeattachments.storage.k8s.io', id)
  stageVolume(ctx, directory, attachment?.metadata.uid ?? id)
  const path = `${directory}/globalmount`
  formatNewDisk(ctx, path, csi.fsType || 'ext4')
  return { name, hostPath: { path } }
}

/** Returns the volume that a claim resolves to, or the message for the FailedMount Event. */
export function resolveClaim(
  ctx: NodeContext,
  { metadata }: Pod,
  volume: Volume,
  claim: string,
): Volume | MissingReference {
  const found = boundVolumeOf(ctx, metadata.namespace, claim)
  if (typeof found === 'string') {
    const lists = `unmounted volumes=[${volume.name}], unattached volumes=[], failed to process volumes=[${volume.name}]`
    return {
      problem: `Unable to attach or mount volumes: ${lists}: error processing PVC ${metadata.namespace}/${claim}: ${found}`,
    }
  }
  const { name } = found.metadata
  const { local, csi, ...rest } = found.spec
  if (csi) return mountCsiDevice(ctx, name, csi)
  if (!local)
    return { name, ...Object.fromEntries(Object.entries(rest).filter(([field]) => !NON_SOURCE_FIELDS.has(field))) }
  if (ctx.machine.isStandIn || isOnHost(ctx, local.path)) return { name, hostPath: { path: local.path } }
  const problem = `MountVolume.NewMounter initialization failed for volume "${name}" : path "${local.path}" does not exist`
  return { problem }
}
