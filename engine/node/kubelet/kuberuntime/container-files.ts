/**
 * A container's filesystem: a writable layer over the image, its volume mounts, and the files that the kubelet
 * generates. Changes are written back to their sources after a process runs.
 *
 * Left out: /sys except for cgroup limits, nonstandard devices, mount propagation.
 */

import type { Container, VolumeMount } from '../../../api/types.generated.ts'
import { type Credentials, SETGID } from '../../../images/file-permissions.ts'
import {
  directory,
  type FileNode,
  type Files,
  fileTree,
  type Mount,
  noFiles,
  normalizePath,
  textFile,
} from '../../../images/file-tree.ts'
import type { ImageContent } from '../../../images/registry/image-content.ts'
import { imageFiles } from '../../../images/registry/image-files.ts'
import { lazy } from '../../../std/cache.ts'
import { getOwn } from '../../../std/own.ts'
import { isWithin } from '../../../std/paths.ts'
import { getSorted, hasSorted, setSorted } from '../../../std/sorted.ts'
import type { Millis } from '../../../std/time.ts'
import { HOST } from '../../machine-state.ts'
import type { NodeContext } from '../../node-context.ts'
import type { ContainerTree } from '../../runtime/container-tree.ts'
import { type ContainerRecord, readySandbox } from '../../runtime/cri.ts'
import { imageOf } from '../../runtime/image-store.ts'
import { cgroupMount } from '../cm/cgroup.ts'
import { isMissing } from '../envvars/missing-reference.ts'
import { hostnameOf, hostsFile, resolvConf } from '../network/pod-dns.ts'
import type { PodRecord } from '../pod-record.ts'
import { hostFiles } from '../volumes/host-path.ts'
import { filesOfImage } from '../volumes/image-volume-source.ts'
import { persistMount } from '../volumes/persist-mount.ts'
import { resolveSubPath, subtreeAt } from '../volumes/sub-path.ts'
import { hasSubPath, snapshotKey } from '../volumes/sub-path-snapshots.ts'
import { inMemory, isRendered, isServiceAccountVolume, renderVolume } from '../volumes/volume-manager.ts'
import { resolveVolume } from '../volumes/volume-source.ts'
import { boundingSetOf } from './capabilities.ts'

const fileMount = (at: string, text: string): Mount => ({
  at,
  files: setSorted(noFiles, '', textFile(text)),
  readOnly: false,
  fileSystem: 'ext4',
  source: '',
  single: true,
})

interface Source {
  readonly name: string
  readonly files: () => Files
  readonly fileSystem: string
  /** Overrides the volumeMount: ConfigMap and similar volumes are always read-only. */
  readonly readOnly?: boolean
}

/** Finds the files of a volume, which are stored with the Pod or on the machine. */
function sourceOf(
  ctx: NodeContext,
  record: PodRecord,
  { name, ...mount }: VolumeMount,
  id: string,
): Source | undefined {
  const named = record.pod.spec.volumes?.find((candidate) => candidate.name === name)
  const volume = named && resolveVolume(ctx, record.pod, named)
  if (!volume || isMissing(volume)) return undefined
  const { image, hostPath } = volume
  if (image) return { name: '', files: () => filesOfImage(ctx, image), fileSystem: 'overlay', readOnly: true }
  if (hostPath)
    return {
      name: `host ${normalizePath(hostPath.path)}`,
      files: () => hostFiles(ctx, hostPath.path),
      fileSystem: 'ext4',
      readOnly: named.persistentVolumeClaim?.readOnly ?? false,
    }
  const files = () =>
    (hasSubPath(mount) ? record.volumes[snapshotKey(name, id)] : undefined) ??
    getOwn(record.volumes, name) ??
    (isServiceAccountVolume(volume) ? renderVolume(ctx, record, volume) : undefined) ??
    noFiles
  return {
    name: `volume ${name}`,
    files,
    fileSystem: inMemory(volume) ? 'tmpfs' : 'ext4',
    readOnly: isRendered(volume),
  }
}

/** A read-only volume is generated when a process first reads it. Most never read their ServiceAccount token. */
function readOnlyMount(at: string, source: Source, now: Millis): Mount {
  const files = lazy(() => withRoot(source.files(), noFiles, now))
  return {
    at,
    get files() {
      return files()
    },
    readOnly: true,
    fileSystem: source.fileSystem,
    source: `${source.name}\n`,
  }
}

const withRoot = (files: Files, volume: Files, now: Millis): Files =>
  files.size === 0 ? setSorted(noFiles, '', newSubPathRoot(volume, now)) : files

