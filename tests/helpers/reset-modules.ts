/**
 * Runs before each file of `TRANSFORMED` (suites.ts), so that it sees no state that an earlier file has left in a module, such as the progress
 * that the site has read from `localStorage`. Node loads the engine, so the files still share that.
 */
import { vi } from 'vitest'

vi.resetModules()
