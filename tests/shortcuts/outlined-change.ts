/** Checks a change in memory with and without outlines, and compares the reports. */
import '../../engine/parts/index.ts'
import { expect } from 'vitest'
import { parseFlags } from '../../cli/arguments/command.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { check as command } from '../../cli/subcommands/check.ts'
import { loadChange } from '../../engine/check/changes/load-base.ts'
import { withKubernetesVersion } from '../../engine/check/deploy/versions/with-target.ts'
import { OUTLINE_THRESHOLD } from '../../engine/check/load/discovery/scan.ts'
import { DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import type { QueryStore, ResultCache } from '../../engine/check/model/files/query-store.ts'
import { startRecording } from '../../engine/check/queries/recording.ts'
import { newQueryStore } from '../../engine/check/queries/store.ts'
import { reportJson } from '../../engine/check/report/results/json.ts'
import { checkSources } from '../../engine/check/run.ts'
import { check } from '../../engine/library/check.ts'
import { withoutOptimizations } from '../../engine/std/cache.ts'
import { jsonEquals } from '../../engine/std/json-value.ts'

/** `undefined` stands for an absent file. */
export type Files = Readonly<Record<string, string | undefined>>

/** Only a repository with enough files is outlined. These are more than one chart counts for. */
const PADDING = Array.from({ length: 11 }, (_, index) => [`padding/${index}.json`, '{}'])

/** Runs `body` with a threshold for outlines that the padding reaches. */
function asLargeRepository<Result>(body: () => Result): Result {
  const { files } = OUTLINE_THRESHOLD
  Object.assign(OUTLINE_THRESHOLD, { files: PADDING.length })
  try {
    return body()
  } finally {
    Object.assign(OUTLINE_THRESHOLD, { files })
  }
}

function repositoryIn(folder: string, files: Files) {
  const present = Object.entries({ '.git/HEAD': '', ...files }).filter(([, text]) => text !== undefined)
  return Object.fromEntries([...present, ...PADDING].map(([path, text]) => [`${folder}/${path}`, text]))
}

/** An application that is not rendered adds nothing to what is accepted or skipped, and is listed even if it would be empty. */
export function comparable(
  { accepted, skipped, notRendered, counts, coverage, environments, applications, ...rest },
  emptyPaths,
) {
  const withoutAccepted = ({ leftOut, ...others }) => ({ ...others, leftOut: leftOut.filter((one) => !one.accepted) })
  return {
    ...rest,
    counts: { ...counts, accepted: 0, skippedFiles: 0 },
    coverage: withoutAccepted(coverage),
    environments: environments.map((one) => ({ ...one, coverage: withoutAccepted(one.coverage) })),
    applications: applications.filter(({ path, outcome }) => outcome !== 'unchanged' || !emptyPaths.includes(path)),
  }
}

function optionsOfChange(before: Files, after: Files, flags: readonly string[], queries?: QueryStore) {
  const files = { ...memoryFiles({ ...repositoryIn('old', before), ...repositoryIn('new', after) }, '/work'), queries }
  // Without the slash, git would be asked whether `old` is a ref.
  const args = parseFlags(command, ['new', '--base=old/', '--json', ...flags])
  return optionsOf(args, { files, findConfig: () => after['kubefold.yaml'] && 'new/kubefold.yaml' })
}

/** Checks `after` against `before` as the command does. It returns the JSON, and the queries that were computed. */
export async function checkWithCache(before: Files, after: Files, cache?: ResultCache, ...flags: string[]) {
  const computed: string[] = []
  const queries = newQueryStore({
    loadsRepeatedly: true,
    onCompute: (name, subject) => computed.push(`${name} ${subject}`),
  })
  const opened = await optionsOfChange(before, after, flags, queries)
  const options = { ...opened, ...(cache && startRecording(opened, cache)) }
  const report = asLargeRepository(() => checkSources(options.files, options))
  return { json: reportJson(report, 0), computed }
}

/** The JSON of a check that loads everything, and reuses nothing. */
export async function referenceReport(before: Files, after: Files, ...flags: string[]) {
  const options = await optionsOfChange(before, after, flags)
  return reportJson(
    withoutOptimizations(() => checkSources(options.files, options)),
    0,
  )
}

export function expectSameWithOutlines(before: Files, after: Files, options = {}) {
  const files = { ...repositoryIn('old', before), ...repositoryIn('new', after) }
  const run = () => asLargeRepository(() => check({ files, paths: ['new'] }, { base: 'old', static: true, ...options }))
  const reference = withoutOptimizations(run)
  const report = run()
  const skipped = reference.skipped.map(({ file }) => file)
  expect(report.notRendered !== undefined || jsonEquals(report, reference), 'it is partial, or the same').toBe(true)
  expect(comparable(report, skipped)).toEqual(comparable(reference, skipped))
  return report
}

/** The environments, and the paths of the applications without one, that are not rendered. It ignores any Config. */
export function outlinedIn(before: Files, after: Files): readonly string[] {
  const options = { config: withKubernetesVersion(DEFAULT_CONFIG, undefined), paths: ['.'], values: [] }
  const base = { ...options, files: memoryFiles(repositoryIn('.', before)) }
  const applicationOptionsOf = ({ environment }) => ({ environment })
  const files = memoryFiles(repositoryIn('.', after))
  const { revision } = asLargeRepository(() => loadChange(files, options, { base, applicationOptionsOf }))
  const outlined = revision.applications.filter(({ outline }) => outline)
  return [...new Set(outlined.map(({ environment, path }) => environment ?? path))].sort()
}
