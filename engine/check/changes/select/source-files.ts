/** Compares the files of an application in the two revisions. They stand for the objects that could not be rendered from them. */

import { catchTemplateOrLimitError } from '../../../lang/go-template/errors.ts'
import { getOrCompute, memoize, memoizeWithDependency } from '../../../std/cache.ts'
import { cachedChart } from '../../load/charts/chart-cache.ts'
import { isOtherValuesFile, mayDependOnOtherValuesFiles } from '../../load/charts/release-inputs.ts'
import { referenceFinder } from '../../load/files/kustomize-references.ts'
import { isChart, kustomizationFile } from '../../load/files/source-folders.ts'
import type { Application } from '../../model/applications/application.ts'
import { type FileTree, isFile, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { join, relative } from '../../model/files/paths.ts'
import { haveSameBytes } from '../../queries/same-data.ts'
import { missingObjectCausesOf } from './unrendered.ts'

interface ApplicationInFiles {
  readonly application: Application
  readonly files: FileTree
}

/** Symbolic links may form a loop. */
const MAX_DEPTH = 12

const namesIn = (files: FileTree, folder: string): readonly string[] =>
  sortedNames(files, folder).filter((name) => name !== '.git')

/** The paths at or below `path` whose contents differ, or that only one of the trees has. */
function differingPaths(old: FileTree, next: FileTree, path: string, depth = 0): readonly string[] {
  if (isFile(old, path) && isFile(next, path)) return haveSameBytes(old.read(path), next.read(path)) ? [] : [path]
  if (!isFolder(old, path) || !isFolder(next, path)) return !old.stat(path) === !next.stat(path) ? [] : [path]
  if (depth >= MAX_DEPTH) return [path]
  const names = new Set([...namesIn(old, path), ...namesIn(next, path)])
  return [...names].flatMap((name) => differingPaths(old, next, join(path, name), depth + 1))
}

export const haveSameFiles = (old: FileTree, next: FileTree, path: string): boolean =>
  differingPaths(old, next, path).length === 0

/** Flux also builds the kustomizations below a folder that has none. */
export function kustomizationsIn(files: FileTree, path: string, depth = 0): readonly string[] {
  if (!isFolder(files, path) || depth >= MAX_DEPTH) return []
  if (kustomizationFile(files, path)) return [path]
  return namesIn(files, path).flatMap((name) => kustomizationsIn(files, join(path, name), depth + 1))
}

const referencesIn = memoize(referenceFinder)

/** The files from which the missing objects would have come. The file of a GitOps object may hold other GitOps objects too. */
function sourcePathsOf({ application, files }: ApplicationInFiles): readonly string[] {
  const { path, deployedBy } = application
  if (path === deployedBy?.place.file) return []
  const references = application.type === 'kustomize' ? kustomizationsIn(files, path).flatMap(referencesIn(files)) : []
  const present = references.filter(({ state }) => state === 'present').map((one) => one.path)
  return application.type === 'manifests' && !deployedBy
    ? missingObjectCausesOf(application).map(({ place }) => place.file)
    : [path, ...present]
}

/** Many applications share a base or a chart. */
const comparedPaths = memoizeWithDependency((_old: FileTree, _next: FileTree) => new Map<string, readonly string[]>())

/** Whether the file is in the folder of the application's chart, and only holds values that the chart itself cannot read. */
function isUnreadByChart({ application, files }: ApplicationInFiles, file: string): boolean {
  const { type, path } = application
  if (type !== 'helm' || !isChart(files, path) || !isOtherValuesFile(relative(path, file))) return false
  return catchTemplateOrLimitError(() => mayDependOnOtherValuesFiles(cachedChart(files, path))) === false
}

export function haveSameSourceFiles(before: ApplicationInFiles, after: ApplicationInFiles): boolean {
  const known = comparedPaths(before.files, after.files)
  const differencesAt = (path: string): readonly string[] =>
    getOrCompute(known, path, () => differingPaths(before.files, after.files, path))
  const inSources = sourcePathsOf(after).flatMap(differencesAt)
  const inOwnValues = (after.application.chartValues?.files ?? []).flatMap(differencesAt)
  return (
    inOwnValues.length === 0 && inSources.every((file) => isUnreadByChart(before, file) && isUnreadByChart(after, file))
  )
}
