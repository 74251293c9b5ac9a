/**
 * etcdutl, which works on etcd's files offline: `snapshot status` and `snapshot restore`.
 *
 * Upstream: go.etcd.io/etcd, etcdutl/etcdutl (output of v3.6)
 * Left out: hashkv, migrate, defrag.
 */
import { isProblem } from '../file-tree.ts'
import type { ProgramHost } from '../program.ts'
import { type Said, saying, versionOf } from './etcdctl.ts'
import { type Line, readLine } from './line.ts'
import { box, listed, sizeText } from './print.ts'

interface Snapshot {
  readonly hash: number
  readonly revision: number
  readonly totalKey: number
  readonly totalSize: number
  readonly version: string
}

const refused = (text: string, exit = 1): Said => ({ err: `Error: ${text}\n`, exit })

/** Reads a snapshot file. Returns an error message on failure. */
function snapshotIn(host: ProgramHost, path: string): Snapshot | string {
  const text = host.files().read(path)
  if (isProblem(text)) return `stat ${path}: no such file or directory`
  try {
    return JSON.parse(text) as Snapshot
  } catch {
    return 'invalid database'
  }
}

function status(line: Line, host: ProgramHost, [path]: readonly string[]): Said {
  if (path === undefined) return refused('snapshot status requires exactly one argument', 128)
  const found = snapshotIn(host, path)
  if (typeof found === 'string') return refused(found)
  if (line.values['write-out'] === 'json') return { out: `${JSON.stringify(found)}\n` }
  const { hash, revision, totalKey, totalSize, version } = found
  const row = [hash.toString(16), String(revision), String(totalKey), sizeText(totalSize), version]
  const titles = ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION']
  return { out: line.values['write-out'] === 'table' ? box(titles, [row]) : listed([row]) }
}

function restore(line: Line, host: ProgramHost, [path]: readonly string[]): Said {
  if (path === undefined) return refused('snapshot restore requires exactly one argument', 128)
  const found = snapshotIn(host, path)
  if (typeof found === 'string') return refused(found)
  const directory = line.values['data-dir'] ?? `${line.values.name ?? 'default'}.etcd`
  const files = host.files()
  const inside = files.list(directory)
  if (!isProblem(inside) && inside.length > 0) return refused(`data-dir "${directory}" not empty or could not be read`)
  for (const part of ['', '/member', '/member/snap', '/member/wal']) files.makeDirectory(`${directory}${part}`)
  files.write(`${directory}/member/snap/db`, JSON.stringify(found), 0o600, found.totalSize)
  return { out: '' }
}

const USAGE = `Usage:
  etcdutl [command]

Available Commands:
  snapshot    Manages etcd node snapshots
  version     Prints the version of etcdutl
`

function run(host: ProgramHost): Said {
  const line = readLine(host)
  if (typeof line === 'string') return refused(`unknown flag: ${line}`)
  const [name, second, ...rest] = line.words
  if (name === 'version') return versionOf('etcdutl')
  if (name === 'snapshot' && second === 'status') return status(line, host, rest)
  if (name === 'snapshot' && second === 'restore') return restore(line, host, rest)
  return name === undefined ? { out: USAGE } : refused(`unknown command "${name}" for "etcdutl"`)
}

export const etcdutl = saying(run)
