/**
 * The cache of remote sources. Each source is one file, which is replaced atomically: a checksum, a line of JSON, and the contents
 * of its files. Nothing is unpacked to the disk, so no name or link in an archive can reach it.
 *
 * The cache also remembers that a source does not exist, so an offline check repeats `source-not-found` until the next
 * fetch. Nothing is ever removed from it. Shards never fetch, so that they all see the same sources: they and `kubefold
 * merge` need the cache of one `kubefold fetch` that had the same `--base` and `--fetch-images`.
 */
import { createHash } from 'node:crypto'
import { lstatSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join, resolve } from 'node:path'
import type { RemoteSource } from '../../engine/check/model/files/remote-source.ts'
import { UsageError } from '../arguments/command.ts'
import { temporaryName } from '../disk/temporary.ts'
import { isExactVersion } from './versions.ts'

/** By relative path: the contents of a file, or the target of a symbolic link. */
export type Contents = ReadonlyMap<string, Uint8Array | string>

/** A downloaded source as the cache stores it. */
export interface Copy {
  /** What the source resolved to, for people: a version, a tag or a short commit. */
  readonly version: string
  /** A digest or a commit. While it stays the same, the contents are not downloaded again. */
  readonly revision: string
  /** The only file, if the source is not a folder. */
  readonly file?: string | undefined
  /** The index of the Helm repository gives another digest. Helm and Flux use the chart all the same. */
  readonly hasWrongDigest?: boolean
  /** The paths of the git submodules that could not be downloaded. */
  readonly missingSubmodules?: readonly string[]
  readonly contents: Contents
}

/** The server's last answer was that there is no such source. */
export interface Absence {
  readonly notFound: string
}

interface Header extends Omit<Copy, 'contents'> {
  /** The size of each file, or the target of a link. */
  readonly entries: readonly (readonly [string, number | string])[]
}

export const sha256 = (data: Uint8Array | string): string => createHash('sha256').update(data).digest('hex')

/** In a container, the user may have no home folder. */
export function homeOf(env: NodeJS.ProcessEnv): string {
  try {
    return (process.platform !== 'win32' && env.HOME) || homedir()
  } catch {
    return '/'
  }
}

function userCacheFolder(env: NodeJS.ProcessEnv): string {
  if (env.XDG_CACHE_HOME && isAbsolute(env.XDG_CACHE_HOME)) return env.XDG_CACHE_HOME
  if (process.platform === 'win32') return env.LOCALAPPDATA || join(homeOf(env), 'AppData', 'Local')
  return join(homeOf(env), process.platform === 'darwin' ? 'Library/Caches' : '.cache')
}

/** The folder of the entries. Another format gets another folder. */
export const cacheFolder = (chosen?: string, env = process.env): string =>
  resolve(chosen || env.KUBEFOLD_CACHE || join(userCacheFolder(env), 'kubefold'), 'sources-v1')

function identityOf(source: RemoteSource): readonly (string | undefined)[] {
  switch (source.type) {
    case 'chart':
      return [source.repository.replace(/\/$/, ''), source.name, source.version]
    case 'oci':
      return [source.url, source.digest, source.semver, source.semverFilter, source.tag, source.mediaType]
    case 'git':
      return [source.url, source.ref, source.semver, ...(source.tagPrefix ? [source.tagPrefix] : [])]
    case 'url':
      return [source.url]
  }
}

/** An option is part of the key only where it can change the copy, so that the tools share the other entries. */
function keyOptionsOf(source: RemoteSource): readonly string[] {
  if (source.type === 'url') return []
  const resolver = source.isForFlux ? ['flux'] : []
  if (source.type === 'oci') return resolver
  if (source.type === 'chart') return isExactVersion(source.version) ? [] : resolver
  return [...(source.semver ? resolver : []), ...(source.includesSubmodules ? ['submodules'] : [])]
}

const keyWith = (source: RemoteSource, options: readonly string[]): string =>
  sha256(JSON.stringify([source.type, ...identityOf(source).map((part) => part || ''), ...options]))

/** Mirrors are not part of the key, so an offline run needs no `--mirror`. */
export const keyOf = (source: RemoteSource): string => keyWith(source, keyOptionsOf(source))

/** Up to 0.4.0, a key had no options. An offline check still finds those entries. */
export const formerKeyOf = (source: RemoteSource): string => keyWith(source, [])

export const sizeOf = ({ contents }: Copy): number => [...contents.values()].reduce((sum, data) => sum + data.length, 0)

const CHECKSUM_LENGTH = 64

function decode(bytes: Buffer): Copy | Absence | undefined {
  const body = bytes.subarray(CHECKSUM_LENGTH)
  if (bytes.toString('latin1', 0, CHECKSUM_LENGTH) !== sha256(body)) return undefined
  let offset = body.indexOf('\n') + 1
  const header = JSON.parse(body.toString('utf8', 0, offset)) as Header | Absence
  if ('notFound' in header) return { notFound: String(header.notFound) }
  const { entries, version, revision, file, hasWrongDigest, missingSubmodules } = header
  const contents = new Map<string, Uint8Array | string>()
  for (const [path, entry] of entries) {
    contents.set(String(path), typeof entry === 'string' ? entry : body.subarray(offset, offset + entry))
    if (typeof entry === 'number') offset += entry
  }
  return {
    version: String(version),
    revision: String(revision),
    file: file && String(file),
    ...(hasWrongDigest && { hasWrongDigest: true }),
    ...(missingSubmodules && { missingSubmodules: missingSubmodules.map(String) }),
    contents,
  }
}

/** Undefined if the entry is missing or damaged, so that it is fetched again. */
export function readEntry(folder: string, key: string): Copy | Absence | undefined {
  try {
    const path = join(folder, key)
    return lstatSync(path).isFile() ? decode(readFileSync(path)) : undefined
  } catch {
    return undefined
  }
}

function encode(entry: Copy | Absence): Buffer {
  if ('notFound' in entry) return Buffer.from(`${JSON.stringify(entry)}\n`)
  const { contents, ...copy } = entry
  const entries = [...contents].map(([path, data]) => [path, typeof data === 'string' ? data : data.length] as const)
  const header = Buffer.from(`${JSON.stringify({ ...copy, entries } satisfies Header)}\n`)
  return Buffer.concat([header, ...[...contents.values()].filter((data) => typeof data !== 'string')])
}

export function writeEntry(folder: string, key: string, entry: Copy | Absence): void {
  const body = encode(entry)
  const temporary = join(folder, temporaryName())
  // Private charts are for their owner only.
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  try {
    writeFileSync(temporary, sha256(body), { flag: 'wx' })
    writeFileSync(temporary, body, { flag: 'a' })
    renameSync(temporary, join(folder, key))
  } finally {
    rmSync(temporary, { force: true })
  }
}

/** Like `writeEntry`, but a failure is a usage error. */
export function storeEntry(cache: string, key: string, entry: Copy | Absence): void {
  try {
    writeEntry(cache, key, entry)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new UsageError(`the cache ${cache} cannot be written (${code}). Choose another folder with --cache`)
  }
}
