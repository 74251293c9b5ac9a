/**
 * The volume manager: sets up a Pod's emptyDir, ConfigMap, Secret, downward API, projected and hostPath volumes before
 * its sandbox. A missing source blocks the Pod.
 *
 * Upstream: pkg/volume/{emptydir,util}, pkg/kubelet/volumemanager
 * Left out: inline CSI and other in-tree driver volumes.
 */

import type { Pod, Volume } from '../../api/types.generated.ts'
import { ancestors, directory, type Files, link, noFiles, parentOf, textFile } from '../../images/file-tree.ts'
import { setSorted } from '../../std/sorted.ts'
import { timestamp } from '../../std/time.ts'
import { readySandbox } from '../runtime/runtime.ts'
import type { Turn } from '../turn.ts'
import { hostPathProblem, makeHostPath } from './host-path.ts'
import { isMissing, type MissingReference } from './missing-reference.ts'
import type { PodRecord } from './pod-record.ts'
import { type Content, contentOf, contextFor } from './volume-content.ts'
import { unclaimed, unmodelledSourceOf } from './volume-source.ts'

export interface MountProblem {
  readonly volume: string
  /** The message of the FailedMount Event. */
  readonly message: string
}

/** Volume types whose source may be missing. */
const NEEDS_LOOKING: readonly (keyof Volume)[] = ['configMap', 'secret', 'hostPath', 'projected']

/** The projected volume with the token, CA certificate and namespace. It can always be mounted. */
export const isServiceAccountVolume = ({ name }: Volume): boolean => name.startsWith('kube-api-access-')

const isTokens = (volume: Volume): boolean => volume.projected !== undefined && isServiceAccountVolume(volume)

/** Returns the error of the first volume that cannot be mounted. */
export function mountProblem(turn: Turn, pod: Pod): MountProblem | undefined {
  for (const named of pod.spec.volumes ?? []) {
    if (isTokens(named)) continue
    const volume = unclaimed(turn, pod, named)
    if (isMissing(volume)) return { volume: named.name, message: volume.problem }
    const problem = setUpProblem(turn, pod, volume)
    if (problem)
      return { volume: named.name, message: `MountVolume.SetUp failed for volume "${volume.name}" : ${problem}` }
  }
  return undefined
}

function setUpProblem(turn: Turn, pod: Pod, volume: Volume): string | undefined {
  const unknown = unmodelledSourceOf(volume)
  if (unknown) return `kubefold does not model ${unknown} volumes on machines`
  if (isServiceAccountVolume(volume) || !NEEDS_LOOKING.some((kind) => volume[kind] !== undefined)) return undefined
  return (volume.hostPath ? hostPathProblem(turn, volume.hostPath) : contentProblem(turn, pod, volume))?.problem
}

function contentProblem(turn: Turn, pod: Pod, volume: Volume): MissingReference | undefined {
  const content = contentOf(turn, contextFor(turn, pod, ''), volume)
  return isMissing(content) ? content : undefined
}

/** `..2026_01_05_09_00_03.1234567890` */
function hiddenName(turn: Turn, uid: string): string {
  const { now, draw } = turn.at
  const time = timestamp(now).slice(0, -1).replace(/[-:T]/g, '_')
  return `..${time}.${1_000_000_000 + Math.floor(draw('volume', uid, now) * 3_000_000_000)}`
}

/** Writes files as upstream's AtomicWriter does: into a timestamped directory behind the `..data` symlink. */
function projectedFiles(turn: Turn, content: Content, { metadata, spec }: Pod, mode: number): Files {
  const hidden = `/${hiddenName(turn, metadata.uid)}`
  const gid = spec.securityContext?.fsGroup ?? 0
  const { now } = turn.at
  let files: Files = setSorted(noFiles, '', directory(mode, now))
  files = setSorted(files, hidden, directory(0o755, now))
  files = setSorted(files, '/..data', link(hidden.slice(1), now))
  for (const [path, { text, mode }] of content) {
    for (const part of ancestors(parentOf(`/${path}`)))
      files = setSorted(files, `${hidden}${part}`, directory(0o755, now))
    files = setSorted(files, `${hidden}/${path}`, { ...textFile(text, mode, now), gid })
    const top = path.split('/', 1)[0]!
    files = setSorted(files, `/${top}`, link(`..data/${top}`, now))
  }
  return files
}

export const isRendered = ({ configMap, secret, downwardAPI, projected }: Volume): boolean =>
  (configMap ?? secret ?? downwardAPI ?? projected) !== undefined

/** Whether the volume is backed by tmpfs. */
export const inMemory = ({ secret, projected, emptyDir }: Volume): boolean =>
  secret !== undefined || projected !== undefined || emptyDir?.medium === 'Memory'

/** Generates the current files of a volume. Returns undefined if a source is missing. */
export function renderVolume(turn: Turn, { pod, runtime }: PodRecord, volume: Volume): Files | undefined {
  const podIp = readySandbox(runtime)?.ip ?? ''
  const content = contentOf(turn, contextFor(turn, pod, podIp), volume)
  return isMissing(content) ? undefined : projectedFiles(turn, content, pod, inMemory(volume) ? 0o1777 : 0o777)
}

const EMPTY_DIRECTORY: Files = setSorted(noFiles, '', directory(0o777))

/** With fsGroup, the directory belongs to that group and has the setgid bit. */
function emptyDirectory({ spec }: Pod): Files {
  const gid = spec.securityContext?.fsGroup
  return gid === undefined ? EMPTY_DIRECTORY : setSorted(noFiles, '', { ...directory(0o2777), gid })
}

/** Sets up the Pod's volumes. The ServiceAccount token volume is generated on demand instead. */
export function mountVolumes(turn: Turn, record: PodRecord): PodRecord {
  const volumes: Record<string, Files> = {}
  let any = false
  for (const named of record.pod.spec.volumes ?? []) {
    if (isTokens(named)) continue
    const volume = unclaimed(turn, record.pod, named)
    if (isMissing(volume)) continue
    if (volume.hostPath) makeHostPath(turn, volume.hostPath)
    if (volume.emptyDir) {
      volumes[volume.name] = emptyDirectory(record.pod)
      any = true
    }
    if (isRendered(volume) && !isServiceAccountVolume(volume)) {
      const files = renderVolume(turn, record, volume)
      if (files) volumes[volume.name] = files
      any = true
    }
  }
  return any ? { ...record, volumes, mounted: true } : { ...record, mounted: true }
}
