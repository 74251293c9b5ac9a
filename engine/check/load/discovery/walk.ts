/** Walks a folder and lists the charts, the kustomizations and the YAML and JSON files in it. */

import { isWithin } from '../../../std/paths.ts'
import { type FileTree, isFile, sortedNames } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { gitignoreIn, gitignoresAbove, type IgnoreRules, matches } from '../files/exclusions.ts'
import { isChart, KUSTOMIZATION_FILES } from '../files/source-folders.ts'
import { type ToolInput, toolInputAt } from './other-tools.ts'
import { isTestData } from './test-data.ts'

export interface FoundFile {
  readonly path: string
  /** The chart whose folder holds the file, if one does. */
  readonly chart?: string | undefined
  /** The file is in a folder of test data, below the folder that the user named. */
  readonly isFixture?: boolean | undefined
}

export type VisitedFolder = Pick<Folder, 'path' | 'gitignores'>

export interface FolderContents {
  /** If it is set, it gets each folder that is not test data, for a search for other files. */
  readonly visitedFolders?: VisitedFolder[]
  readonly charts: string[]
  readonly kustomizations: string[]
  readonly files: FoundFile[]
  /** The files of tools that kubefold does not run, such as Helmfile and Jsonnet. */
  readonly toolInputs: ToolInput[]
  /** The folders that were not visited because their names begin with a dot. */
  readonly hiddenFolders: string[]
  /** If it is set, it gets the main file of each chart or kustomization whose own folder a .gitignore file hides. */
  readonly ignoredSources?: string[]
  /** Real paths, so that a symbolic link neither repeats a file nor leads in a circle. */
  readonly visited: Set<string>
}

export const MANIFEST_NAME = /\.(ya?ml|json)$/i
/** `web.yaml.j2` or `web.tpl`. `plain-templates.ts` decides whether such a file can be checked as it is. */
export const TEMPLATE_NAME =
  /\.(ya?ml[._-](in|dist|envsubst|template)|j2|jinja2?|erb|ejs|hbs|mustache|ftl|(go)?tmpl|(tf)?tpl|template)$/i
/** Helm reads these entries of a chart, so the walk leaves them to it. */
const CHART_CONTENT = /^(templates|charts|crds|(Chart|requirements|values)\.yaml|values\.schema\.json)$/
/** Hidden folders belong to tools, such as `.github`, except for these usual homes of manifests. */
const DEPLOYMENT_FOLDER =
  /^\.(k[38]s|kube(rnetes|fold)?|openshift|argocd|deploy(ments?)?|helm|charts?|kustomize|manifests|gitops|infra)$/
const GIT_FOLDER = /^\.git(hub)?$/i
const NPM_CONTENT: readonly string[] = ['node_modules', 'package.json', 'package-lock.json']

const isHidden = (name: string): boolean =>
  NPM_CONTENT.includes(name) || (name.startsWith('.') && !DEPLOYMENT_FOLDER.test(name))

const isGoVendorFolder = (files: FileTree, path: string): boolean =>
  /(^|\/)vendor$/.test(path) && isFile(files, join(path, 'modules.txt'))

interface Walk {
  readonly files: FileTree
  readonly excludes: readonly IgnoreRules[]
  readonly contents: FolderContents
  /** Symbolic links are followed last, so that a file is reported under its own path. */
  readonly links: (() => void)[]
  /** Below a folder of test data, charts and kustomizations are only files to count. */
  readonly isFixture?: boolean
  /** Folders of test data are walked like any others. */
  readonly readsTestData: boolean
}

const isSkippedTestData = ({ files, readsTestData }: Walk, folder: string): boolean =>
  !readsTestData && isTestData(files, folder)

/** A folder that is being visited. */
interface Folder {
  readonly path: string
  readonly realPath: string
  /** The rules of the .gitignore files in the folder and in the folders above it. */
  readonly gitignores: readonly IgnoreRules[]
  /** The chart that the folder is, or lies in. */
  readonly chart: string | undefined
}

function isExcluded(
  { excludes }: Walk,
  folder: Folder,
  name: string,
  { isFolder }: { readonly isFolder: boolean },
): boolean {
  const path = join(folder.realPath, name)
  return matches(folder.gitignores, path, isFolder) || excludes.some((rules) => matches([rules], path, isFolder))
}

/** Lists a symbolic link that may not be followed, so that it is reported. Whether it leads to a folder is unknown. */
function addIfRefused(walk: Walk, folder: Folder, name: string): void {
  const path = join(folder.path, name)
  if (walk.isFixture || !walk.files.refusal?.(path)) return
  if (!isExcluded(walk, folder, name, { isFolder: false }) && !isExcluded(walk, folder, name, { isFolder: true }))
    walk.contents.files.push({ path })
}

