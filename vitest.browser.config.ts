import { defineConfig } from 'vitest/config'
import { NODE_COMPILE_CACHE } from './tests/helpers/compile-cache.ts'
import { V8_FLAGS } from './tests/helpers/v8-flags.ts'

export default defineConfig({
  test: {
    include: ['tests/browser/**/*.test.ts'],
    env: { KUBEFOLD_NO_CACHE: '1', NODE_COMPILE_CACHE },
    testTimeout: 240_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 2,
    // The compile cache is valid only for the flags with which it was written, so these are the flags of vitest.config.ts.
    execArgv: V8_FLAGS,
    // Importing Playwright and the engine once for each worker, without Vite, takes a fraction of the time.
    isolate: false,
    experimental: { viteModuleRunner: false, nodeLoader: false },
  },
})
