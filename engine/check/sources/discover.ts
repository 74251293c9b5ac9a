/** The entry points of this folder: find the applications in files and folders, or load paths as one set of manifests. */

import { YAML_LIMIT } from '../../std/yaml.ts'
import { type Config, DEFAULT_CONFIG, type SourceConfig } from '../config/config.ts'
import type { Finding } from '../manifests/finding.ts'
import type { Application, Loaded, Skipped, SourceType } from './application.ts'
import { chartField, localDependencies } from './chart-files.ts'
import { classifyFile, type SourceFile, skippedFile, withoutChecks } from './classify.ts'
import { matches, type Rules, rulesOf } from './exclusions.ts'
import { type FileTree, isFolder } from './file-tree.ts'
import { fluxSettings } from './flux.ts'
import { groupFiles } from './grouping.ts'
import { loadChart, type Release } from './helm.ts'
import { loadKustomization } from './kustomize.ts'
import { RESOURCE_FIELDS, type Reference, readKustomization, referenceFinder } from './kustomize-references.ts'
import { clean, join, nameOf, parentOf } from './paths.ts'
import { prepare } from './prepare.ts'
import { withSharedConfigMaps } from './shared-config-maps.ts'
import { decodeText, textOf } from './text.ts'
import { emptyInventory, type Inventory, isChart, KUSTOMIZATION_FILES, kustomizationFile, walkFolder } from './walk.ts'

export interface SourceOptions {
  /** Files, folders, or `-` for standard input. If there are none, the Config's `sources` are used, or else `.`. */
  readonly paths: readonly string[]
  readonly config?: Config | undefined
  /** Patterns in .gitignore syntax, relative to the working directory or to a path given. */
  readonly exclude?: readonly string[] | undefined
  /** Values files and `--set` arguments for every chart. */
  readonly values?: readonly string[] | undefined
  readonly set?: readonly string[] | undefined
  /** The namespace of objects that specify none, and of Helm releases. */
  readonly namespace?: string | undefined
  readonly stdin?: string | Uint8Array | undefined
}

export interface Sources {
  readonly applications: readonly Application[]
  /** Files that hold a Check. Their other documents belong to that Check. */
  readonly checkFiles: readonly { readonly path: string; readonly text: string }[]
  /** Problems that belong to no application. */
  readonly findings: readonly Finding[]
  readonly skipped: readonly Skipped[]
  readonly fileCount: number
}

/** The file name under which standard input is reported. */
export const STDIN_NAME = '<stdin>'

interface Context {
  readonly files: FileTree
  readonly options: SourceOptions
  readonly config: Config
  readonly referencesOf: (folder: string) => readonly Reference[]
  /** The Config's entry that is being loaded, if one is. */
  readonly source?: SourceConfig
}

const MEBIBYTE = 1024 * 1024

function readFile({ files, options, source }: Context, path: string, isNamed: boolean): SourceFile {
  const unusable = (reason: string): SourceFile =>
    isNamed
      ? files.reject(`"${path}" is ${reason}. Leave it out, or name a smaller text file`)
      : skippedFile(path, reason)
  const tooLarge = `larger than ${YAML_LIMIT / MEBIBYTE} MiB`
  if (path !== STDIN_NAME && (files.stat(path)?.size ?? 0) > YAML_LIMIT) return unusable(tooLarge)
  const content = path === STDIN_NAME ? (options.stdin ?? '') : files.read(path)
  const text = typeof content === 'string' ? content : decodeText(content)
  if (text === undefined) return unusable('not a text file')
  const file = classifyFile(path, text, isNamed)
  return source && isNamed ? withoutChecks(file) : file
}

/** The chart that a template, a values file or a Chart.yaml belongs to. */
function owningChart(files: FileTree, path: string): string | undefined {
  if (/^(Chart|values.*)\.yaml$/.test(nameOf(path)) && isChart(files, parentOf(path))) return parentOf(path)
  const depth = files.realPath(path).split('/').reverse().indexOf('templates')
  const folder = join(path, '../'.repeat(depth + 1))
  return depth >= 0 && isChart(files, folder) ? folder : undefined
}

/** The kustomization that a named file stands for: its own file, or a patch beside it or one folder below it. */
function owningKustomization({ files, referencesOf }: Context, path: string): string | undefined {
  if (KUSTOMIZATION_FILES.includes(nameOf(path))) return parentOf(path)
  return [parentOf(path), parentOf(parentOf(path))].find((folder) =>
    referencesOf(folder).some(
      ({ field, path: used }) => field.startsWith('patches') && used === path && files.stat(used),
    ),
  )
}

