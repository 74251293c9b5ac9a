/**
 * Decides which files are reported as skipped. A file counts as used if loading the input has read it, unless that read was a scan, which
 * only looks at what a file is. An unused file of Helm values for one of the input's charts also gets a finding, because it may be
 * deployed although it was not checked.
 */

import { createFinding } from '../../findings/rule.ts'
import {
  UNCHECKED_VALUES_REASON,
  type UncheckedValuesCause,
  uncheckedValuesRule,
  valuesRemedy,
} from '../../findings/values/unchecked-values.ts'
import type { Skipped } from '../../model/applications/application.ts'
import type { Config } from '../../model/applications/config.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { relative, segmentsOf } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { withReadListener } from '../../queries/reads.ts'
import { startOf } from '../files/positions.ts'
import { isChart } from '../files/source-folders.ts'
import { isReadByTemplates } from './chart-data-files.ts'
import type { Sources } from './discover.ts'
import { type ValuesFile, valuesFileFinder } from './values-files.ts'

export interface RecordedUses {
  readonly files: FileTree
  readonly isUsed: (path: string) => boolean
}

/** @param readBefore Files that were used before the load, such as the Config. */
export function recordUses(tree: FileTree, readBefore: readonly (string | undefined)[] = []): RecordedUses {
  const used = new Set(readBefore.flatMap((path) => (path === undefined ? [] : tree.realPath(tree.normalize(path)))))
  const files = withReadListener(tree, ({ path, purpose }) => {
    if (purpose !== 'scan') used.add(tree.realPath(path))
  })
  return { files, isUsed: (path) => used.has(tree.realPath(path)) }
}

function causeOf(files: FileTree, config: Config, file: string, chart: string): UncheckedValuesCause {
  const fromConfig = (path: string): string =>
    relative(files.realPath(files.normalize(config.directory)), files.realPath(path)) || '.'
  const inConfig = config.sources && { file: fromConfig(file), chart: fromConfig(chart) }
  return { type: 'values-file-not-used', file, chart, ...(inConfig && { inConfig }) }
}

/**
 * Whether a values file is in a folder of tests or examples. Only the path from the chart to the file counts, because the chart itself
 * may lie in `examples/`.
 */
const isExample = (file: string, chart: string): boolean =>
  /^(ci|tests|unittests)\//.test(relative(chart, file)) ||
  segmentsOf(relative(chart, file)).some((name) => /^(examples?|samples?|docs?)$/.test(name))

interface UnusedFile {
  readonly skipped: Skipped
  readonly finding?: Finding
}

function unusedValuesFile(files: FileTree, config: Config, file: string, values: ValuesFile): UnusedFile {
  const skippedAs = (reason: string, remedy?: string): UnusedFile => ({
    skipped: { file, reason, ...(remedy && { remedy }) },
  })
  const { chart, content } = values
  if (content === 'none') return { skipped: { file, reason: 'empty', isUnrelated: true } }
  if (content === 'encrypted')
    return skippedAs('Helm values, encrypted with SOPS', 'decrypt it, and pass it with --values')
  if (chart === undefined)
    return skippedAs('values that fit no chart of the input', 'check their chart with --values if they are deployed')
  const cause = causeOf(files, config, file, chart)
  const remedy = valuesRemedy(cause)
  if (isExample(files.realPath(file), files.realPath(chart)))
    return skippedAs('Helm values for tests or examples', remedy)
  return {
    skipped: { file, reason: UNCHECKED_VALUES_REASON, remedy, isLeftOut: true },
    finding: createFinding(uncheckedValuesRule, { place: startOf(file) }, cause),
  }
}

/** Flux or Argo CD may deploy a chart from outside the searched folders. */
function chartsOfInput(files: FileTree, { charts, applications }: Sources): readonly string[] {
  const rendered = applications.flatMap(({ type, path }) => (type === 'helm' && !isRemotePath(path) ? path : []))
  const folders = [...charts, ...new Set(rendered)].filter((path) => isChart(files, path))
  // Of several paths to one folder, the first is kept. The list is reversed because a Map keeps the last.
  return [...new Map(folders.toReversed().map((path) => [files.realPath(path), path])).values()].toSorted()
}

/** Returns what remains of `sources.skipped`, and a finding for each values file that may be deployed. */
export function unusedFilesOf(
  files: FileTree,
  sources: Sources,
  config: Config,
  isUsed: RecordedUses['isUsed'],
): { readonly skipped: readonly Skipped[]; readonly findings: readonly Finding[] } {
  const valuesFileAt = valuesFileFinder(files, () => chartsOfInput(files, sources))
  // A file that an application names counts as used even if it was not read, as when the chart has not been fetched.
  const assigned = new Set(
    sources.applications.flatMap(({ chartValues }) => chartValues?.files ?? []).map(files.realPath),
  )
  const used = new Set<string>()
  const valuesFiles = new Map<string, UnusedFile>()
  for (const found of sources.otherFiles) {
    const { path, chart, isFixture } = found
    const isReadOrAssigned = isUsed(path) || assigned.has(files.realPath(path))
    if (isReadOrAssigned || (chart !== undefined && isReadByTemplates(files, chart, path))) {
      used.add(path)
      continue
    }
    const values = isFixture ? undefined : valuesFileAt(found)
    if (values) valuesFiles.set(path, unusedValuesFile(files, config, path, values))
  }
  const isReplaced = ({ file }: Skipped): boolean => used.has(file) || valuesFiles.has(file)
  const unused = [...valuesFiles.values()]
  return {
    skipped: [...sources.skipped.filter((one) => !isReplaced(one)), ...unused.map(({ skipped }) => skipped)],
    findings: unused.flatMap(({ finding }) => finding ?? []),
  }
}
