import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { NODE_COMPILE_CACHE } from './tests/helpers/compile-cache.ts'
import { globWithSlashes } from './tests/helpers/glob.ts'
import { ALL_FILES, ISOLATED, OWN_ENGINE, suiteOf, TRANSFORMED } from './tests/helpers/suites.ts'
import { V8_FLAGS } from './tests/helpers/v8-flags.ts'

const fromRoot = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/**
 * These files take the longest. A fresh clone has no recorded durations, and a slow file that started last would leave the other cores idle.
 *
 * Running early also helps a file that spawns many child processes, such as git commands. On Linux, Node forks the worker for each one. A
 * fork takes longer when the worker uses more memory, and the worker's memory grows as it runs more files.
 */
const LONGEST_FILES = [
  /(transcripts|cache-operator|seeded-bugs|outlines|pages|soundness|replay|recordings|run-check)\.long/,
  /(base\/base|failures\/subcommands|shortcuts\/index|search\/remedies|exhaustive\/reductions)\.long/,
  /course\/(0[259]-|1[0-5]-|drill-|figures|grading-cases|project)/,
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

/** The other suites have configurations of their own. */
const SUITES = ['quick', 'long', 'course']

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

/** One project for each suite and loader, such as `quick: shared`. The npm scripts select a suite by that name. */
function projects(): TestProjectInlineConfiguration[] {
  const files = globWithSlashes(ALL_FILES, { cwd: fromRoot('.') }).filter((file) => SUITES.includes(suiteOf(file)))
  const nameOfProject = (file: string): string => `${suiteOf(file)}: ${loaderOf(file)}`
  return [...new Set(files.map(nameOfProject))].map((name) => {
    const include = files.filter((file) => nameOfProject(file) === name)
    return { extends: true, test: { name, include, ...LOADERS[loaderOf(include[0]!)] } }
  })
}

export default defineConfig({
  // The examples in docs/ import the package by its name.
  resolve: { alias: [{ find: /^kubefold$/, replacement: fromRoot('engine/index.ts') }] },
  test: {
    projects: projects(),
    setupFiles: ['./tests/helpers/load-esbuild.ts', './tests/helpers/keep-v8-flags.ts'],
    env: {
      // Tests must not see what the developer has fetched.
      KUBEFOLD_CACHE: fromRoot('dist/empty-cache'),
      KUBEFOLD_NO_CACHE: '1',
      NODE_COMPILE_CACHE,
    },
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // By default, vitest leaves one core free, which is half of a small machine.
    maxWorkers: availableParallelism(),
    execArgv: V8_FLAGS,
    // Transforming the engine takes longer than most test files do.
    fsModuleCache: true,
    sequence: { sequencer: LongestFirst },
  },
})
