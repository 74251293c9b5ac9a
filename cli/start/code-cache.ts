/**
 * Keeps the code that V8 compiled for the bundle between runs. It is saved at the end of a run, so it includes the functions
 * that were compiled on their first call. A cache that is missing, damaged or cannot be written only makes the start slower.
 *
 * A file has a CRC-32 of the rest, one byte for each chunk that says whether its code is included, and V8's data.
 *
 * Node's `module.enableCompileCache` is not used, because it saves the code before any function has run. That costs a small check at least
 * 40% more CPU time.
 */
import {
  closeSync,
  fstatSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { cachedDataVersionTag } from 'node:v8'
import { Script } from 'node:vm'
import * as zlib from 'node:zlib'
import { isPrivate } from './cache-folder.ts'

const CHECKSUM_BYTES = 4
const MAX_MODULES = 2048
/** A subcommand has up to three: one for each file of the bundle. */
const MAX_FILES = 72

interface Entry {
  readonly modules: Uint8Array
  readonly code: Buffer
}

export interface CompiledScript {
  readonly script: Script
  /** The caller sets the entry of each module that it has evaluated to 1. */
  readonly evaluated: Uint8Array
  /** Writes the cache if this run has evaluated a module that it lacks. */
  readonly save: () => void
}

/** V8 does not verify its data, and damaged data can crash it. */
function readEntry(path: string): Entry | undefined {
  let file: number | undefined
  try {
    file = openSync(path, 'r')
    if (!isPrivate(fstatSync(file))) return undefined
    const bytes = readFileSync(file)
    const body = bytes.subarray(CHECKSUM_BYTES)
    if (body.length <= MAX_MODULES || bytes.readUInt32LE() !== zlib.crc32(body)) return undefined
    return { modules: body.subarray(0, MAX_MODULES), code: body.subarray(MAX_MODULES) }
  } catch {
    return undefined
  } finally {
    if (file !== undefined) closeSync(file)
  }
}

function removeOldest(folder: string): void {
  const files = readdirSync(folder).map((name) => ({ name, time: statSync(join(folder, name)).mtimeMs }))
  for (const { name } of files.sort((a, b) => b.time - a.time).slice(MAX_FILES))
    rmSync(join(folder, name), { force: true })
}

function writeEntry(path: string, { modules, code }: Entry): void {
  const bytes = Buffer.concat([Buffer.alloc(CHECKSUM_BYTES), modules, code])
  bytes.writeUInt32LE(zlib.crc32(bytes.subarray(CHECKSUM_BYTES)))
  const temporary = `${path}.${process.pid}.tmp`
  try {
    writeFileSync(temporary, bytes, { flag: 'wx', mode: 0o600 })
    renameSync(temporary, path)
  } finally {
    rmSync(temporary, { force: true })
  }
  removeOldest(dirname(path))
}

/** V8 compares only the length of the source. The time covers a script that was edited in place, and the tag covers V8's flags. */
const fileNameOf = (path: string, purpose: string): string =>
  [basename(path), Math.floor(statSync(path).mtimeMs), process.version, cachedDataVersionTag(), purpose].join('-')

const DEFAULT_EXPORT = 'export default'

/** V8 caches the functions that have run only for a script, so a module that is one default export is read as a strict script with that value. */
function readScript(path: string): string {
  const bytes = readFileSync(path)
  if (bytes.toString('latin1', 0, DEFAULT_EXPORT.length) === DEFAULT_EXPORT)
    bytes.write("'use strict';".padEnd(DEFAULT_EXPORT.length))
  return bytes.toString('latin1')
}

/** Compiles the ASCII file at `path`. Scripts that are run for the same `purpose` share a file in `folder`. */
export function compileWithCache(path: string, folder: string | undefined, purpose: string): CompiledScript {
  // Node has `crc32` since 20.15 and 22.2.
  const file = folder !== undefined && 'crc32' in zlib ? join(folder, fileNameOf(path, purpose)) : undefined
  const entry = file === undefined ? undefined : readEntry(file)
  const script = new Script(readScript(path), { filename: path, cachedData: entry?.code })
  const included = entry && !script.cachedDataRejected ? entry.modules : new Uint8Array(MAX_MODULES)
  const evaluated = Uint8Array.from(included)
  const save = (): void => {
    if (file === undefined || Buffer.compare(evaluated, included) === 0) return
    try {
      writeEntry(file, { modules: evaluated, code: script.createCachedData() })
    } catch {
      // A full disk must not change the output or the exit code of a command that has finished.
    }
  }
  return { script, evaluated, save }
}
