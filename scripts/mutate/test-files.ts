/** The test files that `npm run test-the-tests` uses without `--tests`. Lessons and exercises would take too long. */
import { globSync } from 'node:fs'
import { join, matchesGlob, sep } from 'node:path'
import { ISOLATED, OWN_ENGINE, suiteOf, TRANSFORMED } from '../../tests/helpers/suites.ts'

const CHECKER_TESTS = [
  'engine/check/**/*.test.ts',
  'engine/library/cluster{,.long}.test.ts',
  'cli/{check,disk,process,simulation,subcommands}/**/*.test.ts',
  'cli/*.test.ts',
  'tests/faults/{checks,webhook-failures}{,.long,.nightly}.test.ts',
  'tests/shortcuts/{queries,unrendered-units}{,.nightly}.test.ts',
  'tests/gitops/*.test.ts',
  'tests/rules/check*.test.ts',
]

const ENGINE_TESTS = [
  'engine/**/*.test.ts',
  'tests/{world/node-pressure,transcripts/transcripts}{,.long}.test.ts',
  'tests/replay/{controllers,node,scheduler}{,.long,.nightly}.test.ts',
  'tests/{rules,settings}/*.test.ts',
]

/** A mutant is active in this process only, and the runner has no module mocks, `expect.poll` or loader of Vite. */
const UNUSABLE = [
  'cli/{main,usage}.long.test.ts',
  'cli/subcommands/{completion,ctl,drill,init,merge,serve}.long.test.ts',
  'cli/check/watch/session.long.test.ts',
  'cli/simulation/{internet,live-world}{,.long}.test.ts',
  ...ISOLATED,
  ...OWN_ENGINE,
  ...TRANSFORMED,
]

const isInChecker = (folder: string): boolean => `${folder}${sep}`.startsWith(join('engine', 'check', sep))

const isInSite = (folder: string): boolean => folder.startsWith(`lessons${sep}`)

/**
 * A folder of the site has its own tests. The rest of the engine does not use the checker, so its tests cannot catch a
 * mutant there.
 */
export function defaultTestFiles(folders: readonly string[]): readonly string[] {
  const inEngine = folders.filter((folder) => !isInSite(folder))
  const ofEngine = inEngine.every(isInChecker) ? CHECKER_TESTS : [...ENGINE_TESTS, ...CHECKER_TESTS]
  const ofSite = folders.filter(isInSite).map((folder) => `${folder.replaceAll(sep, '/')}/**/*.test.ts`)
  return [...(inEngine.length > 0 ? ofEngine : []), ...ofSite]
    .flatMap((glob) => globSync(glob).sort())
    .filter((file) => suiteOf(file) !== 'course' && !UNUSABLE.some((pattern) => matchesGlob(file, pattern)))
}
