/** Reads a dump from a file, a folder or standard input. Its size is checked before anything is parsed. */
import { createReadStream, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join, relative, resolve, sep } from 'node:path'
import {
  type DumpFile,
  dumpFileText,
  isDumpError,
  isLogFile,
  isObjectFile,
  MAX_DUMP_BYTES,
  observationOfDump,
} from '../../engine/check/load/observed/dump.ts'
import type { Observation } from '../../engine/cluster/observed/observation.ts'
import { UsageError } from '../arguments/command.ts'
import { causeOfReadError } from '../disk/text-file.ts'

/** `kubectl cluster-info dump` writes two levels of folders. A support bundle has a few more. */
const MAX_DEPTH = 4

function tooLarge(path: string): UsageError {
  const limit = `${MAX_DUMP_BYTES / 2 ** 20} MiB`
  return new UsageError(
    `the dump "${path}" is larger than ${limit}. Dump one namespace, or read the cluster with --context`,
  )
}

/** Symbolic links are not followed. */
const filesIn = (folder: string, isWanted: (path: string) => boolean, depth = 0): readonly string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory())
      return depth < MAX_DEPTH && !entry.name.startsWith('.') ? filesIn(path, isWanted, depth + 1) : []
    return entry.isFile() && isWanted(entry.name) ? path : []
  })

function textOf(bytes: Uint8Array, path: string): string {
  const text = dumpFileText(basename(path), bytes)
  if (text === undefined) throw new UsageError(`cannot read "${path}": it is not a text file`)
  return text
}

function readFolder(folder: string, readsLogs: boolean): readonly DumpFile[] {
  const paths = filesIn(folder, (name) => isObjectFile(name) || (readsLogs && isLogFile(name))).toSorted()
  if (paths.reduce((bytes, path) => bytes + statSync(path).size, 0) > MAX_DUMP_BYTES) throw tooLarge(folder)
  return paths.map((path) => ({
    path: [basename(resolve(folder)), ...relative(folder, path).split(sep)].join('/'),
    text: textOf(readFileSync(path), path),
  }))
}

/** The size of a pipe is not known in advance. */
async function readStream(stream: AsyncIterable<Buffer>, path: string): Promise<DumpFile> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of stream) {
    bytes += chunk.length
    if (bytes > MAX_DUMP_BYTES) throw tooLarge(path)
    chunks.push(chunk)
  }
  return { path, text: textOf(Buffer.concat(chunks), path) }
}

async function readFiles(path: string, readsLogs: boolean): Promise<readonly DumpFile[]> {
  if (path === '-') return [await readStream(process.stdin, 'standard input')]
  const stats = statSync(path)
  if (stats.isDirectory()) return readFolder(path, readsLogs)
  if (stats.size > MAX_DUMP_BYTES) throw tooLarge(path)
  if (!stats.isFile()) return [await readStream(createReadStream(path), basename(path))]
  return [{ path: basename(path), text: textOf(readFileSync(path), path) }]
}

export async function readDump(path: string, readsLogs = false): Promise<Observation> {
  try {
    return observationOfDump(await readFiles(path, readsLogs), readsLogs)
  } catch (error) {
    if (isDumpError(error)) throw new UsageError(error.message)
    if (!(error instanceof Error && 'syscall' in error)) throw error
    throw new UsageError(`cannot read the dump "${path}": ${causeOfReadError(error)}`)
  }
}
