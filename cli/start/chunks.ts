/** Evaluates the chunks of the bundle that the command and the library share (scripts/build/chunks.js). */
import type { importFile } from '../process/import-file.ts'

/** What a chunk needs from the entry point that has loaded it. */
export interface Host {
  /** Stands for `import.meta.url`. Only the command's own code reads it. */
  readonly url?: string
  /** Loads a module of Node. */
  readonly require: (name: string) => unknown
  readonly importFile: typeof importFile
}

type Load = (id: number) => unknown

/** Returns its exports. */
export type Chunk = (load: Load, host: Host) => unknown

/** The default export of a file of the bundle. */
export type ChunkFile = Readonly<Record<number, Chunk>>

/** The first chunks, in the order of `ENTRY_POINTS` in scripts/build/bundle.js. */
type EntryPoints = [typeof import('./modules.ts'), typeof import('../library.ts')]

/** Evaluates an entry point. Every other chunk is evaluated when it is first imported. */
export function evaluateEntryPoint<Id extends 0 | 1>(
  entryPoint: Id,
  chunkOf: (id: number) => Chunk,
  host: Host,
): EntryPoints[Id] {
  const evaluated: unknown[] = []
  const load: Load = (id) => (evaluated[id] ??= chunkOf(id)(load, host))
  return load(entryPoint) as EntryPoints[Id]
}

export const MODULES = 0
export const LIBRARY = 1

export const chunkIn =
  (files: readonly ChunkFile[]) =>
  (id: number): Chunk =>
    files.find((file) => id in file)![id]!