function excludesOf({ files, options, config }: Context, root: string): readonly Rules[] {
  const patterns = (options.exclude ?? []).map((pattern) => files.normalize(pattern).replace(/^\.\//, '/'))
  return [
    ...(patterns.length > 0 ? ['.', root].map((base) => rulesOf(files.realPath(base), patterns)) : []),
    ...(config.exclude.length > 0 ? [rulesOf(files.realPath(files.normalize(config.directory)), config.exclude)] : []),
  ]
}

interface Found extends Inventory {
  /** Files that the user named. */
  readonly named: string[]
  /** Charts, kustomizations and folders that the user named. They are checked even if another source includes them. */
  readonly roots: string[]
}

function find(context: Context, paths: readonly string[]): Found {
  const { files } = context
  const found: Found = { ...emptyInventory(), named: [], roots: [] }
  const addRoot = (list: string[], root: string): void => {
    list.push(root)
    found.roots.push(root)
  }
  for (const path of paths.toSorted((a, b) => Number(isFolder(files, a)) - Number(isFolder(files, b)))) {
    if (path === '-') {
      found.named.push(STDIN_NAME)
      continue
    }
    const info = files.stat(path) ?? files.reject(`there is no file or folder "${path}"`)
    const chart = /\.(tgz|tar\.gz)$/.test(path) && !info.isFolder ? path : owningChart(files, path)
    const kustomization = info.isFolder ? undefined : owningKustomization(context, path)
    const isExcluded = (): boolean =>
      excludesOf({ ...context, config: DEFAULT_CONFIG }, '.').some((rules) =>
        matches([rules], files.realPath(path), false),
      )
    if (!info.isFolder && isExcluded()) continue
    if (chart !== undefined) addRoot(found.charts, chart)
    else if (kustomization !== undefined) addRoot(found.kustomizations, kustomization)
    else if (info.isFolder) {
      found.roots.push(path)
      // A source of the Config is exactly one application, so nothing nested in it is discovered.
      if (context.source && isChart(files, path)) found.charts.push(path)
      else if (context.source && kustomizationFile(files, path)) found.kustomizations.push(path)
      else walkFolder(files, path, excludesOf(context, path), found)
    } else if (!found.visited.has(files.realPath(path))) {
      found.visited.add(files.realPath(path))
      found.named.push(path)
    }
  }
  return found
}

/** An application before `prepare`, with the namespace that the user chose for it. */
type Draft = Application & { readonly namespace: string | undefined }

function draftOf({ source, options }: Context, type: SourceType, path: string, loaded: Loaded, name = path): Draft {
  const { manifests, findings, assumptions } = loaded
  const namespace = options.namespace ?? source?.namespace
  return { name: source?.name ?? name, type, path, manifests, findings, assumptions, namespace }
}

const NOTHING_PRODUCED: Readonly<Record<SourceType, string>> = {
  manifests: 'holds no objects to apply',
  kustomize: 'the kustomization produces no objects',
  helm: 'the chart renders no objects with these values',
}

function finish({ files, config }: Context, drafts: readonly Draft[]): Pick<Sources, 'applications' | 'skipped'> {
  const fluxSettingsOf = fluxSettings(drafts)
  const prepared = drafts.map(({ namespace, ...draft }) => {
    const flux = fluxSettingsOf(files.realPath(draft.path))
    const variables = { ...flux?.variables, ...config.variables }
    const { skipped, ...loaded } = prepare(draft, { namespace: namespace ?? flux?.namespace, variables })
    const isEmpty = loaded.manifests.length + loaded.findings.length === 0
    if (!isEmpty) return { applications: [{ ...draft, ...loaded }], skipped }
    return { applications: [], skipped: [...skipped, { file: draft.path, reason: NOTHING_PRODUCED[draft.type] }] }
  })
  return {
    applications: withSharedConfigMaps(prepared.flatMap(({ applications }) => applications)),
    skipped: prepared.flatMap(({ skipped }) => skipped),
  }
}

function releaseOf({ files, options, source }: Context): Release {
  const own = source && 'chart' in source ? source : undefined
  return {
    name: own?.release,
    namespace: options.namespace ?? source?.namespace,
    values: [...(own?.values ?? []), ...(options.values ?? [])].map((path) => clean(files.normalize(path))),
    set: [...(own?.set ?? []), ...(options.set ?? [])],
  }
}

type Part = Pick<Sources, 'skipped' | 'fileCount'> & { readonly drafts: readonly Draft[] }

function loadCharts(context: Context, { charts, roots }: Found, used: ReadonlySet<string>): Part {
  const { files } = context
  const dependencies = new Set(charts.flatMap((chart) => localDependencies(files, chart)).map(files.realPath))
  const isIncluded = (chart: string): boolean =>
    dependencies.has(files.realPath(chart)) || used.has(files.realPath(chart))
  const isLibrary = (chart: string): boolean =>
    chartField(textOf(files, join(chart, 'Chart.yaml')), 'type') === 'library'
  const own = [...new Set(charts)].filter((chart) => roots.includes(chart) || !isIncluded(chart))
  const loaded = own
    .filter((chart) => !isLibrary(chart))
    .map((chart) => ({ chart, ...loadChart(files, chart, releaseOf(context)) }))
  return {
    drafts: loaded.map((one) => draftOf(context, 'helm', one.chart, one)),
    skipped: own.filter(isLibrary).map((chart) => ({ file: join(chart, 'Chart.yaml'), reason: 'a library chart' })),
    fileCount: loaded.reduce((sum, { fileCount }) => sum + fileCount, 0),
  }
}

function loadKustomizations(context: Context, { kustomizations, roots }: Found, used: ReadonlySet<string>): Part {
  const { files, referencesOf } = context
  const isComponent = (folder: string): boolean => readKustomization(files, folder).kind === 'Component'
  const all = [...new Set(kustomizations)]
  const usesItself = (folder: string): boolean =>
    referencesOf(folder).some(({ path }) => files.realPath(path) === files.realPath(folder))
  const own = all.filter((folder) => roots.includes(folder) || !used.has(files.realPath(folder)) || usesItself(folder))
  const built = own.filter((folder) => !isComponent(folder))
  const reason = 'a kustomize Component that no kustomization here uses'
  const read = built.flatMap((folder) => [folder, ...referencesOf(folder).map(({ path }) => path)])
  return {
    drafts: built.map((folder) =>
      draftOf(context, 'kustomize', folder, loadKustomization(files, folder, referencesOf(folder))),
    ),
    skipped: own.filter(isComponent).map((folder) => ({ file: kustomizationFile(files, folder)!, reason })),
    fileCount: new Set(read).size,
  }
}

const merged = (parts: readonly Partial<Loaded>[]): Loaded => ({
  manifests: parts.flatMap(({ manifests = [] }) => manifests),
  findings: parts.flatMap(({ findings = [] }) => findings),
  assumptions: parts.flatMap(({ assumptions = [] }) => assumptions),
})

/** Reads the files that are not part of a chart or a kustomization. Beside those, only Checks count. */
function readLooseFiles(
  context: Context,
  found: Found,
  references: readonly Reference[],
  used: ReadonlySet<string>,
): readonly SourceFile[] {
  const { files } = context
  const patches = references.filter(({ field }) => !RESOURCE_FIELDS.includes(field))
  const kustomized = new Set([...found.kustomizations, ...patches.map(({ path }) => parentOf(path))])
  const usedFolders = new Set(references.filter(({ path }) => !isFolder(files, path)).map(({ path }) => parentOf(path)))
  const isBesideKustomization = (folder: string): boolean =>
    kustomized.has(folder) ||
    usedFolders.has(folder) ||
    (/^patch/.test(nameOf(folder)) && kustomized.has(parentOf(folder)))
  return found.files
    .filter(({ path }) => !used.has(files.realPath(path)))
    .map(({ path, chart }) => {
      const file = readFile(context, path, false)
      if (file.hasCheck || file.manifests.length + file.findings.length === 0) return file
      if (chart !== undefined) return skippedFile(path, 'in the folder of a chart, but not one of its templates')
      return isBesideKustomization(parentOf(path)) ? skippedFile(path, 'not listed in any kustomization') : file
    })
}

/** With `isOneSet`, all plain manifests form one application, however they are laid out. */
function discover(context: Context, paths: readonly string[], isOneSet: boolean): Sources {
  const { files, referencesOf } = context
  const found = find(context, paths)
  const references = found.kustomizations.flatMap(referencesOf).filter(({ state }) => state === 'present')
  const used = new Set(references.map(({ path }) => files.realPath(path)))
  const named = [...new Set(found.named)]
    .filter((path) => !used.has(files.realPath(path)))
    .map((path) => readFile(context, path, true))
  const loose = readLooseFiles(context, found, references, used)
  const isPlain = (file: SourceFile): boolean => !file.hasCheck && file.manifests.length + file.findings.length > 0
  const read = [...named, ...loose]
  const groups = isOneSet
    ? [{ name: paths[0]!, path: paths[0]!, files: read.filter(isPlain), assumptions: [] }].filter(
        (one) => one.files.length > 0,
      )
    : groupFiles(loose.filter(isPlain), named.filter(isPlain), found.roots)
  const plain = groups.map((group) =>
    draftOf(context, 'manifests', group.path, merged([...group.files, group]), group.name),
  )
  const parts = [loadKustomizations(context, found, used), loadCharts(context, found, used)]
  const drafts = [...plain, ...parts.flatMap((part) => part.drafts)]
  const finished = finish(
    context,
    drafts.sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name))),
  )
  const checkFiles = read.filter(({ hasCheck }) => hasCheck)
  return {
    applications: finished.applications,
    checkFiles: checkFiles.map(({ path, text }) => ({ path, text })),
    findings: checkFiles.flatMap(({ findings }) => findings),
    skipped: [...read, ...parts, finished].flatMap(({ skipped }) => skipped),
    fileCount: parts.reduce((sum, part) => sum + part.fileCount, read.filter(({ text }) => text !== '').length),
  }
}