/** A pattern for a binary, such as `my-operator`, also hides the chart of that name, which git may track all the same. */
function addIfIgnoredSource({ files, excludes, contents, isFixture }: Walk, folder: Folder, name: string): void {
  const realPath = join(folder.realPath, name)
  const isMatchedBy = (rules: readonly IgnoreRules[]): boolean => matches(rules, realPath, /* isFolder */ true)
  if (isFixture || !isMatchedBy(folder.gitignores) || excludes.some((rules) => isMatchedBy([rules]))) return
  const mainFiles = ['Chart.yaml', ...KUSTOMIZATION_FILES].map((main) => join(join(folder.path, name), main))
  const mainFile = mainFiles.find((path) => isFile(files, path))
  if (mainFile) contents.ignoredSources?.push(mainFile)
}

/** Returns the function that visits an entry of the folder, or undefined if the entry is of no interest. */
function visitorOf(walk: Walk, folder: Folder, name: string): (() => void) | undefined {
  const { files, contents, isFixture } = walk
  const { chart, gitignores } = folder
  const path = join(folder.path, name)
  const info = files.stat(path)
  if (!info || info.isSpecial) return undefined
  const isLeftOut = (): boolean => isExcluded(walk, folder, name, info) || isGoVendorFolder(files, path)
  if (info.isFolder) {
    if (isLeftOut()) return () => addIfIgnoredSource(walk, folder, name)
    return () =>
      visitFolder({ ...walk, isFixture: isFixture || isSkippedTestData(walk, path) }, path, gitignores, chart)
  }
  if (!isFixture && KUSTOMIZATION_FILES.includes(name)) return undefined
  const toolInput = isFixture ? undefined : toolInputAt(files, path)
  const isOfInterest = toolInput || MANIFEST_NAME.test(name) || (!isFixture && TEMPLATE_NAME.test(name))
  if (!isOfInterest || isLeftOut()) return undefined
  if (toolInput) return () => contents.toolInputs.push(toolInput)
  return () => addFile(files, contents, { path, chart, isFixture })
}

function visitEntry(walk: Walk, folder: Folder, name: string): void {
  const path = join(folder.path, name)
  if (!walk.files.stat(path)) return addIfRefused(walk, folder, name)
  const visit = visitorOf(walk, folder, name)
  if (!visit) return
  const target = walk.files.realPath(path)
  const isLink = target !== join(folder.realPath, name)
  if (!isLink) return visit()
  // A link to this folder or to one above it is not followed.
  const leadsUpwards = isWithin(folder.realPath, target.replace(/\/$/, ''))
  if (!leadsUpwards) walk.links.push(visit)
}

function addIfHiddenFolder(walk: Walk, folder: Folder, name: string): void {
  const path = join(folder.path, name)
  if (walk.isFixture || !name.startsWith('.') || GIT_FOLDER.test(name) || !walk.files.stat(path)?.isFolder) return
  if (!isExcluded(walk, folder, name, { isFolder: true })) walk.contents.hiddenFolders.push(path)
}

function visitFolder(walk: Walk, path: string, inherited: readonly IgnoreRules[], outerChart?: string): void {
  const { files, contents, isFixture } = walk
  const realPath = files.realPath(path)
  if (contents.visited.has(realPath)) return
  contents.visited.add(realPath)
  const allNames = sortedNames(files, path)
  // The file system may ignore case.
  const mayHold = (name: RegExp): boolean => allNames.some((one) => name.test(one))
  const gitignores = mayHold(/^\.gitignore$/i) ? [...inherited, ...gitignoreIn(files, path)] : inherited
  const isChartRoot = !isFixture && mayHold(/^Chart\.yaml$/i) && isChart(files, path)
  const folder: Folder = { path, realPath, gitignores, chart: isChartRoot ? path : outerChart }
  if (!isFixture) contents.visitedFolders?.push(folder)
  if (isChartRoot && !isExcluded(walk, folder, 'Chart.yaml', { isFolder: false })) contents.charts.push(path)
  const names = allNames.filter((name) => !isHidden(name))
  for (const name of allNames.filter(isHidden)) addIfHiddenFolder(walk, folder, name)
  const isKustomization = (name: string): boolean =>
    KUSTOMIZATION_FILES.includes(name) &&
    !isExcluded(walk, folder, name, { isFolder: false }) &&
    isFile(files, join(path, name))
  if (!isFixture && !isChartRoot && names.some(isKustomization)) contents.kustomizations.push(path)
  for (const name of names) if (!isChartRoot || !CHART_CONTENT.test(name)) visitEntry(walk, folder, name)
}

export function addFile(files: FileTree, { visited, files: found }: FolderContents, file: FoundFile): void {
  const realPath = files.realPath(file.path)
  if (!visited.has(realPath)) found.push(file)
  visited.add(realPath)
}

/** Adds the contents of a folder to `contents`. A folder that the user names is read even if git ignores it. */
export function walkFolder(
  files: FileTree,
  folder: string,
  excludes: readonly IgnoreRules[],
  contents: FolderContents,
  readsTestData = false,
): void {
  const above = gitignoresAbove(files, folder)
  const walk: Walk = { files, excludes, contents, links: [], readsTestData }
  visitFolder(walk, folder, matches(above, files.realPath(folder), /* isFolder */ true) ? [] : above)
  for (const follow of walk.links) follow()
}
