/** What the configurations of `npm test` and `npm run test:course` share. */
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

export const fromRoot = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url))

/** These files take the longest. A fresh clone has no record of that, and one that started last would leave the other cores idle. */
const LONG_FILES = /cache-operator|public-api|written-down|classic-bugs|course\/(?:1[0-5]-|drill-)/

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (LONG_FILES.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other))
  }
}

/** Node's own loader is faster, and so is the code that it loads: Vite turns each use of an import into a getter's call. */
export const NATIVE_LOADER = { viteModuleRunner: false, nodeLoader: false }

export const SHARED_SETTINGS = {
  env: {
    // Tests must not see what the developer has fetched.
    KUBEFOLD_CACHE: fromRoot('dist/empty-cache'),
    NODE_COMPILE_CACHE: fromRoot('dist/compile-cache'),
  },
  testTimeout: 180_000,
  hookTimeout: 180_000,
  // By default, vitest leaves one core free, which is half of a small machine.
  maxWorkers: availableParallelism(),
}
