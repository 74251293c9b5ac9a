import { defineConfig } from 'vitest/config'

export default defineConfig({
  test: {
    include: [
      'engine/**/*.test.ts',
      'cli/**/*.test.ts',
      'exercises/**/*.test.ts',
      'lessons/**/*.test.ts',
      'tests/**/*.test.ts',
    ],
    exclude: ['tests/browser/**', 'tests/package/**', 'node_modules/**'],
    testTimeout: 180_000,
    maxWorkers: 2,
  },
})
