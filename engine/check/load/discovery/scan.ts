/** The first step of discovery, which renders nothing: finds the sources, follows the references of kustomizations, and reads the other files. */

import type { DiscoveryContext } from '../files/discovery-context.ts'
import type { KustomizationReference } from '../files/kustomize-references.ts'
import { load, loadQuery } from '../files/load-query.ts'
import type { SourceFile } from './classify.ts'
import { type FoundSources, findSources } from './find.ts'
import { readFile, readLooseFiles } from './read-files.ts'

export interface Scan {
  readonly found: FoundSources
  /** The real paths of the files and folders that kustomizations refer to. */
  readonly used: ReadonlySet<string>
  /** The files that the user named. One that a kustomization uses is checked as a part of it, and not again on its own. */
  readonly named: readonly SourceFile[]
  /** The files in the searched folders that are not part of a chart or a kustomization. */
  readonly looseFiles: readonly SourceFile[]
  readonly remoteReferences: readonly KustomizationReference[]
}

function scanPaths(context: DiscoveryContext, paths: readonly string[]): Scan {
  const { files, referencesOf } = context
  const found = findSources(context, paths)
  const allReferences = found.kustomizations.flatMap(referencesOf)
  const references = allReferences.filter(({ state }) => state === 'present')
  const used = new Set(references.map(({ path }) => files.realPath(path)))
  const named = [...new Set(found.named)]
    .filter((path) => !used.has(files.realPath(path)))
    .map((path) => readFile(context, path, { isNamed: true }))
  return {
    found,
    used,
    named,
    looseFiles: readLooseFiles(context, found, references, used),
    remoteReferences: allReferences.filter(({ source }) => source !== undefined),
  }
}

const SCAN = loadQuery('scan', (paths: readonly string[]) => paths.join(' '), scanPaths)

export const scanOf = (context: DiscoveryContext, paths: readonly string[]): Scan => load(context, SCAN, paths)

/**
 * With `--base`, sources can first be loaded as outlines, without rendering, to find those that the change affects. That costs a second
 * load, which pays only from about this many files on.
 * @internal Tests lower it.
 */
export const OUTLINE_THRESHOLD: { readonly files: number } = { files: 100 }
/** The scan does not list the files of a chart, so each chart counts as this many. */
const FILES_PER_CHART = 10

/** Each source of the Config is scanned on its own, and counts like a chart. */
export function isWorthOutlining(
  { config }: DiscoveryContext,
  { files, kustomizations, charts }: FoundSources,
): boolean {
  const chartCount = charts.length + (config.sources?.length ?? 0)
  return files.length + kustomizations.length + FILES_PER_CHART * chartCount >= OUTLINE_THRESHOLD.files
}
