/** Shares kustomize builds among repeated loads of the input. A build is reused if each of its file accesses gets the same answer. */
import type { FileTree } from '../../model/file-tree.ts'
import { resultsInSeries } from '../files/repeated-loads.ts'
import { isSameData } from '../reuse/same-data.ts'
import { tracedFiles } from '../reuse/traced-files.ts'

interface TracedBuild<Result> {
  readonly result: Result
  readonly settings: unknown
  readonly tests: readonly ((files: FileTree) => boolean)[]
}

/** Each Flux or Argo CD object may build the same folder with other fields. This bounds the search among them. */
const MAX_VARIANTS = 64

/** All that a build depends on apart from the files, as plain data. */
interface BuildInputs {
  readonly source: unknown
  /** They count only if the result has `usesSettings`, so discovery, Flux and Argo CD share most builds. */
  readonly settings: unknown
}

export function sharedBuild<Result extends { readonly usesSettings: boolean }>(
  files: FileTree,
  { source, settings }: BuildInputs,
  build: (files: FileTree) => Result,
): Result {
  const builds = files.loadSeries && resultsInSeries<TracedBuild<Result>>(files, `build ${JSON.stringify(source)}`)
  if (!builds) return build(files)
  // The tests end at the first difference, so they make no access that a new build would not make.
  const known = builds
    .filter((earlier) => !earlier.result.usesSettings || isSameData(earlier.settings, settings))
    .find(({ tests }) => tests.every((test) => test(files)))
  if (known) return known.result
  const tests: ((other: FileTree) => boolean)[] = []
  const result = build(
    tracedFiles(
      () => files,
      (test) => tests.push(test),
    ),
  )
  if (builds.length < MAX_VARIANTS) builds.push({ result, settings, tests })
  return result
}
