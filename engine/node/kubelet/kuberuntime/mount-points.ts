/**
 * Decides whether the container runtime can mount a container's volumes at their paths. The kubelet and a lint share
 * this, and each supplies what it knows about the image and the volumes. What is not known never causes a refusal.
 *
 * Upstream: runc's libcontainer/rootfs_linux.go; pkg/volume/util/nested_volumes.go
 * Left out: new paths in /sys, mount points in read-only claims and host paths, and symlinks other than /var/run.
 */

import type { Container, Pod, Volume, VolumeMount } from '../../../api/types.generated.ts'
import { OS_LABEL } from '../../../api/well-known-names.ts'
import { normalizePath } from '../../../images/file-tree.ts'
import { hasSubPath } from '../volumes/sub-path-snapshots.ts'
import { isRendered } from '../volumes/volume-manager.ts'
import { containersOfEveryKind } from './container-kind.ts'

export interface KnownFiles {
  /** In the image, /var/run is a symlink to /run. */
  readonly linksVarRun: boolean
  readonly kindInImage: (path: string) => string | undefined
  /** Whether a ConfigMap, Secret or similar volume is known to have a file at this absolute path. */
  readonly hasFile: (volume: Volume, path: string) => boolean
}

export type MountObstacle = 'over-root' | 'over-dev' | 'over-proc' | 'inside-proc' | 'wrong-type' | 'read-only-parent'

export interface RefusedMount {
  readonly obstacle: MountObstacle
  /** The mount that fails. */
  readonly mount: VolumeMount
  /** The read-only mount in which its mount point cannot be created. */
  readonly parent?: VolumeMount
}

interface MountContext extends KnownFiles {
  readonly pod: Pod
  readonly mounts: readonly VolumeMount[]
}

/** The files that runc allows, because tools such as LXCFS replace them. */
const REPLACEABLE_IN_PROC =
  /^\/proc\/(?:cpuinfo|diskstats|meminfo|stat|swaps|uptime|loadavg|slabinfo|net\/dev|sys\/kernel\/ns_last_pid|sys\/crypto\/fips_enabled)$/

/** The kubelet adds this mount to every container. */
export const HOSTS_MOUNT: VolumeMount = { name: '', mountPath: '/etc/hosts' }

export function resolveMountPath(mountPath: string, linksVarRun: boolean): string {
  const path = normalizePath(mountPath)
  return linksVarRun ? path.replace(/^\/var\/run(?=\/|$)/, '/run') : path
}

/** The innermost mount above a path. */
export function mountAbove(
  mounts: readonly VolumeMount[],
  path: string,
  linksVarRun: boolean,
): VolumeMount | undefined {
  const inner = resolveMountPath(path, linksVarRun)
  const pathOf = ({ mountPath }: VolumeMount): string => resolveMountPath(mountPath, linksVarRun)
  return mounts
    .filter((mount) => inner.startsWith(`${pathOf(mount)}/`))
    .sort((first, second) => pathOf(second).length - pathOf(first).length)[0]
}

export const mountedVolume = ({ spec }: Pod, { name }: VolumeMount): Volume =>
  spec.volumes?.find((volume) => volume.name === name) ?? { name }

function reservedPathObstacle(path: string, { hostPath }: Volume): MountObstacle | undefined {
  if (path.startsWith('/proc/')) return REPLACEABLE_IN_PROC.test(path) ? undefined : 'inside-proc'
  // The node's own /proc and /dev work, and so does its root directory with older versions of runc.
  if (hostPath && (path !== '' || hostPath.path === '/')) return undefined
  if (path === '') return 'over-root'
  if (path === '/dev') return 'over-dev'
  return path === '/proc' ? 'over-proc' : undefined
}

/** Whether the mount is a file or a directory, if that is known. */
function kindOfMount({ pod, hasFile }: MountContext, mount: VolumeMount): string | undefined {
  const volume = mountedVolume(pod, mount)
  if (!hasSubPath(mount)) return isRendered(volume) || volume.emptyDir ? 'directory' : undefined
  return mount.subPath && isRendered(volume) && hasFile(volume, normalizePath(mount.subPath)) ? 'file' : undefined
}

/**
 * Whether the kubelet creates this directory in a ConfigMap or similar volume for a mount below it. It compares the paths
 * as they are written, so it overlooks a mount that is nested only through a symlink.
 */
const hasNestedMountPoint = (pod: Pod, volume: string, point: string): boolean =>
  containersOfEveryKind(pod).some(({ volumeMounts = [] }) =>
    volumeMounts.some(({ mountPath }) => {
      const path = normalizePath(mountPath)
      const parent = path.endsWith(point) ? mountAbove(volumeMounts, path, false) : undefined
      return parent?.name === volume && normalizePath(parent.mountPath) + point === path
    }),
  )

const isEverWritable = (pod: Pod, volume: string): boolean =>
  containersOfEveryKind(pod).some(({ volumeMounts }) =>
    volumeMounts?.some(({ name, readOnly }) => name === volume && !readOnly),
  )

function nestingObstacle(context: MountContext, mount: VolumeMount, parent: VolumeMount): MountObstacle | undefined {
  const { pod, linksVarRun, hasFile } = context
  const outer = mountedVolume(pod, parent)
  if (outer.emptyDir) return isEverWritable(pod, outer.name) ? undefined : 'read-only-parent'
  if (!isRendered(outer) || hasSubPath(parent)) return undefined
  const prefix = resolveMountPath(parent.mountPath, linksVarRun)
  const point = resolveMountPath(mount.mountPath, linksVarRun).slice(prefix.length)
  if (!hasNestedMountPoint(pod, outer.name, point)) return hasFile(outer, point) ? undefined : 'read-only-parent'
  // Within one volume, the kubelet's directory also takes the place of the file that the subPath names.
  return mount.name !== parent.name && kindOfMount(context, mount) === 'file' ? 'wrong-type' : undefined
}

function refusalOf(context: MountContext, mount: VolumeMount): RefusedMount | undefined {
  const parent = mountAbove(context.mounts, mount.mountPath, context.linksVarRun)
  if (parent) {
    const obstacle = nestingObstacle(context, mount, parent)
    return obstacle && { obstacle, mount, ...(obstacle === 'read-only-parent' && { parent }) }
  }
  const kinds = [kindOfMount(context, mount), context.kindInImage(normalizePath(mount.mountPath))]
  return kinds.includes('file') && kinds.includes('directory') ? { obstacle: 'wrong-type', mount } : undefined
}

export function findRefusedMount(pod: Pod, container: Container, known: KnownFiles): RefusedMount | undefined {
  const { volumeMounts: mounts = [] } = container
  if ((pod.spec.os?.name ?? pod.spec.nodeSelector?.[OS_LABEL]) === 'windows') return undefined
  for (const mount of mounts) {
    const obstacle = reservedPathObstacle(normalizePath(mount.mountPath), mountedVolume(pod, mount))
    if (obstacle) return { obstacle, mount }
  }
  const context = { ...known, pod, mounts }
  return [...mounts, HOSTS_MOUNT].map((mount) => refusalOf(context, mount)).find(Boolean)
}