const pathOf = (files: FileTree, source: SourceConfig): string =>
  clean(files.normalize('chart' in source ? source.chart : source.path))

/** A folder selects the Config's sources in it. Other paths are discovered as if there were no Config. */
function loadConfigured(
  context: Context,
  paths: readonly string[],
  sources: readonly SourceConfig[],
): readonly Sources[] {
  const { files, config, options } = context
  const holds = (path: string, source: SourceConfig): boolean =>
    path !== '-' &&
    (files.realPath(path) === files.realPath(files.normalize(config.directory)) ||
      `${files.realPath(pathOf(files, source))}/`.startsWith(`${files.realPath(path)}/`))
  const selected = sources.filter((source) => options.paths.length === 0 || paths.some((path) => holds(path, source)))
  const others =
    options.paths.length === 0 ? [] : paths.filter((path) => !sources.some((source) => holds(path, source)))
  const folders = paths.filter((path) => !others.includes(path) && isFolder(files, path))
  const checks = find(context, folders).files.filter(({ path }) => textOf(files, path).includes('kubefold/'))
  const checkFiles = checks.map(({ path }) => readFile(context, path, false)).filter(({ hasCheck }) => hasCheck)
  return [
    ...selected.map((source) => discover({ ...context, source }, [pathOf(files, source)], true)),
    discover(context, [...others, ...checkFiles.map(({ path }) => path)], false),
  ]
}

