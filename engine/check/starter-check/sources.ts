/** Chooses the application for a first Check, and the entries of `spec.manifests` that load it. */

import { unique } from '../../std/lists.ts'
import { isWithin } from '../../std/paths.ts'
import { type Application, leavesInputUnread } from '../model/applications/application.ts'
import type { SourceConfig } from '../model/applications/config.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { namedFlag } from '../model/files/set-flags.ts'
import { indexManifests } from '../model/objects/inventory.ts'

/**
 * Returns the applications that a Check can load and that have a workload. The best comes first: one that loads without
 * an error, and then the one with the most workloads and objects.
 */
export function rankApplications(files: FileTree, applications: readonly Application[]): readonly Application[] {
  const isIncomplete = ({ findings }: Application): number => Number(findings.some(leavesInputUnread))
  // A Check cannot give the values of a Flux or Argo CD object, and a remote source has no path here.
  const usable = applications.filter(
    ({ path, ciValues, release }) => files.stat(path) && !ciValues && !release?.helmOptions.layers?.length,
  )
  const workloads = new Map(usable.map((one) => [one, indexManifests(one.manifests).workloads.length]))
  return usable
    .filter((one) => workloads.get(one)! > 0)
    .toSorted(
      (a, b) =>
        isIncomplete(a) - isIncomplete(b) ||
        workloads.get(b)! - workloads.get(a)! ||
        b.manifests.length - a.manifests.length,
    )
}

/** A folder stands for all manifests below it, so it is named only if those are exactly the application's. */
function plainPathsOf(files: FileTree, application: Application, all: readonly Application[]): readonly string[] {
  const filesOf = ({ manifests }: Application) => unique(manifests.map(({ place }) => place.file))
  const isInApplication = (path: string): boolean => isWithin(files.realPath(path), files.realPath(application.path))
  const own = filesOf(application)
  const others = all.filter((other) => other !== application).flatMap((other) => [other.path, ...filesOf(other)])
  return own.every(isInApplication) && !others.some(isInApplication) ? [application.path] : own
}

/**
 * Returns the entries that load the application, with paths relative to the working directory. `configured` are the
 * `sources` of the Config.
 */
export function sourcesOf(
  files: FileTree,
  application: Application,
  all: readonly Application[],
  configured: readonly SourceConfig[],
): readonly SourceConfig[] {
  const { type, path, release } = application
  const isAtPath = (source: SourceConfig) => 'path' in source && files.realPath(source.path) === files.realPath(path)
  if (release) {
    const { name, namespace, values, set } = release.helmOptions
    const settings = { ...(name && { release: name }), ...(namespace && { namespace }) }
    const assignments = set.map(namedFlag).flatMap((flag) => (flag.name === 'set' ? flag.argument : []))
    return [{ chart: path, values, set: assignments, ...settings }]
  }
  const listed = configured.find(isAtPath)
  if (listed) return [{ path, ...(listed.namespace && { namespace: listed.namespace }) }]
  return (type === 'manifests' ? plainPathsOf(files, application, all) : [path]).map((one) => ({ path: one }))
}

/** The same entry, with each path passed through `convert`. */
export function withConvertedPaths(source: SourceConfig, convert: (path: string) => string): SourceConfig {
  if ('path' in source) return { ...source, path: convert(source.path) }
  return { ...source, chart: convert(source.chart), values: source.values.map(convert) }
}

/** The name of a Check for a path without its extension. */
export const checkNameFrom = (stem: string): string =>
  stem
    .match(/[\p{L}\p{N}]+/gu)
    ?.join('-')
    .toLowerCase() ?? 'app'
