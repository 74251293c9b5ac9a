/**
 * Reads and writes the file in which `kubefold serve --data` keeps a World. After a format line, each line is a
 * checksum and a JSON record: the settings, a whole World, and then only the new objects ("nodes") of each later World.
 * It stores state and not events, so reading it never depends on how a release simulates.
 */
import { createHash } from 'node:crypto'
import { closeSync, fdatasyncSync, fstatSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import type { User } from '../../engine/apiserver/request.ts'
import { collect, FORMAT as WORLD_FORMAT, worldFromNodes } from '../../engine/cluster/save.ts'
import type { World } from '../../engine/cluster/world.ts'
import { parseStandardJson } from '../../engine/std/standard-json.ts'
import { UsageError } from '../arguments/command.ts'
import { writeFiles } from '../disk/write-files.ts'
import type { Certificates } from './certificates.ts'
import { newSigningKeyText } from './host-keys.ts'

const FORMAT = 'kubefold data 2'
const FORMAT_WITHOUT_KEY = 'kubefold data 1'

/** What a server needs besides its world, so that an earlier kubeconfig keeps working. */
export interface Settings {
  readonly port: number
  readonly certificates: Certificates
  /** The private key for ServiceAccount tokens, in PEM. */
  readonly signingKey: string
  readonly tokens: readonly (readonly [token: string, user: User])[]
  /** The values of the flags that the cluster was created with. */
  readonly flags: Readonly<Record<string, string>>
}

export interface Stored {
  readonly settings: Settings
  readonly world: World
}

interface Header {
  readonly worldFormat: string
  readonly settings: Settings
}

const CHECKSUM_LENGTH = 16
const NEWLINE = 10

/** It covers the previous checksum too, so that a missing or repeated record is noticed. */
const checksumOf = (previous: string, json: string | Buffer): string =>
  createHash('sha256').update(previous).update(json).digest('hex').slice(0, CHECKSUM_LENGTH)

/** The header and the first world, which are written together. */
const MIN_RECORDS = 2

function damaged(path: string, intactRecords: number, offset: number): UsageError {
  const repair =
    intactRecords < MIN_RECORDS
      ? 'or move it away to start a new cluster'
      : `or truncate it to ${offset} bytes, which discards the writes from there on`
  return new UsageError(
    `"${path}" is damaged at byte ${offset}, and was left unchanged. Restore it from a backup, ${repair}`,
  )
}

/** A last line without a newline is a write that was interrupted, and so was never acknowledged. */
function readRecords(path: string, bytes: Buffer, first: number): readonly unknown[] {
  const records: unknown[] = []
  let start = first
  let checksum = ''
  for (let end = bytes.indexOf(NEWLINE, start); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
    const json = bytes.subarray(start + CHECKSUM_LENGTH + 1, end)
    checksum = checksumOf(checksum, json)
    if (bytes.toString('latin1', start, start + CHECKSUM_LENGTH) !== checksum)
      throw damaged(path, records.length, start)
    records.push(parseStandardJson(json.toString()))
    start = end + 1
  }
  if (records.length < MIN_RECORDS) throw damaged(path, records.length, start)
  return records
}

export function readDataFile(path: string): Stored {
  const bytes = readFileSync(path)
  const format = /^kubefold data \d+(?=\n)/.exec(bytes.toString('latin1', 0, 64))?.[0]
  if (format === undefined) throw damaged(path, 0, 0)
  if (format !== FORMAT && format !== FORMAT_WITHOUT_KEY)
    throw new UsageError(`"${path}" has the format "${format}", and this version reads "${FORMAT}". Upgrade kubefold`)
  const [header, ...changes] = readRecords(path, bytes, format.length + 1)
  const { worldFormat, settings } = header as Header
  const world = worldFromNodes(worldFormat, changes.flat())
  if (typeof world === 'string') throw new UsageError(`cannot open "${path}": ${world}`)
  // The tokens of format 1 were signed with a key that derived from the seed.
  return { settings: format === FORMAT ? settings : { ...settings, signingKey: newSigningKeyText() }, world }
}

export interface DataWriter {
  /** Returns once the world is on disk. After an error, the writer must not be used again. */
  readonly write: (world: World) => void
  readonly close: () => void
}

/**
 * An open data file, and what it contains so far. `numbers` has the position of each object that has been written, and
 * `count` is their number.
 */
interface Log {
  readonly file: number
  readonly numbers: WeakMap<object, number>
  /** The length at which the file is rewritten. */
  readonly limit: number
  count: number
  length: number
  checksum: string
}

function lineOf(log: Pick<Log, 'checksum'>, record: unknown): string {
  const json = JSON.stringify(record)
  log.checksum = checksumOf(log.checksum, json)
  return `${log.checksum} ${json}\n`
}

const MIN_LIMIT = 8 * 2 ** 20
/** The file is rewritten when it has grown to this multiple of its first size, but not below MIN_LIMIT bytes. */
const GROWTH = 3

function rewrite(path: string, { settings, world }: Stored, minLimit: number): Log {
  const numbers = new WeakMap<object, number>()
  const chain = { checksum: '' }
  const nodes = collect(world, numbers)
  const header: Header = { worldFormat: WORLD_FORMAT, settings }
  const text = `${FORMAT}\n${lineOf(chain, header)}${lineOf(chain, nodes)}`
  writeFiles([{ path, contents: text, isPrivate: true, mustBeAtomic: true, hasSingleWriter: true }])
  const limit = Math.max(minLimit, text.length * GROWTH)
  return { file: openSync(path, 'a'), numbers, limit, count: nodes.length, length: text.length, ...chain }
}

function append(log: Log, world: World): void {
  // The copy makes the root the last node, even for a world that was written before.
  const nodes = collect({ ...world }, log.numbers, log.count)
  const line = lineOf(log, nodes)
  writeFileSync(log.file, line)
  fdatasyncSync(log.file)
  if (fstatSync(log.file).nlink === 0) throw new Error('another process has deleted or replaced it')
  log.count += nodes.length
  log.length += line.length
}

/** Replaces the file with one that has this world alone, and does so again whenever it has grown enough. */
export function createDataFile(path: string, stored: Stored, minLimit = MIN_LIMIT): DataWriter {
  let log = rewrite(path, stored, minLimit)
  return {
    write(world) {
      append(log, world)
      if (log.length < log.limit) return
      closeSync(log.file)
      log = rewrite(path, { ...stored, world }, minLimit)
    },
    close: () => closeSync(log.file),
  }
}