function withUniqueNames(applications: readonly Application[]): readonly Application[] {
  const counts = new Map<string, number>()
  return applications.map((application) => {
    const count = (counts.get(application.name) ?? 0) + 1
    counts.set(application.name, count)
    return count === 1 ? application : { ...application, name: `${application.name} (${count})` }
  })
}

const contextOf = (files: FileTree, options: SourceOptions): Context => ({
  files,
  options,
  config: options.config ?? DEFAULT_CONFIG,
  referencesOf: referenceFinder(files),
})

const cleanPaths = (files: FileTree, paths: readonly string[]): readonly string[] =>
  paths.map((path) => (path === '' ? files.reject('a path is empty') : clean(files.normalize(path))))

/** Finds and loads the applications and Check files. Calls `files.reject` for a named path that cannot be used. */
export function loadSources(files: FileTree, options: SourceOptions): Sources {
  const context = contextOf(files, options)
  const paths = cleanPaths(files, options.paths.length > 0 ? options.paths : ['.'])
  const { sources } = context.config
  const parts = sources ? loadConfigured(context, paths, sources) : [discover(context, paths, false)]
  const checkFiles = parts.flatMap((part) => part.checkFiles)
  return {
    applications: withUniqueNames(parts.flatMap(({ applications }) => applications)),
    checkFiles: [...new Map(checkFiles.map((file) => [files.realPath(file.path), file])).values()],
    findings: parts.flatMap(({ findings }) => findings),
    skipped: parts.flatMap(({ skipped }) => skipped),
    fileCount: parts.reduce((sum, { fileCount }) => sum + fileCount, 0),
  }
}

/** Loads files, folders, kustomizations and charts as one set, for `cluster.existing` and the `manifests` of a Check. */
export function loadManifests(
  files: FileTree,
  paths: readonly string[],
  options: Omit<SourceOptions, 'paths'> = {},
): Loaded {
  const context = contextOf(files, { ...options, paths })
  const load = (path: string): readonly Application[] =>
    discover({ ...context, source: { path } }, [path], true).applications
  return merged([...new Set(cleanPaths(files, paths))].flatMap(load))
}
