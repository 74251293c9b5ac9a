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

const TESTS = ['engine', 'cli', 'exercises', 'lessons', 'tests'].map((folder) => `${folder}/**/*.test.ts`)
const OTHER_SUITES = ['tests/browser/**', 'tests/package/**', 'tests/remote/**', 'node_modules/**']

/** These replace modules or globals. All other files share their modules, because importing the engine takes longer than most of them do. */
const ISOLATED = [
  'cli/merge.test.ts',
  'cli/parallel/pool.test.ts',
  'engine/check/properties/search.test.ts',
  'lessons/site/base-path.test.ts',
  'tests/compatibility/browser-storage.test.ts',
  'tests/saved-session.test.ts',
  'tests/world/optimizations.test.ts',
  'tests/world/parts.test.ts',
]

export default defineConfig({
  // The examples in docs/ import the package by its name.
  resolve: { alias: [{ find: /^kubefold$/, replacement: fileURLToPath(new URL('engine/index.ts', import.meta.url)) }] },
  test: {
    projects: [
      {
        extends: true,
        test: { name: 'shared', include: TESTS, exclude: [...OTHER_SUITES, ...ISOLATED], isolate: false },
      },
      { extends: true, test: { name: 'isolated', include: ISOLATED } },
    ],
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
