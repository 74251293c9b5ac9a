/** Lints about a volume that is mounted where a well-known database cannot initialize it, or does not keep its data. */

import type { Container, Pod } from '../../../api/types.generated.ts'
import { normalizePath } from '../../../images/file-tree.ts'
import { POSTGRES_17_DATA, volumesBelowMounts } from '../../../images/registry/image-volumes.ts'
import { hasSubPath } from '../../../node/kubelet/volumes/sub-path-snapshots.ts'
import { configLookupIn } from '../../deploy/container/config-objects.ts'
import { unseen, WHAT_EXISTS } from '../../findings/doubts.ts'
import { EMPTY_DATA_DIRECTORIES, type EmptyDataDirectory } from '../../knowledge/empty-data-directories.ts'
import { serverImageOf } from './image-knowledge.ts'
import { clusterInventoriesOf } from './input/cluster-index.ts'
import type { LintContext, LintProblem, LintResult, Lints } from './input/lint.ts'
import { mountedFilesOf } from './input/received.ts'
import { mountPathField } from './mount-paths.ts'
import { claimBehind, declaredClass, isNewDisk, volumeOfMount } from './mounted-claims.ts'

/**
 * The server's data directory: the value of `variable` if the container sets it, or else the default `path`. Undefined
 * if the container's settings may name another: it has its own command, an argument or mount matches `unless`, or
 * envFrom may set the variable.
 */
function dataDirectoryOf(
  { path, variable, unless }: Pick<EmptyDataDirectory, 'path' | 'variable' | 'unless'>,
  { command, args = [], env = [], envFrom = [], volumeMounts = [] }: Container,
  { lintInput, pod }: LintContext,
): string | undefined {
  const settings = [...args, ...volumeMounts.map(({ mountPath }) => mountPath)]
  if (command || settings.some((setting) => unless?.test(setting))) return undefined
  if (!variable) return path
  const explicit = env.findLast(({ name }) => name === variable)
  if (explicit) return explicit.value
  const lookUp = configLookupIn(clusterInventoriesOf(lintInput), pod!.metadata.namespace!)
  const maySetVariable = envFrom.some(({ configMapRef, secretRef }) => {
    const { keys, isComplete } = lookUp(configMapRef ? 'ConfigMap' : 'Secret', (configMapRef ?? secretRef)?.name)
    return !isComplete || keys.includes(variable)
  })
  return maySetVariable ? undefined : path
}

/**
 * Whether the StorageClass names a file system other than ext. Only the ext file systems have a lost+found directory
 * from the start.
 */
function namesOtherFileSystem({ lintInput }: LintContext, className = ''): boolean {
  const { provisioner = '', parameters } = declaredClass(className, lintInput) ?? {}
  return [className, provisioner, ...Object.values(parameters ?? {})].some((text) => /xfs|zfs|btrfs|cephfs/i.test(text))
}

function dataDirectoryAtDiskRoot(container: Container, context: LintContext): LintResult {
  const pod = context.pod!
  const server = EMPTY_DATA_DIRECTORIES.find(({ image }) => image.test(container.image ?? ''))
  const directory = server && dataDirectoryOf(server, container, context)
  if (!server || !directory) return undefined
  const mount = container.volumeMounts?.find(({ mountPath }) => normalizePath(mountPath) === normalizePath(directory))
  if (!mount || hasSubPath(mount)) return undefined
  // An init container may remove the directory or restore data.
  if (pod.spec.initContainers?.some(({ volumeMounts }) => volumeMounts?.some(({ name }) => name === mount.name)))
    return undefined
  const claim = claimBehind(mount, pod, context)
  if (!claim || !isNewDisk(claim, context) || namesOtherFileSystem(context, claim.storageClassName)) return undefined
  return {
    message: `container "${container.name}" has its data directory ${directory} at the root of volume "${mount.name}", and ${server.product} does not initialize a directory that contains lost+found`,
    path: mountPathField(container, mount),
    details: ['This assumes that the claim gets a new disk with an ext4 file system.'],
    doubt:
      !declaredClass(claim.storageClassName, context.lintInput) &&
      unseen('the input does not have the StorageClass of the claim', WHAT_EXISTS),
  }
}

const isWithin = (path: string, directory: string): boolean =>
  `${normalizePath(path)}/`.startsWith(`${normalizePath(directory)}/`)

/** Options that can move the data directory of MySQL, MongoDB or PostgreSQL. */
const MOVES_DATA = /^(?:--(?:datadir|dbpath|config|defaults)|-[Df])|data_directory|config_file/

/** `datadir = /data` in a file of options for MySQL. */
const DATADIR_SETTING = /^[ \t]*datadir/m

function mayMoveData(container: Container, context: LintContext): boolean {
  const { command = [], args = [] } = container
  if ([...command, ...args].some((word) => MOVES_DATA.test(word))) return true
  return mountedFilesOf(container, context).some(({ text }) => DATADIR_SETTING.test(text))
}

