/** The disk and standard input, as `kubefold check` reads them. A path that cannot be read is a usage error. */
import { readdirSync, readFileSync, readSync, realpathSync, statSync } from 'node:fs'
import { join, resolve, sep } from 'node:path'
import type { FileInfo, FileTree } from '../../engine/check/sources/file-tree.ts'
import { decodeText } from '../../engine/check/sources/text.ts'
import { YAML_LIMIT } from '../../engine/std/yaml.ts'
import { UsageError } from '../command.ts'

const ENDINGS = ['.yaml', '.yml', '.json']

/** Not manifests, though they end like some. */
const PASSED_OVER = ['node_modules', 'kustomization.yaml', 'kustomization.yml', 'package.json', 'package-lock.json']

export interface ManifestFile {
  readonly path: string
  readonly text: string
}

const MEBIBYTE = 1024 * 1024

function explained<T>(path: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') throw new UsageError(`there is no file or folder "${path}"`)
    throw new UsageError(`"${path}" cannot be read: ${message}`)
  }
}

function filesIn(folder: string): readonly string[] {
  const entries = explained(folder, () => readdirSync(folder, { withFileTypes: true }))
  return entries
    .filter(({ name }) => !name.startsWith('.') && !PASSED_OVER.includes(name))
    .sort((one, other) => (one.name < other.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name)
      if (entry.isDirectory()) return filesIn(path)
      return ENDINGS.some((ending) => entry.name.endsWith(ending)) ? [path] : []
    })
}

function readFile(path: string): ManifestFile {
  const { size } = explained(path, () => statSync(path))
  if (size > YAML_LIMIT)
    throw new UsageError(
      `"${path}" has ${Math.ceil(size / MEBIBYTE)} MiB; more than ${YAML_LIMIT / MEBIBYTE} MiB is not read. Split it, or leave it out`,
    )
  const text = decodeText(explained(path, () => readFileSync(path)))
  if (text === undefined) throw new UsageError(`"${path}" is not a text file`)
  return { path: withForwardSlashes(path), text }
}

export function manifestFiles(names: readonly string[]): readonly ManifestFile[] {
  const paths = names.flatMap((name) => (explained(name, () => statSync(name)).isDirectory() ? filesIn(name) : [name]))
  if (paths.length === 0)
    throw new UsageError(`there are no manifests in ${names.join(', ')}: no file ends with ${ENDINGS.join(', ')}`)
  return [...new Set(paths)].map(readFile)
}

const withForwardSlashes = (path: string): string => path.split(sep).join('/')

/** Errors that mean that there is no such file: a dangling or circular link, or a name that no file can have. */
const ABSENT = ['ENOENT', 'ENOTDIR', 'ELOOP', 'ENAMETOOLONG', 'EINVAL', 'ERR_INVALID_ARG_VALUE']

function stat(path: string): FileInfo | undefined {
  try {
    const stats = statSync(path, { throwIfNoEntry: false })
    return (
      stats && { isFolder: stats.isDirectory(), size: stats.size, isSpecial: !stats.isDirectory() && !stats.isFile() }
    )
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException
    if (ABSENT.includes(code)) return undefined
    throw new UsageError(`"${path}" cannot be read: ${message}`)
  }
}

function realPath(path: string): string {
  try {
    return withForwardSlashes(realpathSync.native(path)).replace(/^\/*/, '/')
  } catch {
    return withForwardSlashes(resolve(path)).replace(/^\/*/, '/')
  }
}

export const diskFiles: FileTree = {
  stat,
  list: (path) => explained(path, () => readdirSync(path)),
  read: (path) => explained(path, () => readFileSync(path)),
  realPath,
  normalize: withForwardSlashes,
  reject: (message) => {
    throw new UsageError(message)
  },
}

/** Reads from standard input, and waits while a non-blocking pipe is empty. Returns 0 at its end. */
function readChunk(buffer: Uint8Array): number {
  for (;;) {
    try {
      return readSync(0, buffer)
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      if (code === 'EOF') return 0
      if (code !== 'EAGAIN') throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10)
    }
  }
}

const STDIN_LIMIT = 64 * MEBIBYTE

/** All of standard input if `-` is among the paths; otherwise undefined. */
export function readStandardInput(paths: readonly string[] = ['-']): Uint8Array | undefined {
  if (!paths.includes('-')) return undefined
  const [chunks, buffer] = [[] as Uint8Array[], new Uint8Array(64 * 1024)]
  for (let total = 0; total <= STDIN_LIMIT; ) {
    const size = explained('standard input', () => readChunk(buffer))
    if (size === 0) return Buffer.concat(chunks)
    chunks.push(buffer.slice(0, size))
    total += size
  }
  throw new UsageError(`standard input is larger than ${STDIN_LIMIT / MEBIBYTE} MiB. Split it into several runs`)
}
