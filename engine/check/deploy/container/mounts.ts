/** Works out the files that ConfigMap, Secret, downward API and projected volumes give a container, and where it sees them. */

import type { Container, PodSpec, Volume, VolumeMount, VolumeProjection } from '../../../api/types.generated.ts'
import { normalizePath } from '../../../images/file-tree.ts'
import { DEFAULT_MODE, objectSourceOf, projectedItems } from '../../../node/kubelet/volumes/projection.ts'
import { isWithin } from '../../../std/paths.ts'
import type { ConfigLookup } from './config-objects.ts'
import type { ReceivedText } from './received-text.ts'

export interface ProjectedFile {
  readonly path: string
  readonly mode: number
  /** Undefined unless a manifest has the text. */
  readonly content?: ReceivedText | undefined
}

interface ProjectedFiles {
  readonly files: readonly ProjectedFile[]
  /** Whether there are no other files. It is false for a volume that programs can write to. */
  readonly isComplete: boolean
}

/** The paths of `files` are absolute paths in the container. */
export interface ReceivedMount extends ProjectedFiles {
  readonly mount: VolumeMount
  /** `mountPath` as an absolute path, without a final slash. */
  readonly path: string
}

const UNKNOWN_FILES: ProjectedFiles = { files: [], isComplete: false }

function filesOfSource(source: Volume | VolumeProjection, defaultMode: number, lookUp: ConfigLookup): ProjectedFiles {
  const from = objectSourceOf(source)
  if (from) {
    const { keys, values, isComplete } = lookUp(from.kind === 'secret' ? 'Secret' : 'ConfigMap', from.name)
    const files = projectedItems(from.items, keys).map(({ key, path, mode }) => ({
      path,
      mode: mode ?? defaultMode,
      content: values.get(key),
    }))
    return { files, isComplete: isComplete || Boolean(from.items?.length) }
  }
  const token = 'serviceAccountToken' in source ? source.serviceAccountToken : undefined
  if (token) return { files: [{ path: token.path, mode: defaultMode }], isComplete: true }
  const items = source.downwardAPI?.items
  if (!items) return UNKNOWN_FILES
  return { files: items.map(({ path, mode }) => ({ path, mode: mode ?? defaultMode })), isComplete: true }
}

/** The paths are relative to the volume. */
export function projectedFilesOf(volume: Volume, lookUp: ConfigLookup): ProjectedFiles {
  const { configMap, secret, downwardAPI, projected } = volume
  const mode = (configMap ?? secret ?? downwardAPI ?? projected)?.defaultMode ?? DEFAULT_MODE
  const parts = (projected?.sources ?? [volume]).map((source) => filesOfSource(source ?? {}, mode, lookUp))
  return { files: parts.flatMap(({ files }) => files), isComplete: parts.every(({ isComplete }) => isComplete) }
}

/** A path in a volume, from its root. The kubelet's link `..data` leads to the same files. */
export const pathInVolume = (path: string): string => normalizePath(path).replace(/^\/\.\.data(?=\/|$)/, '')

function receivedMount(mount: VolumeMount, volume: Volume | undefined, lookUp: ConfigLookup): ReceivedMount {
  const path = normalizePath(mount.mountPath ?? '')
  const { files, isComplete } = volume && !mount.subPathExpr ? projectedFilesOf(volume, lookUp) : UNKNOWN_FILES
  const subPath = pathInVolume(mount.subPath ?? '')
  const mounted = files.flatMap((file) => {
    const inVolume = pathInVolume(file.path ?? '')
    return isWithin(inVolume, subPath) ? { ...file, path: path + inVolume.slice(subPath.length) } : []
  })
  return { mount, path, files: mounted, isComplete }
}

export const receivedMountsOf = (
  { volumes = [] }: PodSpec,
  { volumeMounts = [] }: Container,
  lookUp: ConfigLookup,
): readonly ReceivedMount[] =>
  volumeMounts.map((mount) =>
    receivedMount(
      mount,
      volumes.find(({ name }) => name === mount.name),
      lookUp,
    ),
  )

/** The mount that a path is in. A mount hides what the mounts above it have at its path. */
export const mountAt = (mounts: readonly ReceivedMount[], path: string): ReceivedMount | undefined =>
  mounts.filter((mount) => isWithin(path, mount.path)).toSorted((one, other) => other.path.length - one.path.length)[0]
