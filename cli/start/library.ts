/** Becomes dist/cli/library.js, together with the imports and exports that the build adds. It uses no module of Node by import. */

import { importFile } from '../process/import-file.ts'
import { type ChunkFile, chunkIn, evaluateEntryPoint, type Host, LIBRARY } from './chunks.ts'

/** In a browser, the modules of Node are empty. */
const HOST: Host = { require: (name) => globalThis.process?.getBuiltinModule?.(name) ?? {}, importFile }

export const evaluateLibrary = (files: readonly ChunkFile[]): typeof import('../library.ts') =>
  evaluateEntryPoint(LIBRARY, chunkIn(files), HOST)
