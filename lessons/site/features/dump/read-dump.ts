/** Recognises a dump among the files that the user has dropped or chosen, and reads it. It runs in a worker. */
import { decodeText } from '#engine/check/load/files/text.ts'
import { dumpError, isDumpError, isLogFile, isObjectFile, observationOfDump } from '#engine/check/load/observed/dump.ts'
import type { Observation } from '#engine/cluster/observed/observation.ts'
import { sum } from '#engine/std/lists.ts'
import { IMPORT_LIMITS, ignoredPartOf } from '#shared/files/limits.ts'
import { commonFolder } from '#shared/files/rules.ts'
import { isZipName, unzip } from '#shared/files/zip.ts'
import { type ChosenFile, sourceOf } from '../files/read-chosen.ts'
import { MAX_DUMP_MIB } from './limit.ts'

const MAX_BYTES = MAX_DUMP_MIB * 2 ** 20

/** The first object of a dump ends within this many bytes. */
const HEAD_BYTES = 65_536

interface Source {
  readonly path: string
  readonly size: number
  readonly read: () => Uint8Array
  /** The bytes that it takes to get the beginning of the file. An entry of an archive has to be unpacked whole. */
  readonly headCost: number
  readonly readHead: () => Uint8Array
}

function sourcesOf({ path, file }: ChosenFile): readonly Source[] {
  if (!file) return []
  const source = sourceOf({ path, file })
  if (path.includes('/') || !isZipName(path))
    return [{ ...source, headCost: 0, readHead: sourceOf({ path, file: file.slice(0, HEAD_BYTES) }).read }]
  // The import of files says what is wrong with an archive.
  const entries = unzip(source)
  return (typeof entries === 'string' ? [] : entries)
    .filter((entry) => !entry.isLink && !ignoredPartOf(entry.path.split('/')))
    .map((entry) => ({ ...entry, headCost: entry.size, readHead: () => entry.read().subarray(0, HEAD_BYTES) }))
}

/** Unlike these, the `status: {}` of `kubectl create --dry-run` and the schema of a custom resource's status come from no cluster. */
const WRITTEN_BY_CLUSTER =
  /\bresourceVersion"?:\s*["']?\d|\bstatus"?:\s*\{?\s*"?(?:addresses|availableReplicas|conditions|containerStatuses|observedGeneration|phase)"?:/

function looksLikeDump({ readHead }: Source): boolean {
  try {
    // PowerShell redirects output as UTF-16.
    const head = new TextDecoder().decode(readHead()).replaceAll('\0', '')
    return head.includes('apiVersion') && WRITTEN_BY_CLUSTER.test(head)
  } catch {
    // The import of files names those that cannot be read.
    return false
  }
}

const bytesOf = (sources: readonly Source[]): number => sum(sources.map(({ size }) => size))

export interface FoundDump {
  /** The name of its folder, or of its first file. */
  readonly name: string
  /** It cannot be opened. That includes a folder with too many files to be listed. */
  readonly isTooLarge: boolean
  /** Its logs are read only if they fit within the limit too. */
  readonly hasLogs: boolean
}

function filesOf(chosen: readonly ChosenFile[]): readonly [objects: readonly Source[], logs: readonly Source[]] {
  const sources = chosen.flatMap(sourcesOf).sort((one, other) => (one.path < other.path ? -1 : 1))
  const objects = sources.filter(({ path }) => isObjectFile(path))
  const logs = sources.filter(({ path }) => isLogFile(path))
  return [objects, bytesOf([...objects, ...logs]) <= MAX_BYTES ? logs : []]
}

const exceedsLimits = (chosen: readonly ChosenFile[], objects: readonly Source[]): boolean =>
  bytesOf(objects) > MAX_BYTES || chosen.length > IMPORT_LIMITS.count

/** Reads only the beginning of each file. Undefined if none has an object that a cluster has written. */
export function findDump(chosen: readonly ChosenFile[]): FoundDump | undefined {
  const [objects, logs] = filesOf(chosen)
  let unpacked = 0
  const first = objects.find((source) => (unpacked += source.headCost) <= MAX_BYTES && looksLikeDump(source))
  if (!first) return undefined
  const name = commonFolder(objects.map(({ path }) => path)) ?? first.path
  return { name, isTooLarge: exceedsLimits(chosen, objects), hasLogs: logs.length > 0 }
}

function textOf({ path, read }: Source): string {
  // A program may have written anything to its log.
  const text = isLogFile(path) ? new TextDecoder().decode(read()) : decodeText(read())
  if (text === undefined) throw dumpError(`${path} is not a text file`)
  return text
}

/** Returns what is wrong with the dump, if it cannot be used. */
export function readDump(chosen: readonly ChosenFile[]): Observation | string {
  const [objects, logs] = filesOf(chosen)
  if (exceedsLimits(chosen, objects)) return `the dump is larger than ${MAX_DUMP_MIB} MiB`
  try {
    return observationOfDump([...objects, ...logs].map((source) => ({ path: source.path, text: textOf(source) })))
  } catch (error) {
    if (isDumpError(error)) return error.message
    throw error
  }
}
