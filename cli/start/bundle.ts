/** The files in dist/cli that hold all code, as the entry points beside them see them in Node. */
import { createRequire } from 'node:module'
import { importFile } from '../process/import-file.ts'
import { type ChunkFile, chunkIn, evaluateEntryPoint, type Host, MODULES } from './chunks.ts'

/** Set by the build, from the smallest file to the largest. Each name contains a hash of all files. */
declare const BUNDLE_FILES: readonly string[]

export const BUNDLE_URLS = BUNDLE_FILES.map((name) => new URL(name, import.meta.url).href)

export const HOST: Host = { url: BUNDLE_URLS[0]!, require: createRequire(import.meta.url), importFile }

/** Loads the bundle without the code cache, because a library must not write files or set V8 flags. */
export async function importBundle(): Promise<typeof import('./modules.ts')> {
  const modules = await Promise.all(BUNDLE_URLS.map(importFile))
  return evaluateEntryPoint(MODULES, chunkIn(modules.map((module) => module.default as ChunkFile)), HOST)
}
