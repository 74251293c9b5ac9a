/** Which test files belong to `npm test`, `npm run test:long` and `npm run test:course`, and how each file is loaded. */

export const ALL_FILES = ['engine', 'cli', 'exercises', 'lessons', 'scripts', 'tests'].map(
  (folder) => `${folder}/**/*.test.ts`,
)

/** These have configurations of their own. */
export const OTHER_SUITES = ['tests/browser/**', 'tests/package/**', 'tests/remote/**']

export const COURSE = [
  'tests/course/**',
  'exercises/drills/{drills,grading}.test.ts',
  'exercises/{exercises,versions}.test.ts',
  'lessons/gallery/gallery.test.ts',
  'lessons/site/figures/run/**',
  'lessons/site/page/sitting.test.ts',
  'lessons/site/pictures/unread-world.test.ts',
  'tests/compatibility/{drills,scenes,submission}.test.ts',
]

/** These start processes or threads, each of which loads the command again. */
export const PROCESSES = [
  'cli/cache/cache.test.ts',
  'cli/{completion,drill,init,main,merge}.test.ts',
  'cli/base/base.test.ts',
  'cli/check/watch/session.test.ts',
  'cli/base/unrelated-change.test.ts',
  'cli/explore/process/launch.test.ts',
  'cli/explore/process/verdicts.test.ts',
  'cli/fetch/temporary.test.ts',
  'cli/parallel/pool.test.ts',
  'cli/serve/{data,kubeconfig}.test.ts',
  '**/{cache-operator,library-errors}.test.ts',
  'tests/bench/lazy-parts.test.ts',
  'tests/ci/**',
  'tests/manual/pages.test.ts',
  'tests/compatibility/public-api.test.ts',
  'tests/seeded-bugs/**',
]

/** These search many simulated runs, or try hundreds of random inputs. */
const SEARCHES = [
  'cli/explore/module.test.ts',
  'engine/properties/**',
  'cli/check/{run-fixes,search-values}.test.ts',
  'cli/check/fix/**',
  'cli/check/report/limit.test.ts',
  'cli/check/watch/reuse.test.ts',
  'cli/exercise/mutate/**',
  'engine/check/rules/scenarios/**',
  'engine/check/findings/{changes,scenarios}/**',
  'engine/check/{fixes/search,starter-spec,chart-values}/**',
  'engine/check/plain-check/optimizations.test.ts',
  'engine/check/specs/run-check.test.ts',
  'engine/check/specs/{search,traffic,verdicts}/**',
  'engine/check/load/helm/reuse.test.ts',
  'engine/check/fixes/patch/layouts.test.ts',
  'engine/cluster/traffic/{graph/changes,routes/queries}.test.ts',
  'engine/check/deploy/calls/traffic.test.ts',
  'engine/etcd/raft/raft.test.ts',
  'engine/library/explore/**',
  'lessons/gallery/exhaustive.test.ts',
  'cli/check/example-checks.test.ts',
  'tests/data/user-keys.test.ts',
  'tests/exhaustive/**',
  'tests/faults/**',
  'tests/fuzz/**',
  'tests/rules/check-node-pools.test.ts',
  'tests/shortcuts/**',
  'tests/world/{optimizations,parts,past,same-world,written-down}.test.ts',
]

/** These run until they reach a limit on work or size. */
const RUNAWAYS = [
  '**/limits.test.ts',
  'engine/grading/settle.test.ts',
  'engine/library/terminal.test.ts',
  'tests/world/{deleted-namespaces,expansion,long-runs}.test.ts',
]

/** These go through every recording, every field of the API, every option of a tool, every example or every source file. */
const SURVEYS = [
  'cli/check/rule-examples.test.ts',
  'cli/explain.test.ts',
  'cli/shell/notes.test.ts',
  'engine/api/decode-recordings.test.ts',
  'tests/compatibility/stored-data.test.ts',
  'tests/{differential,gitops,programs,replay,text-tools}/**',
  'tests/settings/schema-fields.test.ts',
  'tests/*/{library-docs,tidy,tool-options,transcripts}.test.ts',
]

/** These start a server and talk to it, or check against a stand-in for a cluster. */
const CLIENTS = ['cli/cluster/{command,context}.test.ts', 'cli/serve/{connections,host-keys,serve,webhooks}.test.ts']

/** These replace code of the engine, or need an engine whose lazy parts are not loaded yet. */
export const OWN_ENGINE = [
  'engine/properties/search.test.ts',
  'tests/world/optimizations.test.ts',
  'tests/world/parts.test.ts',
]

/** These replace other modules or globals. All other files share their modules, because importing the engine takes longer than most of them do. */
export const ISOLATED = [
  'cli/parallel/large-input.test.ts',
  'cli/merge.test.ts',
  'cli/parallel/pool.test.ts',
  'lessons/site/base-path.test.ts',
  'lessons/site/drills/progress.test.ts',
  'lessons/site/practice/practice.test.ts',
  'lessons/site/project/replay/replay.test.ts',
  'lessons/site/project/stored-files.test.ts',
  'lessons/site/submission/collect.test.ts',
  'lessons/site/worker/stored-states.test.ts',
  'tests/compatibility/browser-storage.test.ts',
  'lessons/site/page/saved-session.test.ts',
]

/** These use `import.meta.glob`, or import JSX or the package by its name, which only Vite resolves. */
export const TRANSFORMED = [
  'cli/explore/module.test.ts',
  'exercises/versions.test.ts',
  'lessons/gallery/gallery.test.ts',
  'lessons/site/figures/view/text-twin.test.ts',
  'lessons/site/page/connection.test.ts',
  'tests/compatibility/scenes.test.ts',
  'tests/compatibility/submission.test.ts',
  'tests/library-reference/library-docs.test.ts',
]

/** A file that cannot share its modules loads the engine again, which takes several seconds. */
const UNSHARED = [...OWN_ENGINE, ...ISOLATED, ...TRANSFORMED]

export const LONG = ['**/*.long.test.ts', ...PROCESSES, ...SEARCHES, ...RUNAWAYS, ...SURVEYS, ...CLIENTS, ...UNSHARED]
