import { defineConfig } from 'vitest/config'
import { LongestFirst, NATIVE_LOADER, SHARED_SETTINGS } from './tests/vitest-settings.ts'

export default defineConfig({
  test: {
    ...SHARED_SETTINGS,
    include: ['tests/course/**/*.test.ts'],
    isolate: false,
    experimental: NATIVE_LOADER,
    sequence: { sequencer: LongestFirst },
  },
})
