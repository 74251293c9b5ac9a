import { defineConfig } from 'vitest/config'
import { fromRoot, LongestFirst, NATIVE_LOADER, SHARED_SETTINGS } from './tests/vitest-settings.ts'

const TESTS = ['engine', 'cli', 'exercises', 'lessons', 'tests'].map((folder) => `${folder}/**/*.test.ts`)
const OTHER_SUITES = ['tests/browser/**', 'tests/course/**', 'tests/package/**', 'tests/remote/**', 'node_modules/**']

/** These replace code of the engine, or need an engine whose lazy parts are not loaded yet. */
const OWN_ENGINE = [
  'engine/check/properties/search.test.ts',
  'tests/world/optimizations.test.ts',
  'tests/world/parts.test.ts',
]

/** These replace other modules or globals. All other files share their modules, because importing the engine takes longer than most of them do. */
const ISOLATED = [
  'cli/merge.test.ts',
  'cli/parallel/pool.test.ts',
  'lessons/site/base-path.test.ts',
  'lessons/site/drills/progress.test.ts',
  'lessons/site/submission/collect.test.ts',
  'tests/compatibility/browser-storage.test.ts',
  'tests/saved-session.test.ts',
]

/** These use `import.meta.glob` or import the package by its name, which only Vite resolves. */
const TRANSFORMED = [
  'cli/explore/module.test.ts',
  'exercises/versions.test.ts',
  'lessons/gallery/gallery.test.ts',
  'lessons/site/page/connection.test.ts',
  'tests/compatibility/scenes.test.ts',
  'tests/compatibility/submission.test.ts',
  'tests/library-docs.test.ts',
]

/** Node loads the engine, also where Vite loads the test. */
const server = { deps: { external: [/\/engine\/.*\.ts$/] } }

export default defineConfig({
  // The examples in docs/ import the package by its name.
  resolve: { alias: [{ find: /^kubefold$/, replacement: fromRoot('engine/index.ts') }] },
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: 'shared',
          include: TESTS,
          exclude: [...OTHER_SUITES, ...TRANSFORMED, ...ISOLATED, ...OWN_ENGINE],
          isolate: false,
          experimental: NATIVE_LOADER,
        },
      },
      { extends: true, test: { name: 'transformed', include: TRANSFORMED, isolate: false, server } },
      { extends: true, test: { name: 'isolated', include: ISOLATED, server } },
      { extends: true, test: { name: 'own engine', include: OWN_ENGINE, experimental: { viteModuleRunner: false } } },
    ],
    ...SHARED_SETTINGS,
    // Transforming the engine takes longer than most test files do.
    fsModuleCache: true,
    sequence: { sequencer: LongestFirst },
  },
})
