import { join } from 'node:path'

/** The folder in which Node keeps the modules that it has compiled. The suites share it, so a worker imports the engine in half the time. */
export const NODE_COMPILE_CACHE = join(import.meta.dirname, '../../dist/compile-cache')