function volumeMounts(
  ctx: NodeContext,
  record: PodRecord,
  container: Container,
  id: string,
  variables: ReadonlyMap<string, string>,
): Mount[] {
  const mounts: Mount[] = []
  for (const mount of container.volumeMounts ?? []) {
    const source = sourceOf(ctx, record, mount, id)
    if (!source) continue
    const at = normalizePath(mount.mountPath)
    if (source.readOnly && !hasSubPath(mount)) {
      mounts.push(readOnlyMount(at, source, ctx.env.now))
      continue
    }
    const volume = source.files()
    const { files, real } = hasSubPath(mount) ? resolveSubPath(volume, mount, variables) : { files: volume, real: '' }
    mounts.push({
      at,
      files: withRoot(files, volume, ctx.env.now),
      readOnly: source.readOnly || (mount.readOnly ?? false),
      fileSystem: source.fileSystem,
      source: `${source.name}\n${real}`,
    })
  }
  return mounts
}

/** The kubelet creates a missing subPath as root, with the mode of its volume. */
function newSubPathRoot(files: Files, now: Millis): FileNode {
  const { mode, gid } = getSorted(files, '') ?? directory()
  return { ...directory(mode, now), gid: mode & SETGID ? gid : 0 }
}

/** A mount's source is `volume NAME`, a newline and the subPath. A new subPath contains only its root directory. */
const isNewSubPath = (mount: Mount): boolean => /^volume [^\n]*\n./.test(mount.source) && mount.files.size === 1

export const hasSubPaths = ({ volumeMounts: mounts = [] }: Container): boolean =>
  mounts.some(({ subPath, subPathExpr }) => subPath || subPathExpr)

export const sysctlPath = (name: string): string => `/proc/sys/${name.replaceAll('.', '/')}`

/** Creates the termination message file, writable by any user. */
const withTerminationLog = (files: Files, path = ''): Files =>
  path === '' || hasSorted(files, path) ? files : setSorted(files, path, textFile('', 0o666))

/** The default capabilities include all that matter for files. */
const credentialsOf = (container: Container, { uid, gid, groups }: ContainerRecord): Credentials => ({
  uid,
  gid,
  groups,
  ...(container.securityContext?.capabilities && { capabilities: boundingSetOf(container) }),
})

/**
 * The runtime mounts an anonymous volume at each VOLUME of the image. It differs from the writable layer only below
 * another mount or in a read-only root, so elsewhere the layer holds its files.
 */
function imageVolumeMounts(
  record: PodRecord,
  { volumeMounts = [], securityContext }: Container,
  { id, volumesBelowMounts = [] }: ContainerRecord,
  content?: ImageContent,
): Mount[] {
  const isMounted = (at: string) => volumeMounts.some(({ mountPath }) => isWithin(at, normalizePath(mountPath)))
  const inReadOnlyRoot = securityContext?.readOnlyRootFilesystem
    ? (content?.volumes ?? []).filter((at) => !isMounted(at))
    : []
  return [...inReadOnlyRoot, ...volumesBelowMounts].map((at) => {
    const name = snapshotKey(at, id)
    const files = getOwn(record.volumes, name) ?? subtreeAt(imageFiles(content), at)
    return { at, files, readOnly: false, fileSystem: 'ext4', source: `volume ${name}\n` }
  })
}

export function containerTree(
  ctx: NodeContext,
  record: PodRecord,
  container: Container,
  running: ContainerRecord,
  variables: ReadonlyMap<string, string>,
): ContainerTree {
  const { pod } = record
  const { machine } = ctx
  if (record.pod.metadata.uid === HOST) return ctx.deps.host().treeOfHost(ctx)
  const ip = readySandbox(record.runtime)?.ip || machine.identity.address
  const image = imageOf(machine.images, running.imageDigest)
  const root: Mount = {
    at: '',
    files: withTerminationLog(
      record.layers[running.id] ?? imageFiles(image?.content),
      container.terminationMessagePath,
    ),
    readOnly: container.securityContext?.readOnlyRootFilesystem ?? false,
    fileSystem: 'overlay',
    source: `layer ${running.id}`,
  }
  const mounts: Mount[] = [
    root,
    fileMount('/etc/hosts', hostsFile(pod, ip, machine.name, machine.identity)),
    fileMount('/etc/hostname', `${hostnameOf(pod, machine.name)}\n`),
    fileMount('/etc/resolv.conf', resolvConf(pod, machine.identity, record.runtime.sandboxes[0]?.resolver)),
    ...(pod.spec.securityContext?.sysctls ?? []).map(({ name, value }) => fileMount(sysctlPath(name), `${value}\n`)),
    cgroupMount(record, container),
    ...imageVolumeMounts(record, container, running, image?.content),
    ...volumeMounts(ctx, record, container, running.id, variables),
  ]
  return {
    tree: fileTree(mounts, () => ctx.env.now, credentialsOf(container, running)),
    before: mounts.map((mount) => (isNewSubPath(mount) ? noFiles : mount.readOnly ? undefined : mount.files)),
  }
}

/** Writes changed mounts back to their sources. */
export function persistFiles(ctx: NodeContext, record: PodRecord, { tree, before }: ContainerTree): PodRecord {
  let next = record
  tree.mounts.forEach((mount, i) => {
    if (before[i] && mount.files !== before[i] && mount.source !== '') next = persistMount(ctx, next, mount)
  })
  return next
}
