import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { globWithSlashes } from './tests/helpers/glob.ts'
import { ALL_FILES, ISOLATED, OWN_ENGINE, type Suite, suiteOf, TRANSFORMED, tierOf } from './tests/helpers/suites.ts'

const fromRoot = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/**
 * These files take the longest. A fresh clone has no recorded durations, and a slow file that started last would leave the other cores idle.
 *
 * Running early also helps a file that spawns many child processes, such as git commands. On Linux, Node forks the worker for each one. A
 * fork takes longer when the worker uses more memory, and the worker's memory grows as it runs more files.
 */
const LONGEST_FILES = [
  /(transcripts|base\/base|failures\/subcommands|subcommands\/init)\.long/,
  /(start|pages|cache-operator|seeded-bugs|outlines|soundness|replay|recordings|run-check)\.nightly/,
  /(shortcuts\/index|search\/remedies|exhaustive\/reductions)\.nightly/,
  /course\/(0[259]-|1[0-5]-|drill-|figures|grading-cases|project)/,
  /browser\/(figure|readable|promise|phone|lessons|page|project|first-pages)/,
]

/**
 * A worker ends when the next file belongs to another project, and its successor loads and compiles the engine again. So the files of a
 * project stay together. Those that have a worker to themselves come first, because some of them take long.
 */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sharesWorker = ({ project }: TestSpecification): number => (project.config.isolate ? 0 : 1)
    const isShort = ({ moduleId }: TestSpecification): number =>
      LONGEST_FILES.some((one) => one.test(moduleId)) ? 0 : 1
    return (await super.sort(files)).sort(
      (one, other) =>
        sharesWorker(one) - sharesWorker(other) ||
        one.project.name.localeCompare(other.project.name) ||
        isShort(one) - isShort(other),
    )
  }
}

type Settings = TestProjectInlineConfiguration['test']

/** Each worker starts a browser or a control plane. Vitest runs projects with another number of workers as a group of their own. */
const TWO_WORKERS = { maxWorkers: 2, sequence: { groupOrder: 1 } }

const SUITE_SETTINGS: Partial<Record<Suite, Settings>> = {
  // Packing builds the project if it is out of date.
  package: { testTimeout: 240_000, hookTimeout: 600_000 },
  browser: { ...TWO_WORKERS, testTimeout: 240_000, hookTimeout: 120_000, expect: { poll: { timeout: 60_000 } } },
  remote: { ...TWO_WORKERS, testTimeout: 120_000, hookTimeout: 120_000 },
}

/** Node loads the engine, also where Vite loads the test. */
const server = { deps: { external: [/\/engine\/.*\.ts$/] } }

const LOADERS = {
  // Node's own loader is faster, and so is the code that it loads: Vite turns each use of an import into a getter's call.
  shared: { isolate: false, experimental: { viteModuleRunner: false, nodeLoader: false } },
  transformed: { isolate: false, server, setupFiles: ['./tests/helpers/reset-modules.ts'] },
  isolated: { server },
  'own engine': { experimental: { viteModuleRunner: false } },
}

function loaderOf(file: string): keyof typeof LOADERS {
  if (TRANSFORMED.includes(file)) return 'transformed'
  if (ISOLATED.includes(file)) return 'isolated'
  return OWN_ENGINE.includes(file) ? 'own engine' : 'shared'
}

/** One project for each suite, tier and loader, such as `long gate shared`. The npm scripts and `.ci/run` select them by the first words. */
function projects(): TestProjectInlineConfiguration[] {
  const files = globWithSlashes(ALL_FILES, { cwd: fromRoot('.') })
  const filesByProject = Map.groupBy(files, (file) => `${suiteOf(file)} ${tierOf(file)} ${loaderOf(file)}`)
  return [...filesByProject].map(([name, include]) => {
    const file = include[0]!
    return { extends: true, test: { name, include, ...LOADERS[loaderOf(file)], ...SUITE_SETTINGS[suiteOf(file)] } }
  })
}

export default defineConfig({
  // The examples in docs/ import the package by its name.
  resolve: { alias: [{ find: /^kubefold$/, replacement: fromRoot('engine/index.ts') }] },
  test: {
    projects: projects(),
    setupFiles: ['./tests/helpers/load-esbuild.ts', './tests/helpers/tune-v8-once.ts'],
    env: {
      // Tests must not see what the developer has fetched.
      KUBEFOLD_CACHE: fromRoot('dist/empty-cache'),
      KUBEFOLD_NO_CACHE: '1',
      // Without Node's cache of compiled modules, importing the engine from its sources takes twice as long.
      NODE_COMPILE_CACHE: fromRoot('dist/compile-cache'),
    },
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // By default, vitest leaves one core free, which is half of a small machine.
    maxWorkers: availableParallelism(),
    // Transforming the engine takes longer than most test files do.
    fsModuleCache: true,
    sequence: { sequencer: LongestFirst },
  },
})
