/** Locates network recordings. Shared fixtures may exist only in the repository's recordings. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { lazy } from '../../../engine/std/cache.ts'
import { readArchive, textOf } from '../archive.ts'

const packed = lazy(() => readArchive('network'))

export const readJson = (...path: readonly string[]) => JSON.parse(readFileSync(join(...path), 'utf8'))

/** Reads a shared fixture from `directory`, falling back to the repository's recordings. */
export const readShared = (directory: string, ...path: readonly string[]) =>
  existsSync(join(directory, ...path)) ? readJson(directory, ...path) : JSON.parse(textOf(packed()[path.join('/')]!))

/** Lists the files of a subdirectory, or none if it does not exist. */
export const filesIn = (directory: string, part: string): readonly string[] =>
  existsSync(join(directory, part)) ? readdirSync(join(directory, part)).sort() : []
