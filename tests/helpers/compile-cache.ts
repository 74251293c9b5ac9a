import { join } from 'node:path'

/**
 * The environment variable of this name makes Node keep the modules that it has compiled in a folder. Every suite that imports the engine
 * from its sources uses the same folder, because that import takes twice as long without it.
 */
export const NODE_COMPILE_CACHE = join(import.meta.dirname, '../../dist/compile-cache')
