/** Locates network recordings. Shared fixtures may exist only in the main recordings directory. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const MAIN = join(
  process.env['RECORDINGS'] ?? join(import.meta.dirname, '..', '..', '..', '..', 'shared', 'recordings'),
  'network',
)

export const readJson = (...path: readonly string[]) => JSON.parse(readFileSync(join(...path), 'utf8'))

/** Reads a shared fixture from `directory`, falling back to the main recordings. */
export const readShared = (directory: string, ...path: readonly string[]) =>
  readJson(existsSync(join(directory, ...path)) ? directory : MAIN, ...path)

/** Lists the files of a subdirectory, or none if it does not exist. */
export const filesIn = (directory: string, part: string): readonly string[] =>
  existsSync(join(directory, part)) ? readdirSync(join(directory, part)).sort() : []
