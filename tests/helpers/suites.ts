/** The suite of each test file, whether the gate runs it, and how it is loaded. */

export const ALL_FILES = '{cli,engine,exercises,lessons,scripts,tests}/**/*.test.ts'

/** Each is a stage of `.ci/run`. `quick` is `npm test`. */
export type Suite = 'quick' | 'long' | 'course' | 'package' | 'browser' | 'remote'

/** A file names its suite by its folder in `tests/`, or else by its ending, as in `search.long.test.ts`. */
export function suiteOf(file: string): Suite {
  const folder = /^tests\/(browser|course|package|remote)\//.exec(file)?.[1]
  if (folder) return folder as Suite
  if (/\.course\.(nightly\.)?test\.ts$/.test(file)) return 'course'
  return /\.(long|nightly)\.test\.ts$/.test(file) ? 'long' : 'quick'
}

/** `.ci/run` runs the files of the gate, and `.ci/run all` runs the nightly ones too. */
export const tierOf = (file: string): 'gate' | 'nightly' =>
  file.endsWith('.nightly.test.ts') || suiteOf(file) === 'remote' ? 'nightly' : 'gate'

/** These replace code of the engine. */
export const OWN_ENGINE = ['engine/properties/search.long.test.ts', 'tests/world/optimizations.long.test.ts']

/** These replace other modules. All other files share the engine, because importing the engine takes longer than most of them do. */
export const ISOLATED = [
  'cli/parallel/large-input.long.test.ts',
  'cli/subcommands/merge.long.test.ts',
  'cli/parallel/pool.nightly.test.ts',
  'cli/why/trials.long.test.ts',
  'lessons/site/features/map/exam-topic.long.test.ts',
  'lessons/site/session/worker/stored-states.long.test.ts',
]

/**
 * Vite loads these, and gives each its own copy of every module outside the engine. Some need that because they replace a global that a
 * module reads. The others use `import.meta.glob`, or import JSX or the package by its name, which only Vite resolves.
 */
export const TRANSFORMED = [
  'cli/explore/module.long.test.ts',
  'exercises/versions.course.test.ts',
  'lessons/gallery/gallery.course.test.ts',
  'lessons/site/base-path.long.test.ts',
  'lessons/site/features/drills/progress.long.test.ts',
  'lessons/site/features/figures/diagrams/pipeline-and-store.long.test.ts',
  'lessons/site/features/figures/run/drawn-pictures.course.test.ts',
  'lessons/site/features/figures/view/text-twin.long.test.ts',
  'lessons/site/features/practice/practice.long.test.ts',
  'lessons/site/features/progress/moved-tasks.long.test.ts',
  'lessons/site/features/project/stored-files.long.test.ts',
  'lessons/site/features/submission/collect.long.test.ts',
  'lessons/site/session/workspace-session.long.test.ts',
  'lessons/site/workspace/control-names.test.ts',
  'tests/compatibility/browser-storage.long.test.ts',
  'tests/compatibility/promise-submission.long.test.ts',
  'tests/compatibility/scenes.course.test.ts',
  'tests/compatibility/stores.long.test.ts',
  'tests/compatibility/submission.course.test.ts',
  'tests/library-reference/library-docs.long.test.ts',
]
