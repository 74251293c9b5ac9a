/**
 * The packed recordings in `recordings/`: one archive for each top-level folder. An archive is an uncompressed ZIP file
 * inside Brotli, so that similar files compress against each other.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import { unzipSync, zipSync } from 'fflate'

/** File contents by path, relative to the archive's folder and with forward slashes. */
export type Files = Readonly<Record<string, Uint8Array>>

const FOLDER = join(import.meta.dirname, 'recordings')
const EXTENSION = '.zip.br'

export const archivePath = (name: string): string => join(FOLDER, name + EXTENSION)

export const archiveNames = (): readonly string[] =>
  readdirSync(FOLDER)
    .filter((file) => file.endsWith(EXTENSION))
    .map((file) => file.slice(0, -EXTENSION.length))
    .sort()

/** ZIP stores local time, so this date gives the same bytes in every time zone. */
const MODIFIED = new Date(2026, 0, 1)

const COMPRESSION = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 }

/** The same files always give the same bytes. */
export function packFiles(files: Files): Buffer {
  const sorted = Object.entries(files).sort(([one], [other]) => (one < other ? -1 : 1))
  return brotliCompressSync(zipSync(Object.fromEntries(sorted), { level: 0, mtime: MODIFIED }), { params: COMPRESSION })
}

export const unpackFiles = (packed: Uint8Array): Files => unzipSync(brotliDecompressSync(packed))

export const readArchive = (name: string): Files => unpackFiles(readFileSync(archivePath(name)))

export const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString()

/** The text files of an archive whose paths match. */
export const readRecordings = (name: string, paths: RegExp): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(readArchive(name)).flatMap(([path, bytes]) => (paths.test(path) ? [[path, textOf(bytes)]] : [])),
  )

/** Writes the files of each named archive to `directory/NAME`. */
export function extractArchives(names: readonly string[], directory: string): void {
  for (const name of names)
    for (const [path, bytes] of Object.entries(readArchive(name))) {
      const target = join(directory, name, path)
      mkdirSync(dirname(target), { recursive: true })
      writeFileSync(target, bytes)
    }
}