/** Where the server of a well-known image keeps its data. */
interface DataLocation {
  /** The path of the image's VOLUME. */
  readonly imageVolume: string
  readonly directory: string
  /** The value of PGDATA in the image. Undefined for other servers than PostgreSQL. */
  readonly defaultPgdata: string | undefined
  /** The container's settings may name another directory. */
  readonly isAssumed: boolean
}

/** Undefined if the image is not known, or if the container chooses a directory that the manifests do not show. */
function dataLocationOf(container: Container, context: LintContext): DataLocation | undefined {
  const image = serverImageOf(container)
  const imageVolume = image?.volumes?.[0]
  if (!imageVolume || mayMoveData(container, context)) return undefined
  const defaultPgdata = image.environment?.find(([variable]) => variable === 'PGDATA')?.[1]
  if (!defaultPgdata) return { imageVolume, directory: imageVolume, defaultPgdata, isAssumed: false }
  const directory = dataDirectoryOf({ path: defaultPgdata, variable: 'PGDATA' }, container, context)
  if (directory) return { imageVolume, directory, defaultPgdata, isAssumed: false }
  const setsPgdata = container.env?.some(({ name }) => name === 'PGDATA')
  return setsPgdata ? undefined : { imageVolume, directory: defaultPgdata, defaultPgdata, isAssumed: true }
}

/** PostgreSQL 18 moved its data directory, and a volume is still mounted at the former one. */
function mountAtFormerDirectory(
  container: Container,
  { imageVolume, directory, defaultPgdata }: DataLocation,
): LintProblem | undefined {
  const usesNewDefault = directory === defaultPgdata && directory !== POSTGRES_17_DATA
  const mount = container.volumeMounts?.find(({ mountPath }) => normalizePath(mountPath) === POSTGRES_17_DATA)
  if (!usesNewDefault || !mount) return undefined
  return {
    message: `container "${container.name}" mounts volume "${mount.name}" at ${POSTGRES_17_DATA}, but "${container.image}" keeps its data in ${directory}`,
    path: mountPathField(container, mount),
    why: 'Since PostgreSQL 18, the image exits if a volume is mounted at its former data directory.',
    fix: `Mount the volume at ${imageVolume}. If it holds data of an earlier version, pin that version until you have upgraded the data.`,
  }
}

/** A volume is mounted at a parent of the image's VOLUME, where the runtime's anonymous volume hides it. */
function mountAboveImageVolume(
  container: Container,
  pod: Pod,
  { imageVolume, directory }: DataLocation,
): LintProblem | undefined {
  const { volumeMounts = [] } = container
  if (!isWithin(directory, imageVolume) || volumesBelowMounts([imageVolume], container).length === 0) return undefined
  // A second mount inside the VOLUME may hold the data.
  if (volumeMounts.some(({ mountPath }) => isWithin(mountPath, imageVolume))) return undefined
  const mount = volumeMounts.findLast(({ mountPath }) => isWithin(imageVolume, mountPath))!
  // The data of an emptyDir is not meant to last either.
  if (volumeOfMount(pod, mount)?.emptyDir) return undefined
  return {
    message: `container "${container.name}" mounts volume "${mount.name}" at ${mount.mountPath}, above the image's VOLUME ${imageVolume}, so its data is not on that volume`,
    path: mountPathField(container, mount),
    fix: `Mount the volume at ${imageVolume}, with a subPath if it is a disk. Back up the data of a running container first.`,
  }
}

function dataNotOnVolume(container: Container, context: LintContext): LintResult {
  if (!container.volumeMounts?.length) return undefined
  const location = dataLocationOf(container, context)
  if (!location) return undefined
  const problem =
    mountAtFormerDirectory(container, location) ?? mountAboveImageVolume(container, context.pod!, location)
  if (!problem || !location.isAssumed) return problem
  return {
    ...problem,
    doubt: unseen('envFrom may set PGDATA'),
    details: ['This assumes that envFrom does not set PGDATA.'],
  }
}

export const DATA_DIRECTORY_LINTS: Lints = {
  'data-directory-not-empty': {
    subject: 'Container',
    description: 'The data directory of a database is the root of a new disk, which contains lost+found.',
    why: 'The database exits at its first start. Development clusters often hide this, because their volumes are plain directories.',
    fix: 'Add a subPath to the mount, or for PostgreSQL set PGDATA to a subdirectory. If the volume already holds data, move the data there first.',
    field: 'volumeMounts',
    check: dataDirectoryAtDiskRoot,
  },
  'data-not-on-volume': {
    subject: 'Container',
    description: 'A volume is mounted above or beside the VOLUME in which a well-known image keeps its data.',
    why: 'containerd mounts an anonymous volume at each VOLUME that has no mount of its own, and deletes it with the container.',
    fix: "Mount the volume at exactly the path of the image's VOLUME.",
    field: 'volumeMounts',
    check: dataNotOnVolume,
  },
}
