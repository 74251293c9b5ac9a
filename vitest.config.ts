import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** The exercises take the longest, so they start first and run beside all other files. */
class ExercisesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (moduleId.endsWith('exercises.test.ts') ? 0 : 1)
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other))
  }
}

export default defineConfig({
  // The examples in docs/ import the package by its name.
  resolve: { alias: [{ find: /^kubefold$/, replacement: fileURLToPath(new URL('engine/index.ts', import.meta.url)) }] },
  test: {
    include: [
      'engine/**/*.test.ts',
      'cli/**/*.test.ts',
      'exercises/**/*.test.ts',
      'lessons/**/*.test.ts',
      'tests/**/*.test.ts',
    ],
    exclude: ['tests/browser/**', 'tests/package/**', 'tests/remote/**', 'node_modules/**'],
    // Tests must not see what the developer has fetched.
    env: { KUBEFOLD_CACHE: fileURLToPath(new URL('dist/empty-cache', import.meta.url)) },
    testTimeout: 180_000,
    hookTimeout: 180_000,
    maxWorkers: 2,
    // Transforming the engine takes longer than most test files do.
    fsModuleCache: true,
    sequence: { sequencer: ExercisesFirst },
  },
})
