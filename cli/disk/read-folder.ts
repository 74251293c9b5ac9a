/** Reads a folder or a zip archive for `kubefold shell --files` and the library. It never writes, and follows no link inside. */
import { lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, sep } from 'node:path'
import { isIgnored } from '#shared/files/limits.ts'
import { refusalText } from '#shared/files/report.ts'
import { type FileImport, importFiles, type Refusal, type SourceFile } from '#shared/files/rules.ts'
import { isZipName, unzip } from '#shared/files/zip.ts'
import { unlessFailing } from '../../engine/std/unless-failing.ts'
import { causeOfReadError } from './text-file.ts'

function unreadable(): never {
  throw new Error('not a regular file')
}

/** The target is relative to the link, so that a link by an absolute path works too if it stays in the folder. */
function linkAt(file: string, path: string): SourceFile {
  const read = (): Uint8Array => Buffer.from(relative(dirname(file), realpathSync(file)).split(sep).join('/') || '.')
  return { path, size: 0, isLink: true, read }
}

function* filesAt(file: string, path: string): Iterable<SourceFile> {
  const stats = isIgnored(basename(path)) ? undefined : unlessFailing(() => lstatSync(file))
  const names = stats?.isDirectory() && unlessFailing(() => readdirSync(file))
  if (names) for (const name of names) yield* filesAt(join(file, name), `${path}/${name}`)
  else if (stats?.isSymbolicLink()) yield linkAt(file, path)
  else if (!stats?.isFile()) yield { path, size: 0, read: unreadable }
  else yield { path, size: stats.size, isExecutable: (stats.mode & 0o100) !== 0, read: () => readFileSync(file) }
}

function* filesIn(folder: string): Iterable<SourceFile> {
  for (const name of readdirSync(folder)) yield* filesAt(join(folder, name), name)
}

function sourcesAt(path: string): Iterable<SourceFile> | Refusal {
  const real = realpathSync(path)
  if (statSync(real).isDirectory()) return filesIn(real)
  const files = [...filesAt(real, basename(path))]
  return isZipName(path) ? unzip(files[0]!) : files
}

/** Returns the reason, as a sentence, if nothing can be imported. */
export function readFolder(path: string): FileImport | string {
  try {
    const sources = sourcesAt(path)
    const result = typeof sources === 'string' ? sources : importFiles(sources)
    return typeof result === 'string' ? refusalText(result, 'en') : result
  } catch (error) {
    return `${causeOfReadError(error).replace(/^it/, 'It')}.`
  }
}
