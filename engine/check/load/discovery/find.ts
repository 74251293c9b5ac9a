/** Resolves the paths that the user gave to charts, kustomizations and files. */

import { isWithin } from '../../../std/paths.ts'
import { clusterPathsOf, DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { type FileTree, isFolder, requireAllowed } from '../../model/files/file-tree.ts'
import { baseName, parentOf } from '../../model/files/paths.ts'
import { type DiscoveryContext, STDIN_NAME } from '../files/discovery-context.ts'
import { gitignoreIn, gitignoresAbove, type IgnoreRules, ignoreRulesOf, matches } from '../files/exclusions.ts'
import { isChart, KUSTOMIZATION_FILES, kustomizationFile, owningChart } from '../files/source-folders.ts'
import { toolInputAt } from './other-tools.ts'
import { addFile, type FolderContents, type FoundFile, MANIFEST_NAME, walkFolder } from './walk.ts'

/** Returns the kustomization that a file belongs to, as its kustomization file or as a patch beside it or one folder below it. */
function owningKustomization({ files, referencesOf }: DiscoveryContext, path: string): string | undefined {
  if (KUSTOMIZATION_FILES.includes(baseName(path))) return parentOf(path)
  return [parentOf(path), parentOf(parentOf(path))].find((folder) =>
    referencesOf(folder).some(
      ({ field, path: used }) => field.startsWith('patches') && used === path && files.stat(used),
    ),
  )
}

/**
 * The patterns of `--exclude` and of the Config for a walk from `root`. Those that match `root` itself do not apply: naming it overrides
 * them.
 */
export function excludesOf(
  { files, options, config }: Pick<DiscoveryContext, 'files' | 'options' | 'config'>,
  root: string,
): readonly IgnoreRules[] {
  const patterns = (options.exclude ?? []).map((pattern) => files.normalize(pattern).replace(/^\.\//, '/'))
  const flags = patterns.length > 0 ? ['.', root].map((folder) => ignoreRulesOf(files.realPath(folder), patterns)) : []
  const configured = ignoreRulesOf(files.realPath(files.normalize(config.directory)), config.exclude)
  return [...flags, configured].filter((rules) => !matches([rules], files.realPath(root), /* isFolder */ true))
}

export interface FoundSources extends FolderContents {
  /** Files that the user named. */
  readonly named: string[]
  /** Charts, kustomizations and folders that the user named. They are checked even if another source includes them. */
  readonly roots: string[]
}

function addFolder(context: DiscoveryContext, found: FoundSources, path: string): void {
  const { files, source } = context
  found.roots.push(path)
  // A source of the Config is exactly one application, so nothing nested in it is discovered.
  if (source && isChart(files, path)) found.charts.push(path)
  else if (source && kustomizationFile(files, path)) found.kustomizations.push(path)
  else walkFolder(files, path, excludesOf(context, path), found, context.options.readsTestData)
}

/**
 * Naming `values-prod.yaml` selects its chart, but does not pass the file to it. The file is listed, so that it is reported if it stays
 * unused.
 */
function addIfValuesFile(files: FileTree, found: FoundSources, file: FoundFile): void {
  if (file.chart === parentOf(file.path) && /^values.+\.yaml$/.test(baseName(file.path))) addFile(files, found, file)
}

/** An argument such as `password=…` is probably a Helm value without its flag, and may be a secret. */
function missingPathText(path: string): string {
  const [, key] = /^([\w.[\]-]+)=/.exec(path) ?? []
  if (key === undefined) return `there is no file or folder "${path}"`
  return `there is no file or folder "${key}=***". To set a value of a chart, put --set before it`
}

function addPath(context: DiscoveryContext, found: FoundSources, path: string): void {
  const { files } = context
  requireAllowed(files, path)
  const { isFolder } = files.stat(path) ?? files.reject(missingPathText(path))
  const realPath = files.realPath(path)
  // A shell expands `*.yaml` before kubefold sees it, so --exclude also applies to named files.
  if (!isFolder && matches(excludesOf({ ...context, config: DEFAULT_CONFIG }, '.'), realPath, isFolder)) return
  const chart = !isFolder && /\.(tgz|tar\.gz)$/.test(path) ? path : owningChart(files, path)
  const owner = chart ?? (isFolder ? undefined : owningKustomization(context, path))
  const input = isFolder ? undefined : toolInputAt(files, path)
  if (owner !== undefined) {
    found[chart === undefined ? 'kustomizations' : 'charts'].push(owner)
    found.roots.push(owner)
    addIfValuesFile(files, found, { path, chart })
  } else if (isFolder) addFolder(context, found, path)
  else if (input) found.toolInputs.push(input)
  else if (!found.visited.has(realPath)) {
    found.visited.add(realPath)
    found.named.push(path)
  }
}

/** The files that describe the cluster are not discovered as an application unless they are named. */
function existingPaths({ files, config }: DiscoveryContext, paths: readonly string[]): readonly string[] {
  const named = paths.map((path) => files.realPath(path))
  return clusterPathsOf(config)
    .map((path) => files.realPath(files.normalize(path)))
    .filter((path) => !named.includes(path))
}

/** They are discovered, not named, so the patterns that exclude files apply. */
function addHiddenSources(context: DiscoveryContext, found: FoundSources): void {
  const { files, options } = context
  for (const path of options.hiddenSources ?? []) {
    const realPath = files.realPath(path)
    const root = found.roots.find((one) => isWithin(realPath, files.realPath(one)))
    if (root === undefined || files.refusal?.(path)) continue
    const excludes = excludesOf(context, root)
    const gitignores = [...gitignoresAbove(files, parentOf(path)), ...gitignoreIn(files, parentOf(path))]
    const isExcludedBy = (rules: readonly IgnoreRules[]): boolean => matches(rules, realPath, isFolder(files, path))
    if ([gitignores, ...excludes.map((rules) => [rules])].some(isExcludedBy)) continue
    if (isFolder(files, path)) walkFolder(files, path, excludes, found)
    else if (MANIFEST_NAME.test(path)) addFile(files, found, { path })
  }
}

export function findSources(context: DiscoveryContext, paths: readonly string[]): FoundSources {
  const { files } = context
  const found: FoundSources = {
    charts: [],
    kustomizations: [],
    files: [],
    toolInputs: [],
    hiddenFolders: [],
    ignoredSources: [],
    named: [],
    roots: [],
    visited: new Set(existingPaths(context, paths)),
  }
  // Files come first, so that one that the user named counts as named even if its folder is named too.
  const filesFirst = paths.toSorted((a, b) => Number(isFolder(files, a)) - Number(isFolder(files, b)))
  for (const path of filesFirst) {
    if (path === '-') found.named.push(STDIN_NAME)
    else addPath(context, found, path)
  }
  addHiddenSources(context, found)
  return found
}
