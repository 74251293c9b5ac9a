/**
 * The files of the result cache. Each entry is one file, which is replaced atomically. Its name and its encryption key are both derived
 * from the entry's key, so only someone who has the input can read it, and a damaged file fails to decrypt.
 * No entry holds a known secret, and only those of the index of applications hold rendered objects. The paths, URLs and names that were
 * looked up are stored, so nothing is kept if a URL may hold a credential, or if one of the others holds a value that a report would mask.
 * The names of existing files and folders, and short words such as `config`, do not count as secret.
 * The cache is disposable: no failure of the file system is an error.
 */
import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto'
import { lstatSync, readdirSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { unlessFailing } from '../../engine/std/unless-failing.ts'

/** The least recently used entries are removed beyond this size. Several runs can share the folder. */
const MAX_CACHE_BYTES = 256 * 1024 * 1024

/** A smaller file counts as this much, which also limits the number of files. */
const MIN_FILE_BYTES = 16 * 1024

const CIPHER = 'aes-256-gcm'
const NONCE_BYTES = 12
const HEADER_BYTES = NONCE_BYTES + 16

/** An entry, or the temporary file that a killed run has left. */
const OWN_FILE = /^[0-9a-f]{64}(\.[0-9a-f]+\.tmp)?$/

export interface Entries {
  /** Undefined if the entry is missing or damaged. */
  readonly get: (key: string) => unknown
  readonly set: (key: string, value: unknown) => void
  /** Removes the least recently used entries beyond the size limit. */
  readonly evict: () => void
}

const derive = (purpose: 'name' | 'cipher', key: string): Buffer =>
  createHash('sha256').update(`${purpose} ${key}`).digest()

function readStored(path: string, key: string, maxBytes: number): unknown {
  const stats = lstatSync(path, { throwIfNoEntry: false })
  if (!stats?.isFile() || stats.size <= HEADER_BYTES || stats.size > maxBytes) return undefined
  const bytes = readFileSync(path)
  const decipher = createDecipheriv(CIPHER, derive('cipher', key), bytes.subarray(0, NONCE_BYTES))
  decipher.setAuthTag(bytes.subarray(NONCE_BYTES, HEADER_BYTES))
  const compressed = Buffer.concat([decipher.update(bytes.subarray(HEADER_BYTES)), decipher.final()])
  const now = new Date()
  unlessFailing(() => utimesSync(path, now, now))
  return deserialize(inflateRawSync(compressed))
}

function writeStored(path: string, key: string, value: unknown): void {
  const nonce = randomBytes(NONCE_BYTES)
  const cipher = createCipheriv(CIPHER, derive('cipher', key), nonce)
  const encrypted = [cipher.update(deflateRawSync(serialize(value), { level: 1 })), cipher.final()]
  const temporary = `${path}.${nonce.toString('hex')}.tmp`
  try {
    writeFileSync(temporary, Buffer.concat([nonce, cipher.getAuthTag(), ...encrypted]), { flag: 'wx', mode: 0o600 })
    renameSync(temporary, path)
  } catch {
    rmSync(temporary, { force: true })
  }
}

function evictBeyond(folder: string, maxBytes: number): void {
  const files = readdirSync(folder)
    .filter((name) => OWN_FILE.test(name))
    .flatMap((name) => {
      const stats = lstatSync(join(folder, name), { throwIfNoEntry: false })
      return stats?.isFile() ? [{ name, size: stats.size, usedAt: stats.mtimeMs }] : []
    })
  let total = 0
  for (const { name, size } of files.sort((one, other) => other.usedAt - one.usedAt)) {
    total += Math.max(size, MIN_FILE_BYTES)
    if (total > maxBytes) rmSync(join(folder, name), { force: true })
  }
}

/**
 * A value that is in no Secret when its result is stored may be stored unmasked, and stays in that entry if it later
 * moves into a Secret. The encryption does not protect a guessable secret from someone who knows the rest of the input.
 * For a secret in a flag or in the Config, the other flags and the rest of that file are enough.
 */
export function openEntries(folder: string, maxBytes = MAX_CACHE_BYTES): Entries {
  const pathOf = (key: string): string => join(folder, derive('name', key).toString('hex'))
  return {
    get: (key) => unlessFailing(() => readStored(pathOf(key), key, maxBytes)),
    set: (key, value) => unlessFailing(() => writeStored(pathOf(key), key, value)),
    evict: () => unlessFailing(() => evictBeyond(folder, maxBytes)),
  }
}
