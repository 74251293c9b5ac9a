/** Reads and writes the file of `kubefold snapshot`. It is JSON with one line for each item of a list, so that a diff shows what changed. */

import { isMap, type JsonValue } from '../../../std/json-value.ts'
import type { ClusterSnapshot } from '../../model/applications/cluster-snapshot.ts'
import { type FileTree, isFile, requireAllowed } from '../../model/files/file-tree.ts'
import { pathText } from '../../model/objects/identity.ts'
import { OWN_API_VERSION } from '../../model/objects/own-documents.ts'
import { ask, type Query } from '../../queries/store.ts'
import { fileText } from '../files/text.ts'
import { snapshotSchema } from './schema.ts'

/**
 * Format 2 adds the host ports of nodes, the addresses of Services, the phase of a terminating Namespace and the managers of updated fields.
 * A file of format 1 is read as one in which the ports and addresses were not asked for. The other two are simply absent from it.
 * Format 3 adds the finalizers of objects.
 */
const SNAPSHOT_FORMAT = 3

const MAX_EXAMINED_BYTES = 32 * 2 ** 20

const HEADER = { apiVersion: OWN_API_VERSION, kind: 'Snapshot', format: SNAPSHOT_FORMAT }

function fieldText(value: unknown): string {
  if (!Array.isArray(value) || value.length === 0) return JSON.stringify(value)
  return `[\n${value.map((item) => `    ${JSON.stringify(item)}`).join(',\n')}\n  ]`
}

/** @param takenAt The time, for people. No result depends on it. */
export function snapshotText(snapshot: ClusterSnapshot, takenAt: string): string {
  const fields = Object.entries({ ...HEADER, takenAt, ...snapshot })
  return `{\n${fields.map(([name, value]) => `  "${name}": ${fieldText(value)}`).join(',\n')}\n}\n`
}

/** The parser's message may quote the file, so it is dropped. */
function parsed(text: string): JsonValue | undefined {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

const WRITE_AGAIN = 'Write it with `kubefold snapshot`'

/** The snapshot, or why the text is not one, with the fix. */
function readSnapshot(text: string): ClusterSnapshot | string {
  const value = parsed(text)
  if (!isMap(value) || value.kind !== HEADER.kind || !String(value.apiVersion).startsWith('kubefold/'))
    return `it is not a JSON document of the kind Snapshot. ${WRITE_AGAIN}, or give the output of \`kubectl get\` to --base`
  const { apiVersion, format } = value
  if (apiVersion !== HEADER.apiVersion || (typeof format === 'number' && format > SNAPSHOT_FORMAT))
    return `a newer kubefold wrote it, and this one reads up to format ${SNAPSHOT_FORMAT} of ${HEADER.apiVersion}. Upgrade kubefold, or take the snapshot again with this version`
  if (format !== 1 && format !== 2 && format !== SNAPSHOT_FORMAT)
    return `the field "format" is not valid. ${WRITE_AGAIN}`
  const result = snapshotSchema.safeParse(value)
  if (result.success) return format === SNAPSHOT_FORMAT ? result.data : { ...result.data, lacksFinalizers: true }
  const path = result.error.issues[0]!.path.map((step) => (typeof step === 'number' ? step : String(step)))
  return `the field "${pathText(path)}" is not valid. ${WRITE_AGAIN}`
}

const SNAPSHOT_FILE: Query<{ readonly files: FileTree }, string, ClusterSnapshot | string> = {
  name: 'snapshot',
  subjectOf: (path) => path,
  compute: ({ files }, path) =>
    isFile(files, path) ? readSnapshot(fileText(files, path)) : `there is no such file. ${WRITE_AGAIN}`,
}

/** Tells a snapshot from a dump by its header. A large file is not read, because a dump may be too large to open. */
export function isSnapshotFile(files: FileTree, path: string): boolean {
  const isReadable = isFile(files, path) && files.stat(path)!.size <= MAX_EXAMINED_BYTES
  return isReadable && /^\s*\{\s*"apiVersion":\s*"kubefold\/\w+",\s*"kind":\s*"Snapshot"/.test(fileText(files, path))
}

export function loadSnapshot(files: FileTree, path: string): ClusterSnapshot {
  requireAllowed(files, path, 'the snapshot ')
  const result = ask(files.queries, SNAPSHOT_FILE, { files }, path)
  return typeof result === 'string' ? files.reject(`cannot read the snapshot "${path}": ${result}`) : result
}
