/**
 * Volumes of a pod, made ready before its sandbox: an empty directory, the contents of a ConfigMap or Secret, what the pod
 * may know about itself, or a directory of the machine; a claim is one of these in the end. A source that is missing holds the pod back.
 *
 * Upstream: pkg/volume/{emptydir,util}, pkg/kubelet/volumemanager
 * Left out: volumes of storage drivers that a pod names itself, and not by a claim.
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
  /** As the pod's Event says it. */
  readonly message: string
}

/** Kinds whose source may be missing. */
const NEEDS_LOOKING: readonly (keyof Volume)[] = ['configMap', 'secret', 'hostPath', 'projected']

/** The token, the cluster's certificate and the namespace that every pod is given: always there. */
export const isServiceAccountVolume = ({ name }: Volume): boolean => name.startsWith('kube-api-access-')

const isTokens = (volume: Volume): boolean => volume.projected !== undefined && isServiceAccountVolume(volume)

/** Why the first volume that cannot be mounted cannot. */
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

/** Files lie in a hidden directory to which `..data` points, so that an update changes all of them at once. */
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

/** Secrets and tokens never touch a disk. */
export const inMemory = ({ secret, projected, emptyDir }: Volume): boolean =>
  secret !== undefined || projected !== undefined || emptyDir?.medium === 'Memory'

/** A rendered volume's files, as of now; undefined if a source is missing. */
export function renderVolume(turn: Turn, { pod, runtime }: PodRecord, volume: Volume): Files | undefined {
  const podIp = readySandbox(runtime)?.ip ?? ''
  const content = contentOf(turn, contextFor(turn, pod, podIp), volume)
  return isMissing(content) ? undefined : projectedFiles(turn, content, pod, inMemory(volume) ? 0o1777 : 0o777)
}

const EMPTY_DIRECTORY: Files = setSorted(noFiles, '', directory(0o777))

/** With fsGroup the directory is that group's, and what is made in it too. */
function emptyDirectory({ spec }: Pod): Files {
  const gid = spec.securityContext?.fsGroup
  return gid === undefined ? EMPTY_DIRECTORY : setSorted(noFiles, '', { ...directory(0o2777), gid })
}

/** Rendered volumes are written when somebody reads them first; only what can be written to is kept from the start. */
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
