/**
 * hostPath volumes: type checks, creation of missing paths, and writing changes back to the host.
 *
 * Upstream: pkg/volume/hostpath
 * Left out: sockets and devices.
 */
import type { Volume } from '../../api/types.generated.ts'
import { ancestors, directory, type FileNode, type Files, normalPath, textFile } from '../../images/file-tree.ts'
import { setSorted } from '../../std/sorted.ts'
import { fileOn, filesBelow, KUBELET_CONFIG, withPart } from '../host/files.ts'
import { after, type Turn } from '../turn.ts'
import type { MissingReference } from './missing-reference.ts'

type HostPath = NonNullable<Volume['hostPath']>

const KIND_NAMES: Readonly<Record<string, string>> = {
  Directory: 'directory',
  File: 'file',
  Socket: 'socket file',
  CharDevice: 'character device',
  BlockDevice: 'block device',
}

const matchesType = (node: FileNode | undefined, type: string): boolean =>
  (type === 'Directory' && node?.kind === 'directory') || (type === 'File' && node?.kind === 'file')

export function hostPathProblem(turn: Turn, { path, type }: HostPath): MissingReference | undefined {
  const kind = type && KIND_NAMES[type]
  if (!kind || turn.machine.isStandIn || matchesType(hostNode(turn, path), type)) return undefined
  return { problem: `hostPath type check failed: ${path} is not a ${kind}` }
}

const hostNode = ({ machine }: Turn, path: string): FileNode | undefined => fileOn(machine, normalPath(path))

export const isOnHost = (turn: Turn, path: string): boolean => hostNode(turn, path) !== undefined

/** Creates the file or directory if it does not exist. */
export function makeHostPath(turn: Turn, { path, type }: HostPath): void {
  const plain = normalPath(path)
  if (hostNode(turn, plain)) return
  if (type === 'FileOrCreate' || type === 'File') putHost(turn, plain, textFile('', 0o644, turn.at.now))
  else
    for (const part of ancestors(plain)) if (!hostNode(turn, part)) putHost(turn, part, directory(0o755, turn.at.now))
}

const putHost = (turn: Turn, path: string, node: FileNode): void => {
  turn.machine = { ...turn.machine, files: setSorted(turn.machine.files, path, node) }
}

/** The staticPodPath. */
export const MANIFESTS = '/etc/kubernetes/manifests'

/** The host paths whose changes trigger `files/changed`. */
const MINDED = ['/etc', KUBELET_CONFIG]

const isWithin = (path: string, top: string): boolean => `${path}/`.startsWith(`${top}/`)

/** Writes a changed subtree back to the host, and signals configuration changes. */
export function keepHostFiles(turn: Turn, path: string, part: Files): void {
  turn.machine = { ...turn.machine, files: withPart(turn.machine, path, part) }
  if (MINDED.some((minded) => isWithin(path, minded) || isWithin(minded, path)))
    after(turn, 0, { type: 'files/changed' })
}

export const hostFiles = ({ machine }: Turn, path: string): Files => filesBelow(machine, normalPath(path))
